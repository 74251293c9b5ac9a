import { expect, test } from 'vitest'
import { shareTasks } from './tasks.ts'

/** Its one worker claims the first task. It delivers the result while the main thread waits, unless it has failed. */
function shared(tasks, { hasFailed = false } = {}) {
  const received = new Map()
  const performedHere = []
  const results = []
  let claimed = -1
  const workers = {
    post({ next }) {
      claimed = Atomics.add(next, 0, 1)
    },
    received: () => received,
    wait() {
      if (!hasFailed) received.set(claimed, `${tasks[claimed]} by the worker`)
      return !hasFailed
    },
  }
  function perform(task) {
    performedHere.push(task)
    return `${task} here`
  }
  shareTasks(workers, -1, { batch: 0, tasks, perform, onResult: (task, result) => results.push([task, result]) })
  return { performedHere, results }
}

test('each task is performed by one thread', () =>
  expect(shared(['a', 'b', 'c'])).toEqual({
    performedHere: ['b', 'c'],
    results: [
      ['b', 'b here'],
      ['c', 'c here'],
      ['a', 'a by the worker'],
    ],
  }))

test('the main thread performs the task of a worker that has failed', () =>
  expect(shared(['a', 'b'], { hasFailed: true }).results).toEqual([
    ['b', 'b here'],
    ['a', 'a here'],
  ]))

test.each([[[]], [['a']]])('%j is not worth sharing', (tasks) => expect(shared(tasks).performedHere).toEqual(tasks))
