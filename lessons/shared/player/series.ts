/**
 * Decides what the chart of a property plots. A property is one expectation of a Check, and the first of these that it has is plotted:
 *
 *     a number         "ready Pods of web" goes from 2 to 1 and back, with a line at the threshold "must be at least 2".
 *     yes or no        "http://web/ answers" goes from yes to no.
 *     only its state   The line goes from "holds" to "broken".
 */
import type { MeasuredValue, PropertyState, PropertyTrack } from '#engine/check/model/runs/recorded-run.ts'
import { measureOf } from '#engine/check/model/runs/run-measure.ts'
import { countTicks } from '../format.ts'
import type { PlayerStrings } from './strings.ts'

/** A height in the chart, with its label on the vertical axis. */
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

/** An expression that the reader watches (`isWatch`) may have a text as its value, such as `Running`. The legend then shows that text. */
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

const answerIn = ({ values }: PropertyState, question: MeasuredValue): string | undefined =>
  values.find(({ label }) => label.en === question.label.en)?.text

/** A condition may ask several questions, as `answers(a) && answers(b)` does. This is the first whose answer changes when it breaks. */
function decidingQuestion({ changes }: PropertyTrack): MeasuredValue | undefined {
  const held = changes.find(({ state }) => state.type === 'holds')?.state
  const broken = changes.find(({ state }) => state.type === 'broken')?.state
  const { values = [] } = broken ?? held ?? changes[0]?.state ?? {}
  const questions = values.filter(({ text }) => text === 'true' || text === 'false')
  if (!held || !broken) return questions[0]
  return questions.find((question) => answerIn(held, question) !== question.text)
}

function seriesOfAnswers(property: PropertyTrack, { answers, language }: PlayerStrings): Series | undefined {
  const { changes, isWatch, title } = property
  const question = decidingQuestion(property)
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
  const highest = sorted.slice(-1)
  const lowestIfNegative = sorted.slice(0, 1).filter(({ value }) => value < 0)
  const roundCounts = isWhole || unit === 'requests' ? countTicks(Math.max(0, sorted.at(-1)?.value ?? 0)) : []
  return {
    label: (property.isWatch ? property.title : label)[strings.language],
    points: property.changes.map(({ frame }) => byFrame.get(frame) ?? { frame, value: undefined, text: '' }),
    levels: [
      ...highest,
      ...lowestIfNegative,
      levelOf(0),
      ...(threshold ? [threshold] : []),
      ...roundCounts.map(levelOf),
    ],
    threshold: threshold && {
      value: threshold.value,
      text: strings.threshold(strings.bounds[threshold.type], threshold.text),
    },
  }
}
