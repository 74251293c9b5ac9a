/** Chooses the number that decides a property, for its chart and for the drawing. */
import type { MeasuredValue, PropertyTrack, Threshold } from './recorded-run.ts'

interface Measure extends Pick<MeasuredValue, 'label' | 'unit' | 'threshold'> {
  /** Each applies from its frame until the next. */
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

/** Undefined if the property has no number, or broke although its numbers were within their thresholds. */
export function measureOf({ changes }: PropertyTrack): Measure | undefined {
  const broken = changes.find(({ state }) => state.type === 'broken')
  const chosen = broken
    ? broken.state.values.find(mayBeWrong)
    : changes.flatMap(({ state }) => state.values).find(({ number }) => number !== undefined)
  if (!chosen) return undefined
  const points = changes.flatMap(({ frame, state }) => {
    const { number, text = '' } = state.values.find(({ label }) => label.en === chosen.label.en) ?? {}
    return number === undefined ? [] : { frame, value: number, text }
  })
  return { ...chosen, points }
}
