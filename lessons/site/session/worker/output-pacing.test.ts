import { expect, test } from 'vitest'
import type { TerminalFrame } from '../messages.ts'
import { outputPacer } from './output-pacing.ts'

const printing = (text: string, replacesOutput = false): TerminalFrame => ({
  prompt: '',
  busy: true,
  printed: { replacesOutput, pieces: [{ stream: 'stdout', text }] },
})

const LINES = Array.from({ length: 52 }, (_none, index) => `${index}\n`)

function writesOf(last: TerminalFrame, isPaused: boolean): readonly string[] {
  const pace = outputPacer()
  const frames = [...LINES.map((line) => pace(printing(line), false)), pace(last, isPaused)]
  return frames.flatMap(({ printed }) => printed?.pieces.map(({ text }) => text).join('') ?? [])
}

test.each([
  ['falls silent', { prompt: '', busy: true }, false],
  ['ends', { ...printing(''), busy: false }, false],
  ['is paused', printing(''), true],
])('a stream that %s arrives whole, in fewer writes', (_title, last, isPaused) => {
  const writes = writesOf(last, isPaused)
  expect(writes.join('')).toBe(LINES.join(''))
  expect(writes).toHaveLength(19)
})

test('an undo discards the output that was held back', () => {
  expect(writesOf(printing('earlier', true), false).at(-1)).toBe('earlier')
})
