/**
 * The ReplicaSet controller maintains the desired number of Pods. It creates missing Pods in slow-start batches, and
 * deletes excess ones in ranked order.
 *
 * Upstream: pkg/controller/replicaset/replica_set.go
 */
import {
  controllerOf,
  controllerReference,
  isDeleting,
  type Key,
  type KubeObject,
  keyOfOwner,
  type OwnerReference,
} from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import { ENDING, EXISTENCE, LABELS, OWNERS, PHASE, READINESS } from '../../client/aspects.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { isPodActive, type Pod } from '../../kinds/core/pod/pod-state.ts'
import { create, note, remove, updateStatus } from '../ask.ts'
import { claim, isOfApps, ownedBy, wantedBy } from './claim.ts'
import { type Crew, changesNumbers, crewOf, hasOrphans } from './crew.ts'
import type { ReplicaSet } from './replicaset.ts'
import { type Availability, availabilityOf, type Failure, statusAfter } from './status.ts'
import { chooseVictims } from './victims.ts'

const REPLICA_SETS = 'replicasets.apps'

/** The maximum number of Pods created or deleted per sync. */
const BURST = 500

/** Builds a Pod from the template. The API server generates its name. */
function podOf({ metadata, spec, ...rest }: ReplicaSet): Record<string, unknown> {
  const { labels, annotations, finalizers } = spec.template.metadata ?? {}
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: `${metadata.name}-`,
      namespace: metadata.namespace,
      ...(labels && { labels }),
      ...(annotations && { annotations }),
      ...(finalizers && { finalizers }),
      ownerReferences: [controllerReference({ ...rest, metadata })],
    },
    spec: spec.template.spec,
  }
}

function creations(replicaSet: ReplicaSet, count: number, otherwise: readonly Command[]): readonly Command[] {
  const pod = podOf(replicaSet)
  const onSuccess = note(replicaSet, 'Normal', 'SuccessfulCreate', 'Created pod: %s')
  const onRefusal = note(replicaSet, 'Warning', 'FailedCreate', 'Error creating: %s')
  const commands: Command[] = []
  for (let batch = 0, size = 1; commands.length < count; batch++, size *= 2) {
    const one = create('pods', replicaSet.metadata.namespace, pod, { batch, onSuccess, onRefusal, otherwise })
    for (let i = 0; i < size && commands.length < count; i++) commands.push(one)
  }
  return commands
}

/** The active Pods of all ReplicaSets with the same owner. Empty if the ReplicaSet has no owner, as upstream. */
function relatedPods(view: View, replicaSet: ReplicaSet): readonly Pod[] {
  const owner = controllerOf(replicaSet)
  if (!owner) return []
  return ownedBy<ReplicaSet>(view, REPLICA_SETS, owner.uid)
    .flatMap((one) => ownedBy<Pod>(view, 'pods', one.metadata.uid))
    .filter(isPodActive)
}

const activePods = (view: View, { metadata, spec }: ReplicaSet): readonly Pod[] =>
  ownedBy<Pod>(view, 'pods', metadata.uid).filter(
    (pod) => isPodActive(pod) && matchesSelector(spec.selector, pod.metadata.labels),
  )

