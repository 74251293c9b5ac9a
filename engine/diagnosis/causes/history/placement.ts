/** Why a Pod is on its node. None of these is a problem. */

import { code, named } from '../../text/cause-text.ts'
import { listEn, listZh } from '../../text/places.ts'
import type { CauseDefinitions } from '../definition.ts'

export type PlacementCause =
  | { readonly type: 'placed-by-manifest'; readonly node: string }
  | { readonly type: 'placed-by-daemon-set'; readonly node: string; readonly daemonSet: string }
  | { readonly type: 'placed-by-node-name'; readonly node: string }
  | { readonly type: 'placed-by-scheduler'; readonly node: string }
  | { readonly type: 'only-feasible-node'; readonly node: string; readonly reasons: readonly string[] }
  | { readonly type: 'highest-score'; readonly node: string; readonly runnerUp: string; readonly plugin: string }
  | { readonly type: 'tied-score'; readonly node: string; readonly others: readonly string[] }
  | { readonly type: 'placement-outdated'; readonly node: string }

export const PLACEMENT_CAUSES: CauseDefinitions<PlacementCause> = {
  'placed-by-manifest': {
    lesson: 'workloads/daemonsets-and-static-pods',
    en: ({ node }, { object }) => ({
      statement: `${named(object!)} is a static Pod: the kubelet on ${code(node)} runs it from a manifest file on that node.`,
    }),
    'zh-cn': ({ node }, { object }) => ({
      statement: `${named(object!)} 是静态 Pod：${code(node)} 上的 kubelet 根据该节点上的清单文件运行它。`,
    }),
  },
  'placed-by-daemon-set': {
    lesson: 'workloads/daemonsets-and-static-pods',
    en: ({ node, daemonSet }, { object }) => ({
      statement: `DaemonSet ${code(daemonSet)} created ${named(object!)} for node ${code(node)}.`,
    }),
    'zh-cn': ({ node, daemonSet }, { object }) => ({
      statement: `DaemonSet ${code(daemonSet)} 为节点 ${code(node)} 创建了 ${named(object!)}。`,
    }),
  },
  'placed-by-node-name': {
    lesson: 'scheduling/where-pods-may-go',
    en: ({ node }, { object }) => ({
      statement: `${named(object!)} names node ${code(node)} in \`nodeName\`, which bypasses the scheduler.`,
    }),
    'zh-cn': ({ node }, { object }) => ({
      statement: `${named(object!)} 在 \`nodeName\` 中指定了节点 ${code(node)}，因此绕过了调度器。`,
    }),
  },
  'placed-by-scheduler': {
    lesson: 'scheduling/inside-the-scheduler',
    en: ({ node }, { object }) => ({
      statement: `The scheduler assigned ${named(object!)} to node ${code(node)}.`,
    }),
    'zh-cn': ({ node }, { object }) => ({
      statement: `调度器把 ${named(object!)} 分配到了节点 ${code(node)}。`,
    }),
  },
  'only-feasible-node': {
    lesson: 'scheduling/inside-the-scheduler',
    en: ({ node, reasons }, { object }) => ({
      statement: `As the cluster is now, ${code(node)} is the only node that accepts ${named(object!)}${reasons.length > 0 ? `; for the others the scheduler finds ${listEn(reasons)}` : ''}.`,
    }),
    'zh-cn': ({ node, reasons }, { object }) => ({
      statement: `按集群当前的状态，${code(node)} 是唯一接受 ${named(object!)} 的节点${reasons.length > 0 ? `；其他节点被排除的原因是 ${listZh(reasons)}` : ''}。`,
    }),
  },
  'highest-score': {
    lesson: 'scheduling/inside-the-scheduler',
    en: ({ node, runnerUp, plugin }, { object }) => ({
      statement: `As the cluster is now, ${code(node)} has the highest score for ${named(object!)}; its lead over ${code(runnerUp)} comes mostly from the ${code(plugin)} plugin.`,
    }),
    'zh-cn': ({ node, runnerUp, plugin }, { object }) => ({
      statement: `按集群当前的状态，${code(node)} 对 ${named(object!)} 的得分最高；它领先 ${code(runnerUp)} 主要是因为 ${code(plugin)} 插件。`,
    }),
  },
  'tied-score': {
    lesson: 'scheduling/inside-the-scheduler',
    en: ({ node, others }, { object }) => ({
      statement: `As the cluster is now, ${code(node)} has the same score for ${named(object!)} as ${listEn(others)}, and the scheduler may choose any of them.`,
    }),
    'zh-cn': ({ node, others }, { object }) => ({
      statement: `按集群当前的状态，${code(node)} 对 ${named(object!)} 的得分与 ${listZh(others)} 相同，调度器可以任选其一。`,
    }),
  },
  'placement-outdated': {
    lesson: 'scheduling/inside-the-scheduler',
    en: ({ node }, { object }) => ({
      statement: `The scheduler would not choose ${code(node)} for ${named(object!)} now, but it keeps no record of earlier scores and never moves a Pod.`,
    }),
    'zh-cn': ({ node }, { object }) => ({
      statement: `调度器现在不会为 ${named(object!)} 选择 ${code(node)}，但它不保留以前的得分，也从不移动 Pod。`,
    }),
  },
}
