/** The texts of the causes in Services. */

import { POD_TEMPLATE_HASH_LABEL } from '../../../api/well-known-names.ts'
import type { ServiceCause } from '../../model/causes/requests.ts'
import { type CauseTexts, code } from '../cause-text.ts'
import { listEn, listZh } from '../places.ts'

export const SERVICE_TEXTS: CauseTexts<ServiceCause> = {
  'service-no-endpoints': {
    lesson: 'networking/services',
    en: ({ service }) => ({ statement: `Service ${code(service)} has no ready endpoints.` }),
    'zh-cn': ({ service }) => ({ statement: `Service ${code(service)} 没有就绪的端点。` }),
  },
  'service-selector-mismatch': {
    lesson: 'networking/services',
    en: ({ service, wanted, pod, labels }) => ({
      statement: `Service ${code(service)} selects no Pod: its selector asks for ${code(wanted)}, but Pod ${code(pod)} has ${labels ? `the labels ${code(labels)}` : 'no labels'}.`,
      fix: 'Make the selector of the Service match the labels of the Pods.',
    }),
    'zh-cn': ({ service, wanted, pod, labels }) => ({
      statement: `Service ${code(service)} 没有选中任何 Pod：选择算符要求 ${code(wanted)}，但 Pod ${code(pod)} ${labels ? `的标签是 ${code(labels)}` : '没有标签'}。`,
      fix: '让 Service 的选择算符与 Pod 的标签一致。',
    }),
  },
  'service-selects-nothing': {
    lesson: 'networking/services',
    en: ({ service, selector, namespace, otherNamespace }) => ({
      statement: `Service ${code(service)} selects ${code(selector)}, but no Pod in namespace ${code(namespace)} has these labels${otherNamespace ? `; such Pods are in namespace ${code(otherNamespace)}` : ''}.`,
      fix: 'Correct the selector, or run the Pods and the Service in the same namespace.',
    }),
    'zh-cn': ({ service, selector, namespace, otherNamespace }) => ({
      statement: `Service ${code(service)} 选择 ${code(selector)}，但命名空间 ${code(namespace)} 中没有带这些标签的 Pod${otherNamespace ? `；这样的 Pod 在命名空间 ${code(otherNamespace)} 中` : ''}。`,
      fix: '改正选择算符，或把 Pod 和 Service 放在同一个命名空间。',
    }),
  },
  'service-selects-foreign-pod': {
    lesson: 'networking/services',
    en: ({ selector, service, pod, owner, intendedPod, label }) => ({
      statement: `The selector ${code(selector)} of Service ${code(service)} also matches Pod ${code(pod)}${owner ? ` of ${owner.kind} ${code(owner.name)}` : ''}, which does not serve its requests.`,
      fix: label
        ? `Add ${code(label)} to the selector. Pod ${code(intendedPod)} has this label, and Pod ${code(pod)} does not.`
        : `No stable label selects Pod ${code(intendedPod)} without Pod ${code(pod)}. First add one to ${code(intendedPod)}, in the Pod template if it has one, and wait until the Pods have it. Then add it to the selector of the Service. Do not select a version or ${code(POD_TEMPLATE_HASH_LABEL)}, which changes with a rollout.`,
    }),
    'zh-cn': ({ service, selector, pod, owner, intendedPod, label }) => ({
      statement: `Service ${code(service)} 的选择算符 ${code(selector)} 还匹配了${owner ? ` ${owner.kind} ${code(owner.name)} 的` : ''} Pod ${code(pod)}，而它不处理这些请求。`,
      fix: label
        ? `请把 ${code(label)} 加入选择算符。Pod ${code(intendedPod)} 有这个标签，而 Pod ${code(pod)} 没有。`
        : `没有稳定的标签能只选中 Pod ${code(intendedPod)} 而不选中 Pod ${code(pod)}。请先给 ${code(intendedPod)} 添加一个（如果有 Pod 模板，就加在模板中），等这些 Pod 带上它之后，再把它加入 Service 的选择算符。不要选择版本号或 ${code(POD_TEMPLATE_HASH_LABEL)}，它们会随滚动更新而变化。`,
    }),
  },
  'service-without-selector': {
    lesson: 'networking/services',
    en: ({ service }) => ({
      statement: `Service ${code(service)} has no selector, so no Pod becomes its endpoint.`,
      fix: 'Add a selector, or create an EndpointSlice for the Service.',
    }),
    'zh-cn': ({ service }) => ({
      statement: `Service ${code(service)} 没有选择算符，所以没有 Pod 成为它的端点。`,
      fix: '添加选择算符，或为它创建 EndpointSlice。',
    }),
  },
  'service-endpoint-unused': {
    lesson: 'networking/services',
    en: ({ service, slice, address }) => ({
      statement: `EndpointSlice ${code(slice)} sends the requests of Service ${code(service)} to ${code(address)}, but no running Pod or node has this address.`,
      fix: 'Correct the address. If Pods serve the Service, give it a selector for them and delete this EndpointSlice.',
    }),
    'zh-cn': ({ service, slice, address }) => ({
      statement: `EndpointSlice ${code(slice)} 把 Service ${code(service)} 的请求发往 ${code(address)}，但没有运行中的 Pod 或节点使用这个地址。`,
      fix: '改正地址。如果该 Service 的后端是 Pod，为它设置选择算符并删除这个 EndpointSlice。',
    }),
  },
  'service-backend-scaled-to-zero': {
    lesson: 'networking/services',
    en: ({ kind, name, service }) => ({
      statement: `${kind} ${code(name)} has 0 replicas, so Service ${code(service)} has no Pod to send requests to.`,
      fix: 'Scale it to at least one replica.',
    }),
    'zh-cn': ({ kind, name, service }) => ({
      statement: `${kind} ${code(name)} 的副本数为 0，所以 Service ${code(service)} 没有可用的 Pod。`,
      fix: '把它扩容到至少一个副本。',
    }),
  },
  'service-port-unknown': {
    lesson: 'networking/services',
    en: ({ service, port, ports, forwardingPort }) => ({
      statement: `Service ${code(service)} has no port ${port}; its ports are: ${listEn(ports) || 'none'}. kube-proxy forwards no other port, so the connection usually times out.`,
      fix: forwardingPort
        ? `Use port ${forwardingPort}. ${port} is the \`targetPort\`, on which only the Pods listen.`
        : 'Connect to a port of the Service, or change its `port`.',
    }),
    'zh-cn': ({ service, port, ports, forwardingPort }) => ({
      statement: `Service ${code(service)} 没有端口 ${port}；它的端口是：${listZh(ports) || '无'}。kube-proxy 不转发其他端口，所以连接通常会超时。`,
      fix: forwardingPort
        ? `使用端口 ${forwardingPort}。${port} 是 \`targetPort\`，只有 Pod 在这个端口上监听。`
        : '连接 Service 已有的端口，或修改它的 `port`。',
    }),
  },
  'service-headless-port': {
    lesson: 'networking/services',
    en: ({ service, port, targetPort }) => ({
      statement: `Service ${code(service)} is headless, so its name leads straight to the Pods, and nothing translates port ${port} to their port ${targetPort}.`,
      fix: `Connect to port ${targetPort}, or use a Service that has a cluster IP.`,
    }),
    'zh-cn': ({ service, port, targetPort }) => ({
      statement: `Service ${code(service)} 是无头服务，它的名称直接指向 Pod，没有任何组件把端口 ${port} 转换为 Pod 的端口 ${targetPort}。`,
      fix: `请连接端口 ${targetPort}，或使用带集群 IP 的 Service。`,
    }),
  },
  'service-wrong-protocol': {
    lesson: 'networking/services',
    en: ({ port, service, protocol }) => ({
      statement: `Port ${port} of Service ${code(service)} uses ${protocol}, but the client connects with TCP.`,
      fix: 'Set the `protocol` of the port to `TCP`.',
    }),
    'zh-cn': ({ service, port, protocol }) => ({
      statement: `Service ${code(service)} 的端口 ${port} 使用 ${protocol}，但客户端使用 TCP。`,
      fix: '把该端口的 `protocol` 设为 `TCP`。',
    }),
  },
  'service-target-port-closed': {
    lesson: 'networking/services',
    en: ({ service, port, pod, listening }) => ({
      statement: `Service ${code(service)} forwards to port ${port}, but Pod ${code(pod)} listens on ${listEn(listening) || 'none'}.`,
      fix: 'Set `targetPort` to the port that the program listens on.',
    }),
    'zh-cn': ({ service, port, pod, listening }) => ({
      statement: `Service ${code(service)} 转发到端口 ${port}，但 Pod ${code(pod)} 监听的是 ${listZh(listening) || '无'}。`,
      fix: '把 `targetPort` 设为程序监听的端口。',
    }),
  },
  'service-target-port-undeclared': {
    lesson: 'networking/services',
    en: ({ service, portName, pod, names }) => ({
      statement: `Service ${code(service)} forwards to the port named ${code(portName)}, but Pod ${code(pod)} has no port of that name (its named ports: ${listEn(names) || 'none'}).`,
      fix: 'Set `targetPort` to the name or the number of a port of the container.',
    }),
    'zh-cn': ({ service, portName, pod, names }) => ({
      statement: `Service ${code(service)} 转发到名为 ${code(portName)} 的端口，但 Pod ${code(pod)} 没有这个名称的端口（已命名的端口：${listZh(names) || '无'}）。`,
      fix: '把 `targetPort` 设为容器端口的名称或端口号。',
    }),
  },
  'service-local-traffic-policy': {
    lesson: 'networking/kube-proxy',
    en: ({ service, policy, node }) => ({
      statement: `Service ${code(service)} has ${code(policy)} set to \`Local\`, and node ${code(node)} runs none of its ready Pods.`,
      fix: `Set ${code(policy)} to \`Cluster\`, or run one of the Pods on that node.`,
    }),
    'zh-cn': ({ service, policy, node }) => ({
      statement: `Service ${code(service)} 的 ${code(policy)} 为 \`Local\`，而节点 ${code(node)} 上没有它的就绪 Pod。`,
      fix: `把 ${code(policy)} 设为 \`Cluster\`，或在该节点上运行一个 Pod。`,
    }),
  },
  'load-balancer-pending': {
    lesson: 'networking/services',
    en: ({ service }) => ({
      statement: `Service ${code(service)} has no external IP, because no controller has created a load balancer for it.`,
      fix: 'Use its node port or `kubectl port-forward`, or run a controller that provides load balancers.',
    }),
    'zh-cn': ({ service }) => ({
      statement: `Service ${code(service)} 没有外部 IP，因为没有控制器为它创建负载均衡器。`,
      fix: '使用它的节点端口或 `kubectl port-forward`，或运行提供负载均衡器的控制器。',
    }),
  },
  'load-balancer-provisioning': {
    lesson: 'networking/services',
    en: ({ service }) => ({
      statement: `The cloud provider is still creating the load balancer of Service ${code(service)}.`,
    }),
    'zh-cn': ({ service }) => ({ statement: `云提供商还在为 Service ${code(service)} 创建负载均衡器。` }),
  },
}