function deletions(
  view: View,
  replicaSet: ReplicaSet,
  count: number,
  otherwise: readonly Command[],
): readonly Command[] {
  const victims = chooseVictims(activePods(view, replicaSet), relatedPods(view, replicaSet), count, view.now, view.draw)
  return victims.map((pod) =>
    remove('pods', pod, undefined, {
      batch: 0,
      onSuccess: note(replicaSet, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`),
      onRefusal: note(replicaSet, 'Warning', 'FailedDelete', 'Error deleting: %s'),
      otherwise,
    }),
  )
}

const isNamespaceEnding = (view: View, { metadata }: KubeObject): boolean => {
  const namespace = view.get('namespaces', metadata.namespace ?? '')
  return namespace !== undefined && isDeleting(namespace)
}

interface Situation {
  readonly replicaSet: ReplicaSet
  readonly crew: Crew
  readonly available: number
}

/** Updates the status if it changed, followed by `next`. */
function report(
  { replicaSet, crew, available }: Situation,
  view: View,
  next: readonly Command[],
  failure?: Failure,
): readonly Command[] {
  const status = statusAfter(replicaSet, crew, available, failure, view.now)
  if (status === replicaSet.status) return next
  return [updateStatus(REPLICA_SETS, { ...replicaSet, status } as ReplicaSet, { insists: true }), ...next]
}

/** After a failed creation or deletion, sets the ReplicaFailure condition and retries. */
const failing = (situation: Situation, view: View, reason: Failure['reason']): readonly Command[] =>
  report(situation, view, [{ do: 'retry' }], { reason, message: '%s' })

const NO_COMMANDS: readonly Command[] = []

function replicaCommands(view: View, situation: Situation): readonly Command[] {
  const { replicaSet, crew } = situation
  const missing = replicaSet.spec.replicas - crew.active
  if (missing === 0 || isDeleting(replicaSet)) return NO_COMMANDS
  if (missing > 0) {
    if (isNamespaceEnding(view, replicaSet)) return NO_COMMANDS
    return creations(replicaSet, Math.min(missing, BURST), failing(situation, view, 'FailedCreate'))
  }
  return deletions(view, replicaSet, Math.min(-missing, BURST), failing(situation, view, 'FailedDelete'))
}

/** Adopts and releases Pods, skipping the search when there is nothing to do. */
function claims(view: View, replicaSet: ReplicaSet, crew: Crew): readonly Command[] {
  if (isDeleting(replicaSet) || (crew.lost === 0 && !hasOrphans(view, replicaSet))) return NO_COMMANDS
  return claim<Pod>(view, 'pods', replicaSet, replicaSet.spec.selector, isPodActive).commands
}

function availability(view: View, replicaSet: ReplicaSet, { ready }: Crew): Availability {
  const { minReadySeconds = 0 } = replicaSet.spec
  if (minReadySeconds === 0) return { available: ready, next: undefined }
  return availabilityOf(minReadySeconds, activePods(view, replicaSet), view.now)
}

/** Syncs a ReplicaSet. The ReplicationController controller uses it too. */
export function keepReplicas(view: View, replicaSet: ReplicaSet): readonly Command[] {
  const crew = crewOf(view, replicaSet)
  const claiming = claims(view, replicaSet, crew)
  if (claiming.length > 0) return [...claiming, { do: 'lookAgain', after: 0 }]
  const { available, next: after } = availability(view, replicaSet, crew)
  const situation = { replicaSet, crew, available }
  const told = report(situation, view, after === undefined ? NO_COMMANDS : [{ do: 'lookAgain', after }])
  const deeds = replicaCommands(view, situation)
  return deeds.length === 0 ? told : [...deeds, ...told]
}

function reconcile(view: View, key: Key): readonly Command[] {
  const replicaSet = view.get<ReplicaSet>(REPLICA_SETS, key)
  return replicaSet ? keepReplicas(view, replicaSet) : NO_COMMANDS
}

const isReplicaSet = isOfApps('ReplicaSet')

const wanting = wantedBy(REPLICA_SETS)

const NO_KEYS: readonly Key[] = []

/** Enqueues a Pod's current and former owner, or for an orphan, every controller that selects it. */
export const keysOfPod =
  (isOurs: (owner: OwnerReference | undefined) => owner is OwnerReference, wanted: typeof wanting) =>
  ({ before, after }: Change, view: View): readonly Key[] => {
    if (before && after && !changesNumbers(before as Pod, after as Pod)) return NO_KEYS
    const pod = (after ?? before)!
    const owner = controllerOf(pod)
    const former = before && controllerOf(before)
    const keys: Key[] = []
    if (isOurs(owner)) keys.push(keyOfOwner(owner, pod.metadata.namespace))
    if (isOurs(former) && former.uid !== owner?.uid) keys.push(keyOfOwner(former, pod.metadata.namespace))
    if (after && !owner && !isDeleting(after) && isNewsOfOrphan(before, after)) keys.push(...wanted(view, after))
    return keys
  }

const isNewsOfOrphan = (before: KubeObject | undefined, after: KubeObject): boolean =>
  !before || before.metadata.labels !== after.metadata.labels || controllerOf(before) !== undefined

/** The Pod changes that can affect a ReplicaSet. */
export const NUMBERS = EXISTENCE | LABELS | OWNERS | ENDING | PHASE | READINESS

export const replicaSetController: Controller = {
  name: 'replicaset-controller',
  workers: 5,
  ignoresOwn: [REPLICA_SETS],
  goesBy: { pods: NUMBERS },
  watches: {
    [REPLICA_SETS]: ({ key }) => [key],
    pods: keysOfPod(isReplicaSet, wanting),
  },
  reconcile,
}
