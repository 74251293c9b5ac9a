/** The trials in which a Pod that is not part of the shop tries to connect to the database. */

import type { Pod } from '../../../engine/api/types.generated.ts'
import { connectionsOf } from '../../../engine/cluster/traffic/routes/connections.ts'
import { allPods, type World } from '../../../engine/cluster/world.ts'
import type { ReasonKey } from '../messages.ts'
import { recordingOf } from '../replay/recording.ts'
import type { TrialFailure, TrialStep } from '../result.ts'
import { extraConnection } from './allowed-connections.ts'
import { type ClientPod, podsBehind, SHOP_PORTS, startClient, writtenLabelsText } from './shop.ts'

/** The database Pod to which the client can connect, if any. */
function reachedDatabase(world: World, client: Pod): Pod | undefined {
  const from = { type: 'pod', machine: client.spec.nodeName!, pod: client.metadata.uid } as const
  return podsBehind(world, 'db').find(
    ({ status }) =>
      status?.podIP && connectionsOf(world, from, status.podIP, SHOP_PORTS.db).some(({ reached }) => reached),
  )
}

/** The intruder uses the Pod's address, so hiding the Service or blocking DNS does not stop it. */
function keepsOut(before: World, intruder: ClientPod, reason: ReasonKey): TrialFailure | undefined {
  const world = startClient(before, intruder)
  if ('reason' in world) return world
  const client = allPods(world).find(
    ({ metadata }) => metadata.name === intruder.pod && metadata.namespace === intruder.namespace,
  )!
  const reached = reachedDatabase(world, client)
  if (!reached) return undefined
  const timeline: readonly TrialStep[] = [
    { at: 0, says: 'client-starts', values: { ...intruder } },
    { at: world.now - before.now, says: 'client-connects', values: { pod: reached.metadata.name } },
  ]
  return { reason, timeline, recording: recordingOf([before, world]) }
}

/** Anyone can give their Pods the labels of `web`. A new namespace defeats a policy that only lists known neighbours. */
function neighbourTrial(world: World): TrialFailure | undefined {
  const labels = writtenLabelsText(podsBehind(world, 'web')[0]!)
  const tryFrom = (namespace: string) => keepsOut(world, { pod: 'neighbour', namespace, labels }, 'neighbour-connects')
  return tryFrom('analytics') ?? tryFrom('new-team') ?? extraConnection(world, 'outside')
}

const strayPodTrial = (world: World): TrialFailure | undefined =>
  keepsOut(world, { pod: 'stray', namespace: 'default', labels: 'run=stray' }, 'stray-connects') ??
  extraConnection(world, 'inside')

export const INTRUDER_TRIALS = {
  neighbour: neighbourTrial,
  'stray-pod': strayPodTrial,
}
