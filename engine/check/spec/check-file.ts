/**
 * A check as people write it: which manifests, what is done and what may go wrong, and what must be true all the while. It is read strictly:
 * whatever is not understood is a problem with a place.
 */
import { DEFAULT_PRESET, PRESETS } from '../../cluster/presets/named.ts'
import { parseDuration } from '../../std/duration.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import { isList, isMap, type Tree, type TreeMap } from '../../std/tree.ts'
import { type Choice, choiceProblem } from '../lints/lints.ts'
import { type Condition, readCondition } from './expression.ts'
import { FAULT_KINDS, type Fault, type FaultKind, isFaultKind } from './faults.ts'

export const CHECK_VERSION = 'kubefold/v1'

export const isCheck = ({ apiVersion, kind }: TreeMap): boolean =>
  kind === 'Check' && String(apiVersion).startsWith('kubefold')

/** Something that is done so long after what was done before it; the first, after everything was ready. */
export type Step = { readonly after: Millis } & ({ readonly run: string } | Fault)

export interface FaultWish {
  readonly kinds: readonly FaultKind[]
  /** How many in one run. */
  readonly most: number
  /** How long at least between the end of one and the beginning of the next. */
  readonly apart: Millis
  /** How long the longest lasts. */
  readonly longest: Millis
}

interface Sentence {
  /** The expression or expressions, as they were written. */
  readonly says: string
  readonly because?: string
  /** Where it stands in the file. */
  readonly path: readonly string[]
}

export type Expectation = Sentence &
  (
    | { readonly is: 'always' | 'never' | 'sometimes'; readonly condition: Condition }
    /** After everything that was done and went wrong; and then it holds for so long. */
    | { readonly is: 'eventually'; readonly condition: Condition; readonly within: Millis; readonly lasting: Millis }
    | { readonly is: 'when'; readonly condition: Condition; readonly then: Condition; readonly within: Millis }
  )

export interface CheckFile {
  readonly name: string
  readonly preset: string
  readonly addOns: readonly string[]
  /** Paths beside the file; without any, the other documents of the same file are meant. */
  readonly manifests: readonly string[]
  readonly steps: readonly Step[]
  readonly faults: FaultWish | undefined
  readonly expect: readonly Expectation[]
  /** Lints and groups of them that are switched on or off for its manifests. */
  readonly lints: Choice
  readonly runs: number
  /** How long things may go wrong, from when everything was ready. */
  readonly lasts: Millis
}

export interface FileProblem {
  readonly path: readonly string[]
  readonly says: string
}

// ---- fields ----

/** Notes what is wrong and goes on with something harmless, so that all problems are told at once. */
interface Reader {
  readonly problems: FileProblem[]
}

type Path = readonly string[]

function wrong<T>({ problems }: Reader, path: Path, says: string, instead: T): T {
  problems.push({ path, says })
  return instead
}

const listed = (names: readonly string[]): string => names.join(', ')

function mapAt(reader: Reader, value: Tree | undefined, path: Path, fields: readonly string[]): TreeMap {
  if (value === undefined) return {}
  if (!isMap(value)) return wrong(reader, path, `this is a map with ${listed(fields)}`, {})
  for (const name of Object.keys(value))
    if (!fields.includes(name))
      wrong(reader, [...path, name], `there is no field "${name}" here; there are ${listed(fields)}`, undefined)
  return value
}

function listAt<T>(
  reader: Reader,
  value: Tree | undefined,
  path: Path,
  read: (item: Tree, path: Path) => T,
): readonly T[] {
  if (value === undefined) return []
  if (!isList(value)) return wrong(reader, path, 'this is a list', [])
  return value.map((item, index) => read(item, [...path, String(index)]))
}

const textAt =
  (reader: Reader) =>
  (value: Tree | undefined, path: Path): string =>
    typeof value === 'string' && value.trim() !== '' ? value : wrong(reader, path, 'this is a text', '')

function timeAt(reader: Reader, value: Tree | undefined, path: Path, usual: Millis): Millis {
  if (value === undefined) return usual
  const time = value === 0 ? 0 : parseDuration(String(value))
  return typeof time === 'number' && time >= 0 ? time : wrong(reader, path, 'this is a time, like 90s or 5m', usual)
}

function countAt(reader: Reader, value: Tree | undefined, path: Path, usual: number, most: number): number {
  if (value === undefined) return usual
  if (typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= most) return value
  return wrong(reader, path, `this is a whole number from 1 to ${most}`, usual)
}

const faultAt =
  (reader: Reader) =>
  (value: Tree | undefined, path: Path): FaultKind =>
    isFaultKind(value) ? value : wrong(reader, path, `this is one of ${listed(FAULT_KINDS)}`, FAULT_KINDS[0]!)

function conditionAt(reader: Reader, value: Tree | undefined, path: Path): Condition {
  const read = typeof value === 'string' ? readCondition(value) : 'this is an expression in CEL, in quotes'
  return typeof read === 'string' ? wrong(reader, path, read, NEVER) : read
}

/** Stands for one that could not be read: nobody will ask it. */
const NEVER: Condition = { text: 'false', holds: () => false, mistake: () => undefined, whyNot: () => '' }

// ---- parts ----

