/** Why a host name does not resolve. */

import { keyFor } from '../../../api/object.ts'
import type { Pod, Service, StatefulSet } from '../../../api/types.generated.ts'
import { storeOf } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { declaredPorts } from '../../../links/pod-ports.ts'
import { workloadReference } from '../../model/pod-owner.ts'
import { type Problem, type Proposal, setToEach } from '../../remedies/proposal.ts'
import { code } from '../../text/cause-text.ts'
import { changeEn, changeZh } from '../../text/places.ts'
import type { CauseDefinitions, Of } from '../definition.ts'

/** `meant` is the host that would resolve to the Service that was probably meant. */
export type NameCause =
  | Of<'name-not-resolved', { host: string; pod: string }>
  | Of<'dns-server-unreachable', { pod: string; nameserver: string }>
  | Of<'name-of-no-service', { host: string; name: string; namespace: string; similar?: string; meant?: string }>
  | Of<'name-of-pod', { host: string; name: string; namespace: string; meant?: string }>
  | Of<
      'name-in-other-namespace',
      { host: string; name: string; namespace: string; otherNamespace: string; meant: string }
    >
  | Of<'name-malformed', { host: string; service: string; fullName: string }>
  | Of<'name-of-no-pod', { host: string; service: string; hostname: string }>
  | Of<'name-under-other-service', { host: string; service: string; statefulSet: string; serviceName: string }>
  | Of<'headless-service-missing', { statefulSet: string; service: string }>
  | Of<'dns-policy-skips-cluster-dns', { pod: string; dnsPolicy: string; hostNetwork: boolean }>
  | Of<'dns-search-domains-missing', { pod: string; host: string }>
  | Of<'corefile-does-not-answer', { host: string; service: string }>
  | Of<'host-outside-cluster', { host: string }>
  | Of<'host-unknown-to-workstation', { host: string }>
  /** `node` is absent for the workstation. */
  | Of<'reachable-only-in-cluster', { host: string; node?: string }>

function addHeadlessService({ world, object }: Problem, statefulSet: string): readonly Proposal[] {
  const { name, namespace } = object!
  const set = getObject(storeOf(world), 'statefulsets.apps', keyFor(namespace, statefulSet)) as StatefulSet
  const selector = set.spec.selector.matchLabels
  if (!selector) return []
  const ports = declaredPorts(set.spec.template as Pod).map(({ name, containerPort: port, protocol }) => ({
    name: name ?? `${protocol?.toLowerCase()}-${port}`,
    port,
    protocol,
  }))
  const spec = { clusterIP: 'None', selector, ...(ports.length > 0 && { ports }) }
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec } as unknown as Service
  return [[{ type: 'add', object: service, beside: workloadReference(set) }]]
}

