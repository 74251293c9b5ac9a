/**
 * Grades a course exercise: each task's check runs against the `World` (the state of the simulated cluster), the history of API writes, a
 * simulated future or the learner's answer. A check returns undefined if it passes, and its `Subject` selects the objects that it examines.
 *
 * Left out: checks over several seeds; history that the store has compacted.
 */

import type { KubeObject } from '../api/object.ts'
import type { Pod, Service } from '../api/types.generated.ts'
import { isAllowed } from '../apiserver/authorizer.ts'
import { groupsOf } from '../apiserver/implicit-groups.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { changesSince, compactedTo, type LoggedChange, listObjects } from '../etcd/store.ts'
import { getOwn } from '../std/own.ts'
import { lazyPart } from '../std/part.ts'
import { checkChoice, isSameAnswer, isSameList } from './answers.ts'
import { checkAvailability } from './background-activity.ts'
import type { Check, Exercise, Subject, Task, Where } from './exercise.ts'
import { checkExternalRequest } from './external-request.ts'
import { checkKept } from './kept.ts'
import { withMainContainers } from './main-containers.ts'
import { failingPaths, isSubject, objectsOf, subjectName, valueAt, valueText } from './selection.ts'
import { checkVersionSkew } from './skew.ts'
import { checkAdmission, checkCommandOutput, checkEventually, checkThroughout } from './what-if.ts'

const network = lazyPart<typeof import('./reach.ts')>('network')

const grading = lazyPart<
  typeof import('./bystanders.ts') &
    typeof import('./connections/connections.ts') &
    typeof import('./containers.ts') &
    typeof import('./evictions.ts') &
    typeof import('./permissions.ts') &
    typeof import('./running.ts') &
    typeof import('./service-routes.ts') &
    typeof import('./service-switch.ts')
>('extras')

const checks = lazyPart<typeof import('./check-exercises.ts')>('checks')

/** A failed check: `says` is a message key and `facts` holds its arguments. Stored exam results contain these keys. */
export interface CheckFailure {
  readonly says: string
  readonly facts: Readonly<Record<string, string>>
  /** No further command can repair it. */
  readonly isFinal?: true
}

export interface TaskResult {
  readonly id: string
  readonly state: 'pending' | 'met' | 'missed'
  readonly unmet?: CheckFailure
}

export interface GradeResult {
  readonly tasks: readonly TaskResult[]
  readonly score: { readonly got: number; readonly of: number }
  readonly done: boolean
}

function notFoundFailure(world: World, subject: Subject): CheckFailure {
  const { namespace = 'default' } = subject
  const nearest = listObjects(storeOf(world), subject.resource)
    .filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace)
    .map(({ metadata }) => metadata.name)
    .slice(0, 3)
    .join(', ')
  return {
    says: nearest === '' ? 'none-there' : 'not-there',
    facts: { object: subjectName(subject), resource: subject.resource, nearest, namespace },
  }
}

/** Chooses the message by what was expected and by whether the field is set. */
function mismatchKey(expected: string, isSet: boolean): string {
  if (expected === 'absent') return 'must-be-unset'
  if (expected === 'present') return 'must-be-set'
  if (expected.startsWith('>=')) return 'too-small'
  if (expected.startsWith('<=')) return isSet ? 'too-large' : 'must-be-set'
  if (expected.includes('*')) return isSet ? 'does-not-match' : 'must-be-set'
  return isSet ? 'differs' : 'unset'
}

function mismatchFailure(object: KubeObject, where: Where): CheckFailure {
  const [path = ''] = failingPaths(object, where)
  const found = valueAt(object, path)
  const expected = String(getOwn(where, path))
  return {
    says: mismatchKey(expected, found !== undefined),
    facts: {
      kind: object.kind,
      object: object.metadata.name,
      path,
      wanted: expected.replace(/^[<>]=/, ''),
      found: valueText(found),
    },
  }
}

const withMessageKey = (failure: CheckFailure | undefined, says: string | undefined): CheckFailure | undefined =>
  failure && says !== undefined ? { ...failure, says } : failure

