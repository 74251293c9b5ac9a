import { get, set } from 'idb-keyval'
import { afterEach, expect, test, vi } from 'vitest'
import { type History, sharedFrom } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import '#engine/index.ts'
import { beginSession, enter, newSession } from './session.ts'
import { keepLastState, openerFor } from './stored-states.ts'

vi.mock('idb-keyval', () => ({
  createStore: vi.fn(),
  delMany: vi.fn(),
  get: vi.fn(),
  keys: async () => [],
  set: vi.fn(),
}))

afterEach(() => void vi.useRealTimers())

const INITIAL = presetWorld('two-nodes', 1)!
const SESSION = sharedFrom(enter(beginSession('two-nodes', 1, INITIAL), ['echo a']).history)

test.each([
  ['never answers', () => new Promise(() => {}), 0],
  ['is blocked', () => Promise.reject(new Error('blocked')), 0],
  ['has no state', async () => undefined, 1],
])(
  'a session is replayed if the storage %s, and an unread state is kept until the next action',
  async (_, read, writes) => {
    vi.useFakeTimers()
    vi.mocked(set).mockClear()
    vi.mocked(get).mockImplementation(read)
    const opening = openerFor('session.a')
    await vi.runAllTimersAsync()
    const history = (await opening)(SESSION, INITIAL) as History
    expect(history.actions).toEqual(SESSION.actions)
    await keepLastState('session.a', history, ['session.a'])
    expect(set).toHaveBeenCalledTimes(writes)
    await keepLastState('session.a', enter(newSession(history), ['echo b']).history, ['session.a'])
    expect(set).toHaveBeenCalledTimes(writes + 1)
  },
)
