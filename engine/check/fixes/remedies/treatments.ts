/**
 * The mapping from a cause to the remedies that are worth a trial. Scenarios, Checks and risks all ask it, and a trial then decides
 * whether a remedy helps. The catalogue may still withhold one from a workload.
 */
import type { DomainType } from '../../../diagnosis/outages/causes.ts'
import type { IncidentCause } from '../../../diagnosis/outages/traffic/causes.ts'
import { DEFAULT_GRACE_SECONDS } from '../../../kinds/core/pod/lifecycle.ts'
import { unique } from '../../../std/lists.ts'
import { getOwn } from '../../../std/own.ts'
import type { RemedyName } from '../../model/results/fix-result.ts'
import type { Adjustment, Remedy, RemedyParameters, TypedRemedy } from './remedy.ts'

/** What was seen of a workload, if the diagnosis names no cause. */
type Observed =
  /** Other remedies have brought this lint about. */
  | { readonly type: 'lint'; readonly lint: string }
  | { readonly type: 'no-replica-left' }
  | { readonly type: 'replicas-share-domain'; readonly domain: DomainType }

type WithOptionalDetails<Cause> = Cause extends { readonly type: string } ? Pick<Cause, 'type'> & Partial<Cause> : never

/** A detail that is left out restricts nothing. For example, a cause without a container calls for a remedy in every container. */
export type Symptom = WithOptionalDetails<IncidentCause['cause']> | Observed

/** What a run with traffic has measured of the workload. */
export interface Demand {
  /** How many Pods would have served the load. It is 0 if that is not known. */
  readonly pods: number
  /** Its workers waited for another server. */
  readonly waits: boolean
}

/** It selects the remedies of the catalogue that have all the given values. */
export interface WantedRemedy extends RemedyParameters {
  readonly remedy: RemedyName
  readonly container?: string | undefined
}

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

/** How much longer a preStop sleep lasts than what it waits for. */
export const SLEEP_MARGIN_SECONDS = 5

const SECOND_REPLICA: WantedRemedy = { remedy: 'replicas', count: 2 }

const MAKE_ROOM: WantedRemedy = { remedy: 'strategy', order: 'make-room-first' }

const named = (...names: readonly RemedyName[]): readonly WantedRemedy[] => names.map((remedy) => ({ remedy }))

const OF_LINT: Readonly<Record<string, readonly WantedRemedy[]>> = {
  'no-budget': [{ remedy: 'budget', isNew: true }],
  'no-spreading': [{ remedy: 'spreading', domain: 'node' }],
  'replicas-and-autoscaler': named('autoscaled-replicas'),
  'stuck-rollout': [MAKE_ROOM],
}

function wantedRemediesOf(symptom: Symptom): readonly WantedRemedy[] {
  switch (symptom.type) {
    case 'lint':
      return getOwn(OF_LINT, symptom.lint) ?? []
    case 'no-replica-left':
      return named('replicas', 'strategy', 'budget', 'spreading')
    case 'single-replica':
      return [SECOND_REPLICA]
    case 'unspread-replicas':
      return [{ remedy: 'spreading', domain: symptom.domain?.type }]
    case 'replicas-share-domain':
      return [{ remedy: 'spreading', domain: symptom.domain }]
    case 'missing-budget':
      return named('budget')
    case 'strict-budget':
      // With one Pod, a relaxed budget would let a drain take the workload down.
      return (symptom.expectedPods ?? 1) > 1 ? [SECOND_REPLICA, { remedy: 'budget', isNew: false }] : [SECOND_REPLICA]
    case 'recreate-strategy':
      return [{ remedy: 'strategy', order: 'rolling-update' }]
    case 'all-may-be-unavailable':
      return [{ remedy: 'strategy', order: 'surge-first' }, SECOND_REPLICA]
    case 'quota-exceeded':
    case 'unschedulable-pod':
      return symptom.surge ? [MAKE_ROOM] : []
    case 'replicas-reset':
    case 'scaled-down':
      return named('autoscaled-replicas')
    case 'early-shutdown': {
      const sleep: WantedRemedy = { remedy: 'pre-stop-sleep', container: symptom.container }
      // The adjustment for a known delay brings its own grace period.
      if (symptom.endpointDelay) return [sleep]
      return [sleep, { remedy: 'grace-period', seconds: DEFAULT_GRACE_SECONDS, coversHook: true }]
    }
    case 'sidecar-exits-first':
      return [{ remedy: 'pre-stop-sleep', container: symptom.sidecar }]
    case 'ready-too-early':
      return [
        { remedy: 'readiness-probe', container: symptom.container, handler: 'of-liveness-probe' },
        { remedy: 'readiness-probe', container: symptom.container, port: symptom.port },
      ]
    case 'sidecar-starts-late':
      return [{ remedy: 'readiness-probe', container: symptom.sidecar }]
    case 'undetected-hang':
      // The kernel still accepts connections for a program that hangs.
      return [{ remedy: 'readiness-probe', container: symptom.container, handler: 'of-liveness-probe' }]
    default:
      return []
  }
}

function adjustmentsOf(symptom: Symptom, { pods, waits }: Demand): readonly Adjustment[] {
  // More Pods of a server whose workers wait for another would only send that one more calls.
  const capacity: readonly Adjustment[] = waits ? [] : [{ type: 'replicas', pods }]
  switch (symptom.type) {
    case 'early-shutdown':
      return symptom.endpointDelay
        ? [{ type: 'pre-stop-sleep', seconds: Math.ceil(symptom.endpointDelay / 1000) + SLEEP_MARGIN_SECONDS }]
        : []
    case 'out-of-memory':
      return [{ type: 'memory-limit', container: symptom.container }]
    case 'probe-calls-dependency':
      return [{ type: 'shallow-liveness-probe' }]
    case 'autoscaler-at-maximum':
      return [{ type: 'max-replicas', pods }]
    case 'cpu-limit':
    case 'cpu-request':
      return [{ type: symptom.type }]
    case 'probe-waits-for-workers':
    case 'scaled-up-late':
    case 'retry-storm':
      return capacity
    case 'warming-up':
      return [...capacity, { type: 'cpu-limit' }]
    case 'overloaded-dependency':
      return symptom.lacks === 'cpu' ? [{ type: 'cpu-limit' }, ...capacity] : capacity
    default:
      return []
  }
}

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