/** A check may run a command or a whole search, so those after the first failure are skipped. */
function firstFailure<Item>(
  items: readonly Item[],
  check: (item: Item) => CheckFailure | undefined,
): CheckFailure | undefined {
  for (const item of items) {
    const failure = check(item)
    if (failure) return failure
  }
  return undefined
}

export function checkNow(world: World, initial: World, check: Check): CheckFailure | undefined {
  if ('all' in check) return firstFailure(check.all, (part) => checkNow(world, initial, part))
  if ('any' in check) {
    const failures = check.any.map((part) => checkNow(world, initial, part))
    return failures.includes(undefined) ? undefined : withMessageKey(failures[0], check.message)
  }
  return withMessageKey(checkSingle(world, initial, check), check.message)
}

function checkSingle(
  world: World,
  initial: World,
  check: Exclude<Check, { all: unknown } | { any: unknown }>,
): CheckFailure | undefined {
  if ('object' in check) return checkObject(world, check.object, check.where ?? {})
  if ('absent' in check) return checkAbsence(world, check.absent, check.where ?? {})
  if ('count' in check) return checkCount(world, check)
  if ('can' in check) return checkAuthorization(world, check)
  if ('permissions' in check) return grading().checkPermissions(world, initial, check)
  if ('connections' in check) return grading().checkConnections(world, check)
  if ('evicted' in check) return grading().checkEvictions(world, initial, check)
  if ('drained' in check) return grading().checkDrains(world, initial, check)
  if ('switched' in check) return grading().checkSwitch(world, initial, check)
  if ('routes' in check)
    return checkSome(world, { ...check.routes, resource: 'services' }, (service) =>
      grading().checkRoutes(world, service as Service, check),
    )
  if ('running' in check)
    return checkSome(world, check.running, (object) => checkRunning(world, object, check.where ?? {}))
  if ('container' in check)
    return checkSome(world, check.container, (object) => grading().checkContainer(object, check))
  if ('reach' in check) return checkPodsReach(world, check)
  if ('request' in check) return checkExternalRequest(world, check)
  if ('command' in check) return checkCommandOutput(withMainContainers(world, initial), check)
  if ('admits' in check) return checkAdmission(world, check)
  if ('finds' in check) return checks().unmetFinding(world, initial, check)
  if ('availability' in check) return checkAvailability(world, check)
  if ('evaluate' in check && typeof check.evaluate === 'function') return check.evaluate(world, initial)
  return { says: 'not-yet', facts: {} }
}

/** Passes if at least one of the selected objects passes. */
function checkSome(
  world: World,
  subject: Subject,
  check: (object: KubeObject) => CheckFailure | undefined,
): CheckFailure | undefined {
  const failures = objectsOf(world, subject).map(check)
  if (failures.length === 0) return notFoundFailure(world, subject)
  return failures.includes(undefined) ? undefined : failures[0]
}

function checkObject(world: World, subject: Subject, where: Where): CheckFailure | undefined {
  const objects = objectsOf(world, subject)
  if (objects.length === 0) return notFoundFailure(world, subject)
  return objects.some((object) => failingPaths(object, where).length === 0)
    ? undefined
    : mismatchFailure(objects[0]!, where)
}

/** `where` reads the Pods and not their template, because defaults such as a request apply only to a Pod. */
function checkRunning(world: World, object: KubeObject, where: Where): CheckFailure | undefined {
  const pods = grading().podsOf(world, object)
  const different = pods.find((pod) => failingPaths(pod, where).length > 0)
  return different ? mismatchFailure(different, where) : grading().checkStaysReady(world, object)
}

function checkAbsence(world: World, subject: Subject, where: Where): CheckFailure | undefined {
  const existing = objectsOf(world, subject).find((object) => failingPaths(object, where).length === 0)
  return existing && { says: 'still-there', facts: { object: existing.metadata.name } }
}

/** Uses the API server's authorizer. */
function checkAuthorization(
  world: World,
  { can, as, not = false }: Extract<Check, { can: unknown }>,
): CheckFailure | undefined {
  const [, verb = '', resource = '', group = '', subresource = ''] =
    /^(\w+) (\w+)(?:\.([^/]+))?(?:\/(\w+))?$/.exec(can) ?? []
  const user = { name: as, groups: groupsOf({ name: as, groups: [] }) }
  const attributes = { user, verb, resource, group, subresource, namespace: 'default', name: '' }
  if (isAllowed(storeOf(world), attributes) !== not) return undefined
  return { says: not ? 'may' : 'may-not', facts: { who: as.replace(/^.*:/, ''), what: can } }
}

