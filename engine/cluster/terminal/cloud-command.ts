/** The `cloud` command: a CLI for the simulated cloud provider, in place of aws, az or gcloud. */
import { type Command, type CommandResult, simpleCommand } from '../../shell/command.ts'
import { getSorted, sortedEntries, sortedValues } from '../../std/sorted.ts'
import { alignRows } from '../../std/tabwriter.ts'
import { applyCloudOperation } from '../cloud-provider.ts'
import type { CloudOperation } from '../fact.ts'
import type { World } from '../world.ts'

const USAGE = `Manage this cluster's simulated cloud provider. With a real provider, you would use its console or a
command like aws, az or gcloud.

  cloud                list instances, load balancers and routes
  cloud create         create an instance, which joins the cluster
  cloud stop NODE      stop an instance
  cloud start NODE     start a stopped instance
  cloud delete NODE    delete an instance and its data
`

type Row = readonly string[]

const instances = ({ cloud }: World): readonly Row[] => [
  ['INSTANCE', 'ID', 'TYPE', 'ZONE', 'ADDRESS', 'STATE'],
  ...sortedEntries(cloud!.machines).map(([name, { id, type, zone, address, isOff }]) => [
    name,
    id,
    type,
    zone,
    address,
    isOff ? 'stopped' : 'running',
  ]),
]

const loadBalancers = ({ cloud, now }: World): readonly Row[] => [
  ['LOAD-BALANCER', 'PORTS', 'INSTANCES', 'SERVICE', 'STATE'],
  ...sortedValues(cloud!.balancers).map(({ address, ports, hosts, service, readyAt }) => [
    address,
    ports.map(({ port, protocol }) => `${port}/${protocol}`).join(','),
    hosts.join(','),
    service,
    readyAt > now ? 'provisioning' : 'running',
  ]),
]

const routes = ({ cloud }: World): readonly Row[] => [
  ['ROUTE', 'INSTANCE'],
  ...sortedEntries(cloud!.routes).map(([range, machine]) => [range.replace('_', '/'), machine]),
]

/** Formats the non-empty tables. */
const formatResources = (world: World): string =>
  [instances, loadBalancers, routes]
    .map((rowsOf) => rowsOf(world))
    .filter((rows) => rows.length > 1)
    .map((rows) => alignRows(rows))
    .join('\n')

const PAST_TENSE = { stop: 'stopped', start: 'started', delete: 'deleted' } as const

function execute(ctx: { world: World }, operation: CloudOperation, subject: string, result: string): CommandResult {
  const { failure } = ctx.world.cloud!
  if (failure !== undefined) return { err: `cloud: ${failure}\n`, code: 1 }
  const after = applyCloudOperation(ctx.world, operation)
  if (after === ctx.world) return { err: `cloud: ${subject} is already ${result}\n`, code: 1 }
  ctx.world = after
  return { out: `${subject} ${result}\n` }
}

function run(ctx: { world: World }, [, subcommand, name = '']: readonly string[]): CommandResult {
  const { cloud } = ctx.world
  if (subcommand === undefined) return { out: formatResources(ctx.world) }
  // `rent` is an alias from an earlier release.
  if (subcommand === 'create' || subcommand === 'rent') return execute(ctx, { do: 'create' }, 'instance', 'created')
  if (subcommand !== 'stop' && subcommand !== 'start' && subcommand !== 'delete')
    return subcommand.endsWith('help') ? { out: USAGE } : { err: USAGE, code: 1 }
  if (!getSorted(cloud!.machines, name)) return { err: `cloud: instance "${name}" not found\n`, code: 1 }
  return execute(ctx, { do: subcommand, machine: name }, `instance "${name}"`, PAST_TENSE[subcommand])
}

/** Available only in a cluster with a cloud provider. */
export const cloudCommand = (ctx: { world: World }): Readonly<Record<string, Command>> =>
  ctx.world.cloud
    ? { cloud: simpleCommand(({ argv }) => run(ctx, argv), 'Manage the cloud provider: cloud --help') }
    : {}
