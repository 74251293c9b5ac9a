/** The text of the DNS lookup. */
const EN = {
  from: 'From',
  name: 'Name',
  lookUp: 'Look up',
  inNamespace: (namespace: string) => `in ${namespace}`,
  servers: { cluster: 'CoreDNS', node: "Node's resolver", other: 'DNS server' },
  orders: {
    'hosts-file': () => '/etc/hosts has this name, so no query is sent.',
    absolute: () => 'ends with a dot: no search',
    'search-first': (dots: number, ndots: number) =>
      `${dots} ${dots === 1 ? 'dot' : 'dots'} < ndots:${ndots}, so search domains first`,
    'name-first': (dots: number, ndots: number) =>
      `${dots} ${dots === 1 ? 'dot' : 'dots'} ≥ ndots:${ndots}, so as written first`,
  },
  headless: 'no cluster IP',
  notAsked: 'not asked',
  noReply: 'no reply',
  noAddress: 'no address',
  notSent: 'not sent',
  notFound: 'The name does not resolve.',
  outside: 'Other address',
  columns: ['Query', 'Answer'],
}

const ZH_CN: typeof EN = {
  from: '源',
  name: '名称',
  lookUp: '解析',
  inNamespace: (namespace) => `位于 ${namespace}`,
  servers: { cluster: 'CoreDNS', node: '节点的解析器', other: 'DNS 服务器' },
  orders: {
    'hosts-file': () => '/etc/hosts 中有这个名称，因此不发送查询。',
    absolute: () => '以点结尾，不使用搜索域',
    'search-first': (dots, ndots) => `${dots} 个点 < ndots:${ndots}，先试搜索域`,
    'name-first': (dots, ndots) => `${dots} 个点 ≥ ndots:${ndots}，先按原样查询`,
  },
  headless: '没有集群 IP',
  notAsked: '未被询问',
  noReply: '无应答',
  noAddress: '没有地址',
  notSent: '未发送',
  notFound: '名称解析失败。',
  outside: '其他地址',
  columns: ['查询', '应答'],
}

export type LookupStrings = typeof EN

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