/** Reports the first Pod whose connectivity is wrong. */
function checkPodsReach(world: World, check: Extract<Check, { reach: unknown }>): CheckFailure | undefined {
  const subject = { ...check.from, resource: 'pods' }
  const pods = objectsOf(world, subject) as readonly Pod[]
  if (pods.length === 0) return notFoundFailure(world, subject)
  return firstFailure(pods, (pod) => network().checkReachability(world, pod, check))
}

function checkCount(
  world: World,
  { count, where = {}, min = 0, max }: Extract<Check, { count: unknown }>,
): CheckFailure | undefined {
  const found = objectsOf(world, count).filter((object) => failingPaths(object, where).length === 0).length
  if (found >= min && (max === undefined || found <= max)) return undefined
  const expected = max === undefined ? `${min}` : min === max ? `${min}` : `${min}–${max}`
  return { says: 'count', facts: { object: subjectName(count), found: String(found), wanted: expected } }
}

/** Whether one change satisfies a check about one object. */
function satisfiedBy(change: LoggedChange, check: Check): boolean {
  if ('all' in check) return check.all.every((part) => satisfiedBy(change, part))
  if ('any' in check) return check.any.some((part) => satisfiedBy(change, part))
  if ('object' in check)
    return change.resource === check.object.resource && matches(change.after, check.object, check.where)
  if ('container' in check)
    return (
      change.resource === check.container.resource &&
      matches(change.after, check.container) &&
      !grading().checkContainer(change.after!, check)
    )
  if ('deleted' in check)
    return (
      !change.after && change.resource === check.deleted.resource && matches(change.before, check.deleted, check.where)
    )
  return false
}

const matches = (object: KubeObject | undefined, subject: Subject, where: Where = {}): boolean =>
  object !== undefined && isSubject(object, subject) && failingPaths(object, where).length === 0

function wasEverSatisfied(changes: readonly LoggedChange[], check: Check): boolean {
  if ('any' in check) return check.any.some((part) => wasEverSatisfied(changes, part))
  if ('deleted' in check && check.directly && check.deleted.resource === 'pods')
    return grading()
      .directlyDeletedPods(changes)
      .some((pod) => matches(pod, check.deleted, check.where))
  return changes.some((change) => satisfiedBy(change, check))
}

/** The parts of an `all` check may have held at different times. */
function checkEver(
  world: World,
  initial: World,
  changes: readonly LoggedChange[],
  check: Check,
): CheckFailure | undefined {
  if ('all' in check) return firstFailure(check.all, (part) => checkEver(world, initial, changes, part))
  if (wasEverSatisfied(changes, check)) return undefined
  if ('deleted' in check)
    return withMessageKey({ says: 'not-deleted', facts: { object: subjectName(check.deleted) } }, check.message)
  return checkNow(world, initial, check)
}

/** Reports the first change that violated the check. */
function checkAlways(changes: readonly LoggedChange[], check: Check): CheckFailure | undefined {
  if ('all' in check) return firstFailure(check.all, (part) => checkAlways(changes, part))
  if ('skew' in check) return withMessageKey(checkVersionSkew(changes), check.message)
  if (!('object' in check)) return undefined
  const { object: subject, where = {} } = check
  const broken = changes.find(
    ({ resource, after }) =>
      resource === subject.resource && after && isSubject(after, subject) && failingPaths(after, where).length > 0,
  )
  return broken && withMessageKey(mismatchFailure(broken.after!, where), check.message)
}

