/**
 * Whoever rents out the machines of a cluster, as plain data: machines, load balancers, routes, and an API through which the cluster's
 * cloud-controller-manager asks about them. The provider knows nothing of Kubernetes. It is made up; what is asked of it is what every
 * provider is asked.
 *
 * Upstream: staging/src/k8s.io/cloud-provider/cloud.go
 * Left out: prices, quotas, credentials, regions beyond one; that a balancer takes a while until it notices a silent machine.
 */
import type { Ask } from '../../client/controller.ts'
import type { Draw } from '../../std/draw.ts'
import {
  deleteSorted,
  emptySorted,
  getSorted,
  type Sorted,
  setSorted,
  sortedEntries,
  sortedFrom,
  sortedValues,
} from '../../std/sorted.ts'
import { type Millis, seconds } from '../../std/time.ts'

export interface RentedMachine {
  readonly id: string
  readonly type: string
  readonly zone: string
  readonly address: string
  readonly isOff: boolean
}

export interface BalancedPort {
  readonly protocol: string
  readonly port: number
}

/** What is asked for: who it is for, which ports it opens, and the machines behind it. */
export interface BalancerWish {
  readonly service: string
  readonly ports: readonly BalancedPort[]
  readonly hosts: readonly string[]
  /** An address that somebody would like to have. */
  readonly address?: string
}

export interface Balancer extends BalancerWish {
  readonly address: string
  /** When it has done what it was last asked for. */
  readonly readyAt: Millis
}

export interface Cloud {
  readonly machines: Sorted<RentedMachine>
  readonly balancers: Sorted<Balancer>
  /** To which machine packets for a range of addresses go. */
  readonly routes: Sorted<string>
  /** What its API says to everybody, while it is out of order. */
  readonly failure: string | undefined
  /** How long it takes to set up a balancer. */
  readonly slowness: Millis
}

const USUAL_SLOWNESS: Millis = seconds(8)

export const REGION = 'west-1'

const ZONES = ['a', 'b', 'c']

const hex = (draw: Draw, name: string): string =>
  Array.from({ length: 8 }, (_, digit) => Math.floor(draw('cloud machine', name, digit) * 16).toString(16)).join('')

/** Each machine is in the next zone. */
export const rented = (name: string, address: string, number: number, draw: Draw): RentedMachine => ({
  id: `i-${hex(draw, name)}`,
  type: 'medium',
  zone: `${REGION}${ZONES[number % ZONES.length]}`,
  address,
  isOff: false,
})

export const newCloud = (
  machines: readonly { readonly name: string; readonly address: string }[],
  draw: Draw,
): Cloud => ({
  machines: sortedFrom(
    machines.map(({ name, address }, number) => [name, rented(name, address, number, draw)] as const),
  ),
  balancers: emptySorted(),
  routes: emptySorted(),
  failure: undefined,
  slowness: USUAL_SLOWNESS,
})

/** Everything works again; what was rented stays as it is. */
export const mended = (cloud: Cloud): Cloud => ({ ...cloud, failure: undefined, slowness: USUAL_SLOWNESS })

/** The same with all machines switched on. */
export function calmed(cloud: Cloud): Cloud {
  const machines = sortedEntries(cloud.machines).map(([name, machine]) => [name, { ...machine, isOff: false }] as const)
  return { ...mended(cloud), machines: sortedFrom(machines) }
}

// ---- its API ----

export interface CloudAnswer {
  readonly code: number
  /** What was asked for, or a sentence. */
  readonly body: unknown
}

const NOT_FOUND: CloudAnswer = { code: 404, body: 'not found' }

const COLLECTIONS = ['machines', 'balancers', 'routes'] as const

/** `machines/node-1`, `balancers/a1b2…`, `routes`. */
export function readCloud(cloud: Cloud, path: string): CloudAnswer {
  if (cloud.failure !== undefined) return { code: 503, body: cloud.failure }
  const [collection, name] = path.split('/')
  const things = COLLECTIONS.find((one) => one === collection)
  if (things === undefined) return NOT_FOUND
  const body = name === undefined ? cloud[things] : getSorted(cloud[things] as Sorted<unknown>, name)
  return body === undefined ? NOT_FOUND : { code: 200, body }
}

const ADDRESSES = '203.0.113.'
const FIRST_ADDRESS = 10

/** The one that is wished for, or the first that nobody has. */
function addressFor({ balancers }: Cloud, wished: string | undefined): string {
  const taken = new Set(sortedValues(balancers).map(({ address }) => address))
  if (wished !== undefined && !taken.has(wished)) return wished
  for (let last = FIRST_ADDRESS; ; last++) if (!taken.has(ADDRESSES + last)) return ADDRESSES + last
}

/** Other machines behind the same balancer are a matter of a moment. */
function setUp(cloud: Cloud, name: string, wish: BalancerWish, now: Millis): Cloud {
  const before = getSorted(cloud.balancers, name)
  const isNew = JSON.stringify(before?.ports) !== JSON.stringify(wish.ports)
  const address = before?.address ?? addressFor(cloud, wish.address)
  const readyAt = isNew ? now + cloud.slowness : before!.readyAt
  return { ...cloud, balancers: setSorted(cloud.balancers, name, { ...wish, address, readyAt }) }
}

/** What the cluster writes: a balancer or a route is as it is wished for, or is no more. */
export function writeCloud(cloud: Cloud, { verb, resource, name = '', body }: Ask, now: Millis): Cloud {
  if (resource === 'balancers')
    return verb === 'delete'
      ? { ...cloud, balancers: deleteSorted(cloud.balancers, name) }
      : setUp(cloud, name, body as unknown as BalancerWish, now)
  const { routes } = cloud
  if (verb === 'delete') return { ...cloud, routes: deleteSorted(routes, name) }
  return { ...cloud, routes: setSorted(routes, name, (body as { readonly machine: string }).machine) }
}
