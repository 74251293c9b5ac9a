/** Asks the diagnosis why a workload was down, or did not recover, in a run. */

import { keyFor } from '../../../../api/object.ts'
import { podsByWorkload } from '../../../../cluster/pod-workloads.ts'
import type { World } from '../../../../cluster/world.ts'
import { clusterNodes, isNodeUp, zoneOf } from '../../../../diagnosis/lookup/cluster-state.ts'
import { explainOutage } from '../../../../diagnosis/outages/explain.ts'
import type { Domain, Moment, WorkloadOutage } from '../../../../diagnosis/outages/outage.ts'
import { referenceOfTitle } from '../../../../diagnosis/outages/titles.ts'
import { unique } from '../../../../std/lists.ts'
import { isReadyReplica } from '../../../deploy/monitor/workload.ts'
import { hasRollouts } from '../../../model/objects/workload.ts'
import type { Observation, Subject, Suspect } from '../experiment.ts'
import type { SubjectWorkload } from '../targets.ts'
import { blameAt, blameOf, suspectsOfCause } from './of-cause.ts'
import { webhookServersOf } from './replacements.ts'

/** @param before By default, the cluster before the steps. */
export function outageOf(
  workload: SubjectWorkload,
  { run, violation }: Observation,
  before = run.initial.world,
): WorkloadOutage {
  const { namespace, name, model } = workload
  const momentOf = (world: World): Moment => ({ world, pods: podsByWorkload(world).get(model.workload) ?? [] })
  const moments = { before: momentOf(before), after: momentOf(violation.snapshot.world) }
  return {
    ...moments,
    workload: { ...workload, resource: referenceOfTitle(model.workload).resource, key: keyFor(namespace, name) },
    podUids: new Set([...moments.before.pods, ...moments.after.pods].map(({ metadata }) => metadata.uid)),
    images: run.images,
  }
}

/** The nodes that are down. They count as a zone if they are all the nodes of one. */
function lostDomainIn(world: World): Domain | undefined {
  const lost = clusterNodes(world).filter(({ metadata }) => !isNodeUp(world, metadata.name))
  const nodes = lost.map(({ metadata }) => metadata.name)
  const [zone, ...otherZones] = unique(lost.map(zoneOf))
  if (nodes.length > 1 && zone !== undefined && otherZones.length === 0) return { type: 'zone', name: zone, nodes }
  return nodes.length === 1 ? { type: 'node', name: nodes[0]!, nodes } : undefined
}

/** What took the last ready Pod away. */
function lossSuspects(subject: Subject, workload: SubjectWorkload, observation: Observation): readonly Suspect[] {
  const { world } = observation.violation.snapshot
  const blame = { ...blameOf(subject, workload), who: 'it' }
  const domain = lostDomainIn(world)
  if (domain)
    return suspectsOfCause(
      blame,
      explainOutage(outageOf(workload, observation, world), { type: 'down-with-domain', domain }),
    )
  const outage = outageOf(workload, observation)
  const cordoned = clusterNodes(world).filter(({ spec }) => spec?.unschedulable)
  const nodes = new Set(cordoned.map(({ metadata }) => metadata.name))
  const wasEvicted = [...outage.before.pods, ...outage.after.pods].some(({ spec }) => nodes.has(spec.nodeName ?? ''))
  return suspectsOfCause(blame, explainOutage(outage, { type: wasEvicted ? 'down-after-evictions' : 'down-with-pod' }))
}

/** Why the workload lacks ready Pods at the deadline. */
export function stallSuspects(
  subject: Subject,
  workload: SubjectWorkload,
  observation: Observation,
  isRollout: boolean,
): readonly Suspect[] {
  const stallOf = (one: SubjectWorkload) =>
    explainOutage(outageOf(one, observation), { type: 'not-replaced', isRollout })
  const found = stallOf(workload)
  // If a webhook rejects its own Pods, the other workloads only wait for those.
  const servers =
    found.cause.type === 'webhook-unavailable' ? webhookServersOf(blameAt(blameOf(subject, workload), found)) : []
  const deadlocked = servers.filter(hasRollouts).find((server) => stallOf(server).cause.type === 'webhook-unavailable')
  return suspectsOfCause(blameOf(subject, deadlocked ?? workload), deadlocked ? stallOf(deadlocked) : found)
}

/** Why the workload has no ready Pod at the end of the run, although all nodes are up. Empty if it has one. */
export function lastingSuspects(
  subject: Subject,
  workload: SubjectWorkload,
  observation: Observation,
): readonly Suspect[] {
  const { run, violation } = observation
  const { world } = run
  const pods = podsByWorkload(world).get(workload.model.workload) ?? []
  if (!hasRollouts(workload) || pods.some(isReadyReplica) || lostDomainIn(world)) return []
  const atEnd = { ...observation, violation: { ...violation, snapshot: { ...violation.snapshot, world } } }
  return stallSuspects(subject, workload, atEnd, false).filter(({ guess }) => guess === undefined)
}

/** Why the workload had no ready Pod. The effect has named it. */
export const downSuspects = (
  subject: Subject,
  workload: SubjectWorkload,
  observation: Observation,
): readonly Suspect[] => [
  ...lastingSuspects(subject, workload, observation),
  ...lossSuspects(subject, workload, observation),
]
