/** Finds the words in a text that name a part of a figure. */
import { CAST } from '#shared/drawing/acts/cast.ts'
import type { Language } from '../../../platform/language.ts'

/** A box or an area of a drawing. */
export interface Part {
  readonly kind: string
  readonly name: string
}

export interface Mention {
  readonly term: string
  readonly start: number
  readonly end: number
}

const ACTOR_NAMES: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries(CAST).map(([kind, { texts }]) => [kind, Object.values(texts).map(([name]) => name)]),
)

const READER_NAMES = Object.values({ en: 'You', 'zh-cn': '你' })

/** A text calls these by their own names, such as "Ana" or "etcd", and not by their kind. */
const NAMED_KINDS = ['Client', 'Component']

/** These only arrange or annotate other parts. */
const UNNAMED_KINDS = ['Area', 'Row', 'Note']

type Words = Readonly<Record<Language, string>>

/** The kinds that a text names with an ordinary word. */
const ORDINARY_WORDS: Readonly<Record<string, Words>> = {
  Node: { en: 'node', 'zh-cn': '节点' },
  PersistentVolumeClaim: { en: 'claim', 'zh-cn': '申领' },
  Volume: { en: 'volume', 'zh-cn': '卷' },
  Disk: { en: 'disk', 'zh-cn': '磁盘' },
}

const CONTROLLER: Words = { en: 'controller', 'zh-cn': '控制器' }

/** A term in small letters matches in any case. One with a capital is a kind, and "a service" is no Service. */
const asOrdinaryWord = (name: string): string => name.toLowerCase().replace(/(?<=[a-z]{3})s$/, '')

/** The words, in the singular, with which a text can name the part. */
export function termsOf({ kind, name }: Part): readonly string[] {
  // A lesson says "you" in most paragraphs, and rarely means a part of the figure.
  if (READER_NAMES.includes(name)) return []
  if (kind === 'user') return [asOrdinaryWord(name)]
  const actorNames = ACTOR_NAMES.get(kind)
  if (actorNames) {
    // A text calls the node controller by its full name.
    const general = kind.endsWith('-controller') && kind !== 'node-controller' ? Object.values(CONTROLLER) : []
    return [name, ...actorNames, ...general].map(asOrdinaryWord)
  }
  if (NAMED_KINDS.includes(kind)) return [asOrdinaryWord(name)]
  return UNNAMED_KINDS.includes(kind) ? [] : [...Object.values(ORDINARY_WORDS[kind] ?? {}), kind]
}

const escaped = (term: string): string => term.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')

/** The longest term counts, so "node controller" names no node, even in a figure without that actor. */
export function mentionsIn(text: string, terms: readonly string[]): readonly Mention[] {
  const candidates = [...terms, ...[...ACTOR_NAMES.values()].flat()].filter(Boolean)
  const longestFirst = candidates.toSorted((a, b) => b.length - a.length).map(escaped)
  const pattern = new RegExp(`(?<![\\w-])(${longestFirst.join('|')})(?:e?s)?(?![\\w-])`, 'gi')
  return [...text.matchAll(pattern)].flatMap(({ 0: word, 1: stem, index }) => {
    const term = terms.find((one) => one === stem || one === stem!.toLowerCase())
    return term === undefined ? [] : [{ term, start: index, end: index + word.length }]
  })
}
