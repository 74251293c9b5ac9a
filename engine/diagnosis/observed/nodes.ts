/** What is wrong with a node of a real cluster, as far as its conditions tell. */

import type { Node } from '../../api/types.generated.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { secondsSince } from '../lookup/recorded-events.ts'
import type { Cause } from '../model/cause.ts'
import type { Chain, Inquiry } from '../model/chain.ts'
import { describeShows, getShows } from '../model/evidence.ts'
import { nodeLink, nodeReference } from '../nodes/machine.ts'
import { pressureLinks } from '../nodes/node.ts'

/** The time that a new node gets to become ready. It also has to pull and start its network add-on. */
const STARTUP_SECONDS = 180

/** A condition that dates from this soon after the creation of the Node is its first one, and so has never changed. */
const REGISTRATION_SECONDS = 5

const NO_NETWORK = /cni plugin not initialized|cni config uninitialized|no CNI configuration file/i

/** Why a node is not ready: its kubelet is silent, it is still starting, it has no network add-on, or else whatever its condition says. */
function unreadyCause({ world }: Inquiry, node: Node): Cause {
  const { status, reason = '', message = '', lastTransitionTime } = conditionOf(node, 'Ready') ?? {}
  if (status === 'Unknown') return { type: 'node-stopped-reporting' }
  const age = secondsSince(world, node.metadata.creationTimestamp)
  const hasChanged = status !== undefined && age - secondsSince(world, lastTransitionTime) > REGISTRATION_SECONDS
  if (age < STARTUP_SECONDS && !hasChanged) return { type: 'node-starting' }
  if (!status) return { type: 'node-stopped-reporting' }
  return NO_NETWORK.test(message) ? { type: 'no-network-add-on' } : { type: 'reported', reason, message }
}

/** One chain if the node is not ready, and one for each kind of pressure that it reports, such as DiskPressure. */
export function observedNodeChains(inquiry: Inquiry, node: Node): readonly Chain[] {
  const { name } = node.metadata
  const ready = conditionOf(node, 'Ready')
  const pressures = pressureLinks(node).map((link) => [link])
  if (ready?.status === 'True') return pressures
  const object = nodeReference(name)
  const symptom = nodeLink(name, { type: 'node-not-ready' }, getShows(object, [], ready ? 'NotReady' : 'Unknown'))
  const evidence = ready?.reason ? [describeShows(object, ready.reason)] : []
  return [[symptom, { cause: unreadyCause(inquiry, node), object, evidence }], ...pressures]
}
