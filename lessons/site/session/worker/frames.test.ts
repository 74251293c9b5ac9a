import { expect, test } from 'vitest'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { frameOf, initialSentState } from './frames.ts'
import { advance, beginSession, enter, fastForward, type Session, seek, undo } from './session.ts'
import '#engine/parts/index.ts'

test('a frame has the traffic of the viewed time', () => {
  const world = presetWorld('one-node', 1)!
  const idle = advance(beginSession('one-node', 1, world), world.now + 5000, () => false)
  const trafficIn = (session: Session) => frameOf(session, initialSentState(world.server.store.revision))[0].traffic
  const failing = advance(enter(idle, ['traffic http://web 5/s'], 'main'), world.now + 30_000, () => false)
  expect(trafficIn(failing)).toEqual([{ name: 'http://web', rate: 5, errorPercent: 100, p99: '0ms' }])
  expect(trafficIn(seek(failing, world.now + 1000))).toBeUndefined()
})

const WORLD = presetWorld('one-node', 1)!
const begin = (): Session => beginSession('one-node', 1, WORLD)
const later = (session: Session): Session => advance(session, session.history.world.now + 1000, () => false)

/** The frames of successive sessions. */
function framesOf(...sessions: readonly Session[]) {
  let sent = initialSentState(WORLD.server.store.revision)
  return sessions.map((session) => {
    const [frame, after] = frameOf(session, sent)
    sent = after
    return frame
  })
}

test('a frame tells which time controls apply', () => {
  const typed = later(enter(begin(), ['true']))
  const flags = ['isViewingPast', 'settling', 'undoable', 'redoable', 'stepped', 'catchUp']
  const frames = framesOf(begin(), seek(typed, WORLD.now), undo(typed), fastForward(begin(), 1))
  expect(frames.map((frame) => flags.filter((flag) => frame[flag]))).toEqual([
    [],
    ['isViewingPast', 'undoable'],
    ['redoable'],
    ['settling'],
  ])
})

test('a terminal has a prompt unless it is busy, and tells that its last line failed', () => {
  const [fresh, used] = framesOf(begin(), enter(enter(begin(), ['false']), ['sleep 5'], 'second'))
  expect([fresh.hasFailed, fresh.helpCounts, fresh.second.isUsed]).toEqual([undefined, undefined, false])
  expect(used).toMatchObject({
    prompt: '~$ ',
    busy: false,
    hasFailed: true,
    second: { prompt: '', busy: true, isUsed: true },
  })
})

test('output is appended, unless the page has output that is no longer there', () => {
  const one = enter(begin(), ['echo 1'])
  const two = enter(one, ['echo 2'])
  const frames = framesOf(one, two, enter(one, ['echo 3']), later(enter(later(one), ['echo 3'])))
  expect(
    frames.map(({ printed }) => [printed.replacesOutput, printed.pieces.map(({ text }) => text).join('')]),
  ).toEqual([
    [false, '~$ echo 1\n1\n'],
    [false, '~$ echo 2\n2\n'],
    [true, '~$ echo 1\n1\n~$ echo 3\n3\n'],
    [true, '~$ echo 1\n1\n~$ echo 3\n3\n'],
  ])
})

test('a change of the faults alone sends the scene, but not the recording', () => {
  const session = begin()
  const [, frame] = framesOf(session, {
    ...session,
    viewedWorld: { ...WORLD, faults: { ...WORLD.faults } },
  })
  expect(['scene' in frame, 'shared' in frame]).toEqual([true, false])
})

test('an editor is shown only in the present', () => {
  const editing = later(enter(begin(), ['nano a.txt']))
  expect(framesOf(editing, seek(editing, WORLD.now + 500)).map(({ editor }) => editor)).toEqual(['nano', undefined])
})

test('a catch-up shares the earlier session while it runs, and has ended until the next action', () => {
  const from = begin().history
  const typed = enter(begin(), ['true'])
  const ended = { ...typed, jumps: [{ last: typed.history.actions[0].fact, from: () => from }] }
  const frames = framesOf({ ...typed, catchUp: { from } }, ended, enter(ended, ['true']))
  expect(frames.map(({ catchUp, shared }) => `${catchUp} ${shared.actions.length}`)).toEqual([
    'running 0',
    'ended 1',
    'undefined 2',
  ])
})
