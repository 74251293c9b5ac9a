/** Builds properties from a user's predicates over API objects. */

import type { World } from '../../cluster/world.ts'
import { createProbes } from '../../conditions/questions.ts'
import type { LoggedChange } from '../../etcd/store.ts'
import { ALL_PROPERTIES } from '../../properties/all.ts'
import { descriptionOfProperty, nameOfObject } from '../../search/property.ts'
import {
  DURATION,
  type Fields,
  fail,
  millisOf,
  NAME,
  optional,
  requireFields,
  requireType,
  STRING,
  type,
} from '../arguments.ts'
import { servedCopy, sourceOf } from '../stored-objects.ts'
import { marksOfDoubts } from './coverage.ts'
import { type Definition, type Describe, judge, judgeSituation, judgeState } from './judge.ts'
import type { Property, PropertyBuilder, WritePropertyBuilder } from './types.ts'
import { memoizeByReads, readerOf } from './view.ts'

const FUNCTION = type(
  'a synchronous function',
  (value) => typeof value === 'function' && value.constructor.name !== 'AsyncFunction',
)

const COMMON: Fields = { of: optional(NAME), because: optional(STRING) }
const JUDGING: Fields = { ...COMMON, when: optional(FUNCTION), message: optional(FUNCTION) }

function definitionOf(builder: string, description: string, given: unknown, name: string, fields: Fields): Definition {
  requireType(`${builder}: the description`, description, NAME)
  const call = `${builder}("${description}")`
  const options = (typeof given === 'function' ? { [name]: given } : given) as Partial<Definition>
  requireFields(call, 'option', options, { ...fields, [name]: FUNCTION })
  const predicate = options[name as 'predicate']!
  return { ...options, call, description, predicate, because: options.because ?? '' }
}

/** A predicate may read any resource, so the state is judged after every write. */
function invariant(definition: Definition, expected: boolean): Property {
  const { description, because } = definition
  const judged = judgeState(definition, expected)
  const check = ({ key, before, after }: LoggedChange, world: World): string | undefined => {
    const [first] = judged(world).violations
    if (!first || first.object === nameOfObject((after ?? before)!.kind, key)) return first?.message
    return `after this write, for ${first.object}: ${first.message}`
  }
  const exercised = (_change: LoggedChange, world: World): boolean => judged(world).isExercised
  return { description, eachStep: description, because, check, exercised, judgeState: judged } as Property
}

/**
 * Builds a property that must be true at the start of a run and after every write to the API. While there is traffic, it is also judged at
 * least every five seconds, and if it reads connections or `runningPods`, after every event.
 * After the description, pass a predicate, which is a function that returns a truthy value if all is well. To
 * give options too, pass an object with the predicate in its field `holds`.
 * @example always('web has two ready replicas', ({ get }) => get('deployment', 'web')?.status.readyReplicas === 2)
 */
export const always: PropertyBuilder<'always'> = (description: string, options: unknown) =>
  invariant(definitionOf('always', description, options, 'holds', JUDGING), true)

/**
 * Builds a property that is violated as soon as its predicate is true. It is judged as often as `always`. After the description, pass
 * either the predicate, or an object of options with the predicate in its field `happens`.
 * @example never('a Pod fails', { of: 'pods', happens: (pod) => pod.status.phase === 'Failed' })
 */
export const never: PropertyBuilder<'never'> = (description: string, options: unknown) =>
  invariant(definitionOf('never', description, options, 'happens', JUDGING), false)

/**
 * Builds a property that may be false during faults, but must be true again within 5 minutes after they end. After the description, pass
 * either a predicate, or an object of options with the predicate in its field `holds`. The option `within` changes the deadline.
 * If the property is still true from before a step, and becomes false while the cluster reacts, it has that long to become true again.
 * @example
 * import assert from 'node:assert/strict'
 * import { always, cluster, eventually, verify } from 'kubefold'
 *
 * const base = cluster()
 * base.run('kubectl create deployment web --image=nginx --replicas=2')
 * base.settle()
 *
 * const invariants = [
 *   always('web is available', ({ get }) => get('deployment', 'web')?.status.readyReplicas),
 *   eventually('every Deployment has all its replicas', {
 *     of: 'deployments',
 *     within: '1m',
 *     holds: ({ spec, status }) => status.readyReplicas === spec.replicas,
 *   }),
 * ]
 * const { notExercised } = verify(base, { invariants, plan: [{ after: '5s', fault: 'PodDeletion', target: 0 }] })
 * assert.deepEqual(notExercised, [])
 * assert.throws(() => verify(base, { invariants, plan: [{ run: 'kubectl delete pods --all' }] }), /web is available/)
 */
