/** Calls a user's predicate in one state of the cluster, and says whether that state violated the property, and what it tested. */

import { keyOf } from '../../api/object.ts'
import type { World } from '../../cluster/world.ts'
import type { Reading } from '../../conditions/questions.ts'
import { nameOfObject, type Violation } from '../../search/property.ts'
import { isRecord } from '../../std/json-value.ts'
import { unique } from '../../std/lists.ts'
import { fail } from '../arguments.ts'
import { withoutOtherClusters } from '../other-cluster.ts'
import { unknownInputText } from '../questions.ts'
import type { KubernetesObject } from '../resource-types.ts'
import { sourceOf } from '../stored-objects.ts'
import { whyCannotFail } from './cannot-fail.ts'
import { type AbsenceTests, callText, callTextForAnyObject, markOf, marksOfDoubts } from './coverage.ts'
import { measuredBy } from './measured.ts'
import type { ClusterView } from './types.ts'
import { type Lookup, memoizeByReads, type Reader, readsNodes, startReading } from './view.ts'

type Callback = (...args: readonly unknown[]) => unknown

/** The arguments of a builder, after validation. */
export interface Definition {
  readonly call: string
  readonly description: string
  readonly because: string
  readonly of?: string
  readonly when?: Callback
  /** The option `holds` or `happens`. */
  readonly predicate: Callback
  readonly message?: Callback
  readonly within?: unknown
}

/** With a reader, that records whether the result could have been otherwise. */
function isTrue(predicate: Callback, args: readonly unknown[], reader?: Reader): boolean {
  const result = predicate(...args)
  if (isRecord(result) && typeof result.then === 'function') fail('it returned a Promise, but must be synchronous')
  const doubt = reader && whyCannotFail(predicate, result)
  if (doubt) reader.doubts.set(doubt, false)
  return Boolean(result)
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** Describes a violation. It is called on demand, because `eventually` is false in many states that are never reported. */
export type Describe = () => string

/** As for the condition of a Check, the predicate must have its expected value in every reading. */
function judgeInAllReadings(
  { predicate, message }: Definition,
  expected: boolean,
  reader: Reader,
  args: readonly unknown[],
): Describe | true {
  const isAsExpected = (reading: Reading): boolean => {
    startReading(reader, reading)
    return isTrue(predicate, args, reader) === expected
  }
  const holds = isAsExpected('certain') && (!reader.context.ambiguousIn.has('any-way') || isAsExpected('any-way'))
  const { reading, borrowedPort, failingServer } = reader.context
  const unknown = unknownInputText(reader.context)
  if (unknown) return () => `the property cannot be judged: ${unknown}`
  // These answers are true of the simulation, and only too weak as evidence. A predicate that also reads objects may mean a failing server.
  const asksOnlyForConnections = reader.lookups.every(({ method }) => method === 'reaches' || method === 'answers')
  const weakness = unknownInputText({
    unmodelled: borrowedPort ?? (asksOnlyForConnections ? failingServer : undefined),
  })
  if (holds && weakness) reader.doubts.set(weakness, false)
  if (holds) return true
  const own = message?.(...args)
  if (own) return () => String(own)
  const ways = reader.context.ways.slice(0, 1)
  const verdict = expected ? 'the property does not hold' : 'the forbidden state was reached'
  return () => {
    startReading(reader, reading)
    return [verdict, measuredBy(predicate, args), ...ways.map((way) => way())].filter(Boolean).join(': ')
  }
}

function unlessThrown<Result>(call: () => Result): Result | Describe {
  try {
    return call()
  } catch (error) {
    return () => `the property threw: ${messageOf(error)}`
  }
}

/** Undefined if the precondition is false, and true if the predicate is as expected. An exception is a violation. */
export function judge(
  definition: Definition,
  expected: boolean,
  reader: Reader,
  args: readonly unknown[],
): Describe | true | undefined {
  const { call, when } = definition
  startReading(reader, 'certain')
  return withoutOtherClusters(call, () =>
    unlessThrown(() =>
      when && !isTrue(when, args) ? undefined : judgeInAllReadings(definition, expected, reader, args),
    ),
  )
}

const violationOf = (object: string, describe: Describe): Violation => ({
  object,
  get message() {
    return describe()
  },
})

/** What the predicates are called with, and its name. */
type Subject = readonly [name: string, args: readonly unknown[]]

const subjectsOf = ({ of }: Definition, view: ClusterView): readonly Subject[] =>
  of === undefined
    ? [['the cluster', [view]]]
    : view.list<KubernetesObject>(of).map((object) => [nameOfObject(object.kind, keyOf(object)), [object, view]])

export interface Judgement {
  readonly isExercised: boolean
  readonly violations: readonly Violation[]
  /** What to add to the coverage of the run. */
  readonly marks: readonly string[]
  readonly readsNodes: boolean
}

/** Whether the mere existence of what a call did not find would change the result, as for `list('jobs').length > 0`. */
function testsAbsence({ predicate }: Definition, expected: boolean, view: ClusterView, lookup: Lookup): boolean {
  const opaque = new Proxy({}, { get: (_target, key) => (key === 'then' ? undefined : fail('a field was read')) })
  const original = view[lookup.method as 'get' | 'list'] as Callback
  const found = lookup.method === 'list' ? [opaque] : opaque
  const replaced: Callback = (...args) =>
    callText({ ...lookup, args }) === callText(lookup) ? found : original(...args)
  return unlessThrown(() => isTrue(predicate, [{ ...view, [lookup.method]: replaced }])) === !expected
}

export function judgeState(definition: Definition, expected: boolean): ((world: World) => Judgement) & AbsenceTests {
  const absenceTests = new Map<string, () => boolean>()
  const judged = memoizeByReads((reader) => {
    const { call, description, of } = definition
    if (of) sourceOf(call, reader.world, of)
    const subjects = subjectsOf(definition, reader.view)
    const lookupsOfSubjects = reader.lookups.length
    const verdicts = subjects.flatMap(([object, args]) => {
      const verdict = judge(definition, expected, reader, args)
      return verdict === undefined ? [] : [{ object, verdict }]
    })
    const violations = verdicts.flatMap(({ object, verdict }) => (verdict === true ? [] : violationOf(object, verdict)))
    const marks = reader.lookups.slice(lookupsOfSubjects).map((lookup) => {
      const { isMatched, mayTestAbsence = false } = lookup
      if (of) return markOf(description, callTextForAnyObject(lookup), isMatched || mayTestAbsence)
      if (!isMatched && mayTestAbsence)
        absenceTests.set(callText(lookup), () => testsAbsence(definition, expected, reader.view, lookup))
      return markOf(description, callText(lookup), isMatched)
    })
    return {
      isExercised: verdicts.length > 0,
      violations,
      marks: [...unique(marks), ...marksOfDoubts(description, reader)],
      readsNodes: readsNodes(reader),
    }
  })
  return Object.assign(judged, { absenceTests })
}

/** For `sometimes`, whose situation counts as exercised once it has occurred. */
export const judgeSituation = (definition: Definition): ((world: World) => Judgement) =>
  memoizeByReads((reader) => {
    const isExercised = withoutOtherClusters(definition.call, () => {
      try {
        return subjectsOf(definition, reader.view).some(([, args]) => isTrue(definition.predicate, args, reader))
      } catch (cause) {
        throw new Error(`${definition.call} threw: ${messageOf(cause)}`, { cause })
      }
    })
    return {
      isExercised,
      violations: [],
      marks: marksOfDoubts(definition.description, reader),
      readsNodes: readsNodes(reader),
    }
  })
