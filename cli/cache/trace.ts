/**
 * Records what a check asks of its input: contents, listings, absent paths, links and remote sources, in both revisions. A query is one
 * call of a function of the input. The checker is deterministic, so if all queries get the same answers again, its result is the same.
 */
import type { Base } from '../../engine/check/model/base.ts'
import { type FileInfo, type FileTree, isFile } from '../../engine/check/model/file-tree.ts'
import { fingerprint } from './fingerprint.ts'

export interface TracedInput {
  readonly files: FileTree
  readonly base?: Base | undefined
}

/** The fingerprint of each answer, in the order of the first calls. A query reads like `files.stat["web.yaml"]`. */
export type Answers = Map<string, string>

export interface Trace {
  /** The input, with its calls recorded. */
  readonly input: TracedInput
  readonly answers: Answers
  /** Adds an answer that another thread got. */
  readonly add: (query: string, answer: string) => void
  /** Runs `work`, and also puts its queries into `answers`. */
  readonly collect: <Result>(answers: Answers, work: () => Result) => Result
  /** Repeats a stored query. Undefined if it cannot be repeated. */
  readonly ask: (query: string) => string | undefined
  /** False if a file has changed during the run. */
  readonly isConsistent: () => boolean
}

/** The first two read nothing. The last gets the values of `--set`, and the cache is only used if it returns false. */
const UNTRACED = ['normalize', 'reject', 'touchesNoInput']

/** A stored query may name a file that has become too large for the checker to read. */
const MAX_REREAD_BYTES = 64 * 1024 * 1024

type Method = (...parameters: unknown[]) => unknown

/** Most queries are repeated many times. The contents of files are not kept. */
interface Call {
  readonly query: string
  readonly answer: unknown
  readonly text: string
}

/** The order of a listing and the size of a folder differ between checkouts, and no result depends on them. */
function answerText(method: string, answer: unknown): string {
  if (method === 'list') return JSON.stringify((answer as readonly string[]).toSorted())
  if (method !== 'stat' || !answer) return fingerprint(answer)
  const { isFolder, isSpecial, size } = answer as FileInfo
  return isFolder ? 'folder' : `${isSpecial ? 'special' : 'file'} ${size}`
}

const failureText = (error: unknown): string => `throws ${error}`

const isTraced = (name: string, value: unknown): value is Method =>
  typeof value === 'function' && !UNTRACED.includes(name)

const canReread = (files: FileTree, path: string): boolean =>
  isFile(files, path) && files.stat(path)!.size <= MAX_REREAD_BYTES

/** A path or a remote source. */
export function argumentOf(query: string): unknown {
  const json = query.slice(query.indexOf('[') + 1, -1)
  return json === '' ? undefined : JSON.parse(json)
}

export const isAboutRemoteSource = (query: string): boolean => query.endsWith('}]')

/** The answers of `stat` and `read` for a path that exists. */
const FOUND = /^(?:folder|file|special|bytes)\b/

export function existingPathsIn(answers: Answers): ReadonlySet<string> {
  const paths = new Set<string>()
  for (const [query, answer] of answers) if (FOUND.test(answer)) paths.add(String(argumentOf(query)))
  return paths
}

/** Repeats stored queries without recording them. */
export function queryRepeater({ files, base }: TracedInput): Trace['ask'] {
  const repeaters = new Map<string, (argument: unknown) => string | undefined>()
  function addMethods(label: string, owner: object): void {
    for (const [name, value] of Object.entries(owner)) {
      if (name === 'files') addMethods(`${label}.files`, value)
      if (!isTraced(name, value)) continue
      repeaters.set(`${label}.${name}`, (argument) => {
        if (name === 'read' && !canReread(owner as FileTree, String(argument))) return undefined
        return answerText(name, value(argument))
      })
    }
  }
  addMethods('files', files)
  if (base) addMethods('base', base)
  return (query) => {
    try {
      return repeaters.get(query.slice(0, query.indexOf('[')))?.(argumentOf(query))
    } catch (error) {
      return failureText(error)
    }
  }
}

export function startTrace({ files, base }: TracedInput): Trace {
  const answers: Answers = new Map()
  const collectors = new Set<Answers>()
  const repeat = queryRepeater({ files, base })
  let isConsistent = true

  function add(query: string, answer: string): void {
    if ((answers.get(query) ?? answer) !== answer) isConsistent = false
    answers.set(query, answer)
    for (const collector of collectors) collector.set(query, answer)
  }

  function tracedMethod(label: string, name: string, method: Method): Method {
    const prefix = `${label}.${name}`
    const calls = new Map<unknown, Call>()
    // Each function has at most one parameter, but `map` passes more.
    return (first) => {
      const earlier = calls.get(first)
      const query = earlier?.query ?? `${prefix}[${first === undefined ? '' : JSON.stringify(first)}]`
      try {
        const answer = method(first)
        if (earlier && earlier.answer === answer) {
          for (const collector of collectors) collector.set(query, earlier.text)
          return answer
        }
        const text = answerText(name, answer)
        add(query, text)
        if (typeof first === 'string' && name !== 'read') calls.set(first, { query, answer, text })
        return answer
      } catch (error) {
        add(query, failureText(error))
        throw error
      }
    }
  }

  function tracedObject<Owner extends object>(label: string, owner: Owner): Owner {
    const fields = Object.entries(owner).map(([name, value]) => {
      if (name === 'files') return [name, tracedObject(`${label}.files`, value)]
      return [name, isTraced(name, value) ? tracedMethod(label, name, value) : value]
    })
    return Object.fromEntries(fields)
  }

  return {
    input: { files: tracedObject('files', files), base: base && tracedObject('base', base) },
    answers,
    add,
    isConsistent: () => isConsistent,
    collect(collector, work) {
      collectors.add(collector)
      try {
        return work()
      } finally {
        collectors.delete(collector)
      }
    },
    ask(query) {
      const answer = answers.get(query) ?? repeat(query)
      if (answer !== undefined) add(query, answer)
      return answer
    },
  }
}
