/** Reads files of traces for `kubefold risks --traces`: OTLP JSON, and the JSON exports of Jaeger and Tempo. */
import { createReadStream } from 'node:fs'
import type { TraceSummary } from '../../../engine/check/model/risks/traces.ts'
import { enforce, isLimitError, limitMessage } from '../../../engine/std/budget.ts'
import type { Millis } from '../../../engine/std/time.ts'
import { InconclusiveError, UsageError } from '../../arguments/command.ts'
import { causeOfReadError } from '../../disk/text-file.ts'
import { outOfTimeError } from '../deadline.ts'
import { removeSidecarCopies } from './sidecars.ts'
import { type Span, TraceError } from './span.ts'
import { countSpans, SPANS } from './span-limit.ts'
import { spanParser } from './span-parser.ts'
import { summarize } from './summarize.ts'

const FEWER = 'Give fewer traces: those of a few minutes are enough.'

const FORMATS = "Give the output of the OpenTelemetry Collector's file exporter, or a JSON export of Jaeger or Tempo."

/** The first bytes tell the encoding. Windows PowerShell writes UTF-16. */
function decoderFor(head: Buffer): TextDecoder {
  const start = head.toString('hex', 0, 4)
  if (start.startsWith('1f8b') || start === '28b52ffd')
    throw new TraceError('the file is compressed. Decompress it first.')
  if (start.startsWith('00'))
    throw new TraceError('the file is binary. In the file exporter, set "format: json" and remove "compression".')
  return new TextDecoder(start.startsWith('fffe') ? 'utf-16le' : start.startsWith('feff') ? 'utf-16be' : 'utf-8')
}

/** The parser's own messages are not used, because they quote the file. */
function problemOf(error: unknown, isAtEnd: boolean): string {
  if (error instanceof TraceError) return error.message
  if (isLimitError(error)) return `${error.message}. ${FEWER}`
  return isAtEnd
    ? 'the file ends in the middle of a JSON document. If it was copied while it was being written, remove its last line.'
    : `this is not valid JSON, or the line before it is incomplete. ${FORMATS}`
}

async function readSpans(path: string, deadline: Millis, onSpan: (span: Span) => void): Promise<void> {
  const parser = spanParser(onSpan)
  let decoder: TextDecoder | undefined
  let line = 1
  let nextLine = 1
  let isAtEnd = false
  try {
    for await (const chunk of createReadStream(path)) {
      if (performance.now() > deadline) throw outOfTimeError(`${path} was being read`)
      decoder ??= decoderFor(chunk)
      for (const [piece] of decoder.decode(chunk, { stream: true }).matchAll(/[^\n]*\n|[^\n]+/g)) {
        line = nextLine
        parser.write(piece)
        if (piece.endsWith('\n')) nextLine++
      }
    }
    isAtEnd = true
    parser.end()
  } catch (error) {
    if (error instanceof InconclusiveError) throw error
    if (error instanceof Error && 'syscall' in error)
      throw new UsageError(`cannot read ${path}: ${causeOfReadError(error)}`)
    throw new UsageError(`${path}:${line}: ${problemOf(error, isAtEnd)}`)
  }
}

async function requireFewSpans(paths: readonly string[]): Promise<void> {
  let allowed = SPANS.max
  for (const path of paths) {
    // `readSpans` explains why a file cannot be read.
    allowed -= await countSpans(path, allowed).catch(() => 0)
    if (allowed < 0) throw new UsageError(`${path}: ${limitMessage(SPANS)}. ${FEWER}`)
  }
}

/**
 * A span that is in several files counts once. The file exporter of the OpenTelemetry Collector must write JSON without
 * compression.
 */
export async function readTraces(paths: readonly string[], deadline: Millis = Infinity): Promise<TraceSummary> {
  await requireFewSpans(paths)
  const spans = new Map<string, Span>()
  for (const path of paths) {
    let hasSpans = false
    await readSpans(path, deadline, (span) => {
      hasSpans = true
      enforce(SPANS, spans.set(span.key, span).size)
    })
    if (!hasSpans) throw new UsageError(`${path}: the file has no spans. ${FORMATS}`)
  }
  removeSidecarCopies(spans)
  return summarize(spans)
}
