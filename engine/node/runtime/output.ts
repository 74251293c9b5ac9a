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

export interface OutputChunk {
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
  readonly chunks: readonly OutputChunk[]
  /** The chunks before those, and the size that they have in the log file. */
  readonly packed?: { readonly blocks: readonly OutputBlock[]; readonly size: number }
  /** The number of characters ever written. */
  readonly length: number
}

export const NO_OUTPUT: Output = { chunks: [], length: 0 }

export const LOG_SIZE: Limit = { what: 'bytes in a container log before the kubelet rotates it', max: 10_485_760 }

/** How often the kubelet checks the size of logs. */
const MONITOR_INTERVAL = seconds(10)

/** The timestamp, stream and tag that precede each line in a log file. */
const LINE_PREFIX_SIZE = 40

const BLOCK_CHUNKS = 128

function sizeInFile({ text }: OutputChunk): number {
  let lines = 0
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) lines++
  return text.length + Math.max(1, lines) * LINE_PREFIX_SIZE
}

export const fileSize = ({ chunks, packed }: Output): number =>
  chunks.reduce((size, chunk) => size + sizeInFile(chunk), packed?.size ?? 0)

/** Whether the kubelet has found the file too large since the last write. */
function isRotated(output: Output, now: Millis): boolean {
  const last = output.chunks.at(-1)
  const wasChecked = last !== undefined && Math.floor(last.at / MONITOR_INTERVAL) < Math.floor(now / MONITOR_INTERVAL)
  return wasChecked && fileSize(output) >= LOG_SIZE.max
}

const pack = (chunks: readonly OutputChunk[]): OutputBlock => ({
  text: chunks.map(({ text }) => text).join(''),
  times: chunks.map(({ at }) => at),
  lengths: chunks.map(({ stream, text }) => (stream === 'stderr' ? -text.length : text.length)),
})

export function unpack({ text, times, lengths }: OutputBlock): readonly OutputChunk[] {
  let end = 0
  return lengths.map((length, index) => {
    const start = end
    end += Math.abs(length)
    return { at: times[index]!, stream: length < 0 ? 'stderr' : 'stdout', text: text.slice(start, end) }
  })
}

export function appendOutput(output: Output, at: Millis, stream: Stream, text: string | undefined): Output {
  if (!text) return output
  const { chunks, packed } = output
  const chunk = { at, stream, text }
  const length = output.length + text.length
  if (isRotated(output, at)) return { chunks: [chunk], length }
  if (chunks.length < BLOCK_CHUNKS) return { ...output, chunks: [...chunks, chunk], length }
  const blocks = [...(packed?.blocks ?? []), pack(chunks)]
  return { chunks: [chunk], length, packed: { blocks, size: fileSize(output) } }
}

export const allChunks = ({ chunks, packed }: Output): readonly OutputChunk[] =>
  packed ? [...packed.blocks.flatMap(unpack), ...chunks] : chunks

/** Sets the timestamp of every chunk. */
export const withTime = (output: Output, at: Millis): Output =>
  output.chunks.length === 0
    ? NO_OUTPUT
    : { chunks: allChunks(output).map((chunk) => ({ ...chunk, at })), length: output.length }

function textOf(chunks: readonly OutputChunk[], stream?: Stream): string {
  let text = ''
  for (const chunk of chunks) if (!stream || chunk.stream === stream) text += chunk.text
  return text
}

/** Makes a reader that formats each block once, because clients that follow the output read all of it at every poll. */
export function outputReader(format: (chunks: readonly OutputChunk[]) => string): (output: Output) => string {
  const ofBlock = memoize((block: OutputBlock) => format(unpack(block)))
  const ofBlocks = memoize((blocks: readonly OutputBlock[]) => blocks.map((block) => ofBlock(block)).join(''))
  return ({ chunks, packed }) => (packed ? ofBlocks(packed.blocks) : '') + format(chunks)
}

const READERS = {
  both: outputReader((chunks) => textOf(chunks)),
  stdout: outputReader((chunks) => textOf(chunks, 'stdout')),
  stderr: outputReader((chunks) => textOf(chunks, 'stderr')),
}

export const outputText = (output: Output, stream?: Stream): string => READERS[stream ?? 'both'](output)
