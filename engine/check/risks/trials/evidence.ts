/** Keeps what the trials of fixes need from a run as plain data, so that the run is not repeated, even if another thread has made it. */

import type { TypedRemedy } from '../../fixes/remedies/remedy.ts'
import type { FieldChange, ObjectAddition, ObjectChange } from '../../model/applications/remedy.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import { maskResult } from '../../report/mask/mask-results.ts'
import type { CandidateFix } from '../experiment/experiment.ts'
import { remediesOfFix } from '../experiment/suspects/fixes.ts'
import { isBriefRace } from '../run/harm.ts'
import type { Observed } from '../run/observe.ts'
import {
  type Outcome,
  observePlanned,
  type PlannedExperiment,
  performExperiment,
  type Symptom,
} from '../run/outcome.ts'
import type { WatchedHarm } from '../run/watched-harm.ts'
import type { Measured, MeasuredHarm } from './judge.ts'

/** It names its manifest by the index, because a manifest has functions. */
export type PlainChange = (Omit<FieldChange, 'target'> | Omit<ObjectAddition, 'beside'>) & { readonly manifest: number }

type Plain<Edit> = Omit<Edit, 'changes' | 'remedies'> & { readonly changes: readonly PlainChange[] }

export interface Candidate {
  /** The index of the suspect whose fix it is. */
  readonly suspect: number
  readonly fix: CandidateFix
}

/** It is not masked, so it must stay in the process. */
export interface Evidence {
  readonly measured: Measured
  readonly candidates: readonly {
    readonly watch: number
    readonly suspect: number
    readonly fix: Plain<CandidateFix>
    readonly remedies: readonly Plain<TypedRemedy>[]
  }[]
}

export type OutcomeWithEvidence = Outcome & { readonly evidence?: Evidence }

export function measuredIn({ harms, doubt, undoubted = [], recorded }: Observed): Measured {
  const traffic = recorded?.traffic ?? []
  const entryPoints = recorded?.measured.model.entryPoints ?? []
  const isUndoubted = (source: string): boolean => {
    const entered = entryPoints.filter((one) => one.source === source)
    return entered.length > 0 && entered.every(({ workload }) => undoubted.includes(workload))
  }
  const measuredHarm = ({ harm, source, isCovered }: WatchedHarm): MeasuredHarm => {
    const isBrief = source === undefined || traffic.some((one) => one.name === source && isBriefRace(one))
    return { harm, source, isCovered, isRace: harm.mayFail === true && isBrief }
  }
  return {
    harms: harms.map((one) => one && measuredHarm(one)),
    failed: traffic.map(({ name, failed }) => ({ source: name, count: Math.round(failed) })),
    doubt,
    undoubted: (recorded?.measured.experiment.watches ?? []).flatMap(({ workload = '' }, index) =>
      undoubted.includes(workload) ? index : [],
    ),
    undoubtedSources: traffic.map(({ name }) => name).filter(isUndoubted),
    effects: recorded?.effects ?? [],
    isReady: recorded?.isReady,
  }
}

export function plainChange(change: ObjectChange, manifests: readonly Manifest[]): PlainChange {
  if (change.type === 'add') return { type: 'add', object: change.object, manifest: manifests.indexOf(change.beside) }
  const { target, ...field } = change
  return { ...field, manifest: manifests.indexOf(target) }
}

export const changeFromPlain = ({ manifest, ...change }: PlainChange, manifests: readonly Manifest[]): ObjectChange =>
  change.type === 'add' ? { ...change, beside: manifests[manifest]! } : { ...change, target: manifests[manifest]! }

function evidenceOf(
  { experiment, manifests }: PlannedExperiment,
  observed: Observed,
  symptoms: readonly Symptom[],
): Evidence {
  const plain = <Edit extends Pick<CandidateFix, 'changes'>>(edit: Edit) => ({
    ...edit,
    changes: edit.changes.map((change) => plainChange(change, manifests)),
  })
  const candidates = symptoms.flatMap(({ watch }) =>
    experiment.watches[watch]!.suspects(observed.harms[watch]!.observation).flatMap(({ fixes }, suspect) =>
      fixes.map((whole) => {
        const { remedies: _, ...fix } = whole
        return { watch, suspect, fix: plain(fix), remedies: remediesOfFix(whole).map(plain) }
      }),
    ),
  )
  return { measured: measuredIn(observed), candidates }
}

/** All but the evidence is masked. */
export function performWithEvidence(planned: PlannedExperiment, secrets: Secrets): OutcomeWithEvidence {
  const observed = observePlanned(planned)
  const outcome = performExperiment(planned, observed)
  return { ...maskResult(outcome, secrets), evidence: evidenceOf(planned, observed, outcome.symptoms) }
}

export const withoutEvidence = ({ evidence: _, ...outcome }: OutcomeWithEvidence): Outcome => outcome

/** The fixes for the harm that one watch has seen, in the order of their trials. */
export function candidatesIn(
  { candidates }: Evidence,
  watch: number,
  manifests: readonly Manifest[],
): readonly Candidate[] {
  const changesOf = ({ changes }: Plain<unknown>): readonly ObjectChange[] =>
    changes.map((change) => changeFromPlain(change, manifests))
  return candidates
    .filter((one) => one.watch === watch)
    .map(({ suspect, fix, remedies }) => ({
      suspect,
      fix: { ...fix, changes: changesOf(fix), remedies: remedies.map((one) => ({ ...one, changes: changesOf(one) })) },
    }))
}