export const eventually: PropertyBuilder<'eventually'> = (description: string, options: unknown) => {
  const fields = { ...JUDGING, within: optional(DURATION) }
  const definition = definitionOf('eventually', description, options, 'holds', fields)
  const judged = judgeState(definition, true)
  return {
    ...{ description, eventually: description, because: definition.because },
    within: millisOf(definition.call, definition.within ?? '5m'),
    hasOwnDeadline: true,
    exercised: (_change: LoggedChange, world: World) => judged(world).isExercised,
    check: (world: World) => judged(world).violations,
    judgeState: judged,
  }
}

/**
 * Builds a property that describes a situation that your runs should reach, such as a Pod that waits for a node. The property never fails a
 * test. If the situation occurred, the result of `verify` lists the property in `exercised`. After the description, pass either a
 * predicate, or an object of options with the predicate in its field `happens`.
 * @example sometimes('a Pod waits for a node', { of: 'pods', happens: (pod) => !pod.spec.nodeName })
 */
export const sometimes: PropertyBuilder<'sometimes'> = (description: string, options: unknown) => {
  const definition = definitionOf('sometimes', description, options, 'happens', COMMON)
  const judged = judgeSituation(definition)
  return {
    description,
    sometimes: description,
    because: definition.because,
    // `judgeState` decides, after the same writes, because it also records the doubts.
    isReached: () => false,
    judgeState: judged,
  } as Property
}

/**
 * Builds a property that must be true of each creation, update and deletion of one resource. Name the resource in `of`. The
 * predicate in `holds` receives a `Write` and the cluster.
 * @example
 * eachWrite('no claim is deleted', { of: 'pvc', holds: ({ type }) => type !== 'delete' })
 */
export const eachWrite: WritePropertyBuilder = (description: string, options: unknown) => {
  const definition = definitionOf('eachWrite', description, options, 'holds', { ...JUDGING, of: NAME })
  const sourceIn = memoizeByReads(({ world }) => sourceOf(definition.call, world, definition.of!))
  const probes = createProbes()
  const marks: string[] = []
  const verdictOf = ({ resource, before, after }: LoggedChange, world: World): Describe | true | undefined => {
    const source = sourceIn(world)
    if (source.stored === 'events') fail(`${definition.call}: writes of Events are not observed. Use "never" instead.`)
    if (resource !== source.stored) return undefined
    const type = !before ? 'create' : after ? 'update' : 'delete'
    const write = { type, before: before && servedCopy(source, before), after: after && servedCopy(source, after) }
    const reader = readerOf(world, probes)
    const verdict = judge(definition, true, reader, [write, reader.view])
    marks.push(...marksOfDoubts(description, reader))
    return verdict
  }
  return {
    ...{ description, eachStep: description, because: definition.because },
    exercised: (change: LoggedChange, world: World) => verdictOf(change, world) !== undefined,
    check: (change: LoggedChange, world: World) => {
      const verdict = verdictOf(change, world)
      return verdict === true ? undefined : verdict?.()
    },
    takeMarks: () => marks.splice(0),
  }
}

/**
 * The properties that Kubernetes itself guarantees, which `kubefold explore --list` prints. You can filter them by their
 * `description`.
 * @example verify(base, { invariants: builtInProperties, plan: [{ fault: 'NodeCrash', target: 'node-1' }] })
 */
export const builtInProperties: readonly Property[] = Object.freeze(
  ALL_PROPERTIES.map((property) => ({ ...property, description: descriptionOfProperty(property) })),
)
