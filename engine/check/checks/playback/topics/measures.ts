/** Describes the number that decides a property, beside its threshold. */
import type { PropertyTrack, Sentence, Threshold } from '../../../model/runs/recorded-run.ts'
import { isWithin, measureOf } from '../../../model/runs/run-measure.ts'
import type { Breach } from '../../causes/words/model.ts'
import { say } from '../../causes/words/sentences.ts'
import { untranslated } from '../properties/phrases.ts'
import { partIdFor, type Topic } from './topic.ts'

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

/** With more, their links would hide them. */
const MAX_LINKED = 6

/** Failed requests need none, because their client shows them. It points at the objects that make it wrong. */
export function measureTopics(property: PropertyTrack, breach?: Breach): readonly Topic[] {
  const measure = measureOf(property)
  if (!measure || measure.unit === 'requests' || measure.unit === 'share') return []
  const { label: caption, threshold, points } = measure
  const changes = points.filter(({ value }, index) => value !== points[index - 1]?.value)
  const ofUnrest = breach?.type === 'unrest' ? say('must settle', '应稳定下来') : undefined
  const text = threshold ? thresholdWords(threshold) : ofUnrest
  const surplus = breach?.type === 'surplus' || breach?.type === 'state' ? breach.objects.map(partIdFor) : []
  // Two Pods of one name cannot be told apart by it.
  const counted = surplus.length <= Math.min(MAX_LINKED, new Set(surplus).size) ? surplus : []
  const id = `Measure ${caption.en}`
  const topic: Topic = ({ frame, wrongStatus }) => {
    const shown = changes.filter((point) => point.frame <= frame).slice(threshold ? -1 : -SHOWN_VALUES)
    const title = untranslated(shown.map((point) => point.text).join(' → ') || '—')
    const isMet = threshold && wrongStatus !== 'bad' && shown.some(({ value }) => isWithin(value, threshold))
    const status = isMet ? 'good' : wrongStatus
    return {
      parts: [{ id, kind: 'Measure', row: 'top', caption, title, text, status }],
      links: status === 'bad' ? counted.map((to) => ({ from: id, to, type: 'reference', status })) : [],
    }
  }
  return [topic]
}
