/** What a workload requires of the nodes that it runs on: labels, resources, and distance from other Pods. */

import { containersOf } from '../../../api/pod-template.ts'
import type {
  Container,
  LimitRange,
  NodeSelectorRequirement,
  PersistentVolume,
  PodAffinityTerm,
  RuntimeClass,
} from '../../../api/types.generated.ts'
import { HOSTNAME_LABEL, OS_LABEL } from '../../../api/well-known-names.ts'
import { allowedTopologyTerms } from '../../../controllers/csi/topology.ts'
import { milliValueOfQuantity, parseQuantity, valueOfQuantity } from '../../../std/quantity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { isSatisfiedBy, labelChoices } from './node-labels.ts'
import { claimsUsedBy, findStorageClass } from './storage-classes.ts'

/** Not a label: the name of the node. */
export const NODE_NAME = 'metadata.name'

type Resources = Readonly<Record<string, number>>

export interface Placement {
  readonly workload: Workload
  readonly isDaemon: boolean
  /** All of these must hold for a node. */
  readonly requirements: readonly NodeSelectorRequirement[]
  /** The requests of one Pod, with CPU in millicores. An upper bound: init containers are added to the others. */
  readonly requests: Resources
  /** For each topology key, how many domains its Pods need. */
  readonly domains: ReadonlyMap<string, number>
}

const labelRequirement = (key: string, value: string): NodeSelectorRequirement => ({
  key,
  operator: 'In',
  values: [value],
})

const labelRequirements = (labels: Readonly<Record<string, string>> = {}): readonly NodeSelectorRequirement[] =>
  Object.entries(labels).map(([key, value]) => labelRequirement(key, value))

/** A PersistentVolume with node affinity ties the Pods that use it to those nodes. */
function volumeRequirements(
  inventory: ManifestIndex,
  workload: Workload,
  ofPod: readonly NodeSelectorRequirement[],
): readonly NodeSelectorRequirement[] {
  return claimsUsedBy(inventory, workload).flatMap(({ spec, className }) => {
    const volume = inventory.find<PersistentVolume>('PersistentVolume', '', spec.volumeName ?? '')?.object
    const storageClass = volume ? undefined : findStorageClass(className, inventory)
    const allowed = (storageClass ? allowedTopologyTerms(storageClass) : []).map((term) => term.matchExpressions ?? [])
    const topology = allowed.find((term) => labelChoices([...ofPod, ...term])) ?? allowed[0] ?? []
    return [...(volume?.spec?.nodeAffinity?.required?.nodeSelectorTerms?.[0]?.matchExpressions ?? []), ...topology]
  })
}

function nodeRequirementsOf(
  inventory: ManifestIndex,
  workload: Workload,
  nodeLabels: readonly string[] | undefined,
): readonly NodeSelectorRequirement[] {
  const { nodeSelector, nodeName, os, affinity, runtimeClassName = '' } = workload.spec
  const terms = (affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []).map(
    (term) => [...(term?.matchExpressions ?? []), ...(term?.matchFields ?? [])],
  )
  // The terms are alternatives, so it is enough to satisfy one.
  const possible = nodeLabels && terms.find((term) => term.every((wanted) => isSatisfiedBy(nodeLabels, wanted)))
  const runtimeClass = inventory.find<RuntimeClass>('RuntimeClass', '', runtimeClassName)?.object
  const ofPod = [
    ...labelRequirements(nodeSelector),
    ...labelRequirements(runtimeClass?.scheduling?.nodeSelector),
    ...(os?.name ? [labelRequirement(OS_LABEL, os.name)] : []),
    ...(nodeName ? [labelRequirement(NODE_NAME, nodeName)] : []),
    ...(possible ?? terms[0] ?? []),
  ]
  return [...ofPod, ...volumeRequirements(inventory, workload, ofPod)]
}

