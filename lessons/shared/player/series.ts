/** What the chart of a property plots: the number or the answer that it measures, or else its state. */
import type { MeasuredValue, PropertyState, PropertyTrack } from '#engine/check/model/runs/recorded-run.ts'
import { measureOf } from '#engine/check/model/runs/run-measure.ts'
import { countTicks } from '../format.ts'
import type { PlayerStrings } from './strings.ts'

export interface Level {
  readonly value: number
  readonly text: string
}

export interface Series {
  readonly label: string
  /** One for each change of the property. Each applies until the next. A point without a value is a gap. */
  readonly points: readonly { readonly frame: number; readonly value: number | undefined; readonly text: string }[]
  /** The values that the axis may name, with the most important first. */
  readonly levels: readonly Level[]
  readonly threshold?: Level | undefined
}

const STATE_VALUES = { holds: 1, waiting: 0.5, broken: 0, idle: undefined } as const

const levelOf = (value: number): Level => ({ value, text: String(value) })

/** A reader's expression whose value is a text has no line, but it has that text. */
function seriesOfStates({ changes, title, isWatch }: PropertyTrack, { states, language }: PlayerStrings): Series {
  const waits = changes.some(({ state }) => state.type === 'waiting')
  const types = ['holds', 'broken', ...(waits ? (['waiting'] as const) : [])] as const
  return {
    label: title[language],
    points: changes.map(({ frame, state: { type, values } }) => ({
      frame,
      value: STATE_VALUES[type],
      text: (isWatch && values[0]?.text) || states[type],
    })),
    levels: types.map((type) => ({ value: STATE_VALUES[type], text: states[type] })),
  }
}

/** The answer to a question of the condition, such as whether a URL responds, if it differs when the property breaks. */
function seriesOfAnswers(
  { changes, isWatch, title }: PropertyTrack,
  { answers, language }: PlayerStrings,
): Series | undefined {
  const answerIn = ({ values }: PropertyState, { label }: MeasuredValue): string | undefined =>
    values.find((one) => one.label.en === label.en)?.text
  const [held, broken] = ['holds', 'broken'].map((type) => changes.find(({ state }) => state.type === type)?.state)
  const question = (broken ?? held ?? changes[0]?.state)?.values
    .filter(({ text }) => text === 'true' || text === 'false')
    .find((one) => !held || !broken || answerIn(held, one) !== one.text)
  if (!question) return undefined
  const levels = new Map<string | undefined, Level>([
    ['true', { value: 1, text: question.answers?.yes[language] ?? answers.yes }],
    ['false', { value: 0, text: question.answers?.no[language] ?? answers.no }],
  ])
  return {
    label: (isWatch ? title : question.label)[language],
    points: changes.map(({ frame, state }) => ({
      frame,
      value: undefined,
      text: '',
      ...levels.get(answerIn(state, question)),
    })),
    levels: [...levels.values()],
  }
}

/** `former` is the same property before a change. The number that broke it then is the one to follow now. */
export function seriesOf(property: PropertyTrack, strings: PlayerStrings, former?: PropertyTrack): Series {
  const measure = measureOf(property, former && measureOf(former)?.label.en)
  if (!measure) return seriesOfAnswers(property, strings) ?? seriesOfStates(property, strings)
  const { label, points, threshold, unit } = measure
  const isWhole = !unit && points.every(({ value }) => Number.isInteger(value))
  const byFrame = new Map(points.map((point) => [point.frame, point]))
  const sorted = points.toSorted((one, other) => one.value - other.value)
  const extremes = [...sorted.slice(-1), ...sorted.slice(0, 1).filter(({ value }) => value < 0)]
  const round = isWhole || unit === 'requests' ? countTicks(Math.max(0, sorted.at(-1)?.value ?? 0)) : []
  return {
    label: (property.isWatch ? property.title : label)[strings.language],
    points: property.changes.map(({ frame }) => byFrame.get(frame) ?? { frame, value: undefined, text: '' }),
    levels: [...extremes, levelOf(0), ...(threshold ? [threshold] : []), ...round.map(levelOf)],
    threshold: threshold && {
      value: threshold.value,
      text: strings.threshold(strings.bounds[threshold.type], threshold.text),
    },
  }
}
