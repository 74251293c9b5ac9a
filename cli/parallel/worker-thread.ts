/**
 * Implements a worker thread of `--jobs`. It runs the same command as the main thread, and so reaches the same batches (numbered lists of
 * independent work items). It computes the items that it can claim through shared counters and sends the results; its printed output is
 * dropped.
 */

import { isMainThread, type MessagePort, workerData } from 'node:worker_threads'
import type { ClusterSnapshot } from '../../engine/check/model/applications/cluster-snapshot.ts'
import type { ImageFacts } from '../../engine/check/model/applications/image-facts.ts'
import type { Batch, Executor } from '../../engine/check/model/executor.ts'
import { type Claims, isClosed } from './claims.ts'
import { type Lanes, queueOf } from './queue.ts'
import { serveTasks } from './tasks.ts'

export interface WorkerThreadData {
  readonly isKubefoldWorker: true
  readonly claims: Claims
  readonly lanes: Lanes | undefined
  /** Incremented after each message, so that the main thread can wait for one. */
  readonly sent: Int32Array
  /** Incremented after the main thread has sent tasks, so that this thread can wait for them. */
  readonly posted: Int32Array
  readonly port: MessagePort
  readonly stdin: Uint8Array | undefined
  /** Only the main thread asks the registries. */
  readonly imageFacts?: ImageFacts | undefined
  /** Only the main thread reads the cluster of `--context`. */
  readonly snapshot?: ClusterSnapshot | undefined
  readonly wholeChecksFrom: number
  /** When the time budget ends, in milliseconds since 1970. */
  readonly endsAt?: number | undefined
}

export type WorkerMessage =
  { readonly id: number; readonly index: number; readonly result: unknown } | { readonly error: string }

/** Undefined unless this thread is a worker. */
export const workerThreadData = (): WorkerThreadData | undefined =>
  !isMainThread && (workerData as Partial<WorkerThreadData> | null)?.isKubefoldWorker
    ? (workerData as WorkerThreadData)
    : undefined

function send({ port, sent }: WorkerThreadData, message: WorkerMessage): void {
  port.postMessage(message)
  Atomics.add(sent, 0, 1)
  Atomics.notify(sent, 0)
}

function computeClaimed<Result>(data: WorkerThreadData, batch: Batch<Result>): void {
  const { id, count, compute, isLast } = batch
  const queue = queueOf(data.claims, data.lanes, batch)
  while (!isClosed(data.claims, id)) {
    const index = queue.claim()
    if (index >= count) return
    const result = compute(index)
    if (isLast?.(result)) queue.endAfter(index)
    send(data, { id, index, result })
  }
}

/** Runs a command with the executor of a worker, and tells the main thread if it fails. */
export async function runWorkerThread(
  data: WorkerThreadData,
  run: (executor: Executor) => Promise<unknown>,
): Promise<void> {
  try {
    await run({
      wholeChecksFrom: data.wholeChecksFrom,
      isDone: (id) => isClosed(data.claims, id),
      isOutOfTime: () => Date.now() >= (data.endsAt ?? Number.POSITIVE_INFINITY),
      serveTasks: (performerFor) =>
        serveTasks(data, performerFor, (id, index, result) => send(data, { id, index, result })),
      results(batch) {
        computeClaimed(data, batch)
        return []
      },
    })
  } catch (error) {
    send(data, { error: error instanceof Error ? error.message : String(error) })
  }
}
