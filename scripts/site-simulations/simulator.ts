/** The development server's handle on the thread that simulates. It replaces the thread when its code is edited, or it crashes. */
import type { Worker } from 'node:worker_threads'
import { type BirpcReturn, createBirpc } from 'birpc'
import type { SimulatorCalls } from './on-request.ts'

export interface Simulator {
  readonly simulate: SimulatorCalls['simulate']
  /** Stops the thread if it runs the code in this file, whose path is from the root. Returns whether it did. */
  readonly stopIfUses: (file: string) => boolean
  /** The next simulation starts a new thread. */
  readonly stop: () => void
}

interface Thread {
  readonly worker: Worker
  readonly calls: BirpcReturn<SimulatorCalls>
  /** Undefined while the code is being bundled, and if it has a mistake. */
  files?: readonly string[]
}

export function createSimulator(startWorker: () => Worker): Simulator {
  let thread: Thread | undefined

  function startThread(): Thread {
    const worker = startWorker()
    const calls = createBirpc<SimulatorCalls>(
      {},
      { post: (message) => worker.postMessage(message), on: (receive) => worker.on('message', receive), timeout: -1 },
    )
    const started: Thread = { worker, calls }
    calls.sourceFiles().then(
      (files) => (started.files = files),
      () => {},
    )
    worker.on('error', (error: Error) => thread === started && stop(error))
    return started
  }

  function stop(
    reason: Error = new Error('The simulation was stopped, because its code changed. Reload the page.'),
  ): void {
    thread?.calls.$close(reason)
    void thread?.worker.terminate()
    thread = undefined
  }

  return {
    simulate(kind, file) {
      thread ??= startThread()
      return thread.calls.simulate(kind, file)
    },
    stopIfUses(file) {
      const isUsed = thread?.files?.includes(file) ?? /\.(tsx?|json)$/.test(file)
      if (isUsed) stop()
      return isUsed
    },
    stop: () => stop(),
  }
}
