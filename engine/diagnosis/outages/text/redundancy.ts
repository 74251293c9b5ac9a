/** The texts of the causes for which a workload loses all of its replicas at once, or a budget protects them too well. */

import { counted } from '../../../std/plural.ts'
import {
  type ConfinedReplicas,
  type DomainType,
  type MaxUnavailable,
  type StrictBudget,
  TOPOLOGY_KEY_OF_DOMAIN,
} from '../causes.ts'
import { type Naming, type OutageText, outageTexts } from './outage-text.ts'

export const IN_ONE_DOMAIN: Readonly<Record<DomainType, string>> = { node: 'on one node', zone: 'in one zone' }

/** `is 0`, with the arithmetic if it is a percentage. Only a Deployment has a `setting`. */
export function maxUnavailableText(setting: MaxUnavailable | undefined): string {
  if (!setting) return 'covers every Pod'
  const { pods, percentage } = setting
  if (!percentage) return `is ${pods}`
  return `is ${pods} (${percentage.value} of ${counted(percentage.ofReplicas, 'replica')}, rounded down)`
}

function confinementText(
  { confinement, domain: { type: domain } }: ConfinedReplicas,
  quote: Naming['quote'],
): OutageText {
  const spread = `spread the replicas with \`topologySpreadConstraints\` on \`${TOPOLOGY_KEY_OF_DOMAIN[domain]}\``
  const matchMore = (constraint: string): string => `Let ${constraint} match more than one ${domain}, and ${spread}.`
  const isWidened = confinement.by === 'nodeSelector' || confinement.by === 'nodeAffinity'
  const chineseChange = isWidened
    ? `让\`${confinement.by}\`匹配多个${domain === 'node' ? '节点' : '可用区'}`
    : `去掉\`${confinement.by}\``
  const chinese = [
    `设置了\`${confinement.by}\``,
    `${chineseChange}，并用\`topologySpreadConstraints\`分散Pod。`,
  ] as const
  switch (confinement.by) {
    case 'nodeName':
      return { reason: `\`nodeName\` allows no other ${domain}`, fix: `Remove \`nodeName\`, and ${spread}.`, chinese }
    case 'nodeSelector':
      return { reason: `the \`nodeSelector\` allows no other ${domain}`, fix: matchMore('the `nodeSelector`'), chinese }
    case 'taints':
      return {
        reason: `the cluster has no other ${domain} that accepts them`,
        fix: `Add a ${domain} to the cluster, or tolerate the taints of another one.`,
        chinese: ['其他节点不可调度或带有污点', '添加能运行这些Pod的节点，或容忍其他节点的污点。'],
      }
    case 'nodeAffinity':
      if (confinement.isRequired)
        return {
          reason: `the required node affinity allows no other ${domain}`,
          fix: matchMore('the required node affinity'),
          chinese,
        }
      return {
        reason: 'the preferred node affinity draws them there',
        fix: `Let the preferred node affinity match more than one ${domain}, or ${spread} and \`whenUnsatisfiable: DoNotSchedule\`.`,
        chinese,
      }
    case 'podAffinity':
      return {
        reason: `the ${confinement.isRequired ? 'required' : 'preferred'} \`podAffinity\` keeps them together`,
        fix: `Remove the \`podAffinity\`, and ${spread}.`,
        chinese,
      }
    case 'shared-claim':
      return {
        reason: `they share PersistentVolumeClaim ${quote(confinement.claim)}, which only one ${domain} can mount`,
        fix: 'Use a ReadWriteMany volume, or a StatefulSet with one volume for each replica.',
        chinese: [
          `共用PersistentVolumeClaim ${quote(confinement.claim)}`,
          '改用ReadWriteMany卷，或用StatefulSet让每个副本使用自己的卷。',
        ],
      }
  }
}

