/**
 * Stores a value in the cache, with the questions that it depends on. One entry lists the questions, and the key of the value has all
 * their answers. No answer is stored, not even as a digest: that of a small file would let its secret be guessed without the rest of
 * the input.
 */
import { type FileTree, isFile } from '../model/files/file-tree.ts'
import type { QueryInputs, Question, Read, ResultCache } from '../model/files/query-store.ts'
import type { Secrets } from '../model/objects/secrets.ts'
import { askAgain, comparableAnswer } from './reads.ts'
import { withoutContents } from './recording.ts'
import { mayRevealSecret } from './secret-questions.ts'

/** A stored question may name a file that has become too large for the checker to read. */
const MAX_REREAD_BYTES = 64 * 1024 * 1024

const canReread = (files: FileTree, path: string): boolean =>
  isFile(files, path) && files.stat(path)!.size <= MAX_REREAD_BYTES

/** The value may turn out to be stale, so a file does not count as used because it is read here. */
function currentAnswer(inputs: QueryInputs, question: Question): unknown {
  if (question.method !== 'read') return askAgain(inputs, question)
  const path = String(question.parameters[0])
  try {
    if (!canReread(inputs[question.input] as FileTree, path)) return undefined
  } catch {
    return undefined
  }
  return askAgain(inputs, { ...question, parameters: [path, 'scan'] })
}

function answerText(cache: ResultCache, read: Read): string {
  const comparable = comparableAnswer(read, withoutContents(cache, read.answer))
  if (comparable === undefined) return '-'
  return typeof comparable === 'string' ? JSON.stringify(comparable) : cache.digestOf(comparable)
}

/** The questions as they are stored. A large repository has tens of thousands, so each is a short list. */
type PackedQuestion = readonly [input: string, method: string, ...parameters: readonly unknown[]]

const pack = (questions: readonly Question[]): string =>
  JSON.stringify(questions.map(({ input, method, parameters }): PackedQuestion => [input, method, ...parameters]))

const unpack = (packed: string): readonly Question[] =>
  (JSON.parse(packed) as readonly PackedQuestion[]).map((one) => ({
    input: one[0],
    method: one[1],
    parameters: one.slice(2),
  }))

const keyOfValue = (cache: ResultCache, key: string, packed: string, reads: readonly Read[]): string =>
  cache.digestOf([key, packed, ...reads.map((read) => answerText(cache, read))].join('\n'))

export interface StoredValue<Value> {
  readonly value: Value
  /** The same wherever the key and all answers are. */
  readonly id: string
  /** What the value depends on, with today's answers. */
  readonly reads: readonly Read[]
}

/** Undefined unless every question has the answer with which the value was stored. */
export function findStored<Value>(
  cache: ResultCache,
  key: string,
  inputs: QueryInputs,
): StoredValue<Value> | undefined {
  const packed = cache.get(key) as string | undefined
  if (packed === undefined) return undefined
  const reads = unpack(packed).map((question): Read => {
    // The digest of a file takes its place, because the files of a whole run need not fit in memory.
    return { ...question, answer: withoutContents(cache, currentAnswer(inputs, question)) }
  })
  const id = keyOfValue(cache, key, packed, reads)
  const value = cache.get(id) as Value | undefined
  return value === undefined ? undefined : { value, id, reads }
}

export const loadStored = <Value>(cache: ResultCache, key: string, inputs: QueryInputs): Value | undefined =>
  findStored<Value>(cache, key, inputs)?.value

/** Nothing is stored if one of the questions may hold a secret. */
export function saveStored(
  cache: ResultCache,
  key: string,
  reads: readonly Read[],
  value: unknown,
  secrets: Secrets | undefined,
): void {
  if (mayRevealSecret(reads, secrets)) return
  const packed = pack(reads)
  cache.set(keyOfValue(cache, key, packed, reads), value)
  cache.set(key, packed)
}
