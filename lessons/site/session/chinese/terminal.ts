/** Prepares a terminal's output for the Chinese page. The terminal itself keeps the English text. */
import type { PrintedText, Terminal } from '#engine/cluster/terminal/terminal.ts'
import { echoBefore, type Transcript, transcriptOf } from '#engine/cluster/terminal/typed-lines.ts'
import { sortedEntries } from '#engine/std/sorted.ts'
import type { OutputChunk } from '../messages.ts'
import { inChinese } from './output.ts'

function chunksOf({ stream, text: english }: PrintedText, { line, notices }: Transcript): readonly OutputChunk[] {
  const { text, notes } = inChinese({ command: line, text: english, notices, isDiagnostic: stream !== 'stdout' })
  // An unfinished last line may be a prompt, which has to stay last.
  const end = text.lastIndexOf('\n') + 1
  if (notes.length === 0 || end === 0) return [{ stream, text }]
  return [
    { stream, text: text.slice(0, end) },
    { stream: 'note', text: `${notes.join('\n')}\n` },
    { stream, text: text.slice(end) },
  ]
}

const UNKNOWN_LINE: Transcript = { line: '', output: '' }

/** The output from that sequence number on. */
export function chineseChunks(terminal: Terminal, from?: number): readonly OutputChunk[] {
  let transcript: Transcript | undefined
  return sortedEntries(terminal.printed, from).flatMap(([number, piece]) => {
    if (piece.stream === 'typed') {
      transcript = undefined
      return { stream: piece.stream, text: piece.text }
    }
    transcript ??= transcriptOf(terminal, { echo: echoBefore(terminal, number) ?? 0, exitCode: 0 }) ?? UNKNOWN_LINE
    return chunksOf(piece, transcript)
  })
}
