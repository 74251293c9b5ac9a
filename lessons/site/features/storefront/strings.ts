/** The texts of the shop's page and of the browser window around it. Text between backticks is shown as code. */
import type { VisitOutcome } from '#exercises/project/visit.ts'
import { RECENT_SECONDS } from './recent-visits.ts'

const EN = {
  title: 'What a customer sees',
  shopName: 'The Tea Shop',
  products: ['Teapot', 'Cup', 'Tea'],
  prices: ['$24', '$9', '$12'],
  orders: (count: number) => (count === 1 ? '1 order' : `${count} orders`),
  outcomes: {
    shop: 'The shop is open',
    'database-error': 'Error establishing a database connection',
    'http-error': 'The server reported an error',
    'other-page': 'This page is not the shop',
    'no-service': 'Server not found',
    refused: 'Connection refused',
    unreachable: 'Address unreachable',
    timeout: 'Connection timed out',
  } satisfies Record<VisitOutcome, string>,
  noResponse: 'No response',
  waiting: 'Waiting for web…',
  slow: 'Slow',
  reload: 'Reload',
  recent: (served: number, count: number) =>
    `${served} of the last ${count} visits reached the shop. A visit counts for ${RECENT_SECONDS} simulated seconds.`,
  recentShort: (served: number, count: number) => `${served}/${count} served`,
  noService: 'This is what a customer sees. There is no Service `web` yet: run `kubectl apply -f shop`.',
  rulesUpdating: 'The Pods behind a Service have just changed, and the nodes do not know it yet.',
  blocked: (policy: string) =>
    `NetworkPolicy \`${policy}\` isolates \`web\`, and no rule admits a customer from another namespace.`,
  failed: 'The shop could not be visited.',
}

export type StorefrontStrings = typeof EN

const ZH_CN: typeof EN = {
  title: '顾客看到的页面',
  shopName: '茶店',
  products: ['茶壶', '茶杯', '绿茶'],
  prices: ['¥168', '¥58', '¥88'],
  orders: (count) => `${count} 笔订单`,
  outcomes: {
    shop: '网店正常营业',
    'database-error': '建立数据库连接时出错',
    'http-error': '服务器返回了错误',
    'other-page': '这不是网店的页面',
    'no-service': '找不到服务器',
    refused: '连接被拒绝',
    unreachable: '地址不可达',
    timeout: '连接超时',
  },
  noResponse: '没有响应',
  waiting: '正在等待 web 响应……',
  slow: '很慢',
  reload: '刷新',
  recent: (served, count) =>
    `最近 ${count} 次访问中有 ${served} 次打开了网店。只统计最近 ${RECENT_SECONDS} 秒模拟时间内的访问。`,
  recentShort: (served, count) => `成功 ${served}/${count}`,
  noService: '这是顾客看到的页面。还没有 Service `web`：请运行 `kubectl apply -f shop`。',
  rulesUpdating: 'Service 背后的 Pod 刚刚发生变化，各节点还不知道。',
  blocked: (policy) => `NetworkPolicy \`${policy}\` 隔离了 \`web\`，而且没有规则放行来自其他命名空间的顾客。`,
  failed: '无法访问网店。',
}

export const STOREFRONT_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
