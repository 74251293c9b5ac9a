/** The button of a command brings the cluster to its step, and its output takes the place of the printed one. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { fileIn, pathOf } from '../../session/worker/home.ts'
import '../../session/worker/lazy/chinese.ts'
import { applyAction, enter, undo } from '../../session/worker/session.ts'
import { APPEND, after, PHASE, pressButton, RUN, steps, wait } from './fixtures.ts'
import { inputsOf } from './worker/inputs.ts'
import { progressOf } from './worker/progress.ts'

const readerOf = (session) => ({ session, attention: {} })

function press(reader, step, essay = steps) {
  const next = pressButton(reader, step, essay)
  return { ...next, session: wait(next.session) }
}

const pressAll = (session, ...pressed) => pressed.reduce((reader, step) => press(reader, step), readerOf(session))
const typed = ({ session }) => inputsOf(session.history).flatMap((input) => input.typed ?? [])
const outputsOf = ({ session: { history }, attention }, essay = steps) =>
  progressOf(inputsOf(history), { steps: essay, attention }).outputs
const essayOf = (...commands) => commands.map((command) => ({ type: 'command', command, output: '' }))

test('a button runs the steps that were left out, with their pauses and files', () => {
  const reader = pressAll(after(), 4)
  expect(typed(reader)).toEqual([RUN, PHASE, APPEND])
  expect(fileIn(reader.session.history.world, 'notes.txt')).toBe('tea\nmore\n')
  expect(outputsOf(reader)).toMatchObject({
    0: { text: 'pod/web created\n', isPressed: false },
    2: { text: 'Running', isPressed: false },
    4: { text: '', isPressed: true, slip: undefined },
    5: undefined,
  })
})

test.each([
  [5000, 20_000],
  [60_000, 60_100],
])('after %i ms of reading, a button lets only the rest of the pause pass', (reading, expected) => {
  const [run, phase] = inputsOf(pressAll(after(RUN, reading), 2).session.history)
  expect(Math.round((phase.at - run.at) / 100) * 100).toBe(expected)
})

test('a button waits for an earlier step that is still running, and a second press does nothing', () => {
  const essay = essayOf('sleep 30; N=1', 'echo $N')
  const sleeping = press(readerOf(after()), 0, essay)
  expect(outputsOf(sleeping, essay)[0].isRunning).toBe(true)
  expect(press(sleeping, 0, essay).preparation).toEqual({ type: 'already-running' })
  expect(outputsOf(press(sleeping, 1, essay), essay)[1].text).toBe('1\n')
})

test.each([
  [['kubectl get nodes -w'], { by: 'program', command: 'kubectl get nodes -w', press: 'interrupt' }],
  [['ssh node-1', 1000], { by: 'shell', command: 'ssh node-1', press: 'endOfInput' }],
  [['ssh node-1', 1000, 'ls', 1000], { by: 'shell', command: 'ssh node-1', press: 'endOfInput' }],
  [['ssh node-1', 1000, 'sleep 99', 1000], { by: 'program', command: 'sleep 99', press: 'interrupt' }],
  [['echo "tea'], { by: 'quote', press: 'interrupt' }],
])("a button does not end the reader's own %j", (lines, blocked) =>
  expect(pressAll(after(...lines), 0).preparation).toMatchObject({ type: 'blocked', blocked }),
)

test('a step that never ends does not swallow the ones after it', () => {
  const essay = essayOf('kubectl get nodes -w', 'N=1', 'echo $N')
  const lines = pressButton(readerOf(after()), 2, essay).session.history.actions.map(({ fact }) => fact.line)
  expect(lines).not.toContain('N=1')
})

test('a step that has changed the cluster gives the same result when it is pressed again', () => {
  const reader = pressAll(after(), 4, 4)
  expect(reader.preparation).toEqual({ type: 'start-again' })
  expect(fileIn(reader.session.history.world, 'notes.txt')).toBe('tea\nmore\n')
})

test('a step that only looks runs again in the same cluster, until a later step has changed it', () => {
  expect(typed(pressAll(after(), 2, 2))).toEqual([RUN, PHASE, PHASE])
  expect(typed(pressAll(after(), 4, 2))).toEqual([RUN, PHASE])
})

test('one Undo takes back the return to an earlier step, together with its command', () => {
  const later = pressAll(after(), 4)
  const earlier = press(later, 2)
  expect(earlier.preparation).toEqual({ type: 'start-again' })
  expect(undo(earlier.session).history.actions).toEqual(later.session.history.actions)
  expect(typed({ session: undo(wait(enter(earlier.session, ['ls']))) })).toEqual([RUN, PHASE])
})

test('a step that the reader has just typed twice is not their own work, so a button can return to an earlier step', () =>
  expect(typed(pressAll(after(RUN, 20_000, APPEND, APPEND), 2))).toEqual([RUN, PHASE]))

test('the cluster starts again if a typed step has jumped over another', () =>
  expect(typed(pressAll(after(APPEND), 5))).toEqual([RUN, PHASE, APPEND, 'ssh node-1 hostname']))

const save = { type: 'file/saved', terminal: 'main', path: pathOf('mine.txt'), text: 'mine' }
const drop = { type: 'files/imported', terminal: 'main', files: [{ path: 'mine.txt', text: 'mine' }] }

test.each([
  ['a command', (session) => wait(enter(session, ['kubectl create namespace mine']))],
  ['a variable', (session) => wait(enter(session, ['MINE=1']))],
  ['a saved file', (session) => applyAction(session, save)],
  ['a dropped file', (session) => applyAction(session, drop)],
  ['a watch in the second terminal', (session) => wait(enter(session, ['kubectl get pods -w'], 'second'))],
])("the cluster never starts again if it holds %s of the reader's own", (_name, work) => {
  const reader = pressAll(after(), 0)
  expect(press({ ...reader, session: work(reader.session) }, 0).preparation.type).toBe('go-on')
})

test("an output that the reader's change has altered names that change", () => {
  const change = 'kubectl delete pod web --force'
  const { text, slip } = outputsOf(pressAll(after(RUN, 20_000, change), 2))[2]
  expect(text).toContain('NotFound')
  expect(slip).toMatchObject({ type: 'differs', step: 2, cause: { text: change } })
})

test("the reader's change is named rather than the earlier step that it has made fail", () => {
  const essay = [steps[0], steps[1], ...essayOf('kubectl exec web -- touch /tea'), steps[2]]
  const change = 'kubectl delete pod web --force'
  const { slip } = outputsOf(press(readerOf(after(RUN, 20_000, change)), 3, essay), essay)[3]
  expect(slip).toMatchObject({ type: 'differs', cause: { text: change } })
})

test('a difference is pointed out even where the reader is experimenting with a finished step', () => {
  const reader = pressAll(after(RUN, 20_000, PHASE, 'kubectl delete pod web --force'), 2)
  expect(outputsOf(reader)[2].slip).toMatchObject({ type: 'differs', cause: { type: 'command' } })
})

test('a typed command replaces the printed output only if it agrees with it', () => {
  expect(outputsOf(readerOf(after(RUN, PHASE)))).toMatchObject({ 0: { text: 'pod/web created\n' }, 2: undefined })
})

test('control sequences are left out of the live output', () => {
  const essay = essayOf(String.raw`printf '\033[31mtea\033[0m\r\n'`)
  expect(outputsOf(press(readerOf(after()), 0, essay), essay)[0].text).toBe('tea\n')
})

test('a request for help is a step that shows its output', () => {
  const essay = essayOf('why')
  expect(outputsOf(press(readerOf(after()), 0, essay), essay)[0].text).not.toBe('')
})

test("the reader's version of a file is kept before the lesson's replaces it", () => {
  const reader = pressAll(after('echo mine > notes.txt'), 4)
  const texts = ['notes.txt', 'my-versions/1/notes.txt'].map((name) => fileIn(reader.session.history.world, name))
  expect(texts).toEqual(['tea\nmore\n', 'mine\n'])
  expect(reader.preparation.keptFiles).toEqual(['my-versions/1/notes.txt'])
})

test("a file that a later step has written does not count as the reader's work after going back", () => {
  const essay = essayOf('mkdir tea', 'echo later > later.txt')
  const reader = [1, 0, 0].reduce((now, step) => press(now, step, essay), readerOf(after()))
  expect(reader.preparation).toEqual({ type: 'start-again' })
  expect(fileIn(reader.session.history.world, 'my-versions/1/later.txt')).toBeUndefined()
})

test("the note below a repeated step promises no take-back that would lose the reader's work", () =>
  expect(outputsOf(pressAll(after('MINE=1'), 4, 4))[4].slip).toMatchObject({ type: 'repeated', undoneBefore: [] }))

test('lines that wait behind a running step still run after a button', () => {
  const essay = essayOf('sleep 30', 'true')
  const sleeping = press(readerOf(after()), 0, essay)
  const pasted = { ...sleeping, session: enter(sleeping.session, ['echo one', 'echo two']) }
  expect(typed(press(pasted, 1, essay))).toEqual(['sleep 30', 'echo one', 'echo two', 'true'])
})

test('a step that the reader has jumped over is named, rather than the later step that has run', () =>
  expect(outputsOf(pressAll(after('MINE=1', APPEND), 2))[2].slip).toMatchObject({ type: 'skipped', missing: 0 }))

test('a file that does not exist yet is not copied', () =>
  expect(pressAll(after('MINE=1'), 4).preparation.keptFiles).toEqual([]))

test('each step that was left out gets the version of a file that it needs', () => {
  const version = (text) => ({ type: 'file', name: 'a.txt', text })
  const [first, second, last] = essayOf('cat a.txt >> log', 'cat a.txt | tee -a log', 'cat log')
  const essay = [version('1\n'), first, version('2\n'), second, last]
  expect(outputsOf(press(readerOf(after()), 4, essay), essay)[4].text).toBe('1\n2\n')
})

test('a later change is not named as the cause of an earlier difference', () => {
  const essay = [{ type: 'command', command: 'echo tea', output: 'coffee\n' }]
  const reader = press(readerOf(after()), 0, essay)
  const changed = { ...reader, session: wait(enter(reader.session, ['MINE=1'])) }
  expect(outputsOf(changed, essay)[0].slip).toEqual({ type: 'differs', step: 0, cause: undefined })
})

test("a Chinese page translates the live output of kubefold's own commands", () => {
  const essay = essayOf('poweroff node-1')
  const { session, attention } = press(readerOf(after()), 0, essay)
  const { outputs } = progressOf(inputsOf(session.history), { steps: essay, attention }, true)
  expect(outputs[0].text).toMatch(/node-1.*\p{sc=Han}/u)
})
