/** Records what is asked of an input, and asks it again. This is the only wrapper that observes the reads of a `FileTree`. */
import { isObject } from '../../std/json-value.ts'
import type { FileInfo, FileTree, ReadPurpose } from '../model/files/file-tree.ts'
import type { QueryInputs, Question, Read, Reads } from '../model/files/query-store.ts'
import { isSameData } from './same-data.ts'

type Method = (...parameters: readonly unknown[]) => unknown

/** The first two read nothing. The last decides whether the input is loaded at all. */
const NOT_QUESTIONS: ReadonlySet<string> = new Set(['normalize', 'reject', 'touchesNoInput'])

/** The answer of a question that throws. */
interface Failure {
  readonly throws: string
}

const failureOf = (error: unknown): Failure => ({ throws: String(error) })

export const isFailure = (answer: unknown): boolean => isObject(answer) && 'throws' in answer

/** Leaves out the index and the list that `paths.map(files.realPath)` passes, and an absent last parameter. */
function withoutExtraParameters(given: readonly unknown[]): readonly unknown[] {
  const [item, index, list] = given
  if (typeof index === 'number' && Array.isArray(list) && list[index] === item) return [item]
  return given.at(-1) === undefined ? given.slice(0, -1) : given
}

/** Wraps the functions of an input, or only `methods`. Each call goes to the object that `current` then returns. */
export function observed<Input extends object>(
  input: string,
  current: () => Input,
  onRead: (read: Read) => void,
  methods: readonly string[] = Object.keys(current()),
): Input {
  const wrapper = { ...current() } as Record<string, unknown>
  for (const method of methods.filter((name) => typeof wrapper[name] === 'function')) {
    const call: Method = (...parameters) => (Reflect.get(current(), method) as Method)(...parameters)
    const observe: Method = (...given) => {
      const parameters = withoutExtraParameters(given)
      let answer: unknown
      try {
        answer = call(...parameters)
      } catch (error) {
        onRead({ input, method, parameters, answer: failureOf(error) })
        throw error
      }
      onRead({ input, method, parameters, answer })
      return answer
    }
    wrapper[method] = NOT_QUESTIONS.has(method) ? call : observe
  }
  // A read through this tree would not be observed.
  if (methods.length > 1 && wrapper.unrecorded) wrapper.unrecorded = undefined
  return wrapper as Input
}

export function observedInputs<Inputs extends QueryInputs>(
  current: () => Inputs,
  onRead: (read: Read) => void,
): Inputs {
  const wrappers = Object.entries(current()).map(([name, input]) => [
    name,
    input && observed(name, () => current()[name]!, onRead),
  ])
  return Object.fromEntries(wrappers)
}

export interface FileRead {
  readonly path: string
  readonly bytes: Uint8Array
  readonly purpose: ReadPurpose | undefined
}

/** Tells `listener` of each file that is read successfully. */
export function withReadListener(files: FileTree, listener: (read: FileRead) => void): FileTree {
  const onRead = ({ parameters: [path, purpose], answer }: Read): void => {
    if (answer instanceof Uint8Array) listener({ path, purpose, bytes: answer } as FileRead)
  }
  return observed('files', () => files, onRead, ['read'])
}

export const newReads = (): Reads => ({ list: [], index: new Map() })

const tableAt = <Value>(tables: Map<string, Map<string, Value>>, name: string): Map<string, Value> =>
  tables.get(name) ?? tables.set(name, new Map()).get(name)!

/** Returns the first read that had this question. */
export function addRead({ list, index }: Reads, read: Read): Read {
  const { input, method, parameters } = read
  const [first, second] = parameters
  // Most questions have one path, and perhaps a purpose. No path starts with a null character.
  const isSimple =
    typeof first === 'string' && (parameters.length === 1 || (parameters.length === 2 && second === 'scan'))
  const key = isSimple ? first : `\0${JSON.stringify(parameters)}`
  const table = tableAt(tableAt(index, input), isSimple && second === 'scan' ? `scan ${method}` : method)
  const earlier = table.get(key)
  if (earlier) return earlier
  table.set(key, read)
  list.push(read)
  return read
}

export function askAgain(inputs: QueryInputs, { input, method, parameters }: Question): unknown {
  try {
    return (Reflect.get(inputs[input]!, method) as Method)(...parameters)
  } catch (error) {
    return failureOf(error)
  }
}

/** An input that repeats the answers which it gave in `reads`, although it may have changed since. It passes other questions on. */
export function withEarlierAnswers<Input extends object>(name: string, input: Input, reads: readonly Read[]): Input {
  const earlier = reads.filter((read) => read.input === name)
  const methods = Object.entries(input).map(([method, call]: [string, Method]) => {
    const repeat: Method = (...given) => {
      const parameters = withoutExtraParameters(given)
      const read = earlier.find((one) => one.method === method && isSameData(one.parameters, parameters))
      return read ? read.answer : call(...parameters)
    }
    return [method, repeat]
  })
  return Object.fromEntries(methods)
}

/** The order of a listing and the size of a folder differ between checkouts, and no result depends on them. */
export function comparableAnswer({ method }: Question, answer: unknown): unknown {
  if (method === 'list' && Array.isArray(answer)) return answer.toSorted()
  if (method !== 'stat' || answer === undefined || isFailure(answer)) return answer
  const { isFolder, isSpecial, size } = answer as FileInfo
  return isFolder ? 'folder' : `${isSpecial ? 'special file' : 'file'} ${size}`
}

export const isSameAnswer = (read: Read, answer: unknown): boolean =>
  read.answer === answer || isSameData(comparableAnswer(read, read.answer), comparableAnswer(read, answer))

/** It stops at the first difference, so it asks nothing that computing the query again would not ask. */
export function haveSameAnswers(reads: Reads, inputs: QueryInputs): boolean {
  return reads.list.every((read) => isSameAnswer(read, askAgain(inputs, read)))
}