/** A quantity as a number: millicores for CPU, whole units such as bytes otherwise. It is 0 if the text is invalid. */
export function resourceAmount(resource: string, text: string | number): number {
  const quantity = parseQuantity(String(text))
  if (!quantity) return 0
  return Math.max(0, resource === 'cpu' ? milliValueOfQuantity(quantity) : valueOfQuantity(quantity))
}

type ResourceList = Readonly<Record<string, string | number>>

function limitRangeDefaults(inventory: ManifestIndex, namespace: string): ResourceList {
  const limits = inventory
    .all<LimitRange>('LimitRange')
    .flatMap((range) => (range.namespace === namespace ? (range.object.spec?.limits ?? []) : []))
    .filter(({ type }) => type === 'Container')
  return Object.assign({}, ...limits.map((one) => ({ ...one.max, ...one.default, ...one.defaultRequest })))
}

function totalPodRequests(inventory: ManifestIndex, workload: Workload): Resources {
  const defaults = limitRangeDefaults(inventory, workload.namespace)
  const listOf = ({ resources }: Pick<Container, 'resources'>): ResourceList => ({
    ...resources?.limits,
    ...resources?.requests,
  })
  const lists = containersOf(workload).map(({ container }) => ({ ...defaults, ...listOf(container) }))
  const total = new Map<string, number>()
  for (const [resource, text] of [...lists, listOf(workload.spec)].flatMap((list) => Object.entries(list)))
    total.set(resource, (total.get(resource) ?? 0) + resourceAmount(resource, text))
  return Object.fromEntries(total)
}

const isDaemon = ({ kind }: Workload): boolean => kind === 'DaemonSet'

const countPods = (workloads: readonly Workload[]): number =>
  workloads.reduce((sum, workload) => sum + (isDaemon(workload) ? 0 : workload.replicas), 0)

/** A domain for every Pod that the term repels, and one for the workload itself if it is not among them. */
function domainsForAntiAffinity(
  inventory: ManifestIndex,
  workload: Workload,
  { labelSelector, namespaces }: PodAffinityTerm,
): number {
  const repelled = (namespaces ?? [workload.namespace]).flatMap((name) => inventory.selected(name, labelSelector))
  return countPods(repelled) + (repelled.includes(workload) ? 0 : 1)
}

const hostPortsOf = (workload: Workload): readonly number[] =>
  containersOf(workload)
    .flatMap(({ container }) => container.ports ?? [])
    .flatMap(({ hostPort, containerPort }) => hostPort || (workload.spec.hostNetwork ? containerPort : []))

/** For each topology key, the number of domains without which some Pod stays Pending. */
function neededDomains(inventory: ManifestIndex, workload: Workload): ReadonlyMap<string, number> {
  const { affinity, topologySpreadConstraints = [] } = workload.spec
  const ports = hostPortsOf(workload)
  const sharesPort = (other: Workload): boolean => hostPortsOf(other).some((port) => ports.includes(port))
  const needs: readonly (readonly [string, number])[] = [
    ...topologySpreadConstraints.map(({ topologyKey, minDomains = 1 }) => [topologyKey, minDomains] as const),
    ...(affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ topologyKey }) => [topologyKey, 1] as const,
    ),
    ...(affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map(
      (term) => [term.topologyKey, domainsForAntiAffinity(inventory, workload, term)] as const,
    ),
    ...(ports.length > 0 ? [[HOSTNAME_LABEL, countPods(inventory.workloads.filter(sharesPort))] as const] : []),
  ]
  // The largest count of each key comes last, so the map keeps it.
  return new Map([...needs].sort(([, first], [, second]) => first - second))
}

/** @param nodeLabels The only labels that nodes can have, if the Config lists them. */
export const placementOf = (
  inventory: ManifestIndex,
  workload: Workload,
  nodeLabels?: readonly string[],
): Placement => ({
  workload,
  isDaemon: isDaemon(workload),
  requirements: nodeRequirementsOf(inventory, workload, nodeLabels),
  requests: totalPodRequests(inventory, workload),
  domains: neededDomains(inventory, workload),
})
