/**
 * The DaemonSet controller runs one Pod on every eligible node. It creates missing Pods, deletes duplicate or
 * misscheduled ones, and performs rolling updates.
 *
 * Upstream: pkg/controller/daemon/daemon_controller.go
 * Left out: the burst limit of 250 Pods per sync.
 */
import { controllerOf, isDeleting, type Key, keyFor, keyOf } from '../../api/object.ts'
import type { DaemonSet, Node, Pod } from '../../api/types.generated.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { isPodTerminal, type Pod as PodState } from '../../kinds/core/pod/pod-state.ts'
import { create, doublingBatch, note, record, remove } from '../ask.ts'
import { claim, ownedBy, wantedBy } from '../replicaset/claim.ts'
import { daemonPod, fitness, targetOf } from './daemon-pod.ts'
import { forgetOld, hashOf, historyOf } from './history.ts'
import { excess, type Failures, failuresAfter, type Place } from './node-places.ts'
import { rollOn } from './rollout.ts'
import { report } from './status.ts'

const DAEMON_SETS = 'daemonsets.apps'

/** The inputs of one sync. */
export interface Situation {
  readonly view: View
  readonly set: DaemonSet
  /** The hash of the current template. */
  readonly hash: string
  readonly places: readonly Place[]
  /** Unscheduled Pods whose target node does not exist. */
  readonly lost: readonly Pod[]
}

export interface Changes {
  /** Nodes on which to create a Pod. */
  readonly start: readonly string[]
  readonly stop: readonly Pod[]
}

/** A terminal Pod that is being deleted does not block its replacement. */
const isOver = (pod: Pod): boolean => isDeleting(pod) && isPodTerminal(pod)

function situationOf(view: View, set: DaemonSet, hash: string, pods: readonly Pod[]): Situation {
  const byNode = new Map<string, Pod[]>()
  for (const pod of pods) {
    if (isOver(pod)) continue
    const node = targetOf(pod) ?? ''
    byNode.set(node, [...(byNode.get(node) ?? []), pod])
  }
  const places = view.list<Node>('nodes').map((node) => {
    const { name } = node.metadata
    const here = byNode.get(name) ?? []
    byNode.delete(name)
    return { node: name, fit: fitness(set, node), pods: here }
  })
  return { view, set, hash, places, lost: [...byNode.values()].flat().filter(({ spec }) => !spec?.nodeName) }
}

/** Upstream's node lister returns nodes in random order. */
const shuffled = ({ view }: Situation, nodes: readonly string[]): readonly string[] =>
  nodes
    .map((node) => [view.draw('daemon', node), node] as const)
    .sort(([a], [b]) => a - b)
    .map(([, node]) => node)

