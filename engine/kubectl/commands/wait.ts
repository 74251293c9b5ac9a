/**
 * `kubectl wait`: waits until objects are created, are deleted, or meet a status or JSONPath condition.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/wait
 */

import { findResults, isProblem, type JsonPath, parseJsonPath, relaxedJsonPath } from '../../lang/jsonpath/jsonpath.ts'
import { goQuote } from '../../std/go-text.ts'
import { goValue } from '../../std/go-value.ts'
import type { Millis } from '../../std/time.ts'
import { isList, isMap, type TreeMap, treeAt } from '../../std/tree.ts'
import { type Command, type Ending, goOn, type Invocation, type Progress } from '../command.ts'
import { listAt, textAt } from '../describe/text.ts'
import { discover } from '../discovery.ts'
import { ALL_FLAG, ALL_NAMESPACES_FLAG, FIELD_SELECTOR_FLAG, LOCAL_FLAG, SELECTOR_FLAG } from '../flag-groups.ts'
import type { Flags } from '../flags.ts'
import { PRINT_FLAGS, printerFor } from '../printers/output.ts'
import { isNotFound, isRefusal, type Refusal, refuse, severalRefusals } from '../refusal.ts'
import { ask } from '../session.ts'
import {
  FILENAME_FLAGS,
  findObjects,
  getListing,
  getTarget,
  itemsOf,
  type Listing,
  planTargets,
  type Target,
  type TargetOptions,
  targetOf,
  targetPath,
} from '../targets.ts'
import { newsOf, type ObjectPlace, placeOf } from '../watch-object.ts'

type Condition =
  | { readonly is: 'create' }
  | { readonly is: 'delete' }
  | { readonly is: 'condition'; readonly name: string; readonly status: string }
  | { readonly is: 'jsonpath'; readonly path: JsonPath; readonly value: string }

/** Splits at single `=`; `==` belongs to an expression. */
const splitOnce = (text: string): readonly string[] =>
  text
    .replaceAll('==', '\u0000')
    .split('=')
    .map((part) => part.replaceAll('\u0000', '=='))

