/** A probe is not at fault while another Pod with the same template passes it. */

import type { Container, Pod } from '../../../api/types.generated.ts'
import { REVISION_HASH_LABEL } from '../../../api/well-known-names.ts'
import { secondsAllowedBy } from '../../../kinds/core/pod/lifecycle.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { lenientWorld } from '../../lookup/observed.ts'
import { secondsSince } from '../../lookup/recorded-events.ts'
import type { Cause } from '../../model/cause.ts'
import { type Chain, rootOf } from '../../model/chain.ts'
import { controllingWorkload } from '../../model/pod-owner.ts'
import { isPodReady } from '../../readiness/pod-problems.ts'
import { podsOf } from '../../readiness/readiness.ts'
import {
  containerWarnings,
  type PodContainer,
  podContainersOf,
  podDescriptionShows,
  podLink,
  secondsRunning,
} from './pod-container.ts'

/** Every Pod of a template would show these. A timeout or a slow start depends on load, which explains a difference. */
const SAME_IN_EVERY_POD: readonly Cause['type'][] = [
  'probe-command-fails',
  'probe-command-not-found',
  'probe-gets-error-status',
  'probe-wrong-scheme',
  'probe-path-not-found',
  'probe-wrong-port',
]

/** A peer whose probe has failed more recently may be about to show the same fault. */
const QUIET_SECONDS = 30

const revisionOf = (pod: Pod): string | undefined => pod.metadata.labels?.[REVISION_HASH_LABEL]

/** The mount of the ServiceAccount's token has another name in each Pod. */
const settingsOf = ({ volumeMounts: _, ...settings }: Container): string => stringifyJson(settings)

/** A ready container may not have had its first liveness probe yet. */
function passesProbes(peer: PodContainer): boolean {
  const { livenessProbe } = peer.container
  const hasBeenProbed = !livenessProbe || secondsRunning(peer) > secondsAllowedBy(livenessProbe)
  return (
    hasBeenProbed &&
    !containerWarnings(peer).some(
      ({ reason, lastTimestamp }) => reason === 'Unhealthy' && secondsSince(peer.world, lastTimestamp) < QUIET_SECONDS,
    )
  )
}

function healthyPeerOf({ world, pod, container }: PodContainer): Pod | undefined {
  const controller = controllingWorkload(world, pod)
  return (controller ? podsOf(lenientWorld(world), controller) : [])
    .filter((other) => other.metadata.uid !== pod.metadata.uid && revisionOf(other) === revisionOf(pod))
    .filter((other) => isPodReady(other) && !other.metadata.deletionTimestamp)
    .find((other) =>
      podContainersOf(world, other).some(
        (peer) => settingsOf(peer.container) === settingsOf(container) && passesProbes(peer),
      ),
    )
}

/** The failure of the probe becomes a symptom of this one Pod. */
export function withHealthyPeer(subject: PodContainer, chain: Chain): Chain {
  const { cause, evidence } = rootOf(chain)
  const peer = SAME_IN_EVERY_POD.includes(cause.type) ? healthyPeerOf(subject) : undefined
  if (!peer) return chain
  const { pod } = subject
  const difference = { type: 'pod-differs-from-peer', pod: pod.metadata.name, peer: peer.metadata.name } as const
  return [
    ...chain.slice(0, -1),
    podLink(pod, cause, evidence),
    podLink(pod, difference, [podDescriptionShows(peer, 'Ready True')]),
  ]
}
