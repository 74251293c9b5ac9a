/** The page's connection to the web worker that simulates the cluster. Commands change the cluster, and queries ask about it. */
import { emitter } from '../platform/emitter.ts'
import { isFailedDownload, stopped } from '../platform/failures.ts'
import { callsBy, startWorker, type WorkerClient } from '../platform/worker-client.ts'
import type { ClusterEvents, WorkerCommand } from './messages.ts'
import { getState, setState } from './state.ts'
import type { FetchAnswer } from './worker/internet.ts'

export type ClusterWorker = WorkerClient<typeof import('./worker/service.ts')>

let worker: ClusterWorker | undefined
/** The commands that the worker could not apply because a download had failed. */
let unapplied: WorkerCommand[] = []

/** Returns the commands that are left over after a failed download. */
export function stopClusterWorker(): readonly WorkerCommand[] {
  const left = unapplied
  worker?.stop()
  worker = undefined
  unapplied = []
  return left
}

export function startClusterWorker(events: ClusterEvents): void {
  stopClusterWorker()
  worker = startWorker('cluster', events, events.halted)
}

const sending = emitter<[WorkerCommand]>()

/** Subscribes to commands, just before they go to the worker. */
export const onCommandSent = sending.on

/** The event `halted` reports any failure other than that of a download. */
export function sendCommand(command: WorkerCommand): void {
  sending.emit(command)
  if (command.type === 'press' && getState().requestedUrl !== undefined) answerFetchRequest('deny')
  worker?.call.command(command).catch((error) => {
    if (!isFailedDownload(error)) return
    unapplied.push(command)
    setState({ hasDownloadFailed: true })
  })
}

export function answerFetchRequest(answer: FetchAnswer): void {
  setState({ requestedUrl: undefined })
  sendCommand({ type: 'fetch-answer', answer })
}

type Queries<Module> = {
  readonly [Name in keyof Module]: Module[Name] extends (cluster: never, ...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>>
    : never
}

/**
 * The functions of a module such as `features/map/queries.ts`, whose part is `map/queries`. They run in the worker, which loads the module
 * on first use and passes the cluster as the first argument. A call is cut off (`isStopped`) if no cluster runs, or when another opens.
 */
export const queriesOf = <Module>(part: string, other?: ClusterWorker): Queries<Module> =>
  callsBy(async (name, args) => {
    if (other) return other.call.query(part, name, args)
    if (!worker) throw stopped()
    return worker.call.query(part, name, args).catch((error) => {
      if (isFailedDownload(error)) setState({ hasDownloadFailed: true })
      throw error
    })
  })

export const sessionQueries = queriesOf<typeof import('./worker/queries.ts')>('session')