function jsonPathCondition(text: string): Condition | Refusal {
  const parts = splitOnce(text)
  if (parts.length > 2)
    return refuse(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    )
  const relaxed = relaxedJsonPath(parts[0]!)
  if (isProblem(relaxed)) return refuse(relaxed.problem)
  const value = (parts[1] ?? '').replace(/^['"]+|['"]+$/g, '')
  if (parts.length === 2 && value === '')
    return refuse("jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3")
  if (relaxed === '') return refuse('jsonpath expression cannot be empty')
  const path = parseJsonPath(relaxed)
  return isProblem(path) ? refuse(path.problem) : { is: 'jsonpath', path, value }
}

function conditionOf(text: string): Condition | Refusal {
  const lower = text.toLowerCase()
  if (lower === 'delete' || lower === 'create') return { is: lower }
  if (text.startsWith('condition=')) {
    const wanted = text.slice('condition='.length)
    const at = wanted.indexOf('=')
    return at < 0
      ? { is: 'condition', name: wanted, status: 'true' }
      : { is: 'condition', name: wanted.slice(0, at), status: wanted.slice(at + 1) }
  }
  return text.startsWith('jsonpath=')
    ? jsonPathCondition(text.slice('jsonpath='.length))
    : refuse(`unrecognized condition: ${goQuote(text)}`)
}

function conditionsOf({ flags }: Invocation): readonly Condition[] | Refusal {
  const conditions: Condition[] = []
  for (const text of flags.list('for')) {
    const condition = conditionOf(text)
    if (isRefusal(condition)) return condition
    conditions.push(condition)
  }
  return conditions.length === 0 ? refuse('unrecognized condition: []') : conditions
}

const sameWord = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase()

function hasCondition(object: TreeMap, name: string, status: string): boolean {
  const condition = listAt(object, 'status', 'conditions').find(
    (one) => sameWord(textAt(one, 'type'), name) && textAt(one, 'status') !== '',
  )
  if (!condition) return false
  const generation = treeAt(object, 'metadata', 'generation')
  const observed = condition.observedGeneration ?? treeAt(object, 'status', 'observedGeneration')
  if (generation !== undefined && observed !== undefined && Number(observed) < Number(generation)) return false
  return sameWord(textAt(condition, 'status'), status)
}

function hasValue(object: TreeMap, path: JsonPath, value: string): boolean | Refusal {
  const results = findResults(path, object, { allowMissingKeys: true })
  if (isProblem(results)) return refuse(results.problem)
  if ((results[0] ?? []).length === 0) return false
  if (results.length > 1) return refuse('given jsonpath expression matches more than one list')
  if (results[0]!.length > 1) return refuse('given jsonpath expression matches more than one value')
  if (value === '') return true
  const found = results[0]![0]!
  if (isMap(found) || isList(found)) return refuse('jsonpath leads to a nested object or list which is not supported')
  return goValue(found).trim() === value.trim()
}

const isMet = (object: TreeMap, condition: Condition): boolean | Refusal => {
  if (condition.is === 'condition') return hasCondition(object, condition.name, condition.status)
  return condition.is === 'jsonpath' ? hasValue(object, condition.path, condition.value) : condition.is === 'create'
}

/** A queued item: a fetched object, an object still to fetch, or a list to expand. */
type Next = Listing | (Target & { readonly isKnown?: true })

/** The state of a wait. Objects are processed in sequence. */
interface Waiting {
  readonly next: readonly Next[]
  /** The index of the condition that the first object is waiting for. */
  readonly condition: number
  readonly place?: ObjectPlace
  readonly until: Millis
  readonly refusals: readonly Refusal[]
  /** The number of objects found. */
  readonly visited: number
}

type Look =
  | { readonly is: 'met'; readonly object: TreeMap }
  | { readonly is: 'waits'; readonly place: ObjectPlace }
  | Refusal

const timedOut = ({ resource, name }: Target): Refusal =>
  refuse(`timed out waiting for the condition on ${resource.plural}/${name}`)

function lookForEnd({ session }: Invocation, target: Target, place: ObjectPlace | undefined): Look {
  if (!place) {
    const object = ask(session, { method: 'GET', path: targetPath(target) })
    if (isRefusal(object)) return isNotFound(object) ? { is: 'met', object: target.object } : object
  }
  const news = newsOf(session, place ?? placeOf(target))
  if (isRefusal(news)) return news
  const gone = news.events.some(({ type }) => type === 'DELETED') || (!place && news.events.length === 0)
  return gone ? { is: 'met', object: target.object } : { is: 'waits', place: news.place }
}

function lookFor({ session }: Invocation, target: Target, condition: Condition, place: ObjectPlace | undefined): Look {
  const news = newsOf(session, place ?? placeOf(target))
  if (isRefusal(news)) return news
  for (const { type, object } of news.events) {
    if (type === 'DELETED' || type === 'ERROR') continue
    const met = isMet(object, condition)
    if (isRefusal(met)) return met
    if (met) return { is: 'met', object }
  }
  return { is: 'waits', place: news.place }
}

/** With --timeout=0 the condition is checked once. */
function lookOnce({ session }: Invocation, target: Target, condition: Condition): Look {
  const object = ask(session, { method: 'GET', path: targetPath(target) })
  const notMet = refuse(`condition not met for ${target.resource.plural}/${target.name}`)
  if (isRefusal(object))
    return condition.is === 'delete' && isNotFound(object) ? { is: 'met', object: target.object } : object
  const met = condition.is === 'delete' ? false : isMet(object, condition)
  if (isRefusal(met)) return met
  return met ? { is: 'met', object } : notMet
}

function look(invocation: Invocation, target: Target, condition: Condition, place: ObjectPlace | undefined): Look {
  if (condition.is === 'create') return { is: 'met', object: target.object }
  if (invocation.flags.number('timeout') === 0) return lookOnce(invocation, target, condition)
  return condition.is === 'delete'
    ? lookForEnd(invocation, target, place)
    : lookFor(invocation, target, condition, place)
}

const waitsForEnd = (conditions: readonly Condition[]): boolean => conditions.some(({ is }) => is === 'delete')

/** Expands a list or fetches an object. When waiting for deletion, a missing object is dropped. */
function fetched({ flags, session }: Invocation, next: Next, forEnd: boolean): readonly Next[] | Refusal {
  if ('labelSelector' in next) {
    const list = getListing(session, next)
    if (isRefusal(list)) return list
    return itemsOf(list, next.resource).map((object) => ({ ...targetOf(next.resource, object), isKnown: true }))
  }
  const object = flags.on('local') ? next.object : getTarget(session, next)
  if (isRefusal(object)) return forEnd && isNotFound(object) ? [] : object
  return [{ ...next, object, isKnown: true }]
}

function ended(conditions: readonly Condition[], { refusals, visited }: Waiting): Ending {
  if (visited === 0 && refusals.length === 0 && !waitsForEnd(conditions)) return refuse('no matching resources found')
  return severalRefusals(refusals)
}

function goOnWaiting(invocation: Invocation, conditions: readonly Condition[], waiting: Waiting): Ending {
  const [first, ...rest] = waiting.next
  if (!first) return ended(conditions, waiting)
  if (!('isKnown' in first)) {
    const found = fetched(invocation, first, waitsForEnd(conditions))
    const after = isRefusal(found)
      ? { ...waiting, next: rest, refusals: [...waiting.refusals, found] }
      : { ...waiting, next: [...found, ...rest], visited: waiting.visited + found.length }
    return goOnWaiting(invocation, conditions, after)
  }
  return waitFor(invocation, conditions, waiting, first as Target)
}

function waitFor(
  invocation: Invocation,
  conditions: readonly Condition[],
  { place, ...waiting }: Waiting,
  target: Target,
): Ending {
  const { flags, session } = invocation
  const { until, refusals } = waiting
  const { now } = session.client
  const done: Waiting = { ...waiting, next: waiting.next.slice(1), condition: 0 }
  const given = (refusal: Refusal): Ending =>
    goOnWaiting(invocation, conditions, { ...done, refusals: [...refusals, refusal] })
  if (now >= until && !place && flags.number('timeout') !== 0) return given(timedOut(target))
  const seen = look(invocation, target, conditions[waiting.condition]!, place)
  if (isRefusal(seen)) return given(seen)
  if (seen.is === 'met') {
    const printer = printerFor(session, flags, { operation: 'condition met' })
    if (isRefusal(printer)) return printer
    printer.print(seen.object)
    const later = waiting.condition + 1
    return goOnWaiting(invocation, conditions, later < conditions.length ? { ...waiting, condition: later } : done)
  }
  if (now >= until) return given(timedOut(target))
  return goOn({ waiting: { ...waiting, place: seen.place } }, Math.min(200, until - now))
}

const WEEK = 168 * 3_600_000

const optionsOf = ({ args, flags }: Invocation): TargetOptions => ({
  args,
  filenames: flags.list('filename'),
  recursive: flags.on('recursive'),
  labelSelector: flags.text('selector'),
  fieldSelector: flags.text('field-selector'),
  typeMeansAll: flags.on('all'),
  allNamespaces: flags.on('all-namespaces'),
  local: flags.on('local'),
})

function begin(invocation: Invocation, conditions: readonly Condition[], until: Millis): Ending {
  const plan = planTargets(invocation.session, optionsOf(invocation))
  if (isRefusal(plan)) return plan
  const [next, refusals] = plan.is === 'listings' ? [plan.listings, []] : [plan.targets, plan.refusals]
  return goOnWaiting(invocation, conditions, { next, refusals, condition: 0, visited: 0, until })
}

/** Polls every 500 ms until the objects exist. */
function awaitCreation(invocation: Invocation, conditions: readonly Condition[], until: Millis, isNew = true): Ending {
  const { session } = invocation
  const { now } = session.client
  if (now >= until && !isNew) return refuse('timed out waiting for the condition')
  const found = findObjects(session, { ...optionsOf(invocation), latest: !invocation.flags.on('local') })
  if (isRefusal(found)) return found
  const fatal = found.refusals.find((refusal) => !isNotFound(refusal))
  if (fatal) return fatal
  if (found.refusals.length === 0 && found.targets.length > 0) return begin(invocation, conditions, until)
  return goOn({ until }, Math.max(0, Math.min(500, until - now)))
}

function run(invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  const printer = printerFor(session, flags)
  if (isRefusal(printer)) return printer
  const conditions = conditionsOf(invocation)
  if (isRefusal(conditions)) {
    // By this point upstream has queried discovery to see whether the type is a category.
    if (args.length > 0 && !args.some((word) => word.includes('/'))) discover(session)
    return conditions
  }
  const timeout = flags.number('timeout')
  const until = session.client.now + (timeout < 0 ? WEEK : timeout)
  const forCreation = conditions.some(({ is }) => is === 'create')
  return forCreation ? awaitCreation(invocation, conditions, until) : begin(invocation, conditions, until)
}

function follow(invocation: Invocation, progress: Progress): Ending {
  const conditions = conditionsOf(invocation)
  if (isRefusal(conditions)) return conditions
  const { waiting, until } = progress as { readonly waiting?: Waiting; readonly until?: Millis }
  return waiting ? goOnWaiting(invocation, conditions, waiting) : awaitCreation(invocation, conditions, until!, false)
}

const { kustomize: _kustomize, ...FILES }: Flags = FILENAME_FLAGS(
  'Files, directories or addresses that name the objects.',
)

export const waitCommand: Command = {
  name: 'wait',
  usage:
    "([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) [--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]]",
  short: 'Wait for a specific condition on one or many resources',
  group: 'Advanced Commands',
  help: 'Wait until a condition of an object is true, a field has a value, or the object is created or deleted.',
  examples: [
    'kubectl wait --for=condition=Ready pod/web',
    "kubectl wait --for=jsonpath='{.status.phase}'=Running pod/web",
    'kubectl wait --for=delete pod/web --timeout=60s',
  ],
  flags: {
    ...ALL_FLAG,
    ...ALL_NAMESPACES_FLAG,
    ...FIELD_SELECTOR_FLAG,
    ...FILES,
    recursive: { ...FILES.recursive!, default: 'true' },
    for: {
      kind: 'stringArray',
      help: "What to wait for: create, delete, condition=NAME[=VALUE], jsonpath='{EXPRESSION}'[=VALUE].",
    },
    ...LOCAL_FLAG,
    ...PRINT_FLAGS,
    ...SELECTOR_FLAG,
    timeout: {
      kind: 'duration',
      default: '30s',
      help: 'How long to wait. Zero checks once; a negative time is a week.',
    },
  },
  run,
  follow,
}
