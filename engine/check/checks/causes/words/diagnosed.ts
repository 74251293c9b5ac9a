/**
 * Asks `engine/diagnosis/` why something is broken, and turns its answer into the cause of a broken run.
 *
 * That answer is a chain, whose links lead from a symptom to its root. For example: a Deployment is not available, because its Pod cannot
 * start, because a ConfigMap is missing. The root gives the cause its type, its object and its field.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { World } from '../../../../cluster/world.ts'
import { type Chain, type Link, rootOf } from '../../../../diagnosis/model/chain.ts'
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import type { ObjectReference, Subject } from '../../../../diagnosis/model/subject.ts'
import { diagnosisPart } from '../../../../diagnosis/part.ts'
import type { Proposal } from '../../../../diagnosis/remedies/proposal.ts'
import { jsonEquals } from '../../../../std/json-value.ts'
import { fieldOf, setTo } from './causes.ts'
import { becauseOf, type DetectedCause, followedBy } from './detected-cause.ts'

const isEdit = (step: Proposal[number]): step is Edit => ['set', 'add', 'delete'].includes(step.type)

/** Returns the edits in each fix that the diagnosis proposes. Its other steps, such as a restart, cannot be made in a manifest. */
const editsFor = (world: World, chain: Chain): readonly (readonly Edit[])[] =>
  diagnosisPart()
    .proposalsFor(world, chain)
    .map((steps) => steps.filter(isEdit))
    .filter((edits) => edits.length > 0)

const DEADLINE_FACTORS = [2, 4, 10]

/**
 * For a Job that has exceeded its deadline, returns edits that multiply that deadline by each of `DEADLINE_FACTORS`. The diagnosis
 * proposes no value, because a Job that was stopped does not show how long it needs. A replay can try some.
 */
const longerDeadlines = ({ cause, object, field }: Link): readonly (readonly Edit[])[] =>
  cause.type === 'job-deadline-exceeded' && object && field
    ? DEADLINE_FACTORS.map((factor) => [setTo({ object, field }, cause.seconds * factor)])
    : []

export function causeOfChain(world: World, chain: Chain): DetectedCause {
  const { cause, object, field } = rootOf(chain)
  const reason = { source: 'diagnosis', chain } as const
  return {
    type: cause.type,
    object,
    field,
    ...becauseOf(reason),
    // An exit code says little without the line of the log.
    ...(cause.type === 'container-crashes' && { gist: reason }),
    edits: [...editsFor(world, chain), ...longerDeadlines(rootOf(chain))],
  }
}

/**
 * Whether a change of the manifests could remove this cause. A node that is down is the fault that was injected, and a `gap-` cause is a
 * limit of the simulation, so neither counts.
 */
const isActionable = ({ cause: { type }, object }: Link): boolean =>
  type !== 'unknown' && !type.startsWith('gap-') && object?.kind !== 'Node'

/** Diagnoses the subject, such as an object or a request, and returns the chains that end in a fault which the user can correct. */
export const lastingChains = (world: World, subject: Subject): readonly Chain[] =>
  diagnosisPart()
    .diagnose(world, subject)
    .filter((chain) => diagnosisPart().isFault(chain) && isActionable(rootOf(chain)))

const MAX_DIAGNOSED = 10

const referencesTo = (objects: readonly KubeObject[]): readonly ObjectReference[] =>
  objects
    .slice(0, MAX_DIAGNOSED)
    .map((one) => fieldOf(one).object)
    .filter(({ resource }) => resource)

/**
 * Diagnoses the objects in order, and returns the first cause that it finds.
 * @param excused Objects whose causes do not count, even if the diagnosis of another object leads to them.
 */
export function diagnosedCause(
  world: World,
  objects: readonly KubeObject[],
  excused: readonly KubeObject[] = [],
): DetectedCause | undefined {
  const chainsOf = (object: ObjectReference): readonly Chain[] => lastingChains(world, { type: 'object', object })
  const excusedRoots = referencesTo(excused).flatMap(chainsOf).map(rootOf)
  const isExcused = ({ cause, object }: Link): boolean =>
    excusedRoots.some((root) => root.cause.type === cause.type && jsonEquals(root.object, object))
  for (const object of referencesTo(objects)) {
    const [chain, ...others] = chainsOf(object).filter((one) => !isExcused(rootOf(one)))
    if (!chain) continue
    const cause = causeOfChain(world, chain)
    // A lack of room stops a rollout only if no old Pod may be stopped first. So both are stated, and the edits of both are offered.
    const surge = others.find((other) => rootOf(other).cause.type === 'rollout-needs-spare-room')
    if (!surge) return cause
    const ofSurge = causeOfChain(world, surge)
    return { ...followedBy(cause, ofSurge), edits: [...(ofSurge.edits ?? []), ...(cause.edits ?? [])] }
  }
  return undefined
}

/** These hold an update or a Job back on purpose, as `paused: true` does. Removing the field ends the hold. */
const HOLDS: readonly DetectedCause['type'][] = ['observed-update-held', 'observed-paused', 'observed-suspended']

/** The diagnosis does not count these as faults, but each keeps something from happening that a condition may wait for. */
const BLOCKING_STATES: readonly DetectedCause['type'][] = [
  ...HOLDS,
  'observed-node-skipped',
  'observed-autoscaler-limited',
  'observed-file-outdated',
  'observed-file-changed',
  'observed-variable-added',
  'app-variable-outdated',
]

/** Returns the first of the `BLOCKING_STATES` in these objects. For a hold, it adds the edit that removes its field. */
export function observationCause(world: World, objects: readonly KubeObject[]): DetectedCause | undefined {
  const chain = diagnosisPart()
    .observationsOf(world, referencesTo(objects))
    .find((one) => BLOCKING_STATES.includes(rootOf(one).cause.type))
  const cause = chain && causeOfChain(world, chain)
  if (!cause?.object || !cause.field || !HOLDS.includes(cause.type)) return cause
  return { ...cause, edits: [[setTo({ object: cause.object, field: cause.field }, undefined)]] }
}