/** Creates Pods in slow-start batches. */
function carryOut(situation: Situation, { start, stop }: Changes, otherwise: readonly Command[]): readonly Command[] {
  const { set, hash } = situation
  const { namespace } = set.metadata
  const made = shuffled(situation, start).map((node, index) =>
    create('pods', namespace, daemonPod(set, hash, node), {
      batch: doublingBatch(index),
      onSuccess: note(set, 'Normal', 'SuccessfulCreate', 'Created pod: %s'),
      onRefusal: note(set, 'Warning', 'FailedCreate', 'Error creating: %s'),
      otherwise,
    }),
  )
  const removed = stop.map((pod) =>
    remove('pods', pod, undefined, {
      batch: -1,
      onSuccess: note(set, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`),
      onRefusal: note(set, 'Warning', 'FailedDelete', 'Error deleting: %s'),
      otherwise,
    }),
  )
  return [...made, ...removed]
}

const isNothing = ({ start, stop }: Changes): boolean => start.length === 0 && stop.length === 0

const SELECTS_ALL = 'This daemon set is selecting all pods. A non-empty selector is required.'

const selectsEverything = ({ spec }: DaemonSet): boolean =>
  Object.keys(spec.selector.matchLabels ?? {}).length === 0 && (spec.selector.matchExpressions ?? []).length === 0

function reconcile(view: View, key: Key, memory: unknown): readonly Command[] {
  const set = view.get<DaemonSet>(DAEMON_SETS, key)
  if (!set || isDeleting(set)) return []
  if (selectsEverything(set)) return [record(set, 'Warning', 'SelectingAll', SELECTS_ALL)]
  const history = historyOf(view, set)
  const claimed = claim<Pod>(view, 'pods', set, set.spec.selector, () => true)
  const first = [...history.commands, ...claimed.commands]
  if (first.length > 0) return [...first, { do: 'lookAgain', after: 0 }]
  const hash = hashOf(history.current!)!
  const heard = ownedBy<Pod>(view.heard?.() ?? view, 'pods', set.metadata.uid)
  const told = situationOf(view, set, hash, heard)
  const { hasActed, ...known } = (memory as Memory | undefined) ?? {}
  const cleaning = forgetOld(set, history.old, claimed.mine)
  if (hasActed) return [remember(known), ...cleaning, ...report(told), LOOK_AGAIN]
  if (!isSameLife(heard, claimed.mine)) return report(told, set.status?.observedGeneration)
  return manage(situationOf(view, set, hash, claimed.mine), cleaning, known)
}

const lifeOf = (pods: readonly Pod[]): string =>
  pods
    .filter((pod) => !isDeleting(pod))
    .map(({ metadata }) => metadata.uid)
    .sort()
    .join()

/**
 * Upstream's expectations: nothing is created or deleted until the informer has observed earlier creations and
 * deletions.
 */
const isSameLife = (heard: readonly Pod[], known: readonly Pod[]): boolean => lifeOf(heard) === lifeOf(known)

/** State kept between syncs. */
interface Memory {
  readonly failures?: Failures
  /** Pods were created or deleted, and the status has not been updated yet. */
  readonly hasActed?: true
}

const remember = (value: Memory): Command => ({ do: 'remember', value })

const LOOK_AGAIN: Command = { do: 'lookAgain', after: 0 }

/**
 * Fixes missing and excess Pods first, and continues the rolling update only if there are none. The status is updated
 * after each step.
 */
function manage(situation: Situation, cleaning: readonly Command[], known: Memory): readonly Command[] {
  const { failures } = known
  const found = excess(situation, failures)
  const changes = isNothing(found) ? rollOn(situation) : found
  const told = [...cleaning, ...report(situation)]
  if (isNothing(changes)) return found.wait === undefined ? told : [...told, { do: 'lookAgain', after: found.wait }]
  const after = remember({ ...known, ...failuresAfter(situation, found, failures), hasActed: true })
  return [after, ...found.notes, ...carryOut(situation, changes, [...told, { do: 'retry' }]), LOOK_AGAIN]
}

const isSame = (before: Node, after: Node): boolean =>
  before.metadata.labels === after.metadata.labels && before.spec === after.spec

/** Enqueues the DaemonSets that lack a Pod on the node, or have one that must not keep running. */
function keysOfNode({ before, after }: Change, view: View): readonly Key[] {
  const node = after as Node | undefined
  if (!node || (before && isSame(before as Node, node))) return []
  const here = view.by<Pod>('pods', 'node', node.metadata.name)
  const concerned = (set: DaemonSet): boolean => {
    const { start, stay } = fitness(set, node)
    const isThere = here.some((pod) => controllerOf(pod)?.uid === set.metadata.uid)
    return isThere ? !stay : start
  }
  return view.list<DaemonSet>(DAEMON_SETS).filter(concerned).map(keyOf)
}

const wanting = wantedBy(DAEMON_SETS)

function keysOfPod({ before, after }: Change, view: View): readonly Key[] {
  const pod = (after ?? before) as PodState
  const owner = controllerOf(pod)
  if (owner) return owner.kind === 'DaemonSet' ? [keyFor(pod.metadata.namespace, owner.name)] : []
  return after && !isDeleting(after) && before?.metadata.labels !== after.metadata.labels ? wanting(view, after) : []
}

export const daemonSetController: Controller = {
  name: 'daemon-set-controller',
  eventSource: 'daemonset-controller',
  workers: 2,
  watches: {
    [DAEMON_SETS]: ({ key }) => [key],
    pods: keysOfPod,
    nodes: keysOfNode,
  },
  reconcile,
}
