/** The top level of `kubefold risks`. It examines each application of the input, and applies the user's exceptions to the risks. */

import { sum, unique } from '../../std/lists.ts'
import { type Application, leavesInputUnread } from '../model/applications/application.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { NOT_TESTED_RULE } from '../model/findings/risk-rule.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import type { Secrets } from '../model/objects/secrets.ts'
import type { RiskReport } from '../model/risks/risk-report.ts'
import type { RiskRun } from '../model/risks/risk-run.ts'
import { maskResult } from '../report/mask/mask-results.ts'
import { applicationFlagValue, hasWorkload } from './choose.ts'
import { type Examinations, examinationsOf, type RiskOptions } from './examinations.ts'
import { examine } from './examine.ts'
import { exceptionsOf, type GroupFindings } from './gate/exceptions.ts'
import type { Plan } from './plan.ts'
import { type FoundRisks, performAll, planWithinLimits, type RiskSearch } from './search-risks.ts'
import { trialRunPerformer } from './trials/trial-runs.ts'

export type { RiskOptions }

/** Only `report` is masked. The rest is for `--save` and `--fix`. */
export interface ExaminedRisks extends FoundRisks {
  readonly examined: readonly Application[]
  /** All applications of the input. */
  readonly applications: readonly Application[]
  readonly secrets: Secrets
}

export interface AllRisks {
  readonly run: RiskRun
  /** One for each of `run.reports`. */
  readonly searches: readonly ExaminedRisks[]
}

const NO_WORKLOAD =
  'There is nothing to try, because no manifest, kustomization or chart has a workload, such as a Deployment. Files that hold a Check do not count.'

const labelsOf = (applications: readonly Application[]): readonly string[] =>
  unique(applications).filter(hasWorkload).map(applicationFlagValue)

/** The first report also gets the problems that belong to no examined application. */
function withInput(found: FoundRisks & GroupFindings, input: Examinations, isFirst: boolean): ExaminedRisks {
  const { revision, groups, secrets } = input
  const { examined } = found
  const { model, findings } = found.report
  const names = {
    examined: examined.map(applicationFlagValue),
    others: labelsOf(groups.flat().filter((one) => !examined.includes(one))),
  }
  const loadProblems = [
    ...examined.flatMap((one) => one.findings).filter(leavesInputUnread),
    ...(isFirst ? input.loadProblems : []),
  ]
  const report: RiskReport = {
    ...found.report,
    applications: maskResult(names, secrets),
    model: groups.length > 0 ? model : { ...model, notes: [NO_WORKLOAD] },
    findings: [...maskResult(loadProblems, secrets), ...findings],
  }
  return { ...found, report, applications: revision.applications, secrets }
}

const knowsAllRisks = ({ untriedExperiments, findings, untested = [], accepted = [] }: RiskReport): boolean =>
  untriedExperiments + findings.length + untested.length === 0 && !accepted.some(({ rule }) => rule === NOT_TESTED_RULE)

/** From this many workloads on, the experiments take several times as long as the start of a thread. */
const MANY_WORKLOADS = 5

const workloadCountOf = ({ examinations }: Examinations): number =>
  sum(examinations.map(({ search }) => indexManifests(search.inputs.manifests).workloads.length))

function examineAll(files: FileTree, options: RiskOptions, limit: number): AllRisks {
  const input = examinationsOf(files, options)
  const { revision, examinations, secrets } = input
  if (options.executor?.expectSlowWork && workloadCountOf(input) >= MANY_WORKLOADS) options.executor.expectSlowWork()
  const applyExceptions = exceptionsOf(files, options, revision.applications)
  const found: (FoundRisks & GroupFindings)[] = []
  const waiting: ReturnType<typeof examine>[] = []
  for (const [index, examination] of examinations.slice(0, limit).entries()) {
    if (index > 0 && options.executor?.isOutOfTime?.()) break
    const tryFixes = examine(examination, applyExceptions)
    // The verdict needs only the experiments, so they get the time first. Waiting keeps the clusters in memory.
    if (options.hasTimeBudget) waiting.push(tryFixes)
    else found.push(tryFixes())
  }
  found.push(...waiting.map((tryFixes) => tryFixes()))
  const searches = found.map((one, index) => withInput(one, input, index === 0))
  const reports = searches.map(({ report }) => report)
  const { findings, baseline } = applyExceptions(
    found,
    found.length === input.groups.length && reports.every(knowsAllRisks),
  )
  const rest = {
    unchanged: labelsOf(input.unchanged.flat()),
    unreached: labelsOf(examinations.slice(found.length).flatMap(({ examined }) => examined)),
    unusedExceptions: findings,
  }
  const run = {
    reports,
    ...maskResult(rest, secrets),
    ...(options.base && { base: options.base.info }),
    ...(baseline && { baseline }),
  }
  return { run, searches }
}

/** For another Kubernetes version, pass `options` through `resolvedOptions` first. The course does not bundle that stage. */
export const findAllRisks = (files: FileTree, options: RiskOptions): AllRisks =>
  examineAll(files, options, Number.POSITIVE_INFINITY)

/** Examines only the first of the applications that `options` select. */
export const findRisks = (files: FileTree, options: RiskOptions): ExaminedRisks =>
  examineAll(files, options, 1).searches[0]!

/**
 * The work of a worker thread or a shard. It sees only some results, so it cannot know whether those of the base are needed. After the
 * experiments, a worker helps with the trials of fixes that the main thread asks for.
 */
export function performExperiments(files: FileTree, options: RiskOptions): void {
  const { executor } = options
  const searches = examinationsOf(files, { ...options, onRisk: undefined }).examinations.flatMap(
    ({ search, oldSearch }) => (oldSearch ? [search, oldSearch] : [search]),
  )
  // A plan holds deployed clusters, so only the latest is kept.
  let latest: { readonly search: RiskSearch; readonly plan: Plan } | undefined
  const planOf = (search: RiskSearch): Plan => {
    if (latest?.search !== search) latest = { search, plan: planWithinLimits(search).plan }
    return latest.plan
  }
  for (const [index, search] of searches.entries()) {
    if (index > 0 && executor?.isOutOfTime?.()) return
    if (!executor?.isDone?.(search.batch!)) performAll(search, planOf(search))
  }
  executor?.serveTasks?.((batch) => {
    const search = searches.find((one) => one.batch === batch)!
    return trialRunPerformer(search, planOf(search).experiments)
  })
}
