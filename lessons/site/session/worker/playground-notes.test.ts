import { expect, test } from 'vitest'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import type { Frame, TerminalFrame, TerminalName } from '../messages.ts'
import { frameOf, initialSentState } from './frames.ts'
import { noteAdder } from './playground-notes.ts'
import { advance, beginSession, enter, type Session, seek, undo } from './session.ts'
import '#engine/parts/index.ts'
import './lazy/chinese.ts'

type Step = (session: Session) => Session

const WORLD = presetWorld('one-node', 1)!

const typing =
  (text: string, name: TerminalName = 'main'): Step =>
  (session) =>
    advance(enter(session, text.split('\n'), name), session.history.world.now + 5000, () => false)

function framesOf(...steps: readonly Step[]): readonly Frame[] {
  const addNotes = noteAdder(WORLD)
  let session = beginSession('one-node', 1, WORLD)
  let sent = initialSentState(0)
  return steps.map((step) => {
    session = step(session)
    const [frame, after] = frameOf(session, sent, false)
    sent = after
    return addNotes(frame, session)
  })
}

const notesIn = ({ printed }: TerminalFrame): string =>
  printed?.pieces.find(({ stream }) => stream === 'note')?.text ?? ''

test('each of several pasted commands gets its note, in its own terminal', () => {
  const [frame] = framesOf(typing('popeye\nkubectl krew list\necho done', 'second'))
  expect(notesIn(frame!.second)).toMatch(/^Note: .*popeye.*\nNote: .*plugins.*\n$/)
  expect(notesIn(frame!)).toBe('')
})

test('a note comes again after an undo, but not while the past is viewed', () => {
  const create = typing('kubectl create service loadbalancer web --tcp=80')
  const frames = framesOf(create, typing('true'), undo, undo, create, (session) => seek(session, WORLD.now + 4000))
  expect(frames.map((frame) => notesIn(frame) !== '')).toEqual([true, false, false, false, true, false])
})

test('the prompt of a nested shell follows the note', () => {
  const [, frame] = framesOf(typing('ssh node-1'), typing('systemctl stop firewalld'))
  expect(notesIn(frame!)).toMatch(/^\nNote: /)
  expect(frame!.printed?.pieces.at(-1)?.text).toMatch(/@node-1:.* $/)
})

const inChinese: Step = (session) => ({ ...session, helpSettings: { language: 'zh-cn' } })

test.each([
  ['popeye', /^bash: popeye: command not found\n说明：kubefold 没有模拟名为 "popeye" 的程序/m],
  ['git status', /git: kubefold 没有模拟这个程序/],
  ['git status', /^要使用仓库中的文件/m],
  ['minikube start', /^集群已在运行/m],
  ['hexdump hello.yaml 2>/dev/null', /^hexdump: kubefold 只支持 `hexdump -C`$/m],
  ['poweroff node-1', /^node-1 已关机$/m],
  ['poweroff node-1 > said\ncat said', /^node-1 powered off$/m],
  ['help --all', /^~\$ help --all\n(?:\S+ +\p{sc=Han}.*\n)+$/u],
])('the Chinese page explains "%s" in Chinese', (line, expected) => {
  const { printed } = framesOf(inChinese, typing(line))[1]!
  expect(printed!.pieces.map(({ text }) => text).join('')).toMatch(expected)
})

test('text that only looks like a notice gets no note', () => {
  expect(notesIn(framesOf(inChinese, typing('echo git: kubefold does not model this program'))[1]!)).toBe('')
})

test.each([
  ['runs', true, { speed: 1 }],
  ['is paused', false, { speed: 0 }],
  ['shows the past', false, { speed: 1, isViewingPast: true }],
])('if the cluster %s, a stream of output is held back: %s', (_, isHeld, time) => {
  const addNotes = noteAdder(WORLD)
  const session = beginSession('one-node', 1, WORLD)
  const frame = { ...time, busy: true, printed: { pieces: [{ stream: 'stdout', text: 'a' }] }, second: {} }
  expect(Array.from({ length: 11 }, () => addNotes(frame, session)).some(({ printed }) => !printed)).toBe(isHeld)
})

test('a Chinese note follows the whole lines of an output, and never splits an unfinished one', () => {
  const chinese = (session: Session) => ({ ...session, helpSettings: { language: 'zh-cn' } })
  const printing = (format) => typing(`printf '%s: redirected to a${format}' 301`)
  const [, whole, unfinished] = framesOf(chinese, printing('\\nrest'), printing(''))
  expect(whole.printed.pieces.slice(1, 4).map(({ text }) => text)).toEqual([
    '301: redirected to a\n',
    '译文：已重定向到 a\n',
    'rest',
  ])
  expect(notesIn(unfinished)).toBe('')
})
