import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import fc from 'fast-check'
import { expect, onTestFinished, test, vi } from 'vitest'
import { hashWorld } from '#engine/cluster/hash.ts'
import {
  canUndo,
  type History,
  hasWholePast,
  openShared,
  type ReplayRecording,
  readShared,
  sharedFrom,
} from '#engine/cluster/history.ts'
import { withInternet } from '#engine/cluster/internet.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { clusterFrom } from '#engine/index.ts'
import { lastStateOf, openStored } from './last-state.ts'
import { advance, beginSession, enter, newSession, type Session, setSpeed, stepOnce, undo } from './session.ts'

const INITIAL = presetWorld('two-nodes', 1)!
/** It stands for a later release, in which the same actions give another cluster. */
const CORRECTED = presetWorld('two-nodes', 2)!

const wait = (session: Session, millis: number) => advance(session, session.history.world.now + millis, () => false)
const type = (session: Session, line: string) => wait(enter(session, [line]), 5000)
const begin = () => beginSession('two-nodes', 1, withInternet(INITIAL))
const podsOf = ({ world }: History) => clusterFrom(world).run('kubectl get pods -o name').out

const left = type(begin(), 'kubectl create deployment web --image=nginx')
const state = lastStateOf(left.history)
const reopen = ({ history }: Session, initial = CORRECTED, stored: unknown = state) =>
  openStored(sharedFrom(history), initial, stored) as History

test('a session whose replay reaches its last state keeps its past, wherever the clock stood', () => {
  const moves = fc.oneof(
    fc.integer({ min: 1, max: 3000 }).map((millis) => (session: Session) => wait(session, millis)),
    fc.constantFrom(
      stepOnce,
      undo,
      (session: Session) => setSpeed(session, 0),
      (session: Session) => enter(session, ['kubectl rollout restart deployment web']),
      (session: Session) => enter(session, ['echo a >> notes; kubectl get pods']),
    ),
  )
  const play = (start: Session, list: ((session: Session) => Session)[]) => list.reduce((now, move) => move(now), start)
  const property = fc.property(fc.array(moves, { maxLength: 6 }), fc.array(moves, { maxLength: 3 }), (first, later) => {
    const kept = play(left, first)
    const session = sharedFrom(wait(play(kept, later), 20_000).history)
    const opened = openStored(session, INITIAL, lastStateOf(kept.history)) as History
    expect(hasWholePast(opened)).toBe(true)
    expect(hashWorld(opened.world)).toBe(hashWorld(openShared(session, INITIAL).world))
  })
  fc.assert(property, { numRuns: Number(process.env.LAST_STATE_RUNS ?? 15), seed: 1 })
})

test('a session whose replay gives another cluster opens from its last state', () => {
  expect(podsOf(openShared(sharedFrom(left.history), CORRECTED))).not.toBe(podsOf(left.history))
  const opened = reopen(left)
  expect(podsOf(opened)).toBe(podsOf(left.history))
  expect(opened.actions).toEqual(left.history.actions)
  expect([hasWholePast(opened), canUndo(opened)]).toEqual([false, false])
})

test('a session whose replay fails opens from its last state', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  onTestFinished(() => warn.mockRestore())
  expect(podsOf(reopen(left, { ...INITIAL, agenda: undefined as never }))).toBe(podsOf(left.history))
  expect(warn).toHaveBeenCalledOnce()
})

test('the actions after the last state replay on it, and only they can be undone', () => {
  const later = type(left, 'kubectl scale deployment web --replicas=3')
  const opened = newSession(reopen(later))
  expect(podsOf(opened.history)).toBe(podsOf(later.history))
  const undone = undo(opened)
  expect(podsOf(undone.history)).toBe(podsOf(left.history))
  expect(undo(undone)).toBe(undone)
})

test('a session that was opened from its last state opens from the next one too', () => {
  const later = type(newSession(reopen(left)), 'kubectl run solo --image=nginx')
  expect(podsOf(reopen(later, CORRECTED, lastStateOf(later.history)))).toBe(podsOf(later.history))
})

test.each([
  ['an action was undone', undo(left), state],
  ['another action took its place', type(begin(), 'kubectl create deployment api --image=nginx'), state],
  ['there is none', left, null],
  ['it is from a later version', left, { ...state, version: 2 }],
  ['its session is cut short', left, { ...state, session: state!.session.slice(0, -9) }],
  ['it lacks its hash', left, { ...state, hash: undefined }],
  ['it has another preset', { history: { ...left.history, preset: 'one-node' } }, state],
  ['it has another seed', { history: { ...left.history, seed: 2 } }, state],
  [
    'the next action came before it',
    type(enter(begin(), ['kubectl create deployment web --image=nginx']), 'true'),
    state,
  ],
  ['its world is cut short', left, { ...state, world: state!.world.slice(0, -9) }],
])('the state is not used if %s', (_, session, stored) => {
  const replayed = openShared(sharedFrom(session.history), CORRECTED)
  expect(hashWorld(reopen(session, CORRECTED, stored).world)).toBe(hashWorld(replayed.world))
})

test('a last state of format 1 opens, and its cluster runs on', () => {
  const file = new URL('../../../../tests/compatibility/testdata/last-state-1.gz', import.meta.url)
  const stored = JSON.parse(gunzipSync(readFileSync(file)).toString())
  const opened = openStored(readShared(stored.session) as ReplayRecording, CORRECTED, stored) as History
  expect(hasWholePast(opened)).toBe(false)
  const { history } = type(newSession(opened), 'kubectl scale deployment web --replicas=2')
  expect(podsOf(history).match(/pod\/web-/g)).toHaveLength(2)
})

test("a cluster with a Check's controllers has no last state", () =>
  expect(lastStateOf({ ...left.history, world: { ...left.history.world, userControllers: {} } })).toBeUndefined())
