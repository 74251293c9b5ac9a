/**
 * The small pieces that all parts of the player use. None of the player's markup has a `style` attribute, because the content security
 * policy of the reports forbids it. Positions are therefore percentages in SVG attributes.
 */
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import { chineseDuration } from '#engine/std/chinese-duration.ts'
import type { Millis } from '#engine/std/time.ts'

export const percent = (position: number): string => `${Number(position.toFixed(2))}%`

export const withoutBackticks = (text: string): string => text.replaceAll('`', '')

/** `200ms`, `3.25s` or `2m5s`, and in Chinese `2 分 5 秒`. */
export function timeText(time: Millis, language: Language): string {
  const text = englishTimeText(time)
  return language === 'en' ? text : chineseDuration(text)
}

function englishTimeText(time: Millis): string {
  const millis = Math.round(time)
  if (millis > 0 && millis < 1000) return `${millis}ms`
  if (millis < 59_995) return `${Number((millis / 1000).toFixed(2))}s`
  const tenths = Math.round(millis / 100)
  const amounts = [Math.floor(tenths / 36_000), Math.floor(tenths / 600) % 60, (tenths % 600) / 10]
  return amounts.map((amount, index) => (amount > 0 ? `${amount}${'hms'[index]}` : '')).join('')
}

/** A chart names whole seconds, except in the first ten. */
export function roughTime(time: Millis): Millis {
  if (time < 1000) return Math.round(time)
  const unit = time < 10_000 ? 100 : 1000
  return Math.round(time / unit) * unit
}
