/** The entries of the site header that follow the lesson menu. */
import type { Language } from '../platform/language.ts'

type Labels = Readonly<Record<Language, string>>

export interface NavigationLink extends Labels {
  /** The page's id. */
  readonly id: string
}

interface NavigationMenu extends Labels {
  readonly links: readonly NavigationLink[]
}

/** The manual exists only in English. */
export const MANUAL_ID = 'docs'

export const NAVIGATION: readonly (NavigationLink | NavigationMenu)[] = [
  { id: 'study-paths', en: 'Paths', 'zh-cn': '学习路线' },
  { id: 'skills', en: 'Practice', 'zh-cn': '巩固所学' },
  { id: 'playground', en: 'Playground', 'zh-cn': '练习场' },
  { id: 'checks', en: 'Checks', 'zh-cn': '检查' },
  {
    en: 'Reference',
    'zh-cn': '参考资料',
    links: [
      { id: 'cheat-sheet', en: 'Cheat sheet', 'zh-cn': '速查表' },
      { id: 'glossary', en: 'Glossary', 'zh-cn': '术语表' },
      { id: 'gallery', en: 'Failure case studies', 'zh-cn': '故障案例' },
      { id: 'left-out', en: 'Differences from a real cluster', 'zh-cn': '与真实集群的差异' },
      { id: MANUAL_ID, en: 'Manual', 'zh-cn': '手册（英文）' },
    ],
  },
]

/** On a narrow screen, the lesson menu lists all of these. */
export const NAVIGATION_LINKS: readonly NavigationLink[] = NAVIGATION.flatMap((entry) =>
  'links' in entry ? entry.links : [entry],
)
