/**
 * Shares a list of tasks between the threads (`TaskList` in `engine/check/model/executor.ts`).
 *
 * Most parallel work is a batch, such as the experiments of `kubefold risks`, which every thread can list for itself from the input. But
 * which fixes to try depends on the results of all experiments, and only the main thread has those. So it sends that list to every worker,
 * with a counter in shared memory from which all threads claim tasks. `batch` says which experiments the tasks refer to.
 */

import { receiveMessageOnPort } from 'node:worker_threads'
import type { TaskList, TaskPerformerFor } from '../../engine/check/model/executor.ts'
import type { WorkerThreadData } from './worker-thread.ts'
import type { Workers } from './workers.ts'

export interface PostedTasks<Task = unknown> extends Pick<TaskList<Task, unknown>, 'batch' | 'tasks'> {
  /** The id under which workers send the results. It is negative, so that no batch has it. */
  readonly id: number
  /** Its only slot is the index of the next task that no thread has taken. */
  readonly next: Int32Array
}

const claimTask = ({ next }: PostedTasks): number => Atomics.add(next, 0, 1)

/** The side of the main thread. If a worker fails to deliver a result, this thread performs that task again. */
export function shareTasks<Task, Result>(workers: Workers, id: number, list: TaskList<Task, Result>): void {
  const { batch, tasks, perform, onResult } = list
  const posted: PostedTasks = { id, batch, tasks, next: new Int32Array(new SharedArrayBuffer(4)) }
  // A single task is not sent, because this thread would just wait for it.
  if (tasks.length > 1) workers.post(posted)
  const open = new Set(tasks.keys())
  const finish = (index: number, result: Result): void => {
    if (open.delete(index)) onResult(tasks[index]!, result)
  }
  for (;;) {
    const received = workers.received(id) as Map<number, Result>
    for (const [index, result] of received) finish(index, result)
    received.clear()
    const [firstOpen] = open
    if (firstOpen === undefined) return
    const claimed = claimTask(posted)
    if (claimed >= tasks.length && workers.wait()) continue
    const index = claimed < tasks.length ? claimed : firstOpen
    finish(index, perform(tasks[index]!))
  }
}

function nextPostedTasks({ port, posted }: WorkerThreadData): PostedTasks {
  for (;;) {
    const count = Atomics.load(posted, 0)
    const received = receiveMessageOnPort(port)
    if (received) return received.message as PostedTasks
    Atomics.wait(posted, 0, count)
  }
}

/** The side of a worker. It goes on until the main thread ends the worker. */
export function serveTasks<Task, Result>(
  data: WorkerThreadData,
  performerFor: TaskPerformerFor<Task, Result>,
  send: (id: number, index: number, result: Result) => void,
): never {
  for (;;) {
    const posted = nextPostedTasks(data) as PostedTasks<Task>
    const { id, batch, tasks, next } = posted
    // The list may be an old one, which arrived while this thread was busy.
    if (Atomics.load(next, 0) >= tasks.length) continue
    // This may have to plan the experiments again. If a task were claimed first, the main thread would wait for its result meanwhile.
    const perform = performerFor(batch)
    for (let index = claimTask(posted); index < tasks.length; index = claimTask(posted))
      send(id, index, perform(tasks[index]!))
  }
}
