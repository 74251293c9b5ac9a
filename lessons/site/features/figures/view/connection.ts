/** Connects a figure to the worker that all figures of a page share. The first request starts the worker. */
import { createWorker } from '../../../platform/worker-client.ts'
import type { Figure } from '../file/figure.ts'
import type { CatchUp } from '../opening/protocol.ts'
import type { PreloadRequest } from '../preload.ts'
import type { Command, WorkerReply, WorkerRequest } from '../protocol.ts'

type Listener = (reply: WorkerReply) => void

export type FigureRequest = Command | CatchUp | { readonly type: 'record' } | Omit<PreloadRequest, 'id'>

/** By the id of the figure. */
const listeners: Listener[] = []
let worker: Worker | undefined
let workerError: string | undefined

function startWorker(): Worker {
  const started = createWorker('figures')
  started.addEventListener('message', ({ data }: MessageEvent<WorkerReply>) => listeners[data.id]!(data))
  started.addEventListener('error', ({ message }) => {
    workerError = message || 'The engine could not be loaded.'
    for (const [id, listener] of listeners.entries()) listener({ id, error: workerError })
  })
  return started
}

const movesSameControl = (a: FigureRequest | undefined, b: FigureRequest): boolean =>
  a?.type === 'choose' && b.type === 'choose' && a.control === b.control

/**
 * Opens the figure, and returns the function that sends requests to it, one at a time. While the worker is busy, ticks
 * are dropped and only the last position of a slider is kept, so a slow device builds up no backlog.
 */
export function connectFigure(figure: Figure, onReply: Listener): (request: FigureRequest) => void {
  const id = listeners.length
  const waiting: FigureRequest[] = []
  let isBusy = false
  const post = (request: WorkerRequest | (FigureRequest & { readonly id: number })): void => {
    isBusy = request.type !== 'preload'
    worker ??= startWorker()
    if (workerError === undefined) worker.postMessage(request)
    else onReply({ id, error: workerError })
  }
  listeners.push((reply) => {
    isBusy = false
    onReply(reply)
    if ('error' in reply) return
    while (!isBusy && waiting.length > 0) post({ ...waiting.shift()!, id })
  })
  post({ type: 'open', id, figure })
  return (request) => {
    if (!isBusy) return post({ ...request, id })
    if (movesSameControl(waiting.at(-1), request)) waiting.pop()
    if (request.type !== 'tick') waiting.push(request)
  }
}
