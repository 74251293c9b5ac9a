/** The parts of sentences that several causes share: lists, lengths of time, and paragraphs with optional sentences. */

import { unique } from '../../../std/lists.ts'
import { counted } from '../../../std/plural.ts'
import { joinWords } from '../../../std/sentences.ts'
import type { Millis } from '../../../std/time.ts'
import { code, type Language } from '../../text/cause-text.ts'

type OptionalSentence = string | false | undefined

export const englishParagraph = (...sentences: readonly OptionalSentence[]): string =>
  sentences.filter(Boolean).join(' ')

export const chineseParagraph = (...sentences: readonly OptionalSentence[]): string =>
  sentences.filter(Boolean).join('')

export const MAX_LISTED = 3

/** `a, b and c`, or `a, b and 3 more`. */
export function listText(items: readonly string[], language: Language): string {
  const all = unique(items)
  if (all.length <= MAX_LISTED) return language === 'en' ? joinWords(all, 'and') : all.join('、')
  const shown = all.slice(0, MAX_LISTED - 1)
  return language === 'en'
    ? `${shown.join(', ')} and ${all.length - shown.length} more`
    : `${shown.join('、')}等（共${all.length}个）`
}

/** The names are sorted, and marked as code. */
export const namesText = (names: readonly string[], language: Language): string =>
  listText(names.toSorted().map(code), language)

/** `90 seconds`, `5 minutes` or `about 3 hours`. */
export function timeSpanText(time: Millis, language: Language): string {
  const isEnglish = language === 'en'
  if (time < 1000) return isEnglish ? 'less than a second' : '不到1秒'
  const seconds = Math.round(time / 1000)
  if (seconds < 120 && seconds !== 60) return isEnglish ? counted(seconds, 'second') : `${seconds}秒`
  const [size, unit, chineseUnit] = seconds < 7200 ? [60, 'minute', '分钟'] : [3600, 'hour', '小时']
  const count = Math.round(seconds / size)
  const exact = isEnglish ? counted(count, unit) : `${count}${chineseUnit}`
  if (seconds % size === 0) return exact
  return isEnglish ? `about ${exact}` : `约${exact}`
}
