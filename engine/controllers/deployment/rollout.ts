/**
 * The rollout strategies. RollingUpdate scales the new ReplicaSet up within `maxSurge` and the old ones down within
 * `maxUnavailable`, unhealthy Pods first. Recreate deletes all old Pods before it creates new ones.
 *
 * Upstream: pkg/controller/deployment/{rolling,recreate,sync}.go
 */
import { isDeleting } from '../../api/object.ts'
import { isPodTerminal, type Pod } from '../../kinds/core/pod/pod-state.ts'
import { type AskTerms, remove } from '../ask.ts'
import { ownedBy } from '../replicaset/claim.ts'
import type { ReplicaSet } from '../replicaset/replicaset.ts'
import {
  available,
  type Deployment,
  isActive,
  maxReplicas,
  minAvailable,
  NO_LIMIT,
  oldestFirst,
  REPLICA_SETS,
  recreates,
  revisionOf,
  sumOf,
  wanted,
} from './deployment.ts'
import { activeOld, all, doing, type Roll, reportRollout, scaleIfNeeded } from './roll.ts'
import { isComplete } from './status.ts'

/** The number of replicas that the new ReplicaSet may have now. */
export function newSize(deployment: Deployment, size: number, total: number): number {
  const { replicas } = deployment.spec
  if (recreates(deployment)) return replicas
  const room = maxReplicas(deployment) - total
  return room <= 0 ? size : size + Math.min(room, replicas - size)
}

function growNew(roll: Roll): Roll {
  const { current, deployment } = roll
  if (!current || current.spec.replicas === deployment.spec.replicas) return roll
  const size = current.spec.replicas
  const next =
    size > deployment.spec.replicas ? deployment.spec.replicas : newSize(deployment, size, sumOf(all(roll), wanted))
  return scaleIfNeeded(roll, current, next)
}

/** Scales down old ReplicaSets, oldest first, by at most `limit` in total. */
function shrink(roll: Roll, most: number, spare: (one: ReplicaSet) => number, terms: AskTerms): Roll {
  let state = roll
  let left = most
  for (const one of [...activeOld(roll)].sort(oldestFirst)) {
    const take = Math.min(left, spare(one))
    if (take <= 0) continue
    state = scaleIfNeeded(state, one, one.spec.replicas - take, terms)
    left -= take
  }
  return state
}

const unavailable = (one: ReplicaSet): number => one.spec.replicas - available(one)

/** Removes unavailable old Pods first, then available ones within `maxUnavailable`. */
function shrinkOld(roll: Roll): Roll {
  const { current, deployment } = roll
  const active = activeOld(roll)
  if (active.length === 0) return roll
  const most = sumOf(all(roll), wanted) - minAvailable(deployment) - (current ? unavailable(current) : 0)
  if (most <= 0) return roll
  // Upstream's calculation fails if a ReplicaSet has more available Pods than desired, so wait for the next sync.
  if (active.some((one) => unavailable(one) < 0)) return roll
  // The status is still updated if scaling fails.
  const otherwise = reportRollout({ ...roll, commands: [] }).commands
  const cleaned = shrink(roll, most, unavailable, { otherwise })
  return shrink(cleaned, sumOf(all(cleaned), available) - minAvailable(deployment), wanted, { otherwise })
}

const cleanable = (one: ReplicaSet): boolean =>
  one.status.replicas === 0 &&
  one.spec.replicas === 0 &&
  (one.metadata.generation ?? 0) <= (one.status.observedGeneration ?? 0)

const byRevision = (a: ReplicaSet, b: ReplicaSet): number => Number(revisionOf(a) - revisionOf(b)) || oldestFirst(a, b)

/** Deletes the oldest ReplicaSets beyond `revisionHistoryLimit`. */
export function forgetOldRevisions(roll: Roll): Roll {
  const { revisionHistoryLimit: limit = NO_LIMIT } = roll.deployment.spec
  if (limit === NO_LIMIT) return roll
  const kept = roll.old.filter((one) => !isDeleting(one))
  const excess = kept.length - limit
  if (excess <= 0) return roll
  const doomed = kept.sort(byRevision).slice(0, excess).filter(cleanable)
  return doing(roll, ...doomed.map((one) => remove(REPLICA_SETS, one)))
}

const forgetWhenDone = (roll: Roll): Roll =>
  isComplete(roll.deployment, roll.deployment.status) ? forgetOldRevisions(roll) : roll

/** One step per sync: scale up, or else scale down, or else clean up. */
export function rollOn(roll: Roll): Roll {
  const grown = growNew(roll)
  if (grown !== roll) return reportRollout(grown, roll)
  const shrunk = shrinkOld(roll)
  if (shrunk !== roll) return reportRollout(shrunk, roll)
  return forgetWhenDone(reportRollout(roll))
}

const isRunning = (roll: Roll, one: ReplicaSet): boolean =>
  one.status.replicas > 0 || ownedBy<Pod>(roll.view, 'pods', one.metadata.uid).some((pod) => !isPodTerminal(pod))

/** Scales the old ReplicaSets to zero. Returns undefined once their Pods are gone. */
export function removeOld(roll: Roll): Roll | undefined {
  const emptied = roll.old.filter(isActive).reduce((state, one) => scaleIfNeeded(state, one, 0), roll)
  if (emptied !== roll || roll.old.some((one) => isRunning(roll, one))) return reportRollout(emptied, roll)
  return undefined
}

export function startNew(roll: Roll): Roll {
  const { current, deployment } = roll
  const started = current ? scaleIfNeeded(roll, current, deployment.spec.replicas) : roll
  return forgetWhenDone(reportRollout(started, roll))
}
