/**
 * Says which of its possible targets a scenario has tried, such as 2 of 3 nodes. It calls the same functions with which the
 * scenarios choose their targets.
 */
import { podsByWorkload } from '../../../cluster/pod-workloads.ts'
import { clusterNodes } from '../../../diagnosis/lookup/cluster-state.ts'
import { targetsOf, targetTypeOf } from '../../../search/faults/catalogue.ts'
import { type FaultKind, isFaultKind } from '../../../search/faults/kinds.ts'
import { sum, unique } from '../../../std/lists.ts'
import type { ScenarioCoverage } from '../../model/runs/fault-coverage.ts'
import type { ScenarioName } from '../../model/runs/scenario-result.ts'
import { allZones, nodeDomains, zoneDomains } from './domains.ts'
import type { Observation, ScenarioBaseline } from './experiment.ts'
import { relevantTargets } from './fault.ts'

const nodeCoverage = (baseline: ScenarioBaseline): ScenarioCoverage => ({
  targetType: 'node',
  targets: nodeDomains(baseline).map(({ name }) => name),
  total: clusterNodes(baseline.world).length,
})

function podCoverage(baseline: ScenarioBaseline): ScenarioCoverage {
  const pods = podsByWorkload(baseline.world)
  return {
    targetType: 'Pod',
    // Every fault that hits Pods chooses the same ones, and needs no list of candidates.
    targets: relevantTargets(baseline, 'PodDeletion', []),
    total: sum(baseline.subjects.map(({ workload }) => pods.get(workload.title)?.length ?? 0)),
  }
}

function faultCoverage(baseline: ScenarioBaseline, kind: FaultKind): ScenarioCoverage {
  const type = targetTypeOf(kind)
  // `RegistryOutage` crashes one Pod at a time while all registries are down.
  if (type === 'Pod' || type === 'Pod or node' || kind === 'RegistryOutage') return podCoverage(baseline)
  const all = targetsOf(baseline.world, kind)
  const counts = { targets: relevantTargets(baseline, kind, all), total: all.length }
  if (type === 'node' || type === 'worker node' || type === 'cloud instance') return { targetType: 'node', ...counts }
  return { targetType: type === 'pair of nodes' || type === 'controller' ? type : 'target', ...counts }
}

/** Undefined for a scenario that has no choice of target. `workloads` is the number of those in the manifests. */
export function scenarioCoverageOf(
  scenario: ScenarioName,
  baseline: ScenarioBaseline,
  observations: readonly Observation[],
  workloads: number,
): ScenarioCoverage | undefined {
  if (scenario === 'node-upgrade' || scenario === 'NodeUpgrade') return undefined
  if (scenario === 'drain' || scenario === 'NodeDrain' || scenario === 'node-loss') return nodeCoverage(baseline)
  if (scenario === 'zone-loss') {
    const targets = zoneDomains(baseline).map(({ name }) => name)
    return { targetType: 'zone', targets, total: allZones(baseline).length }
  }
  if (isFaultKind(scenario)) return faultCoverage(baseline, scenario)
  // An observation with neither result is of a workload that the scenario did not test.
  const tested = observations.filter(({ staysAvailable, finishes }) => (staysAvailable ?? finishes) !== undefined)
  return { targetType: 'workload', targets: unique(tested.map(({ workload }) => workload.title)), total: workloads }
}
