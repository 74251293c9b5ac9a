/**
 * Judges the world after a proposal: is the cause gone, and is each fault that is left one that was there before?
 *
 * A new fault counts against the proposal, with three exceptions: the old fault could have hidden it, it lies in a ConfigMap or a Secret
 * that the proposal leaves alone, or a run without the proposal has it too.
 */

import type { FieldPath } from '../../api/pod-template.ts'
import type { World } from '../../cluster/world.ts'
import { isFault } from '../causes/lookup.ts'
import { diagnose } from '../diagnose.ts'
import type { Cause } from '../model/cause.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import type { ObjectReference, Subject } from '../model/subject.ts'
import { denialsIn } from '../requests/policies/side-effects.ts'
import { STAGES, stageOf } from '../survey/stages.ts'
import { isSameObject } from './commands.ts'
import type { Proposal, Step } from './proposal.ts'
import { faultKey, objectsIn, subjectIn } from './symptoms.ts'

/** What all trials for one chain share. */
export interface Baseline {
  readonly world: World
  readonly chain: Chain
  readonly subjects: readonly Subject[]
  /** The faults of the subjects and of the cluster. */
  readonly faults: readonly Chain[]
}

export type Verdict =
  | 'cured'
  /** The cause is gone, and its symptom has a further one. */
  | 'cause-removed'
  /** The cause is still there, or something else has broken. */
  | 'failed'
  /** Something is still starting, or hides whether the cause is gone. */
  | 'undecided'

/** Undefined if a subject cannot be asked yet. */
function chainsOfSubjects(world: World, start: World, subjects: readonly Subject[]): readonly Chain[] | undefined {
  const current = subjects.flatMap((subject) => subjectIn(world, start, subject) ?? [])
  return current.length < subjects.length ? undefined : current.flatMap((subject) => diagnose(world, subject))
}

export const faultsIn = (world: World, start: World, subjects: readonly Subject[]): readonly Chain[] =>
  [...(chainsOfSubjects(world, start, subjects) ?? []), ...diagnose(world, { type: 'cluster' })].filter(isFault)

/** These say that something fails, and not why. A container in its back-off shows them until its next start. */
const VAGUE_CAUSES: readonly Cause['type'][] = [
  'unknown',
  'container-crashes',
  'container-start-failed',
  'component-fails',
  'job-failed',
  'pod-setup-fails',
  'probe-command-fails',
  'probe-finds-no-listener',
  'probe-gets-error-status',
  'init-container-keeps-running',
  'http-error-status',
]

function stageIndexOf(world: World, chain: Chain): number {
  const { cause, object } = rootOf(chain)
  if (object?.kind === 'Node' && cause.type !== 'nodes-cordoned') return STAGES.indexOf('infrastructure')
  const isRefused = chain.some((link) => link.cause.type === 'workload-cannot-create-pods')
  const isStorage = object?.kind.startsWith('PersistentVolume')
  const stage = stageOf(world, chain, isRefused ? 'pod-creation' : isStorage ? 'scheduling' : 'requests')
  // A program that is not ready may lack anything that it calls, in any order.
  return Math.min(STAGES.indexOf(stage), STAGES.indexOf('dns'))
}

const startsWith = (path: FieldPath, prefix: FieldPath): boolean => prefix.every((step, depth) => path[depth] === step)

/** Whether a fault lies in what the step has written. */
function liesIn(step: Step, chain: Chain): boolean {
  // The trial has already shown that the proposal closes no connection, so a policy that it adds denies nothing new.
  if (denialsIn([chain]).length > 0) return false
  const { object, field } = rootOf(chain)
  if (step.type === 'add') {
    const { kind = '', metadata } = step.object
    return isSameObject(object, { ...metadata, kind, resource: '' })
  }
  if (step.type !== 'set' || !field || !isSameObject(object, step.target)) return false
  const isNewItem = typeof step.path.at(-1) === 'number'
  return startsWith(field, step.path) || (!isNewItem && startsWith(step.path, field))
}

/** Whether an earlier fault could have hidden this one: it passes through an object that was in trouble already. */
function wasHidden({ world: start, chain: cured, faults }: Baseline, world: World, chain: Chain): boolean {
  if (stageIndexOf(start, cured) === STAGES.indexOf('infrastructure')) return true
  const troubled = [cured, ...faults].flatMap((fault) => objectsIn(start, fault))
  const wasTroubled = (object: ObjectReference): boolean =>
    troubled.some((other) => isSameObject(object, other)) || diagnose(start, { type: 'object', object }).some(isFault)
  return objectsIn(world, chain).some(wasTroubled)
}

/** A running program shows a fault in a ConfigMap or a Secret that the proposal has left alone, so that fault was there before. */
const liesInUnchangedData = (proposal: Proposal, chain: Chain): boolean =>
  chain.every(
    ({ object }) =>
      (object?.kind === 'ConfigMap' || object?.kind === 'Secret') &&
      !proposal.some((step) => step.type !== 'add' && isSameObject(step.target, object)),
  )

/** @param control The faults that the cluster would have by now without the proposal. */
export function verdictOn(baseline: Baseline, proposal: Proposal, world: World, control: () => Set<string>): Verdict {
  const { world: start, chain: cured, subjects } = baseline
  const ofSubjects = chainsOfSubjects(world, start, subjects)
  if (!ofSubjects) return 'undecided'
  const ofCluster = diagnose(world, { type: 'cluster' })
  const faults = [...ofSubjects, ...ofCluster].filter(isFault)
  const keyOf = (chain: Chain): string => faultKey(world, chain)
  if (faults.map(keyOf).includes(faultKey(start, cured))) return 'failed'

  const stage = stageIndexOf(start, cured)
  const known = new Set(baseline.faults.map((chain) => faultKey(start, chain)))
  const added = faults.filter((chain) => !known.has(keyOf(chain)) && !control().has(keyOf(chain)))
  const isVague = (chain: Chain): boolean => VAGUE_CAUSES.includes(rootOf(chain).cause.type)
  const isCaused = (chain: Chain): boolean =>
    !(wasHidden(baseline, world, chain) || liesInUnchangedData(proposal, chain)) ||
    (!isVague(chain) && proposal.some((step) => liesIn(step, chain)))
  if (added.some(isCaused)) return 'failed'

  const objects = objectsIn(start, cured)
  const concerns = (chain: Chain): boolean =>
    objectsIn(world, chain).some((object) => objects.some((other) => isSameObject(object, other)))
  const related = [...ofSubjects, ...ofCluster.filter(concerns)]
  const ofTargets = proposal.flatMap((step) =>
    step.type === 'restart' ? diagnose(world, { type: 'object', object: step.target }) : [],
  )
  const ofControlPlane = ofCluster.filter((chain) => chain[0]!.cause.type === 'component-down')
  // A Pod that does not get as far as before cannot show the cause.
  const hides = (chain: Chain): boolean => isFault(chain) && stageIndexOf(world, chain) < stage
  const isHidden = [...ofSubjects, ...ofTargets, ...ofControlPlane].some(hides)
  if (added.some(isVague) || isHidden || !related.every(isFault)) return 'undecided'
  return related.length + added.length > 0 ? 'cause-removed' : 'cured'
}
