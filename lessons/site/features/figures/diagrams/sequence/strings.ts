/** The text of the sequence diagram. */
const EN = {
  title: 'Messages between components',
  time: 'Time',
  columns: ['From', 'To', 'Message'],
  sent: 'has happened',
  unsent: 'has not happened',
  down: 'not running',
}

const ZH_CN: typeof EN = {
  title: '组件之间的消息',
  time: '时间',
  columns: ['发送方', '接收方', '消息'],
  sent: '已发生',
  unsent: '未发生',
  down: '未运行',
}

export const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
