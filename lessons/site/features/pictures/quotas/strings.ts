/** The text of the picture of quotas. */
import type { Placement } from './data.ts'

const EN = {
  title: 'CPU requests by namespace',
  columns: ['Namespace', 'Quota', 'Requested', 'Pods'],
  namespace: 'Namespace',
  node: 'Node',
  system: 'system',
  none: 'none',
  accepted: '✓ accepted',
  quota: (hard: number) => `quota ${hard}m`,
  reserved: (used: number, all: number) => `${used}m of ${all}m CPU reserved`,
  created: (count: number, desired: number) => `${count} of ${desired} Pods created`,
  counts: {
    scheduled: (count) => `${count} on a node`,
    pending: (count) => `${count} waiting for a node`,
    rejected: (count) => `${count} rejected`,
  } as Record<Placement, (count: number) => string>,
}

const ZH_CN: typeof EN = {
  title: '各命名空间的 CPU 请求',
  columns: ['命名空间', '配额', '已请求', 'Pod'],
  namespace: '命名空间',
  node: '节点',
  system: '系统',
  none: '无',
  accepted: '✓ 已接受',
  quota: (hard) => `配额 ${hard}m`,
  reserved: (used, all) => `已预留 ${used}m / ${all}m CPU`,
  created: (count, desired) => `已创建 ${count} / ${desired} 个 Pod`,
  counts: {
    scheduled: (count) => `${count} 个已调度`,
    pending: (count) => `${count} 个 Pod 等待调度`,
    rejected: (count) => `${count} 个 Pod 被拒绝`,
  },
}

export type QuotaStrings = typeof EN

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
