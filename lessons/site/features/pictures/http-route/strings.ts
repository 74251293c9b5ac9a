/** The text of the HTTP routing picture. */
const EN = {
  url: 'URL',
  controller: 'Ingress controller',
  defaultBackend: 'default backend',
  ignored: 'ignored',
  missing: 'does not exist',
  noEndpoints: 'no endpoints',
  certificate: 'Presented certificate',
  namespace: 'namespace',
  noGrant: 'no ReferenceGrant',
  encrypted: 'HTTPS, encrypted',
  plain: 'HTTP, plain text',
  holdsKey: 'certificate and key',
  met: 'matches',
  unmet: 'does not match',
  chosen: 'chosen',
  weight: (weight: number) => `weight ${weight}`,
  omitted: (count: number) => `Rules that are not shown: ${count}`,
  requests: (count: number) => `${count} ${count === 1 ? 'request' : 'requests'}`,
  errors: {
    refused: 'Connection refused',
    timeout: 'Timeout',
    unreachable: 'No route to host',
    'no-address': 'No controller provides an address',
    'wrong-certificate': 'The certificate is for another host',
  } as Readonly<Record<string, string>>,
  columns: ['Object', 'Conditions', 'Service', 'Ready Pods', 'Result'],
}

const ZH_CN: typeof EN = {
  url: 'URL',
  controller: 'Ingress 控制器',
  defaultBackend: '默认后端',
  ignored: '被忽略',
  missing: '不存在',
  noEndpoints: '没有端点',
  certificate: '出示的证书',
  namespace: '命名空间',
  noGrant: '没有 ReferenceGrant',
  encrypted: 'HTTPS，已加密',
  plain: 'HTTP，明文',
  holdsKey: '证书和私钥',
  met: '匹配',
  unmet: '不匹配',
  chosen: '已选中',
  weight: (weight) => `权重 ${weight}`,
  omitted: (count) => `另有 ${count} 条规则未显示`,
  requests: (count) => `${count} 个请求`,
  errors: {
    refused: '连接被拒绝',
    timeout: '超时',
    unreachable: '主机不可达',
    'no-address': '没有控制器提供地址',
    'wrong-certificate': '证书属于其他主机',
  },
  columns: ['对象', '条件', 'Service', '就绪的 Pod', '结果'],
}

export type RouteStrings = typeof EN

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
