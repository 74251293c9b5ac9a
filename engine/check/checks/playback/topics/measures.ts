/**
 * Draws the number that decides an expectation, as a topic for the player (see `topic.ts`). For `pods.size() <= 3`,
 * that is a box with the present number of Pods and the words "must be at most 3". While the number is too high, the
 * box has a link to each Pod that it counts.
 */
import type { PropertyTrack, Sentence, Threshold } from '../../../model/runs/recorded-run.ts'
import { isWithin, measureOf } from '../../../model/runs/run-measure.ts'
import type { Breach } from '../../causes/words/model.ts'
import { say } from '../../causes/words/sentences.ts'
import { untranslated } from '../properties/phrases.ts'
import { partIdFor, type Topic } from './topic.ts'

/** A number without a threshold, as in `steady`, has to settle. So its box shows this many of its latest values. */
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

/** The most objects that the box has links to. More links would hide the objects. */
const MAX_LINKED = 6

/**
 * Returns one topic, or none if the expectation has no number. Failed requests need none, because their customer shows
 * them.
 */
export function measureTopics(property: PropertyTrack, breach?: Breach): readonly Topic[] {
  const measure = measureOf(property)
  if (!measure || measure.unit === 'requests' || measure.unit === 'share') return []
  const { label: caption, threshold, points } = measure
  const changes = points.filter(({ value }, index) => value !== points[index - 1]?.value)
  const mustSettle = breach?.type === 'unrest' ? say('must settle', '应稳定下来') : undefined
  const text = threshold ? thresholdWords(threshold) : mustSettle
  const surplus = breach?.type === 'surplus' || breach?.type === 'state' ? breach.objects.map(partIdFor) : []
  // A link could not tell two Pods with the same name apart.
  const hasDistinctNames = new Set(surplus).size === surplus.length
  const counted = hasDistinctNames && surplus.length <= MAX_LINKED ? surplus : []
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