/** An answer about an object counts if it was true at any time, because the object may have been deleted. */
function checkAnswer(
  world: World,
  changes: readonly LoggedChange[],
  { id, check }: Task,
  answer: string | undefined,
): CheckFailure | undefined {
  if (answer === undefined || answer.trim() === '') return { says: 'no-answer', facts: {} }
  if ('choice' in check) return withMessageKey(checkChoice(id, check, answer), check.message)
  if ('oneOf' in check)
    return check.oneOf.some((text) => (check.list ? isSameList(answer, text, check.list) : isSameAnswer(answer, text)))
      ? undefined
      : withMessageKey({ says: 'wrong-answer', facts: { said: answer } }, check.message)
  if (!('equals' in check)) return { says: 'no-answer', facts: {} }
  const past = changes
    .filter(({ resource }) => resource === check.equals.resource)
    .flatMap(({ before, after }) => [before, after])
    .filter((object) => object && isSubject(object, check.equals))
  const objects = [...objectsOf(world, check.equals), ...(past as readonly KubeObject[])]
  if (objects.length === 0) return notFoundFailure(world, check.equals)
  const right = objects.some((object) => isSameAnswer(answer, String(valueAt(object, check.path) ?? '')))
  return right
    ? undefined
    : withMessageKey(
        { says: 'wrong-answer', facts: { said: answer, object: subjectName(check.equals) } },
        check.message,
      )
}

export interface Grading {
  /** The world in which the user started. */
  readonly initial: World
  readonly answers: Readonly<Record<string, string>>
}

function checkTask(
  world: World,
  task: Task,
  changes: readonly LoggedChange[],
  { initial, answers }: Grading,
): CheckFailure | undefined {
  switch (task.mode) {
    case 'level':
      return checkNow(world, initial, task.check)
    case 'edge':
      return checkEver(world, initial, changes, task.check)
    case 'always':
      return checkAlways(changes, task.check)
    case 'eventually':
      return checkEventually(withMainContainers(world, initial), task, (then) => checkNow(then, initial, task.check))
    case 'throughout':
      return checkThroughout(withMainContainers(world, initial), task, (then) => checkNow(then, initial, task.check))
    case 'answer':
      return checkAnswer(world, changes, task, answers[task.id])
  }
}

/**
 * A bystander is an object that no task is about. If one is damaged, the last completed task loses its points; a task
 * that is not a question is preferred.
 */
export function withBystanders(
  exercise: Exercise,
  initial: World,
  world: World,
  results: readonly TaskResult[],
): readonly TaskResult[] {
  const met = exercise.tasks.filter((_, at) => results[at]!.state === 'met')
  const charged = met.findLast(({ mode }) => mode !== 'answer') ?? met.at(-1)
  const unmet = exercise.protect && charged && grading().checkBystanders(exercise, initial, world)
  return unmet
    ? results.map((result) => (result.id === charged.id ? { id: result.id, state: 'pending', unmet } : result))
    : results
}

export function gradeWorld(exercise: Exercise, world: World, { initial, answers }: Grading): GradeResult {
  const store = storeOf(world)
  const changes = changesSince(store, Math.max(storeOf(initial).revision, compactedTo(store))) ?? []
  const met = new Set<string>()
  const results = exercise.tasks.map((task): TaskResult => {
    const broken = checkKept(initial, world, task.keep)
    if (broken) return { id: task.id, state: broken.isFinal ? 'missed' : 'pending', unmet: broken.failure }
    const isBlocked = task.needs.some((id) => !met.has(id))
    const failure: CheckFailure | undefined = isBlocked
      ? { says: 'first', facts: { task: task.needs.find((id) => !met.has(id))! } }
      : checkTask(world, task, changes, { initial, answers })
    if (!failure) met.add(task.id)
    return {
      id: task.id,
      state: failure ? ((task.mode === 'always' && !isBlocked) || failure.isFinal ? 'missed' : 'pending') : 'met',
      ...(failure && { unmet: failure }),
    }
  })
  const tasks = withBystanders(exercise, initial, world, results)
  const isMet = ({ id }: Task): boolean => tasks.some((task) => task.id === id && task.state === 'met')
  const weightOf = (expected: (task: Task) => boolean) =>
    exercise.tasks.filter(expected).reduce((sum, { weight }) => sum + weight, 0)
  const score = { got: weightOf(isMet), of: weightOf(() => true) }
  return { tasks, score, done: exercise.tasks.every(isMet) }
}

/** Runs the `verify` checks, which test the setup of the exercise, and returns the first failure. */
export const verifyScene = (exercise: Exercise, world: World): CheckFailure | undefined =>
  firstFailure(exercise.verify, (check) => checkNow(world, world, check))
