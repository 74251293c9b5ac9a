/** The texts of the Browser tab. Text between backticks is shown as code. */

const EN = {
  address: 'Address',
  addressHint: 'web, localhost:8080 or shop.example',
  back: 'Back',
  reload: 'Reload',
  home: 'Start page',
  source: 'Show the headers and the source',
  page: 'Page',
  pageAt: (url: string) => `The page at ${url}`,
  loading: 'Loading…',
  startTitle: 'Addresses in this cluster',
  startHelp: 'Choose an address to see what the cluster answers, and which Pod answers it.',
  noSites:
    'There is no Service or Ingress to open yet. `kubectl expose` creates a Service, and `kubectl port-forward` opens a port on `localhost`. Both then appear here.',
  workstation: 'your workstation',
  noPort: 'It lists no TCP port.',
  noAddress: 'It has no host name and no address.',
  invalid: 'This is not an HTTP address. Type one such as http://web or localhost:8080.',
  failed: 'The simulator could not send the request.',
  internet: (host: string) => `${host} is not a host of this cluster, and this pane cannot reach the internet.`,
  redirectLoop: 'The server redirects too many times (ERR_TOO_MANY_REDIRECTS).',
  empty: 'The response has no body.',
  noResponse: 'No response',
  answeredBy: 'answered by',
  answeredByProxy: 'answered by the proxy itself,',
  recent: 'The last answers at this address, oldest first',
  recentShort: 'Recent:',
  direct: 'Sent from your workstation.',
  'port-forward': 'Sent from your workstation through `kubectl port-forward`, which always uses the same Pod.',
  fromNode: (host: string, node: string) =>
    `A real laptop cannot reach \`${host}\`, so this request was sent from the node \`${node}\`. On a laptop, forward a port:`,
  assumedName: (host: string, socket: string) =>
    `\`${host}\` has no DNS record, so this request was sent straight to the proxy at \`${socket}\`. On a laptop, add the name to \`/etc/hosts\`, or run:`,
  typeCommand: 'Put this command at the prompt',
  scripts: 'This page has scripts, which do not run here.',
  forms: 'Forms are not submitted.',
  cut: 'Only the beginning of this long response is shown.',
  shop: 'The course draws the shop in place of the page that WordPress sent.',
  redirected: (url: string, code: number, count: number) =>
    `Redirected from \`${url}\` (${code}${count > 1 ? `, ${count} redirects in all` : ''}).`,
  untrusted: 'A real browser would first warn that it does not trust the certificate.',
  policies: 'NetworkPolicies may treat a node differently from a Pod, so test them from a Pod.',
}

export type BrowserStrings = typeof EN

const ZH_CN: typeof EN = {
  address: '地址',
  addressHint: 'web、localhost:8080 或 shop.example',
  back: '后退',
  reload: '刷新',
  home: '起始页',
  source: '显示响应头和源码',
  page: '页面',
  pageAt: (url) => `${url} 的页面`,
  loading: '正在加载……',
  startTitle: '这个集群里的地址',
  startHelp: '选择一个地址，看看集群返回什么，又是哪个 Pod 响应的。',
  noSites:
    '还没有可以打开的 Service 或 Ingress。`kubectl expose` 会创建 Service，`kubectl port-forward` 会在 `localhost` 上打开端口。之后它们都会列在这里。',
  workstation: '你的工作站',
  noPort: '它没有列出 TCP 端口。',
  noAddress: '它没有主机名，也没有地址。',
  invalid: '这不是 HTTP 地址。请输入 http://web 或 localhost:8080 这样的地址。',
  failed: '模拟器无法发送这个请求。',
  internet: (host) => `${host} 不是这个集群里的主机，而此面板无法访问互联网。`,
  redirectLoop: '服务器重定向的次数过多（ERR_TOO_MANY_REDIRECTS）。',
  empty: '响应没有正文。',
  noResponse: '没有响应',
  answeredBy: '响应来自',
  answeredByProxy: '响应来自代理本身',
  recent: '此地址最近几次的响应，从旧到新',
  recentShort: '最近几次：',
  direct: '请求从你的工作站发出。',
  'port-forward': '请求从你的工作站经 `kubectl port-forward` 发出，它始终使用同一个 Pod。',
  fromNode: (host, node) =>
    `真实的笔记本电脑访问不到 \`${host}\`，所以这个请求是从节点 \`${node}\` 发出的。在笔记本电脑上，请使用端口转发：`,
  assumedName: (host, socket) =>
    `\`${host}\` 没有 DNS 记录，所以这个请求直接发给了位于 \`${socket}\` 的代理。在笔记本电脑上，请把域名加入 \`/etc/hosts\`，或者运行：`,
  typeCommand: '把这条命令填到提示符后',
  scripts: '这个页面含有脚本，脚本在这里不会运行。',
  forms: '表单不会被提交。',
  cut: '响应太长，这里只显示开头部分。',
  shop: '课程用网店的画面代替了 WordPress 返回的页面。',
  redirected: (url, code, count) => `从 \`${url}\` 重定向而来（${code}${count > 1 ? `，共 ${count} 次重定向` : ''}）。`,
  untrusted: '真实的浏览器会先警告证书不受信任。',
  policies: 'NetworkPolicy 对节点和 Pod 的处理可能不同，所以请从 Pod 里测试策略。',
}

export const BROWSER_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
