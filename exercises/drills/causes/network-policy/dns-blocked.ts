/** The egress rule for DNS does not match the queries. */
import { NAMESPACE_NAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import type { Cause } from '../../cause.ts'
import { kubectl, logs, patch } from '../../commands.ts'

const SYSTEM = { matchLabels: { [NAMESPACE_NAME_LABEL]: 'kube-system' } }
const podsLabelled = (name: string): object => ({ matchLabels: { 'k8s-app': name } })
const TO = [{ namespaceSelector: SYSTEM, podSelector: podsLabelled('kube-dns') }]
const PORTS = ['UDP', 'TCP'].map((protocol) => ({ protocol, port: 53 }))

const FAULTS = [
  {
    rule: { ports: [{ port: 53 }] },
    where: { 'spec.egress[0].ports[protocol=UDP]': 'absent' },
    shows: '53/TCP',
    en: 'allowed only TCP, the default protocol of a port, but resolvers use UDP first',
    zh: '只允许 TCP（端口的默认协议），而解析器首先使用 UDP',
  },
  {
    rule: { to: [{ podSelector: podsLabelled('kube-dns') }] },
    where: { 'spec.egress[0].to[0].podSelector': 'present', 'spec.egress[0].to[0].namespaceSelector': 'absent' },
    shows: 'PodSelector: k8s-app=kube-dns',
    en: 'had a `podSelector` without a `namespaceSelector`, which selects Pods only in the policy’s own namespace',
    zh: '只有 `podSelector` 而没有 `namespaceSelector`，因此只能选中策略所在命名空间中的 Pod',
  },
  {
    rule: { to: [{ namespaceSelector: SYSTEM, podSelector: podsLabelled('coredns') }] },
    where: { 'spec.egress[0].to[0].podSelector.matchLabels.k8s-app': 'coredns' },
    shows: 'k8s-app=coredns',
    en: 'selected `k8s-app=coredns`, but the CoreDNS Pods have the label `k8s-app=kube-dns`',
    zh: '选择的是 `k8s-app=coredns`，而 CoreDNS Pod 的标签是 `k8s-app=kube-dns`',
  },
] as const

export const dnsBlocked: Cause = {
  id: 'network-policy/dns-blocked',
  topic: 'network-policy',
  stage: 'dns',
  requires: ['egress'],
  lesson: 'networking/network-policies',
  source: {
    title: 'aws/aws-network-policy-agent: Egress rules: unable to resolve DNS',
    url: 'https://github.com/aws/aws-network-policy-agent/issues/230',
  },
  incident: (app, choose) => {
    const { rule, where, shows, en, zh } = choose('fault', FAULTS)
    const allow = (value: object): string =>
      patch(app, 'networkpolicy/allow-dns', [{ op: 'replace', path: '/spec/egress/0', value }])
    return {
      tier: 'front',
      touches: ['dns.policy', 'front.config'],
      symptom: 'outage',
      after: ({ dnsEgress }) => {
        Object.assign(dnsEgress!.spec.egress![0]!, rule)
      },
      restart: ['front'],
      present: {
        object: { resource: 'networkpolicies.networking.k8s.io', namespace: app.namespace, name: 'allow-dns' },
        where,
      },
      diagnosis: [
        { command: logs(app, app.front), shows: 'host not found in upstream' },
        { command: 'kubectl -n kube-system get pods --show-labels', shows: 'k8s-app=kube-dns' },
        { command: kubectl(app, 'describe networkpolicy allow-dns'), shows },
      ],
      leavesBackOff: true,
      fix: [allow({ to: TO, ports: PORTS })],
      alternatives: [allow({ to: [{ namespaceSelector: SYSTEM }], ports: PORTS })],
      shortcuts: [allow({})],
      text: {
        en: {
          title: 'An egress policy that blocks DNS',
          hints: [
            `Read the logs of \`${app.front.name}\`, and try to resolve the same name from the monitor.`,
            'Names fail only in this namespace. Compare its egress rule for DNS with the namespace, labels and ports of the CoreDNS Pods.',
            'In `allow-dns`, allow UDP and TCP port 53 to the Pods with `k8s-app=kube-dns` in `kube-system`.',
          ],
          explanation: `The namespace denies egress by default, and that includes DNS queries. The NetworkPolicy \`allow-dns\` ${en}. nginx resolves its upstream at start, so its new Pods exited.`,
          prevention: 'After you change an egress policy, resolve a name from a Pod that it selects.',
        },
        'zh-cn': {
          title: '出站策略阻止了 DNS',
          hints: [
            `查看 \`${app.front.name}\` 的日志，并试着从 monitor 解析同一个名称。`,
            '只有这个命名空间无法解析域名。把它的 DNS 出站规则与 CoreDNS Pod 的命名空间、标签和端口对比一下。',
            '在 `allow-dns` 中，允许访问 `kube-system` 中带有 `k8s-app=kube-dns` 标签的 Pod 的 UDP 和 TCP 53 端口。',
          ],
          explanation: `该命名空间默认拒绝出站流量，DNS 查询也不例外。NetworkPolicy \`allow-dns\` ${zh}。nginx 在启动时解析上游名称，所以它的新 Pod 都退出了。`,
          prevention: '修改出站策略后，从它选中的某个 Pod 中解析一次域名。',
        },
      },
    }
  },
}
