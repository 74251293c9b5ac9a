/** Decides what one experiment shows about one workload. */
import type { Harm, TableCell } from '../../model/risks/risk-report.ts'
import { byHarm } from './harm.ts'

export interface WorkloadEvidence {
  readonly workload: string
  readonly isTarget: boolean
  /** The harm that it suffered, also through its dependencies. */
  readonly harms: readonly { readonly harm: Harm; readonly effect: string; readonly guess?: string | undefined }[]
  readonly startedHealthy: boolean
  readonly wasHit: boolean
  /** Why its failure could have gone unseen, as a clause. */
  readonly blindSpot: string | undefined
  /** See `whyHarmCouldNotShow`. */
  readonly unreachableHarm?: string | undefined
  /** Why its requests failed without that being a risk, as a clause. */
  readonly excusedFailure?: string | undefined
  /** What was seen to hold, as a clause. */
  readonly held: string
  /** What its survival takes on trust, as a clause. */
  readonly assumption?: string | undefined
}

export interface WorkloadResult extends Pick<TableCell, 'reason' | 'harm' | 'assumption'> {
  readonly workload: string
  /** `missed`: the experiment says nothing about it, so another one may. `unharmed` and `excused`: see `TableCell.wasUnharmed`. */
  readonly verdict: TableCell['verdict'] | 'missed' | 'unharmed' | 'excused'
}

export interface RunEvidence {
  readonly trigger: string
  readonly condition: string | undefined
  readonly doubt: string | undefined
}

const UNHEALTHY_START = 'it is not ready even without a fault'

/** Undefined for a workload that was neither a target nor harmed. */
export function workloadResultOf(
  evidence: WorkloadEvidence,
  { trigger, condition, doubt }: RunEvidence,
): WorkloadResult | undefined {
  const { workload, isTarget, harms, startedHealthy, wasHit, blindSpot, unreachableHarm, held, assumption } = evidence
  const result = (verdict: WorkloadResult['verdict'], reason: string) => ({ workload, verdict, reason })
  const premise = condition === undefined ? '' : `if ${condition}, `
  const worstFirst = harms.toSorted((one, other) => byHarm(one.harm, other.harm))
  const worst = worstFirst.find(({ guess }) => guess === undefined) ?? worstFirst[0]
  if (worst) {
    const reason = `${premise}${worst.effect} when ${trigger}`
    if (worst.guess !== undefined) return result('not-tested', `in the simulation, ${reason}, but ${worst.guess}`)
    return condition === undefined ? { ...result('harmed', reason), harm: worst.harm } : result('not-tested', reason)
  }
  if (!isTarget) return undefined
  if (doubt !== undefined) return result('not-tested', doubt.replace(/\.$/, ''))
  if (!startedHealthy) return result('not-tested', UNHEALTHY_START)
  if (!wasHit) return result('missed', `none of its Pods is affected when ${trigger}`)
  if (blindSpot !== undefined) return result('not-tested', blindSpot)
  if (evidence.excusedFailure !== undefined) return result('excused', premise + evidence.excusedFailure)
  if (unreachableHarm !== undefined) return result('unharmed', unreachableHarm)
  if (assumption === undefined) return result('survived', `${premise}${held}`)
  return { ...result('survived', `${premise}${held}, assuming that ${assumption}`), assumption }
}
