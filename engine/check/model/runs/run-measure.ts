/** Chooses the number that decides a property, for its chart and for the drawing. */
import type { MeasuredValue, PropertyTrack, Threshold } from './recorded-run.ts'

interface Measure extends Pick<MeasuredValue, 'label' | 'unit' | 'threshold'> {
  /** One for each change of the property that has this number. */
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

const mayBeWrong = ({ number, threshold }: MeasuredValue): boolean =>
  number !== undefined && !(threshold && isWithin(number, threshold))

/**
 * Undefined if the property has no number, or broke although its numbers were within their thresholds. If it never broke, the
 * number with the English label `preferred` comes first.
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
