/**
 * Adds indexes to the input of the lints, such as the Services that select each Pod. They are built once, so that no lint scans a
 * collection for each object that it inspects. A neighbour is a set of other manifests that shares the cluster.
 */

import type { KubeObject } from '../../../../api/object.ts'
import { AUTOSCALERS, scaleTargetTitle } from '../../../../api/scale-target.ts'
import type { LabelSelector } from '../../../../api/selector.ts'
import type {
  Deployment,
  HorizontalPodAutoscaler,
  NetworkPolicy,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  Service,
  StatefulSet,
} from '../../../../api/types.generated.ts'
import { memoize } from '../../../../std/cache.ts'
import { CONTROLLER_LABEL } from '../../../deploy/calls/policies.ts'
import { isKnownToExist, pipelineCreatorOf } from '../../../load/absence/presence.ts'
import { possibleCreator } from '../../../load/references/operators.ts'
import { originalOf } from '../../../model/objects/applied-manifest.ts'
import { namespaceOf, titleOf } from '../../../model/objects/identity.ts'
import { indexManifests } from '../../../model/objects/inventory.ts'
import { isCustomResource } from '../../../model/objects/kinds.ts'
import { addTo, indexByLabels, type PodSelection } from './label-index.ts'
import { applicationManifestsOf, type LintInput, storedObjects } from './lint-input.ts'
import { type AppliedObject, appliedObjectsOf } from './subjects.ts'

/** A stored object that keeps `spec.replicas` Pods running. Lints inspect it as the subject `Workload`. */
export type ReplicatedObject = Deployment | ReplicaSet | StatefulSet

export interface IndexedLintInput extends LintInput {
  /** Each applied manifest, with its stored object and one of its Pods. */
  readonly appliedObjects: readonly AppliedObject[]
  /** Selects among the `Pod` subjects: one Pod for each manifest that creates Pods. */
  readonly selectPods: PodSelection
  readonly ownerOf: (pod: Pod) => AppliedObject
  readonly servicesOf: (pod: Pod) => readonly Service[]
  readonly budgetsOf: (pod: Pod) => readonly PodDisruptionBudget[]
  readonly policiesOf: (pod: Pod) => readonly NetworkPolicy[]
  readonly autoscalerOf: (workload: KubeObject) => HorizontalPodAutoscaler | undefined
  /** Whether the object comes from the manifests, and not from the cluster or from an assumption. */
  readonly isApplied: (object: KubeObject) => boolean
  /** Whether the namespace may get objects that lints cannot see: from an operator, or from a rejected manifest. */
  readonly mayHaveUnknownObjects: (namespace: string | undefined) => boolean
  readonly hasError: (entry: AppliedObject) => boolean
}

export const selectorOfService = ({ spec }: Service): LabelSelector | undefined =>
  spec.selector && spec.type !== 'ExternalName' ? { matchLabels: spec.selector } : undefined

/** Inverts selection: for each Pod, the objects that select it. */
function bySelectedPod<T extends KubeObject>(
  objects: readonly T[],
  selectPods: PodSelection,
  selectorOf: (object: T) => LabelSelector | undefined,
): (pod: Pod) => readonly T[] {
  const selecting = new Map<Pod, T[]>()
  for (const object of objects)
    for (const pod of selectPods(object.metadata.namespace, selectorOf(object))) addTo(selecting, pod, object)
  return (pod) => selecting.get(pod) ?? []
}

function indexAutoscalers({ world }: LintInput): IndexedLintInput['autoscalerOf'] {
  const byTarget = new Map(
    storedObjects<HorizontalPodAutoscaler>(world, AUTOSCALERS).map((autoscaler) => [
      scaleTargetTitle(autoscaler),
      autoscaler,
    ]),
  )
  return ({ kind, metadata }) => byTarget.get(`${kind} ${metadata.namespace}/${metadata.name}`)
}

/** Finds why objects may be absent from the input: an operator that may create Pods, and namespaces with rejected manifests. */
const sourcesOfUnknownObjects = memoize((lintInput: LintInput) => {
  const accepted = new Set(lintInput.applied.map(originalOf))
  const manifests = applicationManifestsOf(lintInput)
  const rejected = manifests.filter((manifest) => !accepted.has(manifest) && !isCustomResource(manifest))
  return {
    hasOperator: possibleCreator(indexManifests(manifests), 'pods') !== undefined,
    namespaces: new Set(rejected.map(namespaceOf)),
  }
})

