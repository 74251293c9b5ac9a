/** The root causes for which one node or zone holds all replicas of a workload, and their text. */
import { type DisruptionText, inferredNodesNotes, ON_INFERRED_NODES } from './disruption-text.ts'

export type DomainType = 'node' | 'zone'

export const TOPOLOGY_KEY_OF_DOMAIN: Readonly<Record<DomainType, string>> = {
  node: 'kubernetes.io/hostname',
  zone: 'topology.kubernetes.io/zone',
}

export interface SingleReplica {
  readonly type: 'single-replica'
  /** The HorizontalPodAutoscaler whose minReplicas is 1. */
  readonly autoscaler: string | undefined
  /** The manifest sets spec.replicas. */
  readonly declaresReplicas: boolean
  /** It mounts a claim that only one node or Pod can use. */
  readonly hasExclusiveVolume: boolean
  /** Its update strategy stops the Pod before it starts the next. */
  readonly acceptsDowntime: boolean
}

/** What keeps all replicas in one node or zone. `taints`: no node elsewhere accepts the Pods, whatever they select. */
export type Confinement =
  | { readonly by: 'nodeName' | 'nodeSelector' | 'taints' }
  | { readonly by: 'nodeAffinity' | 'podAffinity'; readonly isRequired: boolean }
  | { readonly by: 'shared-claim'; readonly claim: string }

interface CoLocation {
  readonly replicas: number
  readonly domain: { readonly type: DomainType; readonly name: string }
  /** The number of nodes, if kubefold inferred them and other nodes could give another result. */
  readonly inferredNodes: number | undefined
}

export interface ConfinedReplicas extends CoLocation {
  readonly type: 'confined-replicas'
  readonly confinement: Confinement
  /** Its update strategy already accepts downtime, so the finding is only a warning. */
  readonly acceptsDowntime: boolean
}

/** Nothing confines the replicas, but nothing keeps them apart either. */
export interface UnspreadReplicas extends CoLocation {
  readonly type: 'unspread-replicas'
  /** The Pods ask to be spread over such domains, but do not require it. */
  readonly prefersSpreading: boolean
}

export function describeSingleReplica(cause: SingleReplica): DisruptionText {
  const { autoscaler, declaresReplicas, hasExclusiveVolume, acceptsDowntime } = cause
  const field = autoscaler ? `minReplicas of HorizontalPodAutoscaler "${autoscaler}"` : 'spec.replicas'
  const value = autoscaler || declaresReplicas ? 'is 1' : 'defaults to 1'
  return {
    summary: 'single replica',
    severity: acceptsDowntime ? 'warning' : 'error',
    message: `has a single replica (${field} ${value}), so it is unavailable whenever that Pod is evicted or lost`,
    fix: hasExclusiveVolume
      ? 'Run at least 2 replicas, each with a volume of its own, if the application can replicate its data. Otherwise plan for this downtime.'
      : `Set ${field} to at least 2, and add a PodDisruptionBudget with maxUnavailable: 1.`,
    notes: acceptsDowntime ? ['This is a warning because the update strategy already accepts downtime.'] : [],
  }
}

function confinementText(confinement: Confinement, domain: DomainType): { reason: string; fix: string } {
  const spread = `spread the replicas with topologySpreadConstraints on ${TOPOLOGY_KEY_OF_DOMAIN[domain]}`
  const matchMore = `Let it match more than one ${domain}, and ${spread}.`
  switch (confinement.by) {
    case 'nodeName':
      return { reason: `nodeName allows no other ${domain}`, fix: `Remove nodeName, and ${spread}.` }
    case 'nodeSelector':
      return { reason: `the nodeSelector allows no other ${domain}`, fix: matchMore }
    case 'taints':
      return {
        reason: `the cluster has no other ${domain} that accepts them`,
        fix: `Add a ${domain} to the cluster, or tolerate the taints of another one.`,
      }
    case 'nodeAffinity':
      if (confinement.isRequired)
        return { reason: `the required node affinity allows no other ${domain}`, fix: matchMore }
      return {
        reason: 'the preferred node affinity draws them there',
        fix: `Let the preference match more than one ${domain}, or ${spread} and whenUnsatisfiable: DoNotSchedule.`,
      }
    case 'podAffinity': {
      const strength = confinement.isRequired ? 'required' : 'preferred'
      return {
        reason: `the ${strength} podAffinity keeps them together`,
        fix: `Remove the podAffinity, and ${spread}.`,
      }
    }
    case 'shared-claim':
      return {
        reason: `they share PersistentVolumeClaim "${confinement.claim}", which only one ${domain} can mount`,
        fix: 'Use a ReadWriteMany volume, or a StatefulSet with one volume for each replica.',
      }
  }
}

const IN_ONE_DOMAIN: Readonly<Record<DomainType, string>> = { node: 'on one node', zone: 'in one zone' }

export function describeConfinedReplicas(cause: ConfinedReplicas): DisruptionText {
  const { replicas, domain, confinement, acceptsDowntime, inferredNodes } = cause
  const where = IN_ONE_DOMAIN[domain.type]
  const { reason, fix } = confinementText(confinement, domain.type)
  return {
    summary: `all replicas ${where}`,
    severity: acceptsDowntime ? 'warning' : 'error',
    message: `all ${replicas} replicas run ${where} (${domain.name}) because ${reason}, so that ${domain.type} is a single point of failure`,
    fix,
    notes: inferredNodesNotes(inferredNodes),
  }
}

export function describeUnspreadReplicas(cause: UnspreadReplicas): DisruptionText {
  const { replicas, domain, prefersSpreading, inferredNodes } = cause
  const where = IN_ONE_DOMAIN[domain.type]
  return {
    summary: `all replicas ${where}`,
    severity: prefersSpreading || domain.type === 'zone' ? 'warning' : 'error',
    doubt: inferredNodes !== undefined && ON_INFERRED_NODES,
    message: `the scheduler placed all ${replicas} replicas ${where} (${domain.name}), and no rule requires it to spread them`,
    fix: `Add topologySpreadConstraints on ${TOPOLOGY_KEY_OF_DOMAIN[domain.type]} with whenUnsatisfiable: DoNotSchedule.`,
    notes: inferredNodesNotes(inferredNodes),
  }
}
