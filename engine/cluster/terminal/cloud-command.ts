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
  cloud rent           create an instance, which joins the cluster
  cloud stop NODE      stop an instance
  cloud start NODE     start a stopped instance
  cloud delete NODE    delete an instance and its data
`

type Row = readonly string[]

const machines = ({ cloud }: World): readonly Row[] => [
  ['MACHINE', 'ID', 'TYPE', 'ZONE', 'ADDRESS', 'STATE'],
  ...sortedEntries(cloud!.machines).map(([name, { id, type, zone, address, isOff }]) => [
    name,
    id,
    type,
    zone,
    address,
    isOff ? 'off' : 'running',
  ]),
]

const loadBalancers = ({ cloud, now }: World): readonly Row[] => [
  ['BALANCER', 'PORTS', 'MACHINES', 'FOR', 'STATE'],
  ...sortedValues(cloud!.balancers).map(({ address, ports, hosts, service, readyAt }) => [
    address,
    ports.map(({ port, protocol }) => `${port}/${protocol}`).join(','),
    hosts.join(','),
    service,
    readyAt > now ? 'being set up' : 'running',
  ]),
]

const routes = ({ cloud }: World): readonly Row[] => [
  ['ROUTE', 'MACHINE'],
  ...sortedEntries(cloud!.routes).map(([range, machine]) => [range.replace('_', '/'), machine]),
]

/** Formats the non-empty tables. */
const formatResources = (world: World): string =>
  [machines, loadBalancers, routes]
    .map((rowsOf) => rowsOf(world))
    .filter((rows) => rows.length > 1)
    .map((rows) => alignRows(rows))
    .join('\n')

const OPERATIONS: Readonly<Record<string, readonly ['stop' | 'start' | 'giveBack', string]>> = {
  stop: ['stop', 'is switched off'],
  start: ['start', 'is switched on'],
  delete: ['giveBack', 'is given back'],
}

function execute(ctx: { world: World }, operation: CloudOperation, message: string): CommandResult {
  const { failure } = ctx.world.cloud!
  if (failure !== undefined) return { err: `cloud: ${failure}\n`, code: 1 }
  const after = applyCloudOperation(ctx.world, operation)
  if (after === ctx.world) return { err: `cloud: nothing to do: it ${message} already\n`, code: 1 }
  ctx.world = after
  return { out: `${message}\n` }
}

function run(ctx: { world: World }, [, subcommand, name = '']: readonly string[]): CommandResult {
  const { cloud } = ctx.world
  if (subcommand === undefined) return { out: formatResources(ctx.world) }
  if (subcommand === 'rent') return execute(ctx, { do: 'rent' }, 'a machine is on its way')
  const operation = Object.hasOwn(OPERATIONS, subcommand) ? OPERATIONS[subcommand] : undefined
  if (!operation) return subcommand.endsWith('help') ? { out: USAGE } : { err: USAGE, code: 1 }
  if (!getSorted(cloud!.machines, name)) return { err: `cloud: instance "${name}" not found\n`, code: 1 }
  return execute(ctx, { do: operation[0], machine: name }, `${name} ${operation[1]}`)
}

/** Available only in a cluster with a cloud provider. */
export const cloudCommand = (ctx: { world: World }): Readonly<Record<string, Command>> =>
  ctx.world.cloud
    ? { cloud: simpleCommand(({ argv }) => run(ctx, argv), 'Manage the cloud provider: cloud --help') }
    : {}
