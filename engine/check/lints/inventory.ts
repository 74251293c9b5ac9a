/** Indexes of the relations between objects. They are built once, so that no lint scans a collection for each subject. */
import type { KubeObject } from '../../api/object.ts'
import { kindOfObject } from '../../api/schema-table.ts'
import type { LabelSelector } from '../../api/selector.ts'
import type {
  Deployment,
  HorizontalPodAutoscaler,
  NetworkPolicy,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  Service,
  StatefulSet,
} from '../../api/types.generated.ts'
import { treeAt } from '../../std/tree.ts'
import { titleOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { addTo, indexByLabels, type PodSelection } from './label-index.ts'
import { type Scene, storedObjects } from './scene.ts'
import { type Entry, entriesOf } from './subjects.ts'

export type Workload = Deployment | ReplicaSet | StatefulSet

export interface Inventory extends Scene {
  readonly entries: readonly Entry[]
  /** Selects among the `Pod` subjects: one Pod for each manifest that creates Pods. */
  readonly selectPods: PodSelection
  readonly entryOf: (pod: Pod) => Entry
  readonly servicesOf: (pod: Pod) => readonly Service[]
  readonly budgetsOf: (pod: Pod) => readonly PodDisruptionBudget[]
  readonly policiesOf: (pod: Pod) => readonly NetworkPolicy[]
  readonly autoscalerOf: (workload: KubeObject) => HorizontalPodAutoscaler | undefined
  /** Whether the object comes from the manifests, and not from the cluster or from an assumption. */
  readonly isApplied: (object: KubeObject) => boolean
  /** Whether the namespace may get objects that lints cannot see: from an operator, or from a rejected manifest. */
  readonly isIncomplete: (namespace: string | undefined) => boolean
  readonly hasError: (entry: Entry) => boolean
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

function indexAutoscalers({ world }: Scene): Inventory['autoscalerOf'] {
  const byTarget = new Map(
    storedObjects<HorizontalPodAutoscaler>(world, 'horizontalpodautoscalers.autoscaling').map((autoscaler) => {
      const { kind, name } = autoscaler.spec.scaleTargetRef
      return [`${kind} ${autoscaler.metadata.namespace}/${name}`, autoscaler]
    }),
  )
  return ({ kind, metadata }) => byTarget.get(`${kind} ${metadata.namespace}/${metadata.name}`)
}

/** Common custom resources whose controllers create no Pods or Services. */
const PASSIVE_KIND =
  /(?:Monitor|Rule|Route|Policy|Certificate|Issuer|Secret|SecretStore|VirtualService|ServiceEntry|Sidecar|Config|Class)$/

function incompleteNamespaces({ applied, manifests }: Scene): ReadonlySet<string> {
  const accepted = new Set(applied.map(({ manifest }) => manifest))
  const hidesObjects = (manifest: Manifest): boolean => {
    const kind = String(manifest.object.kind)
    return kindOfObject(String(manifest.object.apiVersion), kind) ? !accepted.has(manifest) : !PASSIVE_KIND.test(kind)
  }
  const namespaceOf = ({ object }: Manifest): string => String(treeAt(object, 'metadata', 'namespace') ?? 'default')
  return new Set((manifests ?? [...accepted]).filter(hidesObjects).map(namespaceOf))
}

export function takeInventory(scene: Scene): Inventory {
  const { world, findings = [] } = scene
  const entries = entriesOf(scene)
  const entryByPod = new Map(entries.flatMap((entry) => (entry.pod ? [[entry.pod, entry] as const] : [])))
  const selectPods = indexByLabels([...entryByPod.keys()])
  const budgets = storedObjects<PodDisruptionBudget>(world, 'poddisruptionbudgets.policy')
  const policies = storedObjects<NetworkPolicy>(world, 'networkpolicies.networking.k8s.io')
  const appliedUids = new Set(entries.map(({ object }) => object.metadata.uid))
  const incomplete = incompleteNamespaces(scene)
  const failed = new Set(findings.filter(({ severity }) => severity === 'error').map(({ object }) => object))
  return {
    ...scene,
    entries,
    selectPods,
    entryOf: (pod) => entryByPod.get(pod)!,
    servicesOf: bySelectedPod(storedObjects<Service>(world, 'services'), selectPods, selectorOfService),
    budgetsOf: bySelectedPod(budgets, selectPods, ({ spec }) => spec.selector),
    policiesOf: bySelectedPod(policies, selectPods, ({ spec }) => spec.podSelector ?? {}),
    autoscalerOf: indexAutoscalers(scene),
    isApplied: ({ metadata }) => appliedUids.has(metadata.uid),
    isIncomplete: (namespace = 'default') => incomplete.has(namespace),
    hasError: ({ applied }) => failed.size > 0 && failed.has(titleOf(applied.manifest)),
  }
}

/** Whether the manifests show what runs in a namespace. If they have no Pods there, those are deployed separately. */
export const knowsAllPods = (inventory: Inventory, namespace: string | undefined): boolean =>
  !inventory.isIncomplete(namespace) && inventory.selectPods(namespace, {}).length > 0

/** Labels that controllers add to Pods, and that templates therefore lack. */
const CONTROLLER_LABEL =
  /^(?:statefulset\.kubernetes\.io\/|apps\.kubernetes\.io\/|batch\.kubernetes\.io\/|job-name$|controller-|pod-template-)/

/** Whether it is certain that a selector matches no Pod. */
export function selectsNothing(inventory: Inventory, namespace: string | undefined, selector: LabelSelector): boolean {
  const keys = [...Object.keys(selector.matchLabels ?? {}), ...(selector.matchExpressions ?? []).map(({ key }) => key)]
  if (keys.some((key) => CONTROLLER_LABEL.test(key))) return false
  return inventory.selectPods(namespace, selector).length === 0 && knowsAllPods(inventory, namespace)
}

/** The Services that balance traffic over a Pod. Headless Services only give it a DNS name. */
export const balancingServicesOf = (inventory: Inventory, pod: Pod): readonly Service[] =>
  inventory.servicesOf(pod).filter(({ spec }) => spec.clusterIP !== 'None')
