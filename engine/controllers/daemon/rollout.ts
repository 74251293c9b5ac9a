/**
 * The rolling update of a DaemonSet. The old Pod is deleted before the new one is created, or afterwards if `maxSurge`
 * is set.
 *
 * Upstream: pkg/controller/daemon/update.go (rollingUpdate)
 */
import { isDeleting } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { scaledIntOrString } from '../../std/int-or-string.ts'
import type { Changes, Situation } from './controller.ts'
import { isUpdated } from './daemon-pod.ts'
import { allowsSurge, isAvailable, type Place } from './node-places.ts'

interface Pair {
  readonly fresh: Pod | undefined
  readonly old: Pod | undefined
}

/** The new and the old Pod on a node. Undefined if there are several of either. */
function pairOn({ set, hash }: Situation, { pods }: Place): Pair | undefined {
  const left = pods.filter((pod) => !isDeleting(pod))
  const fresh = left.filter((pod) => isUpdated(set, pod, hash))
  const old = left.filter((pod) => !fresh.includes(pod))
  return fresh.length > 1 || old.length > 1 ? undefined : { fresh: fresh[0], old: old[0] }
}

interface Limits {
  /** The number of nodes that should run the daemon. */
  readonly desired: number
  readonly unavailable: number
  readonly surge: number
}

function limitsOf({ set, places }: Situation): Limits {
  const desired = places.filter(({ fit }) => fit.start).length
  const { maxUnavailable = 1, maxSurge = 0 } = set.spec.updateStrategy?.rollingUpdate ?? {}
  const surge = scaledIntOrString(maxSurge, desired, true) ?? 0
  const unavailable = scaledIntOrString(maxUnavailable, desired, true) ?? 0
  return { desired, surge, unavailable: surge === 0 ? Math.max(1, unavailable) : unavailable }
}

/** Deletes unavailable old Pods immediately, and available ones within `maxUnavailable`. */
function replaceInPlace(situation: Situation, places: readonly Place[]): Changes {
  const useless: Pod[] = []
  const serving: Pod[] = []
  let unavailable = 0
  for (const place of places) {
    const pair = pairOn(situation, place)
    if (!pair || Boolean(pair.fresh) === Boolean(pair.old)) unavailable++
    else if (pair.fresh) unavailable += isAvailable(situation, pair.fresh) ? 0 : 1
    else (isAvailable(situation, pair.old!) ? serving : useless).push(pair.old!)
  }
  const more = Math.max(0, limitsOf(situation).unavailable - unavailable - useless.length)
  return { start: [], stop: [...useless, ...serving.slice(0, more)] }
}

/** Whether the node has an available Pod. */
const isServed = (situation: Situation, { fresh, old }: Pair): boolean => {
  const pod = old ?? fresh
  return pod !== undefined && isAvailable(situation, pod)
}

/**
 * Creates new Pods next to old ones, and deletes the old ones once the new are available. On a node that accepts no new
 * Pod, the old one stays until enough others are available.
 */
function surge(situation: Situation, places: readonly Place[]): Changes {
  const stop: Pod[] = []
  const leaving: Pod[] = []
  const useless: string[] = []
  const serving: string[] = []
  let [surging, served] = [0, 0]
  for (const place of places) {
    const pair = pairOn(situation, place)
    if (pair && isServed(situation, pair)) served++
    if (!pair) surging++
    else if (pair.old && pair.fresh) {
      if (isAvailable(situation, pair.fresh)) stop.push(pair.old)
      else surging++
    } else if (pair.old) {
      const serves = isAvailable(situation, pair.old)
      if (place.fit.start) (serves ? serving : useless).push(place.node)
      else (serves ? leaving : stop).push(pair.old)
    }
  }
  const { desired, surge: most } = limitsOf(situation)
  stop.push(...leaving.slice(0, Math.max(0, served - desired)))
  return { start: [...useless, ...serving.slice(0, Math.max(0, most - surging))], stop }
}

const NOTHING: Changes = { start: [], stop: [] }

/** Nodes are processed in random order, like upstream's map iteration. */
export function rollOn(situation: Situation): Changes {
  const { set, view } = situation
  if (set.spec.updateStrategy?.type !== 'RollingUpdate') return NOTHING
  const drawn = ({ pods, node }: Place) => view.draw('victim', pods[0]?.metadata.uid ?? node)
  const places = situation.places.filter(({ fit, pods }) => fit.start || pods.length > 0)
  const inOrder = places.map((place) => [drawn(place), place] as const).sort(([a], [b]) => a - b)
  const replace = allowsSurge(situation) ? surge : replaceInPlace
  return replace(
    situation,
    inOrder.map(([, place]) => place),
  )
}
