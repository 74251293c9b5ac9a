/** The rule `scenario-node-upgrade`. All scenarios share their causes and text, which are in `disruption-cause.ts`. */
import type { Rule } from '../rule.ts'
import { describeScenarioCause, type ScenarioCause } from './disruption-cause.ts'

export const scenarioNodeUpgradeRule: Rule<ScenarioCause> = {
  name: 'scenario-node-upgrade',
  severity: 'error',
  description:
    'An upgrade replaces the nodes one after another. A workload is unavailable during that upgrade, blocks it, or does not recover afterwards.',
  why: 'A managed cluster upgrades a node by replacing it. Without a PodDisruptionBudget, the upgrade drains the next node without waiting until the evicted Pods have ready replacements.',
  fix: 'Run at least two replicas, with a readinessProbe and a PodDisruptionBudget that allows one eviction. Do not tie a Pod or its volume to one node.',
  requires: ['simulation'],
  describe: describeScenarioCause,
}
