/** Describes the number that decides a property, beside its threshold. */
import type { PropertyTrack, Sentence, Threshold } from '../../../model/recorded-run.ts'
import { isWithin, measureOf } from '../../../model/run-measure.ts'
import { say } from '../../causes/words/sentences.ts'
import { untranslated } from '../properties/phrases.ts'
import type { Topic } from './topic.ts'

/** A number without a threshold has to settle, so its last few values are shown. */
const SHOWN_VALUES = 5

const CHINESE_BOUNDS = {
  'at least': '至少为',
  'at most': '至多为',
  above: '高于',
  below: '低于',
  exactly: '为',
} as const

const thresholdWords = ({ type, text }: Threshold): Sentence =>
  say(`must be ${type} ${text}`, `应${CHINESE_BOUNDS[type]}${text}`)

/** A count of failed requests needs none, because their client shows them. */
export function measureTopics(property: PropertyTrack): readonly Topic[] {
  const measure = measureOf(property)
  if (!measure || measure.unit === 'requests') return []
  const { label: caption, threshold, points } = measure
  const changes = points.filter(({ value }, index) => value !== points[index - 1]?.value)
  const text = threshold && thresholdWords(threshold)
  const topic: Topic = ({ frame, wrongStatus }) => {
    const shown = changes.filter((point) => point.frame <= frame).slice(threshold ? -1 : -SHOWN_VALUES)
    const title = untranslated(shown.map((point) => point.text).join(' → ') || '—')
    const isMet = threshold && wrongStatus !== 'bad' && shown.some(({ value }) => isWithin(value, threshold))
    const status = isMet ? 'good' : wrongStatus
    return {
      parts: [{ id: `Measure ${caption.en}`, kind: 'Measure', row: 'top', caption, title, text, status }],
      links: [],
    }
  }
  return [topic]
}
