/** Explains why a drain, or the loss of a Pod, a node or a zone, left a workload without replicas. */

import type { FieldPath } from '../../api/pod-template.ts'
import { AUTOSCALERS } from '../../api/scale-target.ts'
import type { Node, Pod, PodAffinityTerm, PodSpec } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { type DomainType, TOPOLOGY_KEY_OF_DOMAIN } from '../causes/outages/domains.ts'
import type { Confinement, SingleReplica } from '../causes/outages/replicas.ts'
import {
  clusterNodes,
  eligibleNodes,
  isExclusive,
  isReachableFrom,
  mountedClaimsOf,
  zoneOf,
} from '../lookup/cluster-state.ts'
import { autoscalerOf, desiredReplicas, type KnownWorkload, storedWorkloadOf } from '../lookup/stored-workload.ts'
import { referenceTo } from '../model/subject.ts'
import { atPodSpec, atWorkload, type Domain, type Moment, type OutageCause, type WorkloadOutage } from './outage.ts'

const nodeNameOf = ({ spec }: Pod): string => spec.nodeName ?? ''

/** With the Recreate strategy the user has declared that the workload may be down while its Pods are replaced. */
export const isRecreated = (world: World, workload: KnownWorkload): boolean =>
  storedWorkloadOf(world, workload).spec.strategy?.type === 'Recreate'

export const mountsExclusiveVolume = ({ world, pods }: Moment): boolean =>
  pods.some((pod) => mountedClaimsOf(world, pod).some(isExclusive))

/** A Deployment that replaces its Pod without a surge, as a ReadWriteOnce volume demands, also accepts downtime. */
export function acceptsDowntime({ workload, before }: WorkloadOutage): boolean {
  const maxSurge = storedWorkloadOf(before.world, workload).spec.strategy?.rollingUpdate?.maxSurge
  const hasNoSurge = Number.parseInt(String(maxSurge), 10) === 0
  return isRecreated(before.world, workload) || (hasNoSurge && mountsExclusiveVolume(before))
}

export function singleReplicaCause(outage: WorkloadOutage): OutageCause<SingleReplica> {
  const { workload, before } = outage
  const autoscaler = autoscalerOf(before.world, workload)
  const cause: SingleReplica = {
    type: 'single-replica',
    autoscaler: autoscaler?.metadata.name,
    declaresReplicas: outage.declaredReplicas !== undefined,
    hasExclusiveVolume: mountsExclusiveVolume(before),
    acceptsDowntime: acceptsDowntime(outage),
  }
  if (!autoscaler) return { cause, ...atWorkload(workload, 'spec', 'replicas') }
  return { cause, object: referenceTo(AUTOSCALERS, autoscaler), field: ['spec', 'minReplicas'] }
}

const areAllInDomain = (domain: Domain, nodes: readonly Node[]): boolean =>
  nodes.every(({ metadata }) => domain.nodes.includes(metadata.name))

/** If the Pods can run only in the domain, finds the field that is responsible by removing one constraint after another. */
function nodeConfinement(world: World, workload: KnownWorkload, domain: Domain): Confinement | undefined {
  // Whether the Pods can run only in the domain once these fields of their spec are replaced.
  const isConfinedWith = (changes: Partial<PodSpec>): boolean =>
    areAllInDomain(domain, eligibleNodes(world, { spec: { ...workload.spec, ...changes } }))
  if (!isConfinedWith({})) return undefined
  const { nodeName, nodeSelector, affinity } = workload.spec
  if (nodeName) return { by: 'nodeName' }
  if (isConfinedWith({ affinity: {}, nodeSelector: {} })) return { by: 'taints' }
  if (nodeSelector && (!affinity?.nodeAffinity || isConfinedWith({ affinity: {} }))) return { by: 'nodeSelector' }
  return { by: 'nodeAffinity', isRequired: true }
}

function affinityConfinement({ spec }: KnownWorkload, domain: Domain): Confinement | undefined {
  const { podAffinity, nodeAffinity } = spec.affinity ?? {}
  const confines = ({ topologyKey }: PodAffinityTerm): boolean =>
    topologyKey === TOPOLOGY_KEY_OF_DOMAIN.node || topologyKey === TOPOLOGY_KEY_OF_DOMAIN[domain.type]
  const requiredTerms = podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
  if (requiredTerms.some(confines)) return { by: 'podAffinity', isRequired: true }
  const preferredTerms = podAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []
  if (preferredTerms.some(({ podAffinityTerm }) => confines(podAffinityTerm)))
    return { by: 'podAffinity', isRequired: false }
  if (nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution?.length)
    return { by: 'nodeAffinity', isRequired: false }
  return undefined
}

/** A claim that all Pods share, and whose volume only one node, or only the nodes of the domain, can mount. */
function volumeConfinement(
  world: World,
  [firstPod, ...otherPods]: readonly Pod[],
  domain: Domain,
): Confinement | undefined {
  const isShared = (claim: string): boolean =>
    otherPods.every((pod) => mountedClaimsOf(world, pod).some((mount) => mount.claim.metadata.name === claim))
  const confining = mountedClaimsOf(world, firstPod!).find((mount) => {
    const reachable = clusterNodes(world).filter((node) => isReachableFrom(mount, node))
    return isShared(mount.claim.metadata.name) && (isExclusive(mount) || areAllInDomain(domain, reachable))
  })
  return confining && { by: 'shared-claim', claim: confining.claim.metadata.name }
}

