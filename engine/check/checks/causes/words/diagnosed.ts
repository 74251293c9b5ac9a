/** Turns an answer of the diagnosis into the cause of a broken run. */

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

/** A manifest cannot restart anything. */
const editsFor = (world: World, chain: Chain): readonly (readonly Edit[])[] =>
  diagnosisPart()
    .proposalsFor(world, chain)
    .map((steps) => steps.filter(isEdit))
    .filter((edits) => edits.length > 0)

const DEADLINE_FACTORS = [2, 4, 10]

/** The diagnosis proposes no deadline, because a Job that was stopped does not show how long it needs. A replay can try some. */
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

/** A node that is down is the fault that was injected, and a gap is a limit of the simulation. No manifest changes either. */
const isActionable = ({ cause: { type }, object }: Link): boolean =>
  type !== 'unknown' && !type.startsWith('gap-') && object?.kind !== 'Node'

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

/** @param excused The causes that the diagnosis finds in these objects do not count, however it comes to them. */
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
    // A lack of room stops a rollout only if no old Pod may make way, so either can be changed.
    const surge = others.find((other) => rootOf(other).cause.type === 'rollout-needs-spare-room')
    if (!surge) return cause
    const ofSurge = causeOfChain(world, surge)
    return { ...followedBy(cause, ofSurge), edits: [...(ofSurge.edits ?? []), ...(cause.edits ?? [])] }
  }
  return undefined
}

/** Removing its field ends each of these. */
const HOLDS: readonly DetectedCause['type'][] = ['observed-update-held', 'observed-paused', 'observed-suspended']

/** They are no faults, but each keeps something from happening. */
const BLOCKING_STATES: readonly DetectedCause['type'][] = [
  ...HOLDS,
  'observed-node-skipped',
  'observed-autoscaler-limited',
  'observed-file-outdated',
  'observed-file-changed',
  'observed-variable-added',
  'app-variable-outdated',
]

export function observationCause(world: World, objects: readonly KubeObject[]): DetectedCause | undefined {
  const chain = diagnosisPart()
    .observationsOf(world, referencesTo(objects))
    .find((one) => BLOCKING_STATES.includes(rootOf(one).cause.type))
  const cause = chain && causeOfChain(world, chain)
  if (!cause?.object || !cause.field || !HOLDS.includes(cause.type)) return cause
  return { ...cause, edits: [[setTo({ object: cause.object, field: cause.field }, undefined)]] }
}
