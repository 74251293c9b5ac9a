/** The worker threads as the main thread sees them. The engine is synchronous, so their messages are read without the event loop. */
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads'
import type { Millis } from '../../engine/std/time.ts'
import type { PostedTasks } from './tasks.ts'
import type { WorkerMessage, WorkerThreadData } from './worker-thread.ts'

/** The bundle is beside its entry point. */
export const ENTRY = new URL(import.meta.url.endsWith('.ts') ? '../main.ts' : './main.js', import.meta.url)

/** A worker that runs out of memory cannot say so. It is given up after this time without any message. */
const PATIENCE: Millis = 120_000

export interface Workers {
  readonly start: (count: number) => void
  readonly count: () => number
  /** Sends tasks to all workers that have been started. */
  readonly post: (tasks: PostedTasks) => void
  /** The results of a batch that have arrived, by index. The caller may change the map. */
  readonly received: (id: number) => Map<number, unknown>
  /** Waits for a message. Returns false if none came in time, or if a worker has failed. */
  readonly wait: () => boolean
  /** Ends the threads. Returns the error of the first that failed. */
  readonly stop: () => string | undefined
}

export function newWorkers(
  argv: readonly string[],
  data: Pick<WorkerThreadData, 'claims' | 'lanes' | 'stdin' | 'imageFacts' | 'snapshot' | 'wholeChecksFrom' | 'endsAt'>,
): Workers {
  const threads: { readonly worker: Worker; readonly port: MessagePort }[] = []
  const sent = new Int32Array(new SharedArrayBuffer(4))
  const posted = new Int32Array(new SharedArrayBuffer(4))
  const results = new Map<number, Map<number, unknown>>()
  const resultsOf = (id: number) => results.get(id) ?? results.set(id, new Map()).get(id)!
  let seen = 0
  let error: string | undefined
  const receive = (): void => {
    seen = Atomics.load(sent, 0)
    for (const { port } of threads)
      for (let next = receiveMessageOnPort(port); next; next = receiveMessageOnPort(port)) {
        const message = next.message as WorkerMessage
        if ('error' in message) error ??= message.error
        else resultsOf(message.id).set(message.index, message.result)
      }
  }
  const startOne = (): void => {
    const { port1, port2 } = new MessageChannel()
    const workerData: WorkerThreadData = { ...data, isKubefoldWorker: true, sent, posted, port: port2 }
    const worker = new Worker(ENTRY, { argv: [...argv], workerData, transferList: [port2], stdout: true, stderr: true })
    worker.on('error', ({ message }: Error) => console.error(failureWarning(message)))
    threads.push({ worker, port: port1 })
  }
  return {
    start(count) {
      while (threads.length < count) startOne()
    },
    count: () => threads.length,
    post(tasks) {
      for (const { port } of threads) port.postMessage(tasks)
      Atomics.add(posted, 0, 1)
      Atomics.notify(posted, 0)
    },
    received(id) {
      receive()
      return resultsOf(id)
    },
    wait: () => error === undefined && Atomics.wait(sent, 0, seen, PATIENCE) !== 'timed-out',
    stop() {
      receive()
      for (const { worker, port } of threads) {
        port.close()
        void worker.terminate()
      }
      return error
    },
  }
}

export const failureWarning = (message: string): string =>
  `kubefold: warning: a helper thread failed, so the main thread did its work: ${message}`
