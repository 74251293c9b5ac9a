/** A search, its coordinator and its pool, with workers whose responses the tests write. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { messagesDelivered, stubWorkers } from '../../../../tests/helpers/fake-worker.ts'
import { importFresh } from '../../../../tests/helpers/import-fresh.ts'
import { createSearch } from './create-search.ts'
import { sourceWith } from './fixtures.ts'
import { openWorker, workerCount } from './workers.ts'

const source = sourceWith('check')
const requests = new Map()
let workers: ReturnType<typeof stubWorkers>

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('navigator', { hardwareConcurrency: 2 })
  workers = stubWorkers((worker) => {
    requests.set(worker, [])
    return {
      handle: (request) => void requests.get(worker).push(request),
      problemsIn: (text) => (text === 'crash' ? Promise.reject(new Error(text)) : [{ line: 1, message: text }]),
    }
  })
})

afterEach(() => {
  openWorker(() => {}).terminate()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

const respond = (index, response) => workers[index].tell('respond', response)
const update = (index, sent) => respond(index, { type: 'update', update: sent })
const terminated = () => workers.map(({ isTerminated }) => isTerminated)

async function newRequestsOf(index) {
  await messagesDelivered()
  return requests.get(workers[index]).splice(0)
}

test.each([
  [undefined, 1],
  [3, 3],
  [16, 4],
])('a computer with %s cores searches with %d workers', (hardwareConcurrency, count) => {
  vi.stubGlobal('navigator', { hardwareConcurrency })
  expect(workerCount()).toBe(count)
})

test('a warm worker runs the next search, and the one after that', async () => {
  const search = createSearch()
  search.warm()
  search.warm()
  search.start(source, { seed: 7 })
  search.warm()
  expect(await newRequestsOf(0)).toEqual([
    { type: 'warm' },
    { type: 'start', job: { source, seed: 7 }, hasHelpers: true },
  ])
  await update(0, { type: 'end' })
  expect(search.state.status).toBe('done')
  vi.stubGlobal('navigator', { hardwareConcurrency: 1 })
  const command = { argv: ['kubefold', 'check'] }
  search.startCommand(command)
  expect(await newRequestsOf(0)).toEqual([{ type: 'start', job: { command }, hasHelpers: false }])
  expect(search.state).toEqual({ status: 'running', checks: [], argv: command.argv })
  expect(terminated()).toEqual([false])
})

test('another search, stopping and clearing each end the worker', () => {
  const search = createSearch()
  search.stop()
  expect(search.state.status).toBe('idle')
  search.start(source)
  search.start(source)
  search.stop()
  expect([search.state.status, terminated()]).toEqual(['stopped', [true, true]])
  search.start(source)
  search.clear()
  expect([search.state.status, terminated()]).toEqual(['idle', [true, true, true]])
})

test.each([
  ['Out of memory', 'Out of memory'],
  [undefined, ''],
])('a worker that fails with the message %s ends the search, and is not used again', async (message, crash) => {
  const search = createSearch()
  search.start(source)
  workers[0].fail(message)
  await messagesDelivered()
  expect(search.state.crash).toBe(crash)
  search.start(source)
  expect(terminated()).toEqual([true, false])
})

test('a warm worker that fails is replaced without a report', async () => {
  const search = createSearch()
  search.warm()
  workers[0].fail()
  await messagesDelivered()
  search.start(source)
  expect([search.state.status, terminated()]).toEqual(['running', [true, false]])
})

test('a listener is notified of a new status immediately, and of progress periodically', async () => {
  const search = createSearch()
  const seen = []
  const unsubscribe = search.subscribe(({ status, checks }) => seen.push(`${status} ${checks.length}`))
  search.start(source)
  await update(0, { type: 'check', source })
  await update(0, { type: 'check', source })
  expect(seen).toEqual(['running 0'])
  vi.runAllTimers()
  await update(0, { type: 'check', source })
  search.stop()
  vi.runAllTimers()
  unsubscribe()
  search.clear()
  expect(seen).toEqual(['running 0', 'running 2', 'stopped 3'])
})

test('a shared batch is dealt out in chunks, and ends in order at its last item', async () => {
  const search = createSearch()
  const known = [['a']]
  const item = (worker, index, isLast = false) =>
    respond(worker, {
      type: 'item',
      item: { index, result: index, isLast, updates: [{ type: 'check', source: sourceWith(`${index}`) }] },
    })
  search.start(source)
  await newRequestsOf(0)
  await respond(0, { type: 'share', batch: { known, count: 6, chunk: 2 } })
  await respond(1, { type: 'idle' })
  expect(await newRequestsOf(0)).toEqual([{ type: 'compute', from: 1, to: 3 }])
  expect(await newRequestsOf(1)).toEqual([
    { type: 'help', job: { source }, known },
    { type: 'compute', from: 3, to: 5 },
  ])
  await item(1, 3, true)
  await item(1, 4)
  await respond(1, { type: 'idle' })
  expect([await newRequestsOf(1), search.state.checks]).toEqual([[], []])
  await item(0, 1)
  await item(0, 2)
  expect(await newRequestsOf(0)).toEqual([{ type: 'resume', results: [1, 2, 3] }])
  expect(search.state.checks.map((check) => check.source.files['check.yaml'])).toEqual(['1', '2', '3'])
  expect(terminated()).toEqual([false, true])
})

test('an editor gets the problems of its text, and none if the worker fails', async () => {
  const { problemsIn } = await importFresh('./problems.ts', import.meta.url)
  expect(await problemsIn('text')).toEqual([{ line: 1, message: 'text' }])
  expect(await problemsIn('crash')).toEqual([])
})

test('a listener hears at once of the first counterexample, and of a search that replaces another', async () => {
  const search = createSearch()
  const seen = []
  search.start(source)
  await update(0, { type: 'check', source })
  search.subscribe(({ status, outcome }) => seen.push(`${status} ${outcome}`))
  await update(0, { type: 'result', result: { outcome: 'broken' }, isDone: false })
  search.start(source)
  search.start(source)
  expect(seen).toEqual(['running broken', 'running undefined', 'running undefined'])
})

test('a running search warms no further worker', () => {
  const search = createSearch()
  search.start(source)
  search.warm()
  expect(workers).toHaveLength(1)
})

test('of the workers of two searches that have ended, only the later one is kept', async () => {
  const searches = [createSearch(), createSearch()]
  for (const search of searches) search.start(source)
  for (const index of [0, 1]) await update(index, { type: 'end' })
  for (const search of searches) search.stop()
  expect(terminated()).toEqual([true, false])
})

test('a listener hears at once that a search with results has stopped', async () => {
  const search = createSearch()
  const listener = vi.fn()
  search.start(source)
  await update(0, { type: 'check', source })
  search.subscribe(listener)
  search.stop()
  expect(listener.mock.calls).toMatchObject([[{ status: 'stopped' }]])
})

test('stopping a search keeps the idle worker of another', async () => {
  const search = createSearch()
  search.start(source)
  createSearch().warm()
  search.stop()
  search.start(source)
  expect(terminated()).toEqual([true, false])
})
