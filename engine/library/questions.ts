/** Offers the functions of `engine/conditions` to TypeScript, for the methods of a cluster and for the predicates of properties. */

import type { KubeObject } from '../api/object.ts'
import type { World } from '../cluster/world.ts'
import { accessReferences } from '../conditions/access-references.ts'
import { answersReference, reachesReferences } from '../conditions/connections/destination-references.ts'
import { type AccessQuery, accessOf, isAccessMistake } from '../conditions/functions/access.ts'
import { allRunningPods } from '../conditions/functions/objects.ts'
import type { NameReference } from '../conditions/name-reference.ts'
import { describeAccessMistake } from '../conditions/problems/invalid-call.ts'
import { describeUnknownInput } from '../conditions/problems/unknown-input.ts'
import {
  clientsError,
  createProbes,
  type EvaluationContext,
  isAnswered,
  isPermitted,
  newContext,
  type Probes,
  type Reading,
} from '../conditions/questions.ts'
import { podsSelectedBy, subjectOfObject } from '../conditions/selection.ts'
import { either, fail, NAME, requireOptions, requireType, STRING, type } from './arguments.ts'
import type { Questions } from './question-types.ts'
import type { ObjectOf } from './resource-types.ts'
import type { State } from './state.ts'
import { isApiObject, selectFrom, sourceOf } from './stored-objects.ts'
import type { ListOptions } from './types.ts'

export const contextOf = (world: World, reading?: Reading): EvaluationContext =>
  newContext({ world, applied: [], objectWithUnknownReadiness: undefined }, reading)

/** Why the answers in this context prove nothing. */
export function unknownInputText({ unmodelled }: Pick<EvaluationContext, 'unmodelled'>): string | undefined {
  if (!unmodelled) return undefined
  const { message, fix } = describeUnknownInput(unmodelled)
  return `${message}. ${unmodelled.type === 'unenforced-policy' ? "Create the cluster with addOns: ['kube-network-policies']." : fix}`
}

const TEXT_OR_OBJECT = either(STRING, type('an API object', isApiObject))

/** One call of a method. `references` are its names, which must match at some time. */
export interface Question {
  readonly method: 'can' | 'answers' | 'reaches'
  readonly args: readonly unknown[]
  readonly references: () => readonly NameReference[]
  readonly answerIn: (context: EvaluationContext) => boolean
}

function accessFrom(...[subject, verb, resource, options = {}]: Parameters<Questions['can']>): AccessQuery {
  requireType('can: the subject', subject, TEXT_OR_OBJECT)
  requireOptions('can', options, { namespace: STRING, name: STRING })
  const given = new Map(Object.entries(options).filter(([, value]) => value !== undefined))
  const access = accessOf([
    typeof subject === 'string' ? subject : subjectOfObject(subject as KubeObject),
    verb,
    resource,
    given,
  ])
  if (!isAccessMistake(access)) return access
  const { message, fix } = describeAccessMistake(access)
  return fail(`can: ${message}. ${fix}`)
}

export const questionsAskedOf = (
  probes: Probes,
  ask: (question: Question) => boolean,
): Omit<Questions, 'runningPods'> => ({
  can: (...args) => {
    const access = accessFrom(...args)
    return ask({
      method: 'can',
      args,
      references: () => accessReferences(access),
      answerIn: (context) => isPermitted(context, access),
    })
  },
  answers: (destination) => {
    requireType('answers: the destination', destination, NAME)
    const probe = probes(destination)
    return ask({
      method: 'answers',
      args: [destination],
      references: () => [answersReference(probe)],
      answerIn: (context) => isAnswered(context, probe),
    })
  },
  reaches: (clients, destination) => {
    requireType('reaches: the clients', clients, TEXT_OR_OBJECT)
    requireType('reaches: the destination', destination, NAME)
    const selection = typeof clients === 'string' ? { selector: clients } : podsSelectedBy(clients as KubeObject)
    const error = clientsError(selection, destination)
    if (error) fail(`reaches: ${error}`)
    const mayBeBan = true
    return ask({
      method: 'reaches',
      args: [clients, destination],
      references: () => reachesReferences(probes, selection, destination, mayBeBan),
      answerIn: (context) => isAnswered(context, probes(destination, selection)),
    })
  },
})

export const runningPodsIn = (world: World, options: ListOptions = {}): ObjectOf<'pods'>[] =>
  selectFrom(
    'runningPods',
    sourceOf('runningPods', world, 'pods'),
    allRunningPods(world),
    options,
  ) as ObjectOf<'pods'>[]

export const questionMethodsOf = (state: State): Questions => ({
  ...questionsAskedOf(createProbes(), ({ method, answerIn }) => {
    const context = contextOf(state.world)
    const answer = answerIn(context)
    return context.unmodelled ? fail(`${method}: ${unknownInputText(context)}`) : answer
  }),
  runningPods: (options) => runningPodsIn(state.world, options),
})
