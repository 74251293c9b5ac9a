/** The text of the node resources picture. */
const EN = {
  title: 'Node resources',
  cpu: 'CPU',
  memory: 'Memory',
  requests: 'Requests',
  limits: 'Limits',
  usage: 'Usage',
  system: 'System',
  columns: ['Node', 'Workload', 'Resource', 'Requests', 'Limits', 'Usage'],
  allocatable: (amount: string) => `${amount} allocatable`,
  total: 'Total',
  pending: (name: string, cpu: string, memory: string) =>
    `${name} is Pending. It requests ${cpu} CPU and ${memory} memory.`,
  more: (count: number) => `${count} more Pods are Pending.`,
  note: 'The scheduler compares only requests with the allocatable amount (the vertical line). Limits may add up to more. Select a workload to see its share.',
}

const ZH_CN: typeof EN = {
  title: '节点资源',
  cpu: 'CPU',
  memory: '内存',
  requests: '请求',
  limits: '限制',
  usage: '用量',
  system: '系统',
  columns: ['节点', '工作负载', '资源', '请求', '限制', '用量'],
  allocatable: (amount) => `可分配 ${amount}`,
  total: '合计',
  pending: (name, cpu, memory) => `${name} 处于 Pending 状态，它请求 ${cpu} CPU 和 ${memory} 内存。`,
  more: (count) => `另有 ${count} 个 Pod 处于 Pending 状态。`,
  note: '调度器只将请求与可分配量（竖线）作比较，限制的总和可以超过可分配量。选择一个工作负载可查看其占比。',
}

export type ResourceStrings = typeof EN

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
