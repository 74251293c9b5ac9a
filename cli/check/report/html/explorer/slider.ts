/**
 * The slider of a counterexample's explorer, with one stop for each frame. Above it are the faults, the failing
 * requests and the violation.
 *
 * A band is a horizontal stripe that marks the frames in which something holds.
 */
import { type ComponentChildren, h } from 'preact'
import { type RunFrames, stateAt } from '../../../../../engine/check/model/run-frames.ts'
import { el } from '../elements.ts'
import { frameTimeText } from './frame-wording.ts'

const BAND_HEIGHT = 5
const MARKS_HEIGHT = 20

interface Band {
  readonly name: string
  readonly label: string
  readonly y: number
  readonly covers: (frames: RunFrames, frame: number) => boolean
}

const BANDS: readonly Band[] = [
  {
    name: 'fault',
    label: 'Fault active',
    y: 7,
    covers: ({ faults }, frame) => faults.some((track) => stateAt(track, frame)),
  },
  {
    name: 'failure',
    label: 'Requests fail',
    y: 14,
    covers: ({ services, sources }, frame) =>
      services.some((track) => (stateAt(track, frame)?.type ?? 'none') !== 'none') ||
      sources.some((track) => stateAt(track, frame)?.failure),
  },
]

/**
 * An SVG path with one rectangle for each series of covered frames. One horizontal unit is one frame. Empty if the band
 * covers none.
 */
function bandPath({ y, covers }: Band, frames: RunFrames): string {
  const lastFrame = frames.times.length - 1
  const covered = frames.times.map((_at, frame) => covers(frames, frame))
  const rectangles = covered.map((isCovered, frame) => {
    if (!isCovered || covered[frame - 1]) return ''
    const next = covered.indexOf(false, frame)
    const from = Math.max(0, frame - 0.5)
    return `M${from} ${y}H${next < 0 ? lastFrame : next - 0.5}v${BAND_HEIGHT}H${from}Z`
  })
  return rectangles.join('')
}

const button = (name: string, text: string): ComponentChildren =>
  h('button', { type: 'button', class: `explorer-${name}` }, text)

export const explorerButtons = (): ComponentChildren =>
  el('div.explorer-buttons', button('previous', 'Previous'), button('next', 'Next'), button('violation', 'Violation'))

export function explorerSlider(frames: RunFrames): ComponentChildren {
  const { times, violationFrame } = frames
  const lastFrame = times.length - 1
  const bands = BANDS.map((band) => ({ ...band, path: bandPath(band, frames) })).filter(({ path }) => path)
  const marks = h(
    'svg',
    { class: 'explorer-marks', height: MARKS_HEIGHT, 'aria-hidden': true },
    h(
      'svg',
      { viewBox: `0 0 ${lastFrame} ${MARKS_HEIGHT}`, preserveAspectRatio: 'none' },
      bands.map(({ name, path }) => h('path', { class: `band-${name}`, d: path })),
    ),
    h(
      'svg',
      { x: `${((100 * violationFrame) / lastFrame).toFixed(2)}%` },
      h('path', { class: 'violation-mark', d: 'M-6 -3H6L1 5V26H-1V5Z' }),
    ),
  )
  const legend = [el('span.key-violation', 'Violation'), bands.map(({ name, label }) => el(`span.key-${name}`, label))]
  return el(
    'div.explorer-scale',
    marks,
    h('input', {
      type: 'range',
      class: 'explorer-slider',
      min: 0,
      max: lastFrame,
      value: violationFrame,
      'aria-label': 'Moment of the run',
    }),
    el(
      'div.explorer-ends',
      el('span.time', frameTimeText(frames, 0)),
      el('span.explorer-legend', legend),
      el('span.time', frameTimeText(frames, lastFrame)),
    ),
  )
}
