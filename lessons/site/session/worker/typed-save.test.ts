import { expect, test } from 'vitest'
import { hashWorld } from '#engine/cluster/hash.ts'
import { openShared, sharedFrom } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { frameOf, initialSentState } from './frames.ts'
import { fileIn, pathOf } from './home.ts'
import { advance, applyAction, beginSession, enter, redo, seek, undo } from './session.ts'
import { saveTyped } from './typed-save.ts'
import '#engine/parts/index.ts'

const INITIAL = presetWorld('one-node', 1)!
const begin = () => beginSession('one-node', 1, INITIAL)
const wait = (session, millis = 2000) => advance(session, session.history.world.now + millis, () => false)
const save = (text, name = 'a') => ({ type: 'file/saved', terminal: 'main', path: pathOf(name), text }) as const
const type = (session, ...texts) => texts.reduce((now, text) => wait(saveTyped(now, save(text))), session)

function expectToReplay({ history }): void {
  expect(hashWorld(openShared(sharedFrom(history), INITIAL).world)).toBe(hashWorld(history.world))
}

test('typing is one action, which replays, and which one undo takes back', () => {
  const session = type(wait(enter(begin(), ['kubectl run web --image=nginx'])), '', 'a', 'ab')
  expect(session.history.actions).toHaveLength(2)
  expectToReplay(session)
  expect(fileIn(seek(session, session.history.world.now - 5000).viewedWorld, 'a')).toBe('ab')
  expect(fileIn(undo(session).viewedWorld, 'a')).toBeUndefined()
  expect(fileIn(redo(undo(session)).viewedWorld, 'a')).toBe('ab')
})

test('the page gets the session again, although the number of actions is the same', () => {
  const first = type(begin(), 'a')
  const [, sent] = frameOf(first, initialSentState(0))
  expect(frameOf(wait(first), sent)[0].shared).toBeUndefined()
  expect(frameOf(type(first, 'ab'), sent)[0].shared.actions).toMatchObject([{ fact: { text: 'ab' } }])
})

test.each([
  ['a command', (session) => enter(session, ['cat a']), 3],
  ['another file', (session) => saveTyped(session, save('x', 'b')), 3],
  ["a lesson's version", (session) => applyAction(session, save('x')), 3],
])('%s begins a new action', (_what, between, count) => {
  expect(type(between(type(begin(), 'a')), 'ab').history.actions).toHaveLength(count)
})

test.each([
  ['sleep 1; cat a', 3],
  ['sleep 1; cp a b', 3],
  ['sleep 1; x=$(cat a); sleep 100', 3],
  ['until grep -qs b a; do sleep 1; done; sleep 100', 3],
  ['kubectl get pods -w', 3],
  ['sleep 100', 2],
])('a text that the running command "%s" may have used is kept', (line, count) => {
  const session = type(wait(enter(begin(), [line]), 500), 'a', 'ab')
  expect(session.history.actions).toHaveLength(count)
  expectToReplay(session)
})
