/**
 * Records a figure's opening when the site is built: its frames for the first seconds without any input. The first
 * figure of a lesson plays them while the engine is not loaded.
 */
import type { Figure } from '../file/figure.ts'
import type { Frame } from '../protocol.ts'
import { applyCommand, startFigure } from '../run/commands.ts'
import { frameOf } from '../run/frame.ts'
import { type Change, changeBetween } from './changes.ts'
import { OPENING_TICKS } from './protocol.ts'

/** Undefined if JSON cannot represent the frame, as with a Map in the data of a picture. */
function asJson(frame: Frame): unknown {
  let isExact = true
  const text = JSON.stringify(frame, (_key, value) => {
    if (value instanceof Map || value instanceof Set || (typeof value === 'number' && !Number.isFinite(value)))
      isExact = false
    return value
  })
  return isExact ? JSON.parse(text) : undefined
}

/** One change for each tick. It ends early at a frame that cannot be recorded, where the engine takes over. */
export function recordOpening(figure: Figure): readonly Change[] {
  const changes: Change[] = []
  let run = startFigure(figure)
  let before = asJson(frameOf(run))
  while (changes.length < OPENING_TICKS) {
    run = applyCommand(run, { type: 'tick' })
    const after = asJson(frameOf(run))
    if (before === undefined || after === undefined) break
    changes.push(changeBetween(before, after))
    before = after
  }
  return changes
}
