/** The text of the picture of a list and a watch. */
const EN = {
  changes: 'Changes',
  objects: 'Objects',
  changeColumns: ['resourceVersion', 'Change', 'Received by the client'],
  name: 'Name',
  server: 'API server',
  client: "The client's copy",
  absent: 'none',
  outdated: 'outdated',
  current: 'up to date',
  deliveries: { list: 'in the list', watch: 'watch event', none: 'not received' },
}

const ZH_CN: typeof EN = {
  changes: '变更',
  objects: '对象',
  changeColumns: ['resourceVersion', '变更', '客户端是否收到'],
  name: '名称',
  server: 'API 服务器',
  client: '客户端的副本',
  absent: '无',
  outdated: '已过时',
  current: '最新',
  deliveries: { list: '包含在列表中', watch: 'watch 事件', none: '未收到' },
}

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
