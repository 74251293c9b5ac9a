/** The `cloud` command: a CLI for the simulated cloud provider, in place of aws, az or gcloud. */
import { atOnce, type Command, type Finished } from '../../shell/command.ts'
import { getSorted, sortedEntries, sortedValues } from '../../std/sorted.ts'
import { alignRows } from '../../std/table.ts'
import type { CloudDeed } from '../fact.ts'
import { touch } from '../provider.ts'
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

const balancers = ({ cloud, now }: World): readonly Row[] => [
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
const listed = (world: World): string =>
  [machines, balancers, routes]
    .map((rowsOf) => rowsOf(world))
    .filter((rows) => rows.length > 1)
    .map((rows) => alignRows(rows))
    .join('\n')

const DEEDS: Readonly<Record<string, readonly ['stop' | 'start' | 'giveBack', string]>> = {
  stop: ['stop', 'is switched off'],
  start: ['start', 'is switched on'],
  delete: ['giveBack', 'is given back'],
}

function carryOut(desk: { world: World }, deed: CloudDeed, says: string): Finished {
  const { failure } = desk.world.cloud!
  if (failure !== undefined) return { err: `cloud: ${failure}\n`, code: 1 }
  const after = touch(desk.world, deed)
  if (after === desk.world) return { err: `cloud: nothing to do: it ${says} already\n`, code: 1 }
  desk.world = after
  return { out: `${says}\n` }
}

function run(desk: { world: World }, [, what, name = '']: readonly string[]): Finished {
  const { cloud } = desk.world
  if (what === undefined) return { out: listed(desk.world) }
  if (what === 'rent') return carryOut(desk, { do: 'rent' }, 'a machine is on its way')
  const deed = Object.hasOwn(DEEDS, what) ? DEEDS[what] : undefined
  if (!deed) return what.endsWith('help') ? { out: USAGE } : { err: USAGE, code: 1 }
  if (!getSorted(cloud!.machines, name)) return { err: `cloud: instance "${name}" not found\n`, code: 1 }
  return carryOut(desk, { do: deed[0], machine: name }, `${name} ${deed[1]}`)
}

/** Available only in a cluster with a cloud provider. */
export const cloudCommand = (desk: { world: World }): Readonly<Record<string, Command>> =>
  desk.world.cloud ? { cloud: atOnce(({ argv }) => run(desk, argv), 'Manage the cloud provider: cloud --help') } : {}
