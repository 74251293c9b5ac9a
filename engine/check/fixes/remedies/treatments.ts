/**
 * Finds the remedies that are worth a trial for a symptom. For a cause, its definition in
 * `engine/diagnosis/causes/outages/` names them. Scenarios, Checks and risks all ask here, and a trial then decides
 * whether a remedy helps. The catalogue of remedies may still withhold one from a workload.
 */

import { type AnyOutageCause, definitionOf, isOutageCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import type { DomainType } from '../../../diagnosis/causes/outages/domains.ts'
import {
  type Adjustment,
  type Demand,
  MAKE_ROOM,
  type WantedRemedy,
  type WithOptionalDetails,
} from '../../../diagnosis/causes/outages/treatment.ts'
import { unique } from '../../../std/lists.ts'
import { getOwn } from '../../../std/own.ts'
import type { RemedyName } from '../../model/results/fix-result.ts'
import type { Remedy, TypedRemedy } from './remedy.ts'

/** What was seen of a workload, if the diagnosis names no cause. */
type Observed =
  /** Other remedies have brought this lint about. */
  | { readonly type: 'lint'; readonly lint: string }
  | { readonly type: 'no-replica-left' }
  | { readonly type: 'replicas-share-domain'; readonly domain: DomainType }

export type Symptom = WithOptionalDetails<AnyOutageCause> | Observed

/** In each list, the likeliest comes first. */
export interface Treatment {
  readonly adjustments: readonly Adjustment[]
  readonly remedies: readonly WantedRemedy[]
}

/** Without these, one drain or the loss of one node can still take all replicas. */
export const REPLICA_COMPANIONS: readonly WantedRemedy[] = [
  { remedy: 'budget' },
  { remedy: 'spreading', domain: 'node', isRequired: false },
]

/** Once a Pod is left to serve, requests still fail if Pods stop or start without these. */
export const HANDOVER_COMPANIONS: readonly WantedRemedy[] = [
  { remedy: 'pre-stop-sleep', isNew: true },
  { remedy: 'readiness-probe' },
]

const OF_LINT: Readonly<Record<string, readonly WantedRemedy[]>> = {
  'no-budget': [{ remedy: 'budget', isNew: true }],
  'no-spreading': [{ remedy: 'spreading', domain: 'node' }],
  'replicas-and-autoscaler': [{ remedy: 'autoscaled-replicas' }],
  'stuck-rollout': [MAKE_ROOM],
}

function wantedRemediesOf(symptom: Symptom): readonly WantedRemedy[] {
  switch (symptom.type) {
    case 'lint':
      return getOwn(OF_LINT, symptom.lint) ?? []
    case 'no-replica-left':
      return [{ remedy: 'replicas' }, { remedy: 'strategy' }, { remedy: 'budget' }, { remedy: 'spreading' }]
    case 'replicas-share-domain':
      return [{ remedy: 'spreading', domain: symptom.domain }]
    default:
      return isOutageCause(symptom) ? (definitionOf(symptom.type).remedies?.(symptom) ?? []) : []
  }
}

const adjustmentsOf = (symptom: Symptom, demand: Demand): readonly Adjustment[] =>
  isOutageCause(symptom) ? (definitionOf(symptom.type).adjustments?.(symptom, demand) ?? []) : []

export const treatmentOf = (symptom: Symptom, demand: Demand = { pods: 0, waits: false }): Treatment => ({
  adjustments: adjustmentsOf(symptom, demand),
  remedies: wantedRemediesOf(symptom),
})

export function isWanted({ remedy, container, parameters }: TypedRemedy, wanted: WantedRemedy): boolean {
  const values: Readonly<Record<string, unknown>> = { remedy, container, ...parameters }
  return Object.entries(wanted).every(([key, value]) => value === undefined || values[key] === value)
}

export const addresses = (remedy: TypedRemedy, symptom: Symptom): boolean =>
  wantedRemediesOf(symptom).some((wanted) => isWanted(remedy, wanted))

export const remedyNamesOf = (remedies: readonly Pick<Remedy, 'remedy'>[]): readonly RemedyName[] =>
  unique(remedies.map(({ remedy }) => remedy).filter((name) => name !== 'edit'))

/** A Check tries each of these in all its strengths. */
export const remedyNamesFor = (symptom: Symptom): readonly RemedyName[] => remedyNamesOf(wantedRemediesOf(symptom))
