/**
 * Chooses the number that the player plots for an expectation of a recorded run.
 *
 * A condition may measure several things, such as the ready Pods of `web` and the share of requests that failed, but a chart has room for
 * one. If the expectation broke, that is the first number that was not within its threshold at that moment.
 */
import type { MeasuredValue, PropertyTrack, Threshold } from './recorded-run.ts'

interface Measure extends Pick<MeasuredValue, 'label' | 'unit' | 'threshold'> {
  /** Its value in each frame in which the state of the expectation changed. */
  readonly points: readonly { readonly frame: number; readonly value: number; readonly text: string }[]
}

export const isWithin = (number: number, { type, value }: Threshold): boolean =>
  ({
    'at least': number >= value,
    'at most': number <= value,
    above: number > value,
    below: number < value,
    exactly: number === value,
  })[type]

/** Whether it is a number that may have broken the expectation: it is beyond its threshold, or no threshold is known. */
const mayBeWrong = ({ number, threshold }: MeasuredValue): boolean =>
  number !== undefined && !(threshold && isWithin(number, threshold))

/**
 * Returns the number to plot for one expectation, with its values over the run. If the expectation never broke, that is
 * the number with the English label `preferred`, or else its first. Undefined if it has no number, or broke although
 * its numbers were within their thresholds.
 */
export function measureOf({ changes }: PropertyTrack, preferred?: string): Measure | undefined {
  const numbers = changes.flatMap(({ state }) => state.values).filter(({ number }) => number !== undefined)
  const broken = changes.find(({ state }) => state.type === 'broken')
  const chosen = broken
    ? broken.state.values.find(mayBeWrong)
    : (numbers.find(({ label }) => label.en === preferred) ?? numbers[0])
  if (!chosen) return undefined
  const points = changes.flatMap(({ frame, state }) => {
    const { number, text = '' } = state.values.find(({ label }) => label.en === chosen.label.en) ?? {}
    return number === undefined ? [] : { frame, value: number, text }
  })
  return { ...chosen, points }
}
