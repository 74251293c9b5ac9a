/** What screen readers and tooltips say about the parts of a drawing. */
import { type Item, isArea, type Link, type LinkType, type Part } from './model.ts'
import type { Placement } from './routes.ts'

export type DrawingLanguage = 'en' | 'zh-cn'

const LINK_STATES: Readonly<Record<LinkType, Readonly<Record<DrawingLanguage, string>>>> = {
  flowing: { en: 'requests arrive', 'zh-cn': '请求正常到达' },
  failing: { en: 'requests fail', 'zh-cn': '请求失败' },
  open: { en: 'connected', 'zh-cn': '已连通' },
  idle: { en: 'no requests', 'zh-cn': '没有请求' },
  broken: { en: 'not working', 'zh-cn': '不通' },
  blocked: { en: 'blocked', 'zh-cn': '被阻止' },
  mount: { en: 'mounted', 'zh-cn': '已挂载' },
  grant: { en: 'allowed', 'zh-cn': '已授权' },
  reference: { en: 'related', 'zh-cn': '相关联' },
  act: { en: 'acts on it', 'zh-cn': '正在对其操作' },
  wait: { en: 'waits for it', 'zh-cn': '正在等待它' },
}

export const DIVISION_TEXTS = {
  known: { en: 'What Kubernetes knows', 'zh-cn': 'Kubernetes 知道的' },
  real: { en: 'What really runs', 'zh-cn': '实际运行的' },
  outdated: { en: 'out of date', 'zh-cn': '记录已过时' },
} as const

const joined = (texts: readonly (string | undefined)[], separator = ', '): string =>
  texts.filter(Boolean).join(separator)

const textsOf = ({ caption, name, status, lines = [] }: Item | Part): readonly (string | undefined)[] => [
  joined([caption, name], ' '),
  status,
  ...lines.map(({ text }) => text),
]

export function describeItem(item: Item, language: DrawingLanguage): string {
  const parts = isArea(item) ? [] : (item.parts ?? [])
  const outdated = !isArea(item) && item.isOutdated ? DIVISION_TEXTS.outdated[language] : ''
  const fullName = item.fullName === item.name ? '' : item.fullName
  return joined([...textsOf(item), outdated, ...parts.flatMap(textsOf), fullName])
}

/** `Service web → web A` */
export const linkName = ({ places }: Placement, { from, to = '' }: Link): string =>
  joined([places.get(from)?.item.name, places.get(to)?.item.name], ' → ')

export const describeLink = (placement: Placement, link: Link, language: DrawingLanguage): string =>
  joined([linkName(placement, link), LINK_STATES[link.type][language], link.label])
