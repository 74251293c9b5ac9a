/** The text of the NetworkPolicy matrix. */
const EN = {
  title: 'Connections by source and destination',
  port: 'Port',
  corner: 'from ↓  to →',
  external: 'External',
  columns: ['From', 'To', 'Result', 'Egress', 'Ingress'],
  verdicts: {
    open: 'Allowed by default',
    allowed: 'Allowed by a rule',
    denied: 'Denied',
    unenforced: 'Denied, but not enforced',
  },
  egress: (name: string) => `Egress from ${name}`,
  ingress: (name: string) => `Ingress to ${name}`,
  notIsolated: 'No policy isolates it in this direction.',
  allowedBy: (policy: string, rule: string) => `NetworkPolicy ${policy} allows it in ${rule}.`,
  deniedBy: (policies: readonly string[]) => `Isolated by ${policies.join(', ')}, and no rule matches.`,
  noPolicies: 'There is no NetworkPolicy, so all traffic is allowed.',
  notEnforced: 'No network plugin enforces these policies, so traffic that they deny still passes.',
  omitted: (count: number) => `${count} more workloads are not shown.`,
}

const ZH_CN: typeof EN = {
  title: '按源和目标列出的连接',
  port: '端口',
  corner: '源 ↓  目标 →',
  external: '集群外部',
  columns: ['源', '目标', '结果', '出站', '入站'],
  verdicts: { open: '默认允许', allowed: '规则允许', denied: '拒绝', unenforced: '拒绝，但未生效' },
  egress: (name) => `${name} 的出站流量`,
  ingress: (name) => `${name} 的入站流量`,
  notIsolated: '此方向未被任何策略隔离。',
  allowedBy: (policy, rule) => `NetworkPolicy ${policy} 的 ${rule} 允许此连接。`,
  deniedBy: (policies) => `已被 ${policies.join('、')} 隔离，且没有匹配的规则。`,
  noPolicies: '集群中没有 NetworkPolicy，因此允许所有流量。',
  notEnforced: '没有网络插件执行这些策略，因此被策略拒绝的流量仍然可以通过。',
  omitted: (count) => `另有 ${count} 个工作负载未显示。`,
}

export type PolicyStrings = typeof EN

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
