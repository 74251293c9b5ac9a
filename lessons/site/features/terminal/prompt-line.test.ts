import type { Terminal } from '@xterm/xterm'
import { expect, test } from 'vitest'
import { newPromptLine, print, setPrompt, type TerminalHost } from './prompt-line.ts'

function writtenFor(texts: readonly string[]): string {
  const written: string[] = []
  const terminal = { cols: 80, rows: 24, write: (text: string) => written.push(text) }
  const promptLine = newPromptLine(terminal as unknown as Terminal, { history: [] } as unknown as TerminalHost)
  for (const text of texts) print(promptLine, [{ stream: 'stdout', text }], false)
  return written.join('')
}

test('the cost of output without line breaks does not grow with its length', () => {
  expect(writtenFor(Array(1000).fill('OK!'.repeat(10))).length).toBeLessThan(1000 * 150)
})

test.each(['\n', '/ # '])('a long token that is followed by %j stays in one line', (after) => {
  const token = 'x'.repeat(900)
  expect(writtenFor([token, after]).split(token)).toHaveLength(3)
})

test('no write shows a prompt below the output of a command that still runs', () => {
  const written: string[] = []
  const terminal = { cols: 80, rows: 24, write: (text: string) => written.push(text) }
  const promptLine = newPromptLine(terminal as unknown as Terminal, { history: [] } as unknown as TerminalHost)
  setPrompt(promptLine, '~$ ')
  written.length = 0
  print(promptLine, [{ stream: 'stdout', text: 'service/web selector updated\n' }], false, '')
  setPrompt(promptLine, '')
  expect(written).toHaveLength(1)
  expect(written[0]).toContain('selector updated')
  expect(written[0]).not.toContain('~$')
})