/** The field of the Pod spec that confines the replicas. */
const CONFINING_FIELDS: Readonly<Record<Confinement['by'], FieldPath>> = {
  nodeName: ['nodeName'],
  nodeSelector: ['nodeSelector'],
  taints: ['tolerations'],
  nodeAffinity: ['affinity', 'nodeAffinity'],
  podAffinity: ['affinity', 'podAffinity'],
  'shared-claim': ['volumes'],
}

/**
 * If all Pods run on one node, returns that node as the domain, because the problem is then the node and not its zone.
 */
function narrowToNode(domain: Domain, pods: readonly Pod[]): Domain {
  const nodes = [...new Set(pods.map(nodeNameOf))]
  return nodes.length === 1 ? { type: 'node', name: nodes[0]!, nodes } : domain
}

function isOnlyNodeOfZone(world: World, name: string): boolean {
  const zone = zoneOf(clusterNodes(world).find(({ metadata }) => metadata.name === name)!)
  return zone !== undefined && clusterNodes(world).filter((node) => zoneOf(node) === zone).length === 1
}

/**
 * Whether the Pods ask for a particular node, as with `nodeSelector: {kubernetes.io/hostname: node-1}`. The key can be in many places of
 * an affinity, so its JSON is searched.
 */
export const namesHost = ({ spec: { nodeName, nodeSelector, affinity } }: KnownWorkload): boolean =>
  nodeName !== undefined || /kubernetes\.io\/hostname|metadata\.name/.test(JSON.stringify([nodeSelector, affinity]))

/** What confines all replicas to the domain, if anything does. */
export function confinementCause(outage: WorkloadOutage, lost: Domain): OutageCause | undefined {
  const { workload } = outage
  const { world, pods } = outage.before
  if (!pods.every((pod) => lost.nodes.includes(nodeNameOf(pod)))) return undefined
  const confinementTo = (domain: Domain): Confinement | undefined =>
    nodeConfinement(world, workload, domain) ??
    affinityConfinement(workload, domain) ??
    volumeConfinement(world, pods, domain)
  const domain = [narrowToNode(lost, pods), lost].find(confinementTo)
  if (!domain) return undefined
  const confinement = confinementTo(domain)!
  // A selector for a zone looks like one for a node if that zone has a single node.
  const isAloneInZone = domain.type === 'node' && isOnlyNodeOfZone(world, domain.name)
  const mayBeZonal = isAloneInZone && confinement.by !== 'shared-claim' && !namesHost(workload)
  const dependsOnNodes = confinement.by === 'taints' || mayBeZonal
  return {
    cause: {
      type: 'confined-replicas',
      replicas: pods.length,
      domain,
      confinement,
      acceptsDowntime: acceptsDowntime(outage),
      inferredNodes: dependsOnNodes ? outage.inferredNodes : undefined,
    },
    ...atPodSpec(workload, ...CONFINING_FIELDS[confinement.by]),
  }
}

/** Any mention of the topology key counts, whether in a spread constraint or in a term of an anti-affinity. */
export const hasSpreadingRule = ({ topologySpreadConstraints, affinity }: PodSpec, domain: DomainType): boolean =>
  JSON.stringify([topologySpreadConstraints, affinity?.podAntiAffinity]).includes(TOPOLOGY_KEY_OF_DOMAIN[domain])

/** Nothing confines the replicas, but nothing keeps them apart either. Another scheduling order may give another result. */
function unspreadCause({ workload, before, inferredNodes }: WorkloadOutage, lost: Domain): OutageCause {
  const { pods } = before
  const domain = narrowToNode(lost, pods)
  return {
    cause: {
      type: 'unspread-replicas',
      replicas: pods.length,
      domain,
      prefersSpreading: hasSpreadingRule(workload.spec, domain.type),
      inferredNodes,
    },
    ...atPodSpec(workload, 'topologySpreadConstraints'),
  }
}

/** Why the drain or loss of a domain takes all replicas. Undefined if some replica runs elsewhere. */
export function redundancyCause(
  outage: WorkloadOutage,
  { domain }: { readonly domain: Domain },
): OutageCause | undefined {
  const { pods } = outage.before
  if (pods.length === 0 || !pods.every((pod) => domain.nodes.includes(nodeNameOf(pod)))) return undefined
  if (pods.length === 1) return onlyPodCause(outage)
  return confinementCause(outage, domain) ?? unspreadCause(outage, domain)
}

/** Undefined if the workload had other Pods than the one that it lost, or wanted others that did not run. */
export function onlyPodCause(outage: WorkloadOutage): OutageCause | undefined {
  const { workload, before } = outage
  const hasOneReplica = before.pods.length === 1 && desiredReplicas(before.world, workload) <= 1
  return hasOneReplica ? singleReplicaCause(outage) : undefined
}

/** Why evictions took the last ready Pod. If there were several replicas, nothing made the evictions wait for their replacements. */
export const evictionCause = (outage: WorkloadOutage): OutageCause =>
  onlyPodCause(outage) ?? { cause: { type: 'missing-budget' }, ...atWorkload(outage.workload, 'spec', 'replicas') }
