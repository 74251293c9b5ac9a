/** The rule of each fault that runs as a scenario, such as `scenario-PodDeletion`. */
import { describeFault } from '../../../search/faults/catalogue.ts'
import { FAULT_KINDS, type FaultKind } from '../../../search/faults/kinds.ts'
import type { Rule } from '../rule.ts'
import { describeScenarioCause, type ScenarioCause } from './disruption-cause.ts'

/** For the faults that more replicas do not help against. */
const FIXES: Readonly<Partial<Record<FaultKind, string>>> = {
  ContainerHang: 'Run at least two replicas, with probes that need a response from the application.',
  NetworkDelay: 'Give each probe a timeoutSeconds that allows for a slow network.',
  DnsOutage: 'Do not let a probe depend on the lookup of a name.',
  RegistryOutage: 'Run at least two replicas of a pinned image, with imagePullPolicy IfNotPresent.',
}

const faultScenarioRule = (fault: FaultKind): Rule<ScenarioCause> => ({
  name: `scenario-${fault}`,
  severity: 'error',
  description: `A workload is unavailable during the fault ${fault}, or does not recover from it.`,
  why: `This scenario simulates a failure that a workload has to tolerate if it must stay available. ${describeFault(fault)}`,
  fix:
    FIXES[fault] ??
    'Run at least two replicas on different nodes, with a readinessProbe and a preStop hook that waits until traffic has stopped.',
  requires: ['simulation'],
  describe: describeScenarioCause,
})

export const FAULT_SCENARIO_RULES: ReadonlyMap<FaultKind, Rule<ScenarioCause>> = new Map(
  FAULT_KINDS.map((fault) => [fault, faultScenarioRule(fault)]),
)
