/** Connects a figure to the worker that all figures of a page share. The first request starts the worker. */
import { messageOf } from '../../../platform/failures.ts'
import { startWorker, type WorkerClient } from '../../../platform/worker-client.ts'
import type { Figure } from '../file/figure.ts'
import type { CatchUp } from '../opening/protocol.ts'
import type { Command, WorkerReply } from '../protocol.ts'

export type FigureRequest = Command | CatchUp | { readonly type: 'record' } | { readonly type: 'preload' }

let worker: WorkerClient<typeof import('../service.ts')> | undefined
let nextId = 0

const movesSameControl = (a: FigureRequest | undefined, b: FigureRequest): boolean =>
  a?.type === 'choose' && b.type === 'choose' && a.control === b.control

/**
 * Opens the figure, and returns the function that sends requests to it, one at a time. While the worker is busy, ticks
 * are dropped and only the last position of a slider is kept, so a slow device builds up no backlog.
 */
export function connectFigure(figure: Figure, onReply: (reply: WorkerReply) => void): (request: FigureRequest) => void {
  const id = nextId++
  const { call } = (worker ??= startWorker('figures'))
  const waiting: FigureRequest[] = []
  let isBusy = false
  const waitFor = async (asked: Promise<WorkerReply>): Promise<void> => {
    isBusy = true
    const reply = await asked.catch((error) => ({ error: messageOf(error) }))
    isBusy = false
    onReply(reply)
    if ('error' in reply) return
    while (!isBusy && waiting.length > 0) post(waiting.shift()!)
  }
  const post = (request: FigureRequest): void => {
    // A control that fails in a preload fails again when the reader uses it, and the figure reports that.
    if (request.type === 'preload') call.preload(id).catch(console.warn)
    else if (request.type === 'record') void waitFor(call.record(id).then((recording) => ({ recording })))
    else void waitFor(call.apply(id, request).then((frame) => ({ frame })))
  }
  void waitFor(call.open(id, figure).then((frame) => ({ frame })))
  return (request) => {
    if (!isBusy) return post(request)
    if (movesSameControl(waiting.at(-1), request)) waiting.pop()
    if (request.type !== 'tick') waiting.push(request)
  }
}