function mayGetUnknownObjects(lintInput: LintInput, namespace = 'default'): boolean {
  const { hasOperator, namespaces } = sourcesOfUnknownObjects(lintInput)
  return lintInput.hasUnreadInput === true || hasOperator || namespaces.has(namespace)
}

export const indexLintInput = memoize((lintInput: LintInput): IndexedLintInput => {
  const { world, findings = [] } = lintInput
  const appliedObjects = appliedObjectsOf(lintInput)
  const entryByPod = new Map(appliedObjects.flatMap((entry) => (entry.pod ? [[entry.pod, entry] as const] : [])))
  const selectPods = indexByLabels([...entryByPod.keys()])
  const budgets = storedObjects<PodDisruptionBudget>(world, 'poddisruptionbudgets.policy')
  const policies = storedObjects<NetworkPolicy>(world, 'networkpolicies.networking.k8s.io')
  const appliedUids = new Set(appliedObjects.map(({ object }) => object.metadata.uid))
  const failed = new Set(findings.filter(({ severity }) => severity === 'error').map(({ object }) => object))
  return {
    ...lintInput,
    appliedObjects,
    selectPods,
    ownerOf: (pod) => entryByPod.get(pod)!,
    servicesOf: bySelectedPod(storedObjects<Service>(world, 'services'), selectPods, selectorOfService),
    budgetsOf: bySelectedPod(budgets, selectPods, ({ spec }) => spec.selector),
    policiesOf: bySelectedPod(policies, selectPods, ({ spec }) => spec.podSelector ?? {}),
    autoscalerOf: indexAutoscalers(lintInput),
    isApplied: ({ metadata }) => appliedUids.has(metadata.uid),
    mayHaveUnknownObjects: (namespace) => mayGetUnknownObjects(lintInput, namespace),
    hasError: ({ applied }) => failed.size > 0 && failed.has(titleOf(applied.manifest)),
  }
})

/** Whether the manifests show what runs in a namespace. If they have no Pods there, those are deployed separately. */
export const areAllPodsInManifests = (lintInput: IndexedLintInput, namespace: string | undefined): boolean =>
  !lintInput.mayHaveUnknownObjects(namespace) && lintInput.selectPods(namespace, {}).length > 0

export const usesControllerLabels = ({ matchLabels, matchExpressions }: LabelSelector): boolean =>
  [...Object.keys(matchLabels ?? {}), ...(matchExpressions ?? []).map(({ key }) => key)].some((key) =>
    CONTROLLER_LABEL.test(key),
  )

/** Whether it is certain that a selector matches no Pod. */
export function selectsNothing(
  lintInput: IndexedLintInput,
  namespace: string | undefined,
  selector: LabelSelector,
): boolean {
  if (usesControllerLabels(selector)) return false
  if (lintInput.selectPods(namespace, selector).length > 0 || !areAllPodsInManifests(lintInput, namespace)) return false
  return !lintInput.neighbours?.some(({ hasSelected }) => hasSelected(namespace ?? '', selector))
}

/** Whether a neighbour has the object, or it is known to be in the cluster. The namespace of a cluster-scoped object is empty. */
export function existsElsewhereInCluster(
  lintInput: LintInput,
  kind: string,
  namespace: string | undefined,
  name: string,
): boolean {
  const object = { kind, namespace: namespace ?? '', name }
  if (isKnownToExist(lintInput, object) || pipelineCreatorOf(lintInput, object)) return true
  const { neighbours = [], complements } = lintInput
  return (
    neighbours.some(({ has }) => has(kind, object.namespace, name)) ||
    complements?.has(kind, object.namespace, name) === true
  )
}

/** The Services that balance traffic over a Pod. Headless Services only give it a DNS name. */
export const balancingServicesOf = (lintInput: IndexedLintInput, pod: Pod): readonly Service[] =>
  lintInput.servicesOf(pod).filter(({ spec }) => spec.clusterIP !== 'None')
