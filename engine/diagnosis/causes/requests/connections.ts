/** Why a connection is refused or lost, or gets a response with an error. */

import { code } from '../../text/cause-text.ts'
import { listEn, listZh } from '../../text/places.ts'
import type { CauseDefinitions, Of } from '../definition.ts'

export type ConnectionCause =
  | Of<'pod-port-closed', { pod: string; port: number; listening: readonly number[] }>
  | Of<'pod-port-on-loopback', { pod: string; container: string; port: number }>
  | Of<'pod-port-not-on-loopback', { pod: string; container: string; port: number; address: string }>
  | Of<'node-port-closed', { node: string; port: number; nodePort?: number; service?: string }>
  | Of<'local-port-closed', { port: number }>
  | Of<'port-forwarded', { port: number; pod: string; podPort: number }>
  | Of<'address-unused', { address: string }>
  | Of<'packets-lost', { address: string; port: number }>
  /** `tunnel` is what the rule sees if the overlay network carries the connection: `8472/UDP`. */
  | Of<'packets-dropped-by-firewall', { node: string; port: number; tunnel?: string }>
  | Of<'service-rules-updating', { address: string }>
  | Of<'large-packets-lost', { from: string; to: string }>
  | Of<'packets-lost-in-partition', { from: string; to: string }>
  | Of<'upstream-request-fails', { pod: string; upstream: string }>
  /** `addresses` are those that the host has now. */
  | Of<'upstream-address-stale', { pod: string; host: string; address: string; addresses: readonly string[] }>
  | Of<'upstream-name-not-qualified', { pod: string; host: string; fullName: string }>
  | Of<'request-wrong-scheme', { pod: string; port: number; served: 'HTTP' | 'HTTPS' }>
  | Of<'http-error-status', { pod: string; path: string; status: number }>
  | Of<'request-url-invalid', { url: string }>

