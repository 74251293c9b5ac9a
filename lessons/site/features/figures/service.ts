/**
 * Runs the figures of a page in the worker. It has no timer: time passes only when the page sends a tick.
 *
 * Each figure has a cluster of its own. `file/` reads its YAML, `run/` is a pure function of ticks and the reader's inputs, and `view/`
 * draws its frames. The figures of a page share one worker, which is not that of the workspace, and each sends ticks only while it is
 * visible.
 */
import { loadEmptyDescriptionsIfMissing } from '#engine/api/descriptions.ts'
import { sharedFrom } from '#engine/cluster/history.ts'
import { loadPart, withParts } from '../../platform/parts.ts'
import type { CatchUp } from './opening/protocol.ts'
import { isPicturePart, loadPicturePart } from './picture-data.ts'
import { type PreloadRequest, preloadControls } from './preload.ts'
import type { WorkerReply, WorkerRequest } from './protocol.ts'
import { applyCommand, startFigure } from './run/commands.ts'
import { frameOf } from './run/frame.ts'
import type { FigureRun } from './run/state.ts'

// kubectl in a Pod downloads the OpenAPI schema. No figure shows its descriptions, and the build has none either.
loadEmptyDescriptionsIfMissing()

const runs = new Map<number, FigureRun>()

const reply = (message: WorkerReply): void => postMessage(message)

function runOf(id: number): FigureRun {
  const run = runs.get(id)
  if (!run) throw new Error('The figure has not started.')
  return run
}

type AnsweredRequest = WorkerRequest | (CatchUp & { readonly id: number })

function runAfter(request: Exclude<AnsweredRequest, { readonly type: 'record' }>): FigureRun {
  if (request.type === 'open') return startFigure(request.figure)
  let run = runOf(request.id)
  if (request.type !== 'catch-up') return applyCommand(run, request)
  for (let tick = 0; tick < request.ticks; tick++) run = applyCommand(run, { type: 'tick' })
  return run
}

/** The run is stored last, because the work is repeated if it needs a part that is not loaded. */
function answer(request: AnsweredRequest): WorkerReply {
  const { id } = request
  if (request.type === 'record') return { id, recording: sharedFrom(runOf(id).history) }
  const run = runAfter(request)
  const frame = frameOf(run)
  runs.set(id, run)
  return { id, frame }
}

const load = (part: string): Promise<unknown> => (isPicturePart(part) ? loadPicturePart(part) : loadPart(part))

export function handleFigureRequest(request: AnsweredRequest | PreloadRequest): void {
  if (request.type === 'preload') {
    // A control that fails here fails again when the reader uses it, and the figure reports that.
    preloadControls(runOf(request.id), load).catch(console.warn)
    return
  }
  const fail = (error: unknown): void =>
    reply({ id: request.id, error: error instanceof Error ? error.message : String(error) })
  withParts(() => reply(answer(request)), load, fail)
}
