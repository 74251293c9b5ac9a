/** Grades a task of a course exercise by testing whether a Pod can connect to a host and port through the simulated DNS and network. */
import type { Pod, Service } from '../api/types.generated.ts'
import { isAddress, resolveHost } from '../cluster/network.ts'
import { connectionsOf } from '../cluster/traffic/routes/connections.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { getObject } from '../etcd/store.ts'
import { getSorted } from '../std/sorted.ts'
import type { Check } from './exercise.ts'
import type { CheckFailure } from './grade.ts'

type Reach = Extract<Check, { reach: unknown }>

/** Resolves a Service name from the store, even if DNS is blocked. */
export function addressOf(world: World, from: string, host: string): string | undefined {
  if (isAddress(host)) return host
  const [name, namespace = from] = host.split('.')
  const service = getObject(storeOf(world), 'services', `${namespace}/${name}`) as Service | undefined
  return service?.spec.clusterIP
}

/**
 * Checks that a Pod can connect to every endpoint. With `not`, the packets must be dropped; a missing server does not count as blocked.
 */
export function checkReachability(world: World, pod: Pod, { reach, not = false }: Reach): CheckFailure | undefined {
  const [host = '', port = ''] = reach.split(':')
  const facts = { who: pod.metadata.name, what: reach }
  const from = { machine: pod.spec.nodeName ?? '', pod: pod.metadata.uid }
  if (!getSorted(world.machines, from.machine)) return { says: 'does-not-reach', facts }
  const found = resolveHost(world, from, host)
  const address = not ? addressOf(world, pod.metadata.namespace!, host) : 'address' in found ? found.address : undefined
  if (address === undefined) return { says: 'no-name', facts }
  const connections = connectionsOf(world, { type: 'pod', ...from }, address, Number(port))
  const expected = not ? 'dropped' : 'answered'
  if (connections.every(({ sent }) => sent?.outcome === expected)) return undefined
  return { says: not ? 'reaches' : 'does-not-reach', facts }
}
