import { afterEach, expect, test, vi } from 'vitest'
import { messagesDelivered, stubWorkers } from '../../../tests/helpers/fake-worker.ts'
import { importFresh } from '../../../tests/helpers/import-fresh.ts'
import { stubWindowEvents } from '../../../tests/helpers/window-events.ts'
import { failedDownload, isFailedDownload, isStopped, messageOf, reportBug, stopped } from './failures.ts'
import { startWorker, withWorker, workerOnDemand } from './worker-client.ts'

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

const SERVICE = {
  add: (a, b) => a + b,
  never: () => new Promise(() => {}),
  crash: () => Promise.reject(new Error('It failed.')),
  download: () => Promise.reject(failedDownload()),
}

const stub = () => stubWorkers(() => SERVICE)

test('a call gets its result or its error, and an error leaves the worker running', async () => {
  const workers = stub()
  const { call } = startWorker('drills')
  await expect(call.crash()).rejects.toThrow('It failed.')
  expect(await call.add(1, 2)).toBe(3)
  expect(workers).toMatchObject([{ name: 'drills', isTerminated: false }])
})

test('stopping a worker cuts off its pending and later calls, and its events', async () => {
  const workers = stub()
  const told = vi.fn()
  const onFailure = vi.fn()
  const { call, stop } = startWorker('drills', { told }, onFailure)
  await workers[0].tell('told', 1)
  const pending = call.never()
  const onItsWay = workers[0].tell('told', 2)
  stop()
  await expect(pending).rejects.toSatisfy(isStopped)
  await expect(call.add(1, 2)).rejects.toSatisfy(isStopped)
  await onItsWay
  workers[0].fail('Too late.')
  expect(told.mock.calls).toEqual([[1]])
  expect(onFailure).not.toHaveBeenCalled()
  expect(workers[0].isTerminated).toBe(true)
})

test.each([
  ['cannot be downloaded', undefined, isFailedDownload],
  ['throws', 'Out of memory', (error) => !isFailedDownload(error) && messageOf(error) === 'Out of memory'],
])('a worker that %s fails all its calls, also after it is stopped', async (_, message, isExpected) => {
  const workers = stub()
  const onFailure = vi.fn()
  const { call, stop } = startWorker('drills', {}, onFailure)
  const pending = call.never()
  workers[0].fail(message)
  stop()
  await expect(pending).rejects.toSatisfy(isExpected)
  await expect(call.add(1, 2)).rejects.toSatisfy(isExpected)
  expect(onFailure.mock.calls).toEqual([[expect.toSatisfy(isExpected)]])
})

test('a worker for one job ends with it', async () => {
  const workers = stub()
  expect(await withWorker('files', ({ add }) => add(1, 2))).toBe(3)
  await expect(withWorker('files', ({ crash }) => crash())).rejects.toThrow('It failed.')
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true])
})

test('a worker on demand is reused after an error, and replaced after a failed download or a stop', async () => {
  vi.useFakeTimers()
  const workers = stub()
  const { call, stop } = workerOnDemand('player')
  const countAfter = async (action) => {
    await action()?.catch(() => {})
    await vi.runAllTimersAsync()
    await messagesDelivered()
    expect(await call.add(1, 2)).toBe(3)
    return workers.length
  }
  expect(workers).toEqual([])
  expect(await countAfter(call.crash)).toBe(1)
  expect(await countAfter(call.download)).toBe(2)
  expect(await countAfter(stop)).toBe(3)
  expect(await countAfter(() => workers[2].fail())).toBe(4)
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true, true, false])
})

test('only a bug is reported in the console', () => {
  vi.stubGlobal('reportError', vi.fn())
  const bugs = [Object.assign(new Error('A bug.'), { name: 'AbortError' }), new DOMException('', 'DataCloneError')]
  for (const error of [stopped(), failedDownload(), ...bugs]) reportBug(error)
  expect(reportError.mock.calls.flat()).toEqual(bugs)
})

test('an event that is on its way when the worker stops is dropped, and so is a later one', async () => {
  const workers = stub()
  const told = vi.fn()
  const { stop } = startWorker('drills', { told })
  const isSent = [1, 2].map((count) => workers[0].tell('told', count))
  told.mockImplementation(stop)
  await Promise.all(isSent)
  await workers[0].tell('told', 3)
  expect(told.mock.calls).toEqual([[1]])
})

test('a failed download does not stop the worker that has replaced its own', async () => {
  vi.useFakeTimers()
  const workers = stub()
  const { call, stop } = workerOnDemand('player')
  await expect(call.download()).rejects.toSatisfy(isFailedDownload)
  stop()
  await call.add(1, 2)
  vi.runAllTimers()
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false])
})

test('the page ignores an unhandled rejection only if it is no bug', async () => {
  const send = stubWindowEvents()
  await importFresh('./worker-client.ts', import.meta.url)
  const isIgnored = (reason) => send('unhandledrejection', { reason }).defaultPrevented
  expect([stopped(), failedDownload(), new Error('A bug.')].map(isIgnored)).toEqual([true, true, false])
})

test('anything that is thrown has a message', () => {
  expect([new Error('It failed.'), 'text', undefined].map(messageOf)).toEqual(['It failed.', 'text', 'undefined'])
})
