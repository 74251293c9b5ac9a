/**
 * Finds an `eventually` or a `wait` that waits for a value to go away which was never there, so that it was true before the steps.
 *
 * For example, `c.image != 'docker.io/acme/web:1'` is true of every container if the manifests spell the old image `acme/web:1`. Such a
 * comparison, which requires that no object has a value, is called a ban here.
 */
import type { World } from '../../../../cluster/world.ts'
import type { CelCondition } from '../../../../conditions/expression.ts'
import { listRequiredEmpty } from '../../../../conditions/functions/empty-list.ts'
import { allNodes, celSource, isCallOf, operandsOf, stringLiteral } from '../../../../conditions/functions/syntax.ts'
import type { NameMismatch } from '../../../../conditions/problems/name-mismatch.ts'
import { objectsSeenBy } from '../../../../conditions/seen-objects.ts'
import { termsThroughFiltersOf } from '../../../../conditions/terms.ts'
import type { Call, Node } from '../../../../lang/cel/parser.ts'
import { isMap } from '../../../../std/json-value.ts'
import { unique } from '../../../../std/lists.ts'
import { type CheckFile, type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { satisfiesExpectation } from '../../run/satisfaction.ts'

const TEXT_TESTS: Readonly<Record<string, (text: string, value: string) => boolean>> = {
  startsWith: (text, value) => text.startsWith(value),
  endsWith: (text, value) => text.endsWith(value),
  contains: (text, value) => text.includes(value),
}

/** The comparisons that must find no match for `root` to have the value `wanted`. */
const bansIn = (root: Node, wanted: boolean): readonly Call[] =>
  termsThroughFiltersOf(root, wanted).flatMap(({ node, expected }) => {
    if (node.kind !== 'call' || listRequiredEmpty(node, expected)) return []
    return isCallOf(node, ...(expected ? ['_!=_'] : ['_==_', '@in', ...Object.keys(TEXT_TESTS)])) ? [node] : []
  })

/**
 * The fields whose forbidden value need never have appeared. A ban on a name is the usual way to say that an object is
 * absent, and a forbidden message may rightly never be written.
 */
const MAY_BE_ABSENT = ['name', 'namespace', 'message']

/**
 * Matches a constant of Kubernetes, such as `Failed` or `CrashLoopBackOff`, as well as `true`, `false` and the empty
 * text. Such a value names a state that may rightly never occur.
 */
const CONSTANT = /^(?:[A-Z][A-Za-z]*|true|false|)$/

interface Ban {
  readonly field: Node
  readonly fieldName: string
  readonly values: readonly string[]
  readonly matches: (text: string, value: string) => boolean
}

/** Reads the field and the forbidden values from a comparison. Undefined if such a value may rightly never appear. */
function banOf({ name, target, args }: Call): Ban | undefined {
  const sides = target ? [target, ...args] : args
  const values = sides
    .flatMap((side) => (side.kind === 'list' ? side.items : [side]))
    .flatMap((side) => stringLiteral(side) ?? [])
  const field = name === '@in' ? args[0]! : sides.find(({ kind }) => kind !== 'literal')
  const fieldName = field && allNodes(field).findLast((node) => node.kind === 'field')?.name
  if (!field || !fieldName || MAY_BE_ABSENT.includes(fieldName)) return undefined
  if (values.length === 0 || values.some((value) => CONSTANT.test(value))) return undefined
  // The result of a function such as `split` is not the text of a field. That of `orValue` or of an index (`_[_]`)
  // still is.
  if (field.kind === 'call' && !isCallOf(field, 'orValue', '_[_]')) return undefined
  return { field, fieldName, values, matches: TEXT_TESTS[name] ?? ((text, value) => text === value) }
}

/** Each text in a value, with the key under which it is. */
function textsIn(json: unknown, key = ''): readonly (readonly [key: string, text: string])[] {
  if (typeof json === 'string') return [[key, json]]
  if (Array.isArray(json)) return json.flatMap((item) => textsIn(item, key))
  return isMap(json) ? Object.entries(json).flatMap(([child, inner]) => textsIn(inner, child)) : []
}

/** The status of a container spells its image in another way than the spec, so it counts only for a condition that reads it. */
const withoutStatus = (object: object): object => ({ ...object, status: undefined })

/** A step that is meant to be refused may try to set the value with a file, and no object ever gets it then. */
const expectsRefusal = ({ expect }: CheckFile): boolean => expect.some(({ is }) => is === 'refused')

export interface UnseenValue {
  readonly mismatch: NameMismatch
  /** False if another part of the condition may have been tested, as `rolledOut()` is in `rolledOut() && BAN`. */
  readonly isWholeCondition: boolean
}

/** Returns each text that the objects of the condition had at some point of the run, with its key. */
function textsOfObjectsIn(run: CheckRun, condition: CelCondition, root: Node): ReturnType<typeof textsIn> {
  const { initial, performed } = run
  const worlds: readonly World[] = [initial.world, ...performed.map(({ before }) => before), run.world]
  const objects = unique([
    ...worlds.flatMap((world) => objectsSeenBy(condition, { ...initial, world })),
    ...performed.flatMap(({ writes }) => writes.flatMap(({ after }) => after ?? [])),
  ])
  const readsStatus = allNodes(root).some((node) => node.kind === 'field' && node.name === 'status')
  return textsIn(readsStatus ? objects : objects.map(withoutStatus))
}

/** Returns the words in the steps. A script may try to set a value and handle the refusal itself, so that no object gets it. */
const wordsOfSteps = ({ performed }: CheckRun): readonly string[] =>
  textsIn(performed.map(({ step }) => step)).flatMap(([, text]) => text.split(/[\s='",]+/))

const bansOf = (node: Node): readonly Ban[] => bansIn(node, true).flatMap((call) => banOf(call) ?? [])

/** Returns the first forbidden value that appeared neither in an object nor in a step, with the values that the field did have. */
export function unseenValueOf(run: CheckRun, expectation: Expectation): UnseenValue | undefined {
  const { initial, performed, check } = run
  const { appliesFrom } = expectation
  const judgesInstallation = appliesFrom === START_POINTS.deployed || appliesFrom === START_POINTS.installStart
  if (expectation.is !== 'eventually' || judgesInstallation) return undefined
  if (performed.length === 0 || expectsRefusal(check)) return undefined
  const { condition } = expectation
  if (!('root' in condition.source)) return undefined
  const { root } = condition.source
  const bans = bansOf(root)
  if (bans.length === 0 || !satisfiesExpectation(expectation, initial)) return undefined

  const textsOfObjects = textsOfObjectsIn(run, condition, root)
  const seenTexts = [...textsOfObjects.map(([, text]) => text), ...wordsOfSteps(run)]
  const isUnseen = ({ values, matches }: Ban): boolean =>
    !values.some((value) => seenTexts.some((text) => matches(text, value)))
  const unseen = bans.find(isUnseen)
  if (!unseen) return undefined

  const valuesOfField = textsOfObjects.flatMap(([key, text]) => (key === unseen.fieldName ? text : []))
  // The message shows a few of the real values as examples.
  const usualValues = unique(valuesOfField).slice(0, 4)
  const mismatch: NameMismatch = {
    type: 'value-never-seen',
    field: celSource(unseen.field),
    value: unseen.values[0]!,
    list: 'the selected objects',
    ...(usualValues.length > 0 && { usualValues }),
  }
  return { mismatch, isWholeCondition: operandsOf(root, '_&&_').every((part) => bansOf(part).some(isUnseen)) }
}
