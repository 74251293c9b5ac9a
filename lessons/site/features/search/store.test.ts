/** The stored searches, and how a search saves and restores itself. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { messagesDelivered, stubWorkers } from '../../../../tests/helpers/fake-worker.ts'
import { createSearch } from './create-search.ts'
import { sourceWith } from './fixtures.ts'
import { IDLE, type SearchState } from './state.ts'
import { loadSearch, saveSearch } from './store.ts'
import { TRANSFERS } from './transfer.ts'

const DONE: SearchState = { status: 'done', checks: [], outcome: 'held' }
const source = sourceWith('check')

/** As much of IndexedDB as idb-keyval uses. */
function memoryDatabase() {
  const entries = new Map()
  const requestFor = (result?: unknown) => {
    const request = { result }
    queueMicrotask(() => request.onsuccess())
    return request
  }
  const store = {
    get: (key) => requestFor(entries.get(key)),
    put: (value, key) => entries.set(key, value),
    delete: (key) => entries.delete(key),
    clear: () => entries.clear(),
    get transaction() {
      return requestFor()
    },
  }
  const database = { entries, transaction: () => ({ objectStore: () => store }) }
  vi.stubGlobal('indexedDB', { open: () => requestFor(database) })
  return database
}

let database: ReturnType<typeof memoryDatabase>
let workers: ReturnType<typeof stubWorkers>

beforeEach(() => {
  vi.useFakeTimers()
  database = memoryDatabase()
  workers = stubWorkers(() => ({ handle: () => {} }))
})

afterEach(async () => {
  await messagesDelivered()
  // It makes idb-keyval forget its connection.
  database.onclose?.()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function save(key: string, state = DONE): Promise<void> {
  saveSearch(key, state)
  return messagesDelivered()
}

test('a search is stored under its key, until an idle one replaces it', async () => {
  await save('a')
  expect([await loadSearch('a'), await loadSearch('b')]).toEqual([DONE, undefined])
  await save('a', IDLE)
  expect(database.entries.has('a')).toBe(false)
})

test('the 41st search replaces the one that was saved longest ago', async () => {
  for (let index = 0; index < 40; index++) await save(`${index}`)
  await save('0')
  await save('40')
  expect(await Promise.all(['0', '1', '2', '40'].map(loadSearch))).toEqual([DONE, undefined, DONE, DONE])
})

test('erasing the progress removes every search', async () => {
  await save('a')
  await TRANSFERS[0].erase()
  expect(database.entries.size).toBe(0)
})

test('without IndexedDB, nothing is stored and nothing fails', async () => {
  vi.stubGlobal('indexedDB', undefined)
  await save('a')
  expect(await loadSearch('a')).toBeUndefined()
})

test('a search restores the state under its key, if there is one, and tells its listeners', async () => {
  await save('a')
  const listener = vi.fn()
  const searches = ['a', 'b'].map((storageKey) => createSearch({ storageKey }))
  for (const search of searches) search.subscribe(listener)
  await messagesDelivered()
  expect(searches.map(({ state }) => state)).toEqual([DONE, IDLE])
  expect(listener.mock.calls).toEqual([[DONE]])
})

test('a stored state that arrives late does not replace a new search', async () => {
  await save('a')
  const search = createSearch({ storageKey: 'a' })
  search.start(source)
  await messagesDelivered()
  expect(search.state.status).toBe('running')
})

test('a new status is saved at once, and progress within a second', async () => {
  const search = createSearch({ storageKey: 'a' })
  search.start(source)
  await workers[0].tell('respond', { type: 'update', update: { type: 'check', source } })
  expect(await loadSearch('a')).toEqual({ status: 'stopped', source, checks: [] })
  await vi.advanceTimersByTimeAsync(1000)
  expect((await loadSearch('a')).checks).toHaveLength(1)
})

test('a search without a key does not open the database', async () => {
  const open = vi.spyOn(indexedDB, 'open')
  createSearch().start(source)
  await messagesDelivered()
  expect(open).not.toHaveBeenCalled()
})
