/**
 * Asks the diagnosis why a task is not met. It is called only to show the feedback, so it changes no verdict and costs
 * grading nothing.
 *
 * In drills and exams, the feedback never names a cause.
 */

import type { KubeObject } from '../api/object.ts'
import type { Ingress } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { type Link, rootOf } from '../diagnosis/model/chain.ts'
import { type Subject as Question, referenceTo } from '../diagnosis/model/subject.ts'
import { diagnosisPart } from '../diagnosis/part.ts'
import { listObjects } from '../etcd/store.ts'
import { memoize } from '../std/cache.ts'
import type { Check, Subject, Task } from './exercise.ts'
import { isImagePath, type Locale } from './field-messages.ts'
import type { CheckFailure } from './grade.ts'
import { failingPaths, objectsOf, subjectName, valueAt } from './selection.ts'

type Facts = CheckFailure['facts']

export const singleChecks = (check: Check): readonly Check[] =>
  'all' in check ? check.all.flatMap(singleChecks) : 'any' in check ? check.any.flatMap(singleChecks) : [check]

const about = (resource: string, object: KubeObject): Question => ({
  type: 'object',
  object: referenceTo(resource, object),
})

const aboutNamed = (world: World, subject: Subject, { object, kind }: Facts): readonly Question[] =>
  objectsOf(world, subject)
    .filter((found) => found.metadata.name === object && (kind === undefined || found.kind === kind))
    .map((found) => about(subject.resource, found))

const showsHealth = (path: string): boolean => path.startsWith('status.') || isImagePath(path)

/** The grader sends its request to the controller's address, so the name of the host need not resolve. */
function routesFor(world: World, url: string): readonly Question[] {
  const host = /^\w+:\/\/([^/:]+)/.exec(url)?.[1] ?? ''
  const serves = (route: KubeObject): boolean =>
    route.kind === 'Ingress'
      ? ((route as Ingress).spec?.rules ?? []).some((rule) => rule.host === host)
      : [valueAt(route, 'spec.hostnames')].flat().includes(host)
  return ['ingresses.networking.k8s.io', 'httproutes.gateway.networking.k8s.io'].flatMap((resource) =>
    listObjects(storeOf(world), resource)
      .filter(serves)
      .map((route) => about(resource, route)),
  )
}

/** There are none unless this is the check that failed, and it failed for want of health, an image or a connection. */
function questionsFor(world: World, check: Check, facts: Facts): readonly Question[] {
  const { path = '', what, who } = facts
  if ('object' in check)
    return showsHealth(path) && path in (check.where ?? {}) ? aboutNamed(world, check.object, facts) : []
  if ('container' in check) return facts.wanted === check.image ? aboutNamed(world, check.container, facts) : []
  if ('routes' in check) return aboutNamed(world, { ...check.routes, resource: 'services' }, facts)
  if ('request' in check) return what === check.request ? routesFor(world, check.request) : []
  if ('count' in check && facts.object === subjectName(check.count))
    return objectsOf(world, check.count)
      .filter((object) => failingPaths(object, check.where).some(showsHealth))
      .slice(0, 1)
      .map((object) => about(check.count.resource, object))
  if (!('reach' in check) || check.not || what !== check.reach) return []
  return objectsOf(world, { ...check.from, resource: 'pods' })
    .filter(({ metadata }) => metadata.name === who)
    .map((pod) => ({ type: 'request', url: `tcp://${check.reach}`, from: referenceTo('pods', pod) }))
}

const rootsIn = (world: World, question: Question): readonly Link[] =>
  diagnosisPart()
    .diagnose(world, question)
    .map(rootOf)
    .filter(({ cause }) => cause.type !== 'unknown' && !diagnosisPart().isTransient(cause))

const faultsIn = memoize((world: World): readonly Link[] => rootsIn(world, { type: 'cluster' }))

/** A request from a Pod that the learner created later says nothing about the scene. */
const couldBeAsked = (initial: World, question: Question): boolean =>
  question.type !== 'request' || question.from === undefined || objectsOf(initial, question.from).length > 0

const isSameFault = (one: Link, other: Link): boolean =>
  one.cause.type === other.cause.type && JSON.stringify(one.object) === JSON.stringify(other.object)

export interface UnmetTask {
  readonly task: Task
  readonly failure: CheckFailure
  /** The world in which the learner started. */
  readonly initial: World
}

/**
 * The root cause in one sentence, without the fix. A fault that the scene began with is left out: finding it is the
 * exercise, and `why` names it on request. The diagnosis is needed only if there is something to ask it.
 */
export function causeOfUnmetTask(
  world: World,
  { task, failure, initial }: UnmetTask,
  locale: Locale,
): string | undefined {
  for (const question of singleChecks(task.check).flatMap((check) => questionsFor(world, check, failure.facts))) {
    const [root] = rootsIn(world, question)
    if (!root) continue
    const planted = [...(couldBeAsked(initial, question) ? rootsIn(initial, question) : []), ...faultsIn(initial)]
    return planted.some((other) => isSameFault(root, other))
      ? undefined
      : diagnosisPart().answerOf([root], locale).cause
  }
  return undefined
}

/** For the author of an exercise: the root cause, in English, of a failed check of `scene.verify`. */
export function causeOfFailedScene(
  initial: World,
  checks: readonly Check[],
  failure: CheckFailure,
): string | undefined {
  const [root] = checks
    .flatMap(singleChecks)
    .flatMap((check) => questionsFor(initial, check, failure.facts))
    .flatMap((question) => rootsIn(initial, question))
  return root && diagnosisPart().answerOf([root], 'en').cause
}