export const CONNECTION_CAUSES: CauseDefinitions<ConnectionCause> = {
  'pod-port-closed': {
    lesson: 'networking/services',
    en: ({ pod, port, listening }) => ({
      statement: `No program in Pod ${code(pod)} listens on port ${port} (open ports: ${listEn(listening) || 'none'}).`,
      fix: 'Use an open port, or run a server on this one. `containerPort` alone opens no port.',
    }),
    'zh-cn': ({ pod, port, listening }) => ({
      statement: `Pod ${code(pod)} 中没有程序监听端口 ${port}（已打开的端口：${listZh(listening) || '无'}）。`,
      fix: '使用已打开的端口，或在该端口运行服务器。仅写 `containerPort` 不会打开端口。',
    }),
  },
  'pod-port-on-loopback': {
    lesson: 'networking/pod-network',
    en: ({ container, pod, port }) => ({
      statement: `Container ${code(container)} of Pod ${code(pod)} accepts connections on port ${port} only from inside the Pod.`,
      fix: 'If a proxy in the Pod guards this port, connect to the port of the proxy. If other Pods are meant to connect directly, make the program listen on `0.0.0.0`, which opens the port to every client that can reach the Pod.',
    }),
    'zh-cn': ({ pod, container, port }) => ({
      statement: `Pod ${code(pod)} 的容器 ${code(container)} 在端口 ${port} 上只接受来自 Pod 内部的连接。`,
      fix: '如果 Pod 中有代理保护该端口，请连接代理的端口。如果其他 Pod 本应直接连接，请让程序监听 `0.0.0.0`，这会向所有能访问该 Pod 的客户端开放此端口。',
    }),
    reporting: { rules: ['loopback-listener'] },
  },
  'pod-port-not-on-loopback': {
    lesson: 'networking/pod-network',
    en: ({ container, pod, port, address }) => ({
      statement: `Container ${code(container)} of Pod ${code(pod)} listens on port ${port} only at the Pod's IP address ${code(address)}, so it refuses a connection to the Pod's loopback address.`,
      fix: 'Make the program listen on `0.0.0.0`, which includes `127.0.0.1`. `kubectl port-forward` always connects to that loopback address.',
    }),
    'zh-cn': ({ container, pod, port, address }) => ({
      statement: `Pod ${code(pod)} 的容器 ${code(container)} 只在 Pod 的 IP 地址 ${code(address)} 上监听端口 ${port}，所以会拒绝发往 Pod 环回地址的连接。`,
      fix: '请让程序监听 `0.0.0.0`，它也包括 `127.0.0.1`。`kubectl port-forward` 总是连接这个环回地址。',
    }),
  },
  'node-port-closed': {
    lesson: 'networking/services',
    en: ({ port, node, service, nodePort }) => ({
      statement: `Nothing listens on port ${port} of node ${code(node)}${service ? `; the node port of Service ${code(service)} is ${nodePort}` : ''}.`,
      fix: 'Use the node port of a Service of type `NodePort`.',
    }),
    'zh-cn': ({ node, port, service, nodePort }) => ({
      statement: `节点 ${code(node)} 上没有程序监听端口 ${port}${service ? `；Service ${code(service)} 的节点端口是 ${nodePort}` : ''}。`,
      fix: '使用 `NodePort` 类型 Service 的节点端口。',
    }),
  },
  'local-port-closed': {
    lesson: 'networking/services',
    en: ({ port }) => ({
      statement: `\`localhost\` is your workstation, and no \`kubectl port-forward\` listens on its port ${port}.`,
      fix: 'Keep `kubectl port-forward` running while you send the request.',
    }),
    'zh-cn': ({ port }) => ({
      statement: `\`localhost\` 是你的工作站，没有 \`kubectl port-forward\` 监听它的端口 ${port}。`,
      fix: '发送请求时保持 `kubectl port-forward` 运行。',
    }),
  },
  'port-forwarded': {
    lesson: 'networking/services',
    en: ({ port, pod, podPort }) => ({
      statement: `\`kubectl port-forward\` forwards the local port ${port} to port ${podPort} of Pod ${code(pod)}.`,
    }),
    'zh-cn': ({ port, pod, podPort }) => ({
      statement: `\`kubectl port-forward\` 把本地端口 ${port} 转发到 Pod ${code(pod)} 的端口 ${podPort}。`,
    }),
  },
  'address-unused': {
    lesson: 'networking/pod-network',
    en: ({ address }) => ({
      statement: `No running Pod, Service or node has the address ${code(address)}.`,
      fix: 'Look up the current address, or use the name of a Service.',
    }),
    'zh-cn': ({ address }) => ({
      statement: `没有运行中的 Pod、Service 或节点使用地址 ${code(address)}。`,
      fix: '查询当前地址，或使用 Service 的名称。',
    }),
  },
  'packets-lost': {
    lesson: 'networking/pod-network',
    en: ({ port, address }) => ({
      statement: `The connection to port ${port} of ${code(address)} fails in the network.`,
    }),
    'zh-cn': ({ address, port }) => ({ statement: `到 ${code(address)} 端口 ${port} 的连接在网络中失败。` }),
  },
  'service-rules-updating': {
    lesson: 'networking/kube-proxy',
    en: ({ address }) => ({
      statement: `A Service or its endpoints have just changed, and kube-proxy has not updated the rules of the nodes yet. Try ${code(address)} again in a moment.`,
    }),
    'zh-cn': ({ address }) => ({
      statement: `Service 或其端点刚刚发生变化，kube-proxy 尚未更新节点上的规则。请稍后再访问 ${code(address)}。`,
    }),
    isTransient: true,
  },
  'packets-dropped-by-firewall': {
    lesson: 'networking/pod-network',
    en: ({ node, port, tunnel }) => ({
      statement: `An iptables rule on node ${code(node)} blocks ${tunnel ? `the overlay network (${tunnel}), which carries the traffic between Pods on different nodes` : `the connection to port ${port}`}.`,
      fix: `Remove the rule, or allow ${tunnel ?? 'this traffic'} before it.`,
    }),
    'zh-cn': ({ node, port, tunnel }) => ({
      statement: `节点 ${code(node)} 上的一条 iptables 规则拦截了${tunnel ? `承载跨节点 Pod 流量的覆盖网络（${tunnel}）` : `到端口 ${port} 的连接`}。`,
      fix: `删除该规则，或在它之前放行${tunnel ? ` ${tunnel}` : '这些流量'}。`,
    }),
  },
  'large-packets-lost': {
    lesson: 'networking/pod-network',
    en: ({ from, to }) => ({
      statement: `Small packets pass between the nodes ${code(from)} and ${code(to)}, but the full-size packets of this response are lost.`,
      fix: 'Compare the MTU of each interface on the two nodes, and make them agree. The MTU of a tunnel must leave room for its headers.',
    }),
    'zh-cn': ({ from, to }) => ({
      statement: `节点 ${code(from)} 与 ${code(to)} 之间的小数据包可以通过，但这个响应的大数据包丢失了。`,
      fix: '比较两个节点上各网络接口的 MTU，并使其一致。隧道的 MTU 必须为封装头部留出空间。',
    }),
  },
  'packets-lost-in-partition': {
    lesson: 'networking/pod-network',
    en: ({ from, to }) => ({
      statement: `The network between ${code(from)} and ${code(to)} is partitioned.`,
      fix: 'Restore the link between them.',
    }),
    'zh-cn': ({ from, to }) => ({
      statement: `${code(from)} 与 ${code(to)} 之间发生了网络分区。`,
      fix: '恢复两者之间的链路。',
    }),
  },
  'upstream-request-fails': {
    lesson: 'networking/services',
    en: ({ pod, upstream }) => ({
      statement: `To answer, Pod ${code(pod)} calls ${code(upstream)}, and that call fails.`,
    }),
    'zh-cn': ({ pod, upstream }) => ({
      statement: `Pod ${code(pod)} 为了响应而调用 ${code(upstream)}，这个调用失败了。`,
    }),
  },
  'upstream-address-stale': {
    lesson: 'networking/services',
    en: ({ pod, host, address, addresses }) => ({
      statement: `nginx in Pod ${code(pod)} resolved ${code(host)} to ${code(address)} when it loaded its configuration, and still connects to that address. The name now resolves to ${listEn(addresses)}.`,
      fix: 'Replace the Pods of nginx, for example with `kubectl rollout restart`, or run `nginx -s reload` in each. To follow later changes, use a Service whose cluster IP stays the same, or set a `resolver` and give `proxy_pass` the fully qualified name in a variable.',
    }),
    'zh-cn': ({ pod, host, address, addresses }) => ({
      statement: `Pod ${code(pod)} 中的 nginx 在加载配置时把 ${code(host)} 解析为 ${code(address)}，至今仍在连接这个地址。该名称现在解析为 ${listZh(addresses)}。`,
      fix: '替换 nginx 的 Pod（例如使用 `kubectl rollout restart`），或在每个 Pod 中运行 `nginx -s reload`。要跟上以后的变化，请使用集群 IP 保持不变的 Service，或者设置 `resolver`，并通过变量把完全限定域名传给 `proxy_pass`。',
    }),
    remedies: ({ object }) => (object ? [[{ type: 'restart', target: object }]] : []),
  },
  'upstream-name-not-qualified': {
    lesson: 'networking/services',
    en: ({ pod, host, fullName }) => ({
      statement: `nginx in Pod ${code(pod)} looks up ${code(host)} with its \`resolver\`, which does not use the search domains of \`/etc/resolv.conf\`, so it finds no address.`,
      fix: `Write the fully qualified name ${code(fullName)} in the configuration of nginx.`,
    }),
    'zh-cn': ({ pod, host, fullName }) => ({
      statement: `Pod ${code(pod)} 中的 nginx 通过 \`resolver\` 查询 ${code(host)}，而它不使用 \`/etc/resolv.conf\` 中的搜索域，因此查不到地址。`,
      fix: `在 nginx 的配置中写出完全限定域名 ${code(fullName)}。`,
    }),
  },
  'request-wrong-scheme': {
    lesson: 'networking/services',
    en: ({ pod, port, served }) => ({
      statement: `The request reaches port ${code(port)} of Pod ${code(pod)} ${served === 'HTTP' ? 'with' : 'without'} TLS, but the program serves only ${served} there.`,
      fix: `Start the URL with ${code(`${served.toLowerCase()}://`)}, or send the request to another port.`,
    }),
    'zh-cn': ({ pod, port, served }) => ({
      statement: `请求到达 Pod ${code(pod)} 的端口 ${code(port)} 时${served === 'HTTP' ? '使用了' : '没有使用'} TLS，但程序在该端口上只提供 ${served}。`,
      fix: `请让 URL 以 ${code(`${served.toLowerCase()}://`)} 开头，或把请求发往其他端口。`,
    }),
  },
  'http-error-status': {
    lesson: 'networking/services',
    en: ({ pod, path, status }) => ({
      statement: `The request reaches Pod ${code(pod)}, whose program answers ${code(path)} with status ${status}.`,
      fix: `Check the path, and the configuration and the logs of the program.${status === 403 ? ' A web server also answers 403 for a file that it may not read, and for a directory without an index file, as when a volume hides the files of the image.' : ''}`,
    }),
    'zh-cn': ({ pod, path, status }) => ({
      statement: `请求到达了 Pod ${code(pod)}，其中的程序对 ${code(path)} 返回状态码 ${status}。`,
      fix: `检查路径，以及程序的配置和日志。${status === 403 ? '对于无权读取的文件，以及没有索引文件的目录（例如卷遮住了镜像中的文件），Web 服务器也会返回 403。' : ''}`,
    }),
  },
  'request-url-invalid': {
    lesson: 'networking/services',
    en: ({ url }) => ({
      statement: `${code(url)} is not an HTTP or TCP URL with a valid host and port.`,
      fix: 'Write it as `http://web:8080/path` or `tcp://db:3306`.',
    }),
    'zh-cn': ({ url }) => ({
      statement: `${code(url)} 不是主机和端口都有效的 HTTP 或 TCP URL。`,
      fix: '写成 `http://web:8080/path` 或 `tcp://db:3306` 的形式。',
    }),
  },
}
