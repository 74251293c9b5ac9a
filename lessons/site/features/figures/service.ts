/**
 * Runs the figures of a page in the worker. It has no timer: time passes only when the page sends a tick.
 *
 * Each figure has a cluster of its own. `file/` reads its YAML, `run/` is a pure function of ticks and the reader's inputs, and `view/`
 * draws its frames. The figures of a page share one worker, which is not that of the workspace, and each sends ticks only while it is
 * visible.
 */
import { loadEmptyDescriptionsIfMissing } from '#engine/api/descriptions.ts'
import { type ReplayRecording, sharedFrom } from '#engine/cluster/history.ts'
import { withParts } from '../../platform/parts.ts'
import type { Figure } from './file/figure.ts'
import type { CatchUp } from './opening/protocol.ts'
import { preloadControls } from './preload.ts'
import type { Command, Frame } from './protocol.ts'
import { applyCommand, startFigure } from './run/commands.ts'
import { frameOf } from './run/frame.ts'
import type { FigureRun } from './run/state.ts'

// kubectl in a Pod downloads the OpenAPI schema. No figure shows its descriptions, and the build has none either.
loadEmptyDescriptionsIfMissing()

const runs = new Map<number, FigureRun>()

function runOf(id: number): FigureRun {
  const run = runs.get(id)
  if (!run) throw new Error('The figure has not started.')
  return run
}

/** The run is stored last, because the work is repeated if it needs a part that is not loaded. */
const frameAfter = (id: number, next: () => FigureRun): Promise<Frame> =>
  withParts(() => {
    const run = next()
    const frame = frameOf(run)
    runs.set(id, run)
    return frame
  })

export const open = (id: number, figure: Figure): Promise<Frame> => frameAfter(id, () => startFigure(figure))

export const apply = (id: number, command: Command | CatchUp): Promise<Frame> =>
  frameAfter(id, () => {
    let run = runOf(id)
    if (command.type !== 'catch-up') return applyCommand(run, command)
    for (let tick = 0; tick < command.ticks; tick++) run = applyCommand(run, { type: 'tick' })
    // The page has already played them.
    return { ...run, moments: [] }
  })

export const record = (id: number): ReplayRecording => sharedFrom(runOf(id).history)

export const preload = (id: number): Promise<void> => preloadControls(runOf(id))
