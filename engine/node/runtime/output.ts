/**
 * The output of a process, which for a container's main process is its log. The log is rotated at 10 MiB, and only the
 * current file can be read, as with `kubectl logs`.
 *
 * Upstream: pkg/kubelet/logs/container_log_manager.go
 * Left out: the rotated files on the node, and the settings `containerLogMaxSize` and `containerLogMaxFiles`.
 */
import type { Limit } from '../../std/budget.ts'
import { memoize } from '../../std/cache.ts'
import { type Millis, seconds } from '../../std/time.ts'

type Stream = 'stdout' | 'stderr'

export interface OutputPiece {
  readonly at: Millis
  readonly stream: Stream
  readonly text: string
}

/** Consecutive chunks, packed to save memory. */
export interface OutputBlock {
  readonly text: string
  readonly times: readonly Millis[]
  /** The length of each chunk, negative for stderr. */
  readonly lengths: readonly number[]
}

export interface Output {
  /** The latest chunks, oldest first. */
  readonly pieces: readonly OutputPiece[]
  /** The chunks before those, and the size that they have in the log file. */
  readonly earlier?: { readonly blocks: readonly OutputBlock[]; readonly size: number }
  /** The number of characters ever written. */
  readonly length: number
}

export const NO_OUTPUT: Output = { pieces: [], length: 0 }

export const LOG_SIZE: Limit = { what: 'bytes in a container log before the kubelet rotates it', max: 10_485_760 }

/** How often the kubelet checks the size of logs. */
const MONITOR_INTERVAL = seconds(10)

/** The timestamp, stream and tag that precede each line in a log file. */
const LINE_PREFIX_SIZE = 40

const BLOCK_PIECES = 128

function sizeInFile({ text }: OutputPiece): number {
  let lines = 0
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) lines++
  return text.length + Math.max(1, lines) * LINE_PREFIX_SIZE
}

export const fileSize = ({ pieces, earlier }: Output): number =>
  pieces.reduce((size, piece) => size + sizeInFile(piece), earlier?.size ?? 0)

/** Whether the kubelet has found the file too large since the last write. */
function isRotated(output: Output, now: Millis): boolean {
  const last = output.pieces.at(-1)
  const wasChecked = last !== undefined && Math.floor(last.at / MONITOR_INTERVAL) < Math.floor(now / MONITOR_INTERVAL)
  return wasChecked && fileSize(output) >= LOG_SIZE.max
}

const pack = (pieces: readonly OutputPiece[]): OutputBlock => ({
  text: pieces.map(({ text }) => text).join(''),
  times: pieces.map(({ at }) => at),
  lengths: pieces.map(({ stream, text }) => (stream === 'stderr' ? -text.length : text.length)),
})

export function unpack({ text, times, lengths }: OutputBlock): readonly OutputPiece[] {
  let end = 0
  return lengths.map((length, index) => {
    const start = end
    end += Math.abs(length)
    return { at: times[index]!, stream: length < 0 ? 'stderr' : 'stdout', text: text.slice(start, end) }
  })
}

export function appendOutput(output: Output, at: Millis, stream: Stream, text: string | undefined): Output {
  if (!text) return output
  const { pieces, earlier } = output
  const piece = { at, stream, text }
  const length = output.length + text.length
  if (isRotated(output, at)) return { pieces: [piece], length }
  if (pieces.length < BLOCK_PIECES) return { ...output, pieces: [...pieces, piece], length }
  const blocks = [...(earlier?.blocks ?? []), pack(pieces)]
  return { pieces: [piece], length, earlier: { blocks, size: fileSize(output) } }
}

export const allPieces = ({ pieces, earlier }: Output): readonly OutputPiece[] =>
  earlier ? [...earlier.blocks.flatMap(unpack), ...pieces] : pieces

/** Sets the timestamp of every chunk. */
export const withTime = (output: Output, at: Millis): Output =>
  output.pieces.length === 0
    ? NO_OUTPUT
    : { pieces: allPieces(output).map((piece) => ({ ...piece, at })), length: output.length }

function textOf(pieces: readonly OutputPiece[], stream?: Stream): string {
  let text = ''
  for (const piece of pieces) if (!stream || piece.stream === stream) text += piece.text
  return text
}

/** Makes a reader that formats each block once, because clients that follow the output read all of it at every poll. */
export function outputReader(format: (pieces: readonly OutputPiece[]) => string): (output: Output) => string {
  const ofBlock = memoize((block: OutputBlock) => format(unpack(block)))
  const ofBlocks = memoize((blocks: readonly OutputBlock[]) => blocks.map((block) => ofBlock(block)).join(''))
  return ({ pieces, earlier }) => (earlier ? ofBlocks(earlier.blocks) : '') + format(pieces)
}

const READERS = {
  both: outputReader((pieces) => textOf(pieces)),
  stdout: outputReader((pieces) => textOf(pieces, 'stdout')),
  stderr: outputReader((pieces) => textOf(pieces, 'stderr')),
}

export const outputText = (output: Output, stream?: Stream): string => READERS[stream ?? 'both'](output)