function strictBudgetFix({ field, value, currentHealthy, expectedPods }: StrictBudget): readonly [string, string] {
  const allowsUnavailablePods = field === 'maxUnavailable' && Number.parseInt(String(value), 10) > 0
  if (allowsUnavailablePods && currentHealthy < expectedPods)
    return ['Fix the Pods that are not ready, because they use up the budget.', '修复未就绪的Pod，它们用完了预算。']
  const chinese = '在PodDisruptionBudget中改用`maxUnavailable: 1`。'
  if (expectedPods === 1)
    return [
      'Run at least 2 replicas, and set `maxUnavailable: 1` in the PodDisruptionBudget.',
      `至少运行2个副本，并${chinese}`,
    ]
  const alternative = field === 'minAvailable' ? ' instead of `minAvailable`, or run more replicas' : ''
  return [`Set \`maxUnavailable: 1\` in the PodDisruptionBudget${alternative}.`, chinese]
}

export const REDUNDANCY_TEXTS = outageTexts({
  'single-replica'({ autoscaler, declaresReplicas, hasExclusiveVolume }, { workload, who, quote }) {
    const field = autoscaler ? `\`minReplicas\` of HorizontalPodAutoscaler ${quote(autoscaler)}` : '`spec.replicas`'
    const setting = ` (${field} ${autoscaler || declaresReplicas ? 'is' : 'defaults to'} 1)`
    return {
      reason: `${who} has a single replica${autoscaler ? setting : ''}`,
      result: `${autoscaler ? '' : setting}, so it is unavailable whenever that Pod is evicted or lost`,
      fix: hasExclusiveVolume
        ? 'Run at least 2 replicas, each with a volume of its own, if the application can replicate its data. Otherwise plan for this downtime.'
        : `Set ${field} to at least 2, and add a PodDisruptionBudget with \`maxUnavailable: 1\`.`,
      chinese: [
        `${workload}只有一个副本，这个Pod不可用时没有其他Pod接替。`,
        hasExclusiveVolume
          ? '如果程序支持数据复制，就运行多个副本，并让每个副本使用自己的卷。'
          : `把\`${autoscaler ? 'minReplicas' : 'replicas'}\`设为2或更多，并添加设置了\`maxUnavailable: 1\`的PodDisruptionBudget。`,
      ],
    }
  },
  'confined-replicas'(cause, { workload, of, quote }) {
    const { replicas, domain } = cause
    const { reason, fix, chinese } = confinementText(cause, quote)
    return {
      reason: `all ${replicas} replicas${of} run ${IN_ONE_DOMAIN[domain.type]} (\`${domain.name}\`) because ${reason}`,
      result: `, so that ${domain.type} is a single point of failure`,
      fix,
      chinese: [
        `由于${chinese[0]}，${workload}的Pod都集中在一处，因此失去${quote(domain.name)}就失去了全部副本。`,
        chinese[1],
      ],
    }
  },
  'unspread-replicas': ({ domain, sharing, replicas, prefersSpreading }, { workload, who, quote }) => ({
    reason: `${who} has no rule that keeps its replicas spread over ${domain.type}s`,
    result: `, so losing the ${domain.type} ${quote(domain.name)} takes ${sharing ? `${sharing} of the ${replicas}` : 'them all'}`,
    fix: prefersSpreading
      ? `Tighten its rule for \`${TOPOLOGY_KEY_OF_DOMAIN[domain.type]}\`: an even spread takes a constraint that selects its own Pods, with \`maxSkew: 1\` and \`whenUnsatisfiable: DoNotSchedule\`.`
      : `Add \`topologySpreadConstraints\` on \`${TOPOLOGY_KEY_OF_DOMAIN[domain.type]}\` with \`whenUnsatisfiable: DoNotSchedule\`.`,
    chinese: [
      `没有规则强制${workload}的Pod分散到不同${domain.type === 'zone' ? '可用区' : '节点'}，因此失去${quote(domain.name)}就失去了${sharing ? `${sharing}个` : '全部'}副本。`,
      prefersSpreading
        ? `收紧针对\`${TOPOLOGY_KEY_OF_DOMAIN[domain.type]}\`的现有规则：分布约束要选中它自己的Pod，并设置\`maxSkew: 1\`和\`DoNotSchedule\`。`
        : `用\`topologySpreadConstraints\`按\`${TOPOLOGY_KEY_OF_DOMAIN[domain.type]}\`强制分散，并设置\`DoNotSchedule\`。`,
    ],
  }),
  'missing-budget': (_, { workload, who }) => ({
    reason: `${who} has no PodDisruptionBudget that keeps a replica running`,
    result: ', so evictions do not wait until a replacement is ready',
    fix: 'Cover its Pods with a PodDisruptionBudget that has `maxUnavailable: 1`.',
    chinese: [
      `没有PodDisruptionBudget限制对${workload}的驱逐，因此驱逐不会等待替代的Pod就绪。`,
      '添加一个选中这些Pod的PodDisruptionBudget，并设置`maxUnavailable: 1`。',
    ],
  }),
  'overlapping-budgets': ({ budgets }, { workload, of, quote }) => ({
    reason: `PodDisruptionBudgets ${budgets.map(quote).join(' and ')} select the same Pods${of}. The Eviction API refuses such Pods`,
    result: ', so a node drain never finishes',
    fix: 'Change the selectors so that only one PodDisruptionBudget matches each Pod.',
    chinese: [
      `PodDisruptionBudget ${budgets.map(quote).join('、')}选中了${workload}的同一批Pod。驱逐API会拒绝这样的Pod，因此节点无法腾空。`,
      '修改选择算符，让每个Pod只匹配一个PodDisruptionBudget。',
    ],
  }),
  'strict-budget'(cause, { workload, of, quote }) {
    const { budget, field, value, currentHealthy, expectedPods } = cause
    const setting = value === undefined ? 'no limit set' : `\`${field}: ${value}\``
    const pods =
      currentHealthy < expectedPods
        ? `${currentHealthy} of ${expectedPods} Pods ready`
        : counted(expectedPods, 'replica')
    const [fix, chineseFix] = strictBudgetFix(cause)
    return {
      reason: `PodDisruptionBudget ${quote(budget)} (${setting}, with ${pods}) allows no disruption${of}`,
      result: ', so it blocks every eviction and a node drain never finishes',
      fix,
      chinese: [`PodDisruptionBudget ${quote(budget)}不允许驱逐${workload}的任何Pod，因此节点无法腾空。`, chineseFix],
    }
  },
  'recreate-strategy': ({ hasExclusiveVolume }, { workload, of }) => ({
    reason: `the \`Recreate\` strategy${of} stops all Pods before it starts new ones`,
    result: ', so every rollout causes downtime',
    fix: hasExclusiveVolume
      ? 'Keep `Recreate` and plan for this downtime, because old and new Pods cannot safely share its volume. To avoid it, move the data out of the Pod.'
      : 'If old and new Pods can run side by side, use the `RollingUpdate` strategy.',
    chinese: [
      `${workload}使用\`Recreate\`策略，会先终止所有旧Pod，再启动新Pod。`,
      hasExclusiveVolume
        ? '新旧Pod不能安全地共用它的卷，因此请保留`Recreate`并安排停机时间。要避免停机，就把数据移出Pod。'
        : '如果新旧Pod可以同时运行，改用`RollingUpdate`策略。',
    ],
  }),
  'all-may-be-unavailable': ({ maxUnavailable, keepsSome }, { workload, of }) => ({
    reason: keepsSome
      ? `\`maxUnavailable\`${of} lets a rolling update remove old Pods before their replacements are ready`
      : `\`maxUnavailable\`${of} ${maxUnavailableText(maxUnavailable)}, so a rolling update removes all old Pods before a new one is ready`,
    fix: 'Set `maxUnavailable: 0` and `maxSurge: 1`, or run more replicas than `maxUnavailable`.',
    chinese: [
      `${workload}的\`maxUnavailable\`允许滚动更新在新Pod就绪之前就终止旧Pod。`,
      '设置`maxUnavailable: 0`和`maxSurge: 1`，让新Pod就绪后再终止旧Pod。',
    ],
  }),
  'unexplained-outage': (_, { workload, of }) => ({
    reason: `all replicas${of} are unavailable at the same time`,
    fix: 'Find in the timeline why the remaining Pods stop being ready, and limit how many are replaced at once.',
    chinese: [`${workload}的所有副本同时不可用。`, '在时间线中查找其余Pod不再就绪的原因，并限制同时替换的数量。'],
  }),
})