function stepAt(reader: Reader, value: Tree, path: Path): Step {
  const fields = mapAt(reader, value, path, ['after', 'run', 'fault', 'on', 'lasts'])
  const after = timeAt(reader, fields.after, [...path, 'after'], seconds(10))
  if (fields.run !== undefined) return { after, run: textAt(reader)(fields.run, [...path, 'run']) }
  if (fields.fault === undefined)
    return wrong(reader, path, 'a step has run: a command line, or fault:', { after, run: '' })
  return {
    after,
    fault: faultAt(reader)(fields.fault, [...path, 'fault']),
    on: textAt(reader)(fields.on, [...path, 'on']),
    lasts: timeAt(reader, fields.lasts, [...path, 'lasts'], seconds(30)),
  }
}

const MOST_FAULTS = 10

function faultsAt(reader: Reader, value: Tree | undefined, path: Path): FaultWish | undefined {
  if (value === undefined) return undefined
  const { kinds, most, apart, longest } = mapAt(reader, value, path, ['kinds', 'most', 'apart', 'longest'])
  const named = listAt(reader, kinds, [...path, 'kinds'], faultAt(reader))
  return {
    kinds: named.length > 0 ? named : FAULT_KINDS,
    most: countAt(reader, most, [...path, 'most'], 1, MOST_FAULTS),
    apart: timeAt(reader, apart, [...path, 'apart'], minutes(1)),
    longest: timeAt(reader, longest, [...path, 'longest'], minutes(2)),
  }
}

const SENTENCES = ['always', 'never', 'sometimes', 'eventually', 'when'] as const

const OF_SENTENCES = ['because', 'then', 'within', 'lasting']

function expectationAt(reader: Reader, value: Tree, path: Path): Expectation {
  const fields = mapAt(reader, value, path, [...SENTENCES, ...OF_SENTENCES])
  const is = SENTENCES.filter((name) => name in fields)
  const [first = 'always'] = is
  if (is.length !== 1) wrong(reader, path, `an expectation has exactly one of ${listed(SENTENCES)}`, undefined)
  const condition = conditionAt(reader, fields[first], [...path, first])
  const because = fields.because === undefined ? {} : { because: textAt(reader)(fields.because, [...path, 'because']) }
  const sentence = { condition, path: [...path, first], ...because }
  const within = timeAt(reader, fields.within, [...path, 'within'], minutes(5))
  if (first === 'when') {
    const then = conditionAt(reader, fields.then, [...path, 'then'])
    return { is: first, ...sentence, then, within, says: `when ${condition.text}, then ${then.text}` }
  }
  const says = `${first} ${condition.text}`
  if (first !== 'eventually') return { is: first, ...sentence, says }
  return { is: first, ...sentence, says, within, lasting: timeAt(reader, fields.lasting, [...path, 'lasting'], 0) }
}

function lintsAt(reader: Reader, value: Tree | undefined, path: Path): Choice {
  if (value === undefined) return {}
  if (!isMap(value)) return wrong(reader, path, 'this is a map with names of lints, each on or off', {})
  return Object.fromEntries(
    Object.entries(value).map(([name, said]) => {
      const problem = choiceProblem(name) ?? (typeof said === 'boolean' ? undefined : 'this is on or off')
      return [name, problem ? wrong(reader, [...path, name], problem, false) : said === true]
    }),
  )
}

function presetAt(reader: Reader, value: Tree | undefined, path: Path): string {
  if (value === undefined) return DEFAULT_PRESET
  if (typeof value === 'string' && Object.hasOwn(PRESETS, value)) return value
  return wrong(reader, path, `this is one of ${listed(Object.keys(PRESETS))}`, DEFAULT_PRESET)
}

const FIELDS = ['cluster', 'addOns', 'manifests', 'steps', 'faults', 'expect', 'lints', 'runs', 'lasts']

export const MAX_RUNS = 100_000

/** Time for what the last step sets going. */
const AFTERWARDS: Millis = minutes(2)

function specAt(reader: Reader, value: Tree | undefined): Omit<CheckFile, 'name'> {
  const at = (...path: readonly string[]): Path => ['spec', ...path]
  const fields = mapAt(reader, value, at(), FIELDS)
  const steps = listAt(reader, fields.steps, at('steps'), (item, path) => stepAt(reader, item, path))
  const expect = listAt(reader, fields.expect, at('expect'), (item, path) => expectationAt(reader, item, path))
  if (expect.length === 0)
    wrong(reader, at(), 'nothing is expected, so nothing would be checked: expect is empty', undefined)
  const stepsTake = steps.reduce((sum, { after }) => sum + after, 0)
  return {
    preset: presetAt(reader, fields.cluster, at('cluster')),
    addOns: listAt(reader, fields.addOns, at('addOns'), textAt(reader)),
    manifests: listAt(reader, fields.manifests, at('manifests'), textAt(reader)),
    steps,
    faults: faultsAt(reader, fields.faults, at('faults')),
    expect,
    lints: lintsAt(reader, fields.lints, at('lints')),
    runs: countAt(reader, fields.runs, at('runs'), 50, MAX_RUNS),
    lasts: timeAt(reader, fields.lasts, at('lasts'), stepsTake + AFTERWARDS),
  }
}

/** Reads `kind: Check`, or says all that is wrong with it. */
export function readCheckFile(tree: TreeMap): CheckFile | readonly FileProblem[] {
  const reader: Reader = { problems: [] }
  const { apiVersion, metadata, spec } = mapAt(reader, tree, [], ['apiVersion', 'kind', 'metadata', 'spec'])
  if (apiVersion !== CHECK_VERSION) wrong(reader, ['apiVersion'], `checks are written for ${CHECK_VERSION}`, undefined)
  const name = textAt(reader)(mapAt(reader, metadata, ['metadata'], ['name']).name, ['metadata', 'name'])
  const read = { name, ...specAt(reader, spec) }
  return reader.problems.length > 0 ? reader.problems : read
}
