/** The second terminal: its own shell, with the files and the cluster of the first. */
import { expect, test } from 'vitest'
import { hashWorld } from '#engine/cluster/hash.ts'
import { openShared, sharedFrom } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { complete } from '#engine/cluster/terminal/completion.ts'
import { isValidFact } from '#engine/library/facts.ts'
import { sortedValues } from '#engine/std/sorted.ts'
import type { TerminalName } from '../messages.ts'
import { frameOf, initialSentState } from './frames.ts'
import { fileIn } from './home.ts'
import { advance, beginSession, enter, press, type Session, terminalIn, undo } from './session.ts'
import '#engine/parts/index.ts'

const WORLD = presetWorld('one-node', 1)!

const type = (...lines: [TerminalName, string][]): Session =>
  lines.reduce(
    (session, [name, text]) =>
      advance(enter(session, text.split('\n'), name), session.history.world.now + 2000, () => false),
    beginSession('one-node', 1, WORLD),
  )

const output = ({ history }: Session, name: TerminalName): string =>
  sortedValues(terminalIn(history.world, name).printed)
    .map(({ stream, text }) => (stream === 'typed' ? '' : text))
    .join('')

test('a watch shows a change from the other terminal, and a share link replays both', () => {
  const session = type(
    ['second', 'kubectl create cm seen --dry-run=client -o yaml > cm.yaml\nkubectl get cm -w\necho queued'],
    ['main', 'kubectl apply -f cm.yaml\necho done'],
  )
  expect(output(session, 'main')).toBe('configmap/seen created\ndone\n')
  expect(output(session, 'second')).toMatch(/^seen +0/m)
  expect(press(session, 'interrupt').waiting).toHaveLength(1)
  expect(press(session, 'interrupt', 'second').waiting).toEqual([])
  const replayed = openShared(sharedFrom(session.history), WORLD, isValidFact)
  expect(replayed !== 'edited' && hashWorld(replayed.world)).toBe(hashWorld(session.history.world))
})

test('files are shared, but variables and the directory are not', () => {
  const session = type(['main', 'A=1; echo x > /tmp/note'], ['second', 'cd /tmp; echo "[$A]" $(cat note) > ~/out'])
  expect(fileIn(session.history.world, 'out')).toBe('[] x\n')
  expect(fileIn(undo(session).history.world, 'out')).toBeUndefined()
  expect(complete(session.history.world, 'cat no', 'second').candidates).toEqual(['note'])
  expect(frameOf(session, initialSentState(0))[0]).toMatchObject({ prompt: '~$ ', second: { prompt: '/tmp$ ' } })
})

test('each terminal has its own session in a container', () => {
  const exec = 'kubectl exec -it web -- sh'
  const session = type(
    ['main', `kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web; ${exec}`],
    ...Array<[TerminalName, string]>(8).fill(['second', 'true']),
    ['second', exec],
    ['main', 'A=one'],
    ['second', 'echo "[$A]"'],
    ['main', 'echo "[$A]"'],
  )
  expect(output(session, 'main')).toContain('[one]')
  expect(output(session, 'second')).toContain('[]')
})

test('an open editor is not replaced by that of the other terminal', () => {
  const first = type(['second', 'vi b'])
  const [, sent] = frameOf(first, initialSentState(0))
  const both = enter(first, ['vi a'])
  expect(frameOf(both, sent)[0]).toMatchObject({ editing: '/home/learner/b', editingIn: 'second' })
  expect(frameOf(press(both, 'endOfInput', 'second'), sent)[0].editingIn).toBe('main')
})
