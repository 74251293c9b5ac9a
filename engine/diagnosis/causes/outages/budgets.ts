/** The causes that lie in PodDisruptionBudgets: none protects a workload, or they protect it so well that no drain finishes. */

import { counted } from '../../../std/plural.ts'
import type { ScenarioDefinitions } from './definition.ts'
import { SECOND_REPLICA } from './treatment.ts'

/** Drains evict the last ready Pod, because no PodDisruptionBudget makes them wait for the replacements of the others. */
interface MissingBudget {
  readonly type: 'missing-budget'
}

/** Several PodDisruptionBudgets select one Pod. */
interface OverlappingBudgets {
  readonly type: 'overlapping-budgets'
  readonly budgets: readonly string[]
}

/** A PodDisruptionBudget allows no disruption although nothing is disrupted. */
interface StrictBudget {
  readonly type: 'strict-budget'
  readonly budget: string
  readonly field: 'minAvailable' | 'maxUnavailable'
  /** Undefined if the budget sets neither field. */
  readonly value: number | string | undefined
  readonly currentHealthy: number
  readonly expectedPods: number
}

export type BudgetCause = MissingBudget | OverlappingBudgets | StrictBudget

/** For example, `maxUnavailable: 1` is a sound setting, but allows no eviction while one Pod is not ready. */
const isUsedUpByUnreadyPods = ({ field, value, currentHealthy, expectedPods }: StrictBudget): boolean =>
  field === 'maxUnavailable' && Number.parseInt(String(value), 10) > 0 && currentHealthy < expectedPods

function strictBudgetFixInEnglish(budget: StrictBudget): string {
  if (isUsedUpByUnreadyPods(budget)) return 'Fix the Pods that are not ready, because they use up the budget.'
  if (budget.expectedPods === 1)
    return 'Run at least 2 replicas, and set `maxUnavailable: 1` in the PodDisruptionBudget.'
  const alternative = budget.field === 'minAvailable' ? ' instead of `minAvailable`, or run more replicas' : ''
  return `Set \`maxUnavailable: 1\` in the PodDisruptionBudget${alternative}.`
}

function strictBudgetFixInChinese(budget: StrictBudget): string {
  if (isUsedUpByUnreadyPods(budget)) return '修复未就绪的Pod，它们用完了预算。'
  if (budget.expectedPods === 1) return '至少运行2个副本，并在PodDisruptionBudget中改用`maxUnavailable: 1`。'
  return '在PodDisruptionBudget中改用`maxUnavailable: 1`。'
}

export const BUDGET_CAUSES: ScenarioDefinitions<BudgetCause> = {
  'missing-budget': {
    en: (_, { who }) => ({
      reason: `${who} has no PodDisruptionBudget that keeps a replica running`,
      result: ', so evictions do not wait until a replacement is ready',
      fix: 'Cover its Pods with a PodDisruptionBudget that has `maxUnavailable: 1`.',
    }),
    'zh-cn': (_, { workload }) => ({
      statement: `没有PodDisruptionBudget限制对${workload}的驱逐，因此驱逐不会等待替代的Pod就绪。`,
      fix: '添加一个选中这些Pod的PodDisruptionBudget，并设置`maxUnavailable: 1`。',
    }),
    names: { risks: [{ name: 'no-budget', lints: ['no-budget'] }] },
    inScenario: () => ({ summary: 'drained faster than it starts' }),
    remedies: () => [{ remedy: 'budget' }],
  },

  'overlapping-budgets': {
    en: ({ budgets }, { of, quote }) => ({
      reason: `PodDisruptionBudgets ${budgets.map(quote).join(' and ')} select the same Pods${of}. The Eviction API refuses such Pods`,
      result: ', so a node drain never finishes',
      fix: 'Change the selectors so that only one PodDisruptionBudget matches each Pod.',
    }),
    'zh-cn': ({ budgets }, { workload, quote }) => ({
      statement: `PodDisruptionBudget ${budgets.map(quote).join('、')}选中了${workload}的同一批Pod。驱逐API会拒绝这样的Pod，因此节点无法腾空。`,
      fix: '修改选择算符，让每个Pod只匹配一个PodDisruptionBudget。',
    }),
    names: {
      risks: [{ name: 'overlapping-budgets', lints: ['several-budgets'] }],
      lints: [{ name: 'blocked-drain' }],
    },
    inScenario: () => ({ summary: 'more than one PodDisruptionBudget' }),
  },

  'strict-budget': {
    en(cause, { of, quote }) {
      const { budget, field, value, currentHealthy, expectedPods } = cause
      const setting = value === undefined ? 'no limit set' : `\`${field}: ${value}\``
      const pods =
        currentHealthy < expectedPods
          ? `${currentHealthy} of ${expectedPods} Pods ready`
          : counted(expectedPods, 'replica')
      return {
        reason: `PodDisruptionBudget ${quote(budget)} (${setting}, with ${pods}) allows no disruption${of}`,
        result: ', so it blocks every eviction and a node drain never finishes',
        fix: strictBudgetFixInEnglish(cause),
      }
    },
    'zh-cn': (cause, { workload, quote }) => ({
      statement: `PodDisruptionBudget ${quote(cause.budget)}不允许驱逐${workload}的任何Pod，因此节点无法腾空。`,
      fix: strictBudgetFixInChinese(cause),
    }),
    names: {
      risks: [{ name: 'budget-blocks-drain', lints: ['blocked-drain', 'blocked-drain-at-min-replicas'] }],
      lints: [{ name: 'blocked-drain' }],
      why: 'budget-allows-no-disruption',
    },
    inScenario: () => ({ summary: 'PodDisruptionBudget allows no eviction' }),
    fallbackField: ['spec', 'replicas'],
    // With one Pod, a relaxed budget would let a drain take the workload down.
    remedies: ({ expectedPods = 1 }) =>
      expectedPods > 1 ? [SECOND_REPLICA, { remedy: 'budget', isNew: false }] : [SECOND_REPLICA],
  },
}