export const NAME_CAUSES: CauseDefinitions<NameCause> = {
  'name-not-resolved': {
    lesson: 'networking/dns',
    en: ({ pod, host }) => ({ statement: `Pod ${code(pod)} cannot resolve the name ${code(host)}.` }),
    'zh-cn': ({ pod, host }) => ({ statement: `Pod ${code(pod)} 无法解析名称 ${code(host)}。` }),
  },
  'dns-server-unreachable': {
    lesson: 'networking/dns',
    en: ({ pod, nameserver }) => ({
      statement: `Pod ${code(pod)} gets no response from its DNS server ${code(nameserver)}.`,
    }),
    'zh-cn': ({ pod, nameserver }) => ({
      statement: `Pod ${code(pod)} 收不到 DNS 服务器 ${code(nameserver)} 的响应。`,
    }),
    stage: 'dns',
  },
  'name-of-no-service': {
    lesson: 'networking/dns',
    en: ({ namespace, name, similar, host }) => ({
      statement: `Namespace ${code(namespace)} has no Service named ${code(name)}${similar ? `, but it has one named ${code(similar)}` : ''}.`,
      fix: `Correct the name ${code(host)}, or create the Service.`,
    }),
    'zh-cn': ({ namespace, name, similar, host }) => ({
      statement: `命名空间 ${code(namespace)} 中没有名为 ${code(name)} 的 Service${similar ? `，但有 ${code(similar)}` : ''}。`,
      fix: `改正名称 ${code(host)}，或创建该 Service。`,
    }),
  },
  'name-of-pod': {
    lesson: 'networking/dns',
    en: ({ namespace, name, meant }) => ({
      statement: `${code(name)} is a Pod, and the name of a Pod does not resolve in DNS. Namespace ${code(namespace)} has no Service with that name.`,
      fix: meant
        ? `Use the name ${code(meant)}.`
        : `Create a Service for the Pod with ${code(`kubectl expose pod ${name} -n ${namespace} --port=PORT`)}, where \`PORT\` is the port on which it listens. A Pod also gets the name \`HOSTNAME.SUBDOMAIN\` if it sets \`hostname\` and \`subdomain\`, and a headless Service with the name of the subdomain selects it.`,
    }),
    'zh-cn': ({ namespace, name, meant }) => ({
      statement: `${code(name)} 是一个 Pod，而 Pod 的名称不能通过 DNS 解析。命名空间 ${code(namespace)} 中没有同名的 Service。`,
      fix: meant
        ? `使用名称 ${code(meant)}。`
        : `用 ${code(`kubectl expose pod ${name} -n ${namespace} --port=PORT`)} 为该 Pod 创建 Service，其中 \`PORT\` 是它监听的端口。如果 Pod 设置了 \`hostname\` 和 \`subdomain\`，并且被与该子域同名的无头 Service 选中，它也会得到名称 \`HOSTNAME.SUBDOMAIN\`。`,
    }),
  },
  'name-in-other-namespace': {
    lesson: 'networking/dns',
    en: ({ host, namespace, name, otherNamespace, meant }) => ({
      statement: `The name ${code(host)} is looked up in namespace ${code(namespace)}, but Service ${code(name)} is in namespace ${code(otherNamespace)}.`,
      fix: `Use the name ${code(meant)}.`,
    }),
    'zh-cn': ({ host, namespace, name, otherNamespace, meant }) => ({
      statement: `名称 ${code(host)} 在命名空间 ${code(namespace)} 中查找，但 Service ${code(name)} 在命名空间 ${code(otherNamespace)} 中。`,
      fix: `使用名称 ${code(meant)}。`,
    }),
  },
  'name-malformed': {
    lesson: 'networking/dns',
    en: ({ host, service, fullName }, link) => ({
      statement: `The name ${code(host)} does not exist: the full name of Service ${code(service)} is ${code(fullName)}.`,
      fix: changeEn(`Use the name ${code(fullName)}.`, link),
    }),
    'zh-cn': ({ host, service, fullName }, link) => ({
      statement: `名称 ${code(host)} 不存在：Service ${code(service)} 的完整名称是 ${code(fullName)}。`,
      fix: changeZh(`使用名称 ${code(fullName)}。`, link),
    }),
  },
  'name-of-no-pod': {
    lesson: 'networking/dns',
    en: ({ host, service, hostname }) => ({
      statement: `The name ${code(host)} does not exist: Service ${code(service)} has no DNS record for a Pod named ${code(hostname)}.`,
      fix: 'Use the name of an existing Pod under its headless Service.',
    }),
    'zh-cn': ({ host, service, hostname }) => ({
      statement: `名称 ${code(host)} 不存在：Service ${code(service)} 没有 Pod ${code(hostname)} 的 DNS 记录。`,
      fix: '使用无头 Service 下现有 Pod 的名称。',
    }),
  },
  'name-under-other-service': {
    lesson: 'workloads/statefulsets',
    en: ({ host, service, statefulSet, serviceName }) => ({
      statement: `The name ${code(host)} does not exist, because the Pods of StatefulSet ${code(statefulSet)} get their DNS names under the Service in its \`serviceName\`, which is ${code(serviceName || '""')}.`,
      fix: `Set \`serviceName\` to ${code(service)}. The field is immutable, so the StatefulSet and its Pods have to be created again.`,
    }),
    'zh-cn': ({ host, service, statefulSet, serviceName }) => ({
      statement: `名称 ${code(host)} 不存在，因为 StatefulSet ${code(statefulSet)} 的 Pod 的 DNS 名称位于 \`serviceName\` 指定的 Service 之下，而该字段是 ${code(serviceName || '""')}。`,
      fix: `请把 \`serviceName\` 设为 ${code(service)}。该字段不可变更，因此需要重新创建 StatefulSet 及其 Pod。`,
    }),
    reporting: { rules: ['unknown-service-address'], needs: 'manifests' },
  },
  'headless-service-missing': {
    lesson: 'networking/dns',
    en: ({ statefulSet, service }) => ({
      statement: `The Pods of StatefulSet ${code(statefulSet)} have no DNS names, because its headless Service ${code(service)} does not exist.`,
      fix: `Create Service ${code(service)} with \`clusterIP: None\` and a selector for these Pods.`,
    }),
    'zh-cn': ({ statefulSet, service }) => ({
      statement: `StatefulSet ${code(statefulSet)} 的 Pod 没有 DNS 名称，因为它的无头 Service ${code(service)} 不存在。`,
      fix: `创建 Service ${code(service)}，设置 \`clusterIP: None\` 并选择这些 Pod。`,
    }),
    remedies: (problem) => addHeadlessService(problem, problem.cause.statefulSet),
    stage: 'dns',
  },
  'dns-policy-skips-cluster-dns': {
    lesson: 'networking/dns',
    en: ({ pod, dnsPolicy, hostNetwork }) => ({
      statement: `Pod ${code(pod)} does not ask the cluster DNS, because its \`dnsPolicy\` is ${code(dnsPolicy)}${hostNetwork ? ' and it uses the host network' : ''}.`,
      fix: `Set \`dnsPolicy\` to ${code(hostNetwork ? 'ClusterFirstWithHostNet' : 'ClusterFirst')}.`,
    }),
    'zh-cn': ({ pod, dnsPolicy, hostNetwork }) => ({
      statement: `Pod ${code(pod)} 不查询集群 DNS，因为它的 \`dnsPolicy\` 是 ${code(dnsPolicy)}${hostNetwork ? '，并且使用主机网络' : ''}。`,
      fix: `把 \`dnsPolicy\` 设为 ${code(hostNetwork ? 'ClusterFirstWithHostNet' : 'ClusterFirst')}。`,
    }),
    remedies: (problem) => setToEach(problem, [problem.cause.hostNetwork ? 'ClusterFirstWithHostNet' : 'ClusterFirst']),
    reporting: { rules: ['unknown-service-address'] },
  },
  'dns-search-domains-missing': {
    lesson: 'networking/dns',
    en: ({ pod, host }) => ({
      statement: `Pod ${code(pod)} has \`dnsPolicy: None\` and no search domain that completes the short name ${code(host)}.`,
      fix: 'Set `dnsPolicy` to `ClusterFirst`, or add the search domains to `dnsConfig`.',
    }),
    'zh-cn': ({ pod, host }) => ({
      statement: `Pod ${code(pod)} 设置了 \`dnsPolicy: None\`，且没有能补全短名称 ${code(host)} 的搜索域。`,
      fix: '把 `dnsPolicy` 设为 `ClusterFirst`，或在 `dnsConfig` 中添加搜索域。',
    }),
    remedies: (problem) => setToEach(problem, ['ClusterFirst']),
    reporting: { rules: ['unknown-service-address'], needs: 'manifests' },
  },
  'corefile-does-not-answer': {
    lesson: 'networking/dns',
    en: ({ service, host }) => ({
      statement: `Service ${code(service)} exists, but with its changed Corefile, CoreDNS gives no address for ${code(host)}.`,
      fix: 'Check the `kubernetes` plugin and its zone in ConfigMap `coredns`.',
    }),
    'zh-cn': ({ service, host }) => ({
      statement: `Service ${code(service)} 存在，但 Corefile 修改后，CoreDNS 不返回 ${code(host)} 的地址。`,
      fix: '检查 ConfigMap `coredns` 中的 `kubernetes` 插件及其区域。',
    }),
    stage: 'dns',
  },
  'host-outside-cluster': {
    lesson: 'networking/dns',
    en: ({ host }) => ({
      statement: `${code(host)} is outside the simulated cluster, and kubefold cannot tell whether it answers.`,
    }),
    'zh-cn': ({ host }) => ({ statement: `${code(host)} 在模拟集群之外，kubefold 无法判断它是否响应。` }),
  },
  'host-unknown-to-workstation': {
    lesson: 'networking/ingress',
    en: ({ host }) => ({
      statement: `The route for ${code(host)} works, but a route does not make its host name resolve on your workstation.`,
      fix: 'Send the request to the address of the proxy with a `Host` header, or add the name to `/etc/hosts`.',
    }),
    'zh-cn': ({ host }) => ({
      statement: `${code(host)} 的路由正常，但路由不会让这个主机名在你的工作站上得到解析。`,
      fix: '带上 `Host` 头向代理的地址发送请求，或把名称写入 `/etc/hosts`。',
    }),
  },
  'reachable-only-in-cluster': {
    lesson: 'networking/services',
    en: ({ host, node }) => ({
      statement: `${code(host)} works only inside the cluster, and the request comes from ${node ? `node ${code(node)} itself, which does not use the cluster DNS` : 'your workstation'}.`,
      fix: 'Send the request from a Pod, or use `kubectl port-forward`, a node port or an Ingress.',
    }),
    'zh-cn': ({ host, node }) => ({
      statement: `${code(host)} 只在集群内部有效，而请求来自${node ? `不使用集群 DNS 的节点 ${code(node)}` : '你的工作站'}。`,
      fix: '从 Pod 发送请求，或使用 `kubectl port-forward`、节点端口或 Ingress。',
    }),
  },
}
