/**
 * Finds the risks of one application: it infers the model, performs the experiments, ranks their causes, and tries the fixes.
 *
 * It has no runner of its own, because each experiment is a generated Check (`../checks/generated-checks.ts`). The stages are:
 * - `../app-model/` infers the entry points, calls, stores and quorums, and states them as image rules and traffic. A `TraceSummary` from
 *   `cli/risks/traces/` corrects that model.
 * - `parts.ts` splits a large application into independent parts.
 * - `plan.ts` lists the experiments of `operations/`, `state/` and `unknowns/`. Each family of experiments is a pure function of the model
 *   and the ready cluster.
 * - `run/` performs them, and returns the harm that each watch saw, with the fields of manifests that it suspects.
 * - `table.ts` says for each workload and operation whether it survived.
 * - `gate/` decides which harm is accepted or old. `examine.ts` puts the stages in order.
 * - `rank/` makes one risk of each kind of cause.
 * - `trials/` tries the fixes, and merges them into one patch for each workload.
 */
import { sum } from '../../std/lists.ts'
import { EMPTY_MODEL, inferModel, type ModelRequest } from '../app-model/infer-model.ts'
import { checkPreparer } from '../checks/generated-checks.ts'
import { IN_ORDER, inTime } from '../model/executor.ts'
import type { RemedyName } from '../model/results/fix-result.ts'
import type { ApplicationModel } from '../model/risks/application-model.ts'
import type { Risk, RiskReport } from '../model/risks/risk-report.ts'
import { maskResult } from '../report/mask/mask-results.ts'
import { outOfTimeFinding, oversizeFinding } from './limits.ts'
import { type Plan, type PlanOptions, planExperiments } from './plan.ts'
import { type Blamed, groupsOf } from './rank/groups.ts'
import { blamedIn, type RankedRisks, rankRisks, riskOf } from './rank/risks.ts'
import type { Outcome } from './run/outcome.ts'
import { tabulate } from './table.ts'
import { performWithEvidence, withoutEvidence } from './trials/evidence.ts'
import { shownPatchOf } from './trials/patches.ts'
import { fixTrier, type TrialOptions } from './trials/trials.ts'

export interface RiskSearch extends ModelRequest, PlanOptions, TrialOptions {
  /** The path of the application. */
  readonly path: string
  readonly skippedRemedies?: readonly RemedyName[] | undefined
  /** Shows every risk, and tries its fix. */
  readonly showsAll?: boolean | undefined
  readonly onProgress?: ((text: string) => void) | undefined
  /** Gets each kind of certain risk when it is first seen, before its fix is tried. */
  readonly onRisk?: ((risk: Risk) => void) | undefined
  /** Gets the name of the application, and the risks that its report would show if no trial changed them, once all experiments have run. */
  readonly onRanked?: ((application: string, risks: readonly Risk[]) => void) | undefined
}

export interface FoundRisks {
  readonly report: RiskReport
  /** For each of `report.risks`, the fixes that have passed, with their changes. They are not masked. */
  readonly fixes: RankedRisks['fixes']
  /** For each of `report.patches`, its changes. They are not masked. */
  readonly patches: RankedRisks['patches']
}

export interface Planned {
  readonly model: ApplicationModel
  readonly plan: Plan
}

interface Performed extends Planned {
  readonly outcomes: ReadonlyMap<number, Outcome>
}

export function performAll(search: RiskSearch, { experiments }: Plan): ReadonlyMap<number, Outcome> {
  const { executor = IN_ORDER, secrets, onProgress, onRisk } = search
  const outcomes = new Map<number, Outcome>()
  const announced = new Set<string>()
  const compute = (index: number): Outcome => performWithEvidence(experiments[index]!, secrets)
  // The trials of fixes get the other share of a time budget.
  for (const [index, outcome] of executor.results({
    id: search.batch ?? 0,
    count: experiments.length,
    compute,
    recordedPartOf: withoutEvidence,
    timeShares: 1.5,
    allowsGaps: true,
  })) {
    outcomes.set(index, outcome)
    onProgress?.(`experiment ${outcomes.size} of ${experiments.length}…`)
    for (const group of groupsOf(blamedIn(experiments[index]!.model, [[index, outcome]]))) {
      const { condition, suspect } = group[0]!
      if (condition || announced.has(suspect.type)) continue
      announced.add(suspect.type)
      onRisk?.(riskOf(group, outcomes))
    }
  }
  return outcomes
}

export function planWithinLimits(search: RiskSearch): Planned {
  const { executor, inputs, path, skippedRemedies } = search
  const prepare = checkPreparer(search)
  const oversize = oversizeFinding(inputs.manifests)
  const model = oversize ? undefined : inTime(executor, () => inferModel(search, prepare))
  const plan = model && inTime(executor, () => planExperiments(model, search, skippedRemedies, prepare))
  return {
    model: model ?? EMPTY_MODEL,
    plan: plan ?? {
      experiments: [],
      notApplicable: [],
      findings: [oversize ?? outOfTimeFinding(path)],
      assumptions: [],
    },
  }
}

/**
 * A patch also covers the risks that only `--all` lists. It leaves out a risk with a condition, because the user has
 * not confirmed that it applies.
 * @param openAmong Drops the symptoms that are accepted, which then are no risks and get no trials.
 */
export function rankAndFix(
  search: RiskSearch,
  { model, plan, outcomes }: Performed,
  openAmong: (blamed: readonly Blamed[]) => readonly Blamed[],
): FoundRisks {
  const { path, secrets, onProgress, showsAll = false } = search
  let runs = sum([...outcomes.values()].map((outcome) => outcome.runs))
  const onRun = (): void => {
    runs++
    onProgress?.(`trying fixes, run ${runs}…`)
  }
  const tryFixes = fixTrier({ options: search, experiments: plan.experiments, outcomes, onRun })
  const { fixes, patches, ...ranked } = rankRisks(model, outcomes, tryFixes, showsAll, openAmong)
  const report: RiskReport = {
    path,
    model,
    ...ranked,
    patches: patches.map((patch) => shownPatchOf(patch, secrets)),
    experiments: [...outcomes.values()].map(({ result }) => result),
    untriedExperiments: plan.experiments.length - outcomes.size,
    ...tabulate(model, plan, outcomes),
    runs,
    findings: plan.findings,
    assumptions: [...(search.inputs.assumptions ?? []), ...plan.assumptions],
  }
  return { report: maskResult(report, secrets), fixes, patches }
}
