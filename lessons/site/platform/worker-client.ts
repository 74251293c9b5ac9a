/**
 * The one way in which the page calls a web worker. A worker offers a service, which is a module whose functions the page calls,
 * and may send events back. Every call is settled: it fails if the worker fails or is stopped.
 */
import { createBirpc } from 'birpc'
import { failedDownload, isFailedDownload, isStopped, stopped } from './failures.ts'

export type Remote<Service> = {
  readonly [Name in keyof Service]: Service[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>>
    : never
}

export interface WorkerClient<Service> {
  readonly call: Remote<Service>
  readonly stop: () => void
}

/** For a proxy whose properties are all functions. */
export const callsBy = <Calls>(call: (name: string, args: readonly unknown[]) => unknown): Calls =>
  new Proxy(
    {},
    {
      get:
        (_, name: string) =>
        (...args: readonly unknown[]) =>
          call(name, args),
    },
  ) as Calls

/** A caller need not handle a call that was cut off on purpose, nor a failed download. Views report failed downloads where needed. */
const ignoreExpected = (event: PromiseRejectionEvent): void => {
  if (isStopped(event.reason) || isFailedDownload(event.reason)) event.preventDefault()
}

globalThis.addEventListener?.('unhandledrejection', ignoreExpected)

/**
 * Starts a worker with the service in `features/NAME/service.ts`, or with a cluster if the name is `cluster`. `onFailure` is called if
 * the worker's script cannot be loaded, or throws outside a call. The worker has then stopped.
 */
export function startWorker<Service, Events extends object = object>(
  name: string,
  events: Events = {} as Events,
  onFailure?: (error: Error) => void,
): WorkerClient<Service> {
  // Only this line names the script, because Vite bundles the whole engine again for each that does.
  const worker = new Worker(new URL('../worker.ts', import.meta.url), { type: 'module', name })
  let ending: Error | undefined
  const rpc = createBirpc<Record<string, (...args: readonly unknown[]) => unknown>, Events, false>(events, {
    post: (message) => worker.postMessage(message),
    on: (receive) => worker.addEventListener('message', ({ data }) => receive(data)),
    timeout: -1,
    proxify: false,
    // birpc discards an error that an event's handler throws. The handler runs in a microtask, so that the browser reports the error.
    resolver:
      (_, handler) =>
      (...args) =>
        queueMicrotask(() => ending || handler(...args)),
  })
  const end = (error: Error): void => {
    ending ??= error
    worker.terminate()
    rpc.$rejectPendingCalls(({ reject }) => reject(error))
  }
  worker.addEventListener('error', ({ message }) => {
    if (ending) return
    // The event of a script that could not be downloaded has no message.
    const error = message ? new Error(message) : failedDownload()
    end(error)
    onFailure?.(error)
  })
  return {
    call: callsBy((method, args) => (ending ? Promise.reject(ending) : rpc.$call(method, ...args))),
    stop: () => end(stopped()),
  }
}

/** Starts a worker for one job, and stops it afterwards. */
export function withWorker<Service, Result>(
  name: string,
  job: (call: Remote<Service>) => Promise<Result>,
): Promise<Result> {
  const worker = startWorker<Service>(name)
  return job(worker.call).finally(worker.stop)
}

/** A worker that starts with the first call. After a failed download or `stop`, the next call starts another. */
export function workerOnDemand<Service>(name: string): WorkerClient<Service> {
  let worker: WorkerClient<Record<string, (...args: readonly unknown[]) => unknown>> | undefined
  const stop = (): void => {
    worker?.stop()
    worker = undefined
  }
  const call = async (method: string, args: readonly unknown[]): Promise<unknown> => {
    const called = (worker ??= startWorker(name, {}, stop))
    try {
      return await called.call[method]!(...args)
    } catch (error) {
      // A browser may never repeat an import that has failed in a worker. Other calls still get their answers.
      if (isFailedDownload(error) && worker === called) setTimeout(() => worker === called && stop())
      throw error
    }
  }
  return { call: callsBy(call), stop }
}
