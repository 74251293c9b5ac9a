/** Answers questions about the old revision of an application. It is simulated only once an answer needs that. */

import { jsonEquals } from '../../std/json-value.ts'
import { titleOf } from '../model/objects/identity.ts'
import type { ApplicationModel } from '../model/risks/application-model.ts'
import type { ExperimentResult, TableRow } from '../model/risks/risk-report.ts'
import { counterpartsOf } from './gate/counterparts.ts'
import { dependsOnPlacement, isOldHarm, type SeenHarm } from './gate/old-harm.ts'
import { haveSameLayout, modelOutline } from './gate/same-layout.ts'
import { type VerdictInBase, verdictForGate } from './gate/untested.ts'
import type { SuspectSummary, Symptom } from './run/outcome.ts'
import { type Planned, performAll, planWithinLimits, type RiskSearch } from './search-risks.ts'
import { tabulate } from './table.ts'

export interface OldRevision {
  readonly hasHarm: (seen: SeenHarm) => boolean
  readonly verdictOf: VerdictInBase
  /** The time ran out before all that the answers needed was simulated. */
  readonly isIncomplete: () => boolean
}

export const seenHarmOf = (
  { operation, condition }: ExperimentResult,
  { harm, workload }: Symptom,
  { type, object }: SuspectSummary,
): SeenHarm => ({
  type,
  object,
  workload,
  operation,
  harm,
  hasCondition: condition !== undefined,
})

interface Results {
  readonly harms: readonly SeenHarm[]
  readonly table: readonly TableRow[]
  readonly isComplete: boolean
}

function resultsOf(search: RiskSearch, planned: Planned, newTitleOf: (title: string) => string): Results {
  const outcomes = performAll(search, planned.plan)
  const wasNeverPlanned = outcomes.size === 0 && search.executor?.isOutOfTime?.()
  const harms = [...outcomes.values()].flatMap(({ result, symptoms }) =>
    symptoms.flatMap((symptom) => symptom.suspects.map((suspect) => seenHarmOf(result, symptom, suspect))),
  )
  return {
    harms: harms.map((one) => ({ ...one, object: newTitleOf(one.object), workload: newTitleOf(one.workload) })),
    table: tabulate(planned.model, planned.plan, outcomes).table,
    isComplete: outcomes.size === planned.plan.experiments.length && !wasNeverPlanned,
  }
}

const surroundingsOf = ({ environment: { config, existing } }: RiskSearch): unknown => [
  [config.nodes, config.images, config.traffic, config.version],
  existing.map(({ object }) => object),
]

export function oldRevisionOf(before: RiskSearch, after: RiskSearch, newModel: ApplicationModel): OldRevision {
  const counterparts = counterpartsOf(before.inputs.manifests, after.inputs.manifests)
  const titles = new Map([...counterparts].map(([next, old]) => [titleOf(old), titleOf(next)]))
  const newTitleOf = (title: string): string => titles.get(title) ?? title
  const planned = planWithinLimits(before)
  const hasSameLayout =
    haveSameLayout(before.inputs.manifests, after.inputs.manifests, counterparts) &&
    jsonEquals(surroundingsOf(before), surroundingsOf(after)) &&
    jsonEquals(
      modelOutline(planned.model, newTitleOf),
      modelOutline(newModel, (title) => title),
    )
  let results: Results | undefined
  const simulated = (): Results => {
    results ??= resultsOf(before, planned, newTitleOf)
    return results
  }
  return {
    hasHarm: (seen) => isOldHarm(seen, simulated().harms, hasSameLayout),
    verdictOf(workload, operation) {
      const isAbout = (one: { readonly workload: string }): boolean => newTitleOf(one.workload) === workload
      if (hasSameLayout && dependsOnPlacement(operation)) return undefined
      if (planned.plan.notApplicable.some((one) => isAbout(one) && one.operation === operation)) return undefined
      const row = simulated().table.find(isAbout)
      return row && verdictForGate(row.cells[operation])
    },
    isIncomplete: () => results?.isComplete === false,
  }
}
