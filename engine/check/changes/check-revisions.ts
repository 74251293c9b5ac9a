/**
 * The top level of `kubefold check --base`: checks the applications and Checks that differ between two revisions.
 *
 * `reach/` decides which entry points, charts and kustomizations must be rendered, and `select/` pairs the applications of the two
 * revisions. A pair whose objects and environment are the same is not simulated.
 */

import type { CheckFlags } from '../checks/run-checks.ts'
import { unusedByChecks } from '../checks/unused-by-checks.ts'
import { type ValidatedCheck, validateChecks } from '../checks/validate-checks.ts'
import type { ApplicationOptions } from '../deploy/cluster/installation.ts'
import { inBase } from '../load/base/in-base.ts'
import { fileText } from '../load/files/text.ts'
import type { Revision } from '../load/revision.ts'
import type { Executor } from '../model/executor.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { Base } from '../model/results/base.ts'
import type { Report } from '../model/results/report.ts'
import { assumptionError } from '../plain-check/applications.ts'
import type { BaseFindings } from '../report/accept/known-findings.ts'
import { checkChangedApplications } from './changed-applications.ts'
import { type ChangedChecks, runChangedChecks } from './changed-checks.ts'
import type { Revisions } from './load-base.ts'

export interface CheckedRevision extends Pick<Report, 'applications' | 'checks' | 'skipped'> {
  /** With `--static`, the Checks that were validated in place of a run. */
  readonly validatedChecks: readonly ValidatedCheck[]
  readonly baseFindings?: BaseFindings
}

export interface RevisionCheckOptions {
  readonly base: Base
  readonly executor: Executor
  /** `--environment` */
  readonly environmentName: string | undefined
  /** `--no-assumptions` */
  readonly forbidsAssumptions: boolean
  readonly runsChecks: boolean
  readonly validatesChecks: boolean
  readonly applicationOptionsOf: (revision: Revision) => ApplicationOptions
  readonly checkFlagsOf: (revision: Revision) => CheckFlags
}

/** A base from a commit or a folder has its own chart values. A dump has none. */
const checkFlagsOfBase = (before: Revision, { base, checkFlagsOf }: RevisionCheckOptions): CheckFlags =>
  'dump' in base ? checkFlagsOf(before) : { ...checkFlagsOf(before), values: base.values }

function changedChecksOf({ before, after }: Revisions, options: RevisionCheckOptions): ChangedChecks {
  const { runsChecks, checkFlagsOf } = options
  if (!runsChecks) return { checks: [], skipped: [], inBase: [] }
  const flagsOfBase = checkFlagsOfBase(before, options)
  return runChangedChecks({ ...before, flags: flagsOfBase }, { ...after, flags: checkFlagsOf(after) })
}

/** The values files that the base leaves out too. One that the change edits is a new gap. */
function unchangedValuesFiles({ before, after }: Revisions, options: RevisionCheckOptions): readonly Finding[] {
  if ('dump' in options.base || after.uncheckedValues.length === 0) return []
  const { uncheckedValues } = unusedByChecks(before, checkFlagsOfBase(before, options))
  return uncheckedValues.filter(({ place }) => fileText(before.files, place.file) === fileText(after.files, place.file))
}

export function checkRevisions(revisions: Revisions, options: RevisionCheckOptions): CheckedRevision {
  const { before, after } = revisions
  const { base, executor, environmentName, forbidsAssumptions, applicationOptionsOf } = options
  const checked = checkChangedApplications({
    before: { ...before, options: applicationOptionsOf(before) },
    after: { ...after, options: applicationOptionsOf(after) },
    inBase: (application) => ('dump' in base ? application : inBase(base, application)),
    executor,
    environmentName,
    forbidsAssumptions,
  })
  const { checks, skipped, inBase: oldChecks } = changedChecksOf(revisions, options)
  const validatedChecks = options.validatesChecks
    ? validateChecks(after.files, after.sources.checkFiles, options.checkFlagsOf(after))
    : []
  const validatedInBase = validatedChecks.some(({ findings }) => findings.length > 0)
    ? validateChecks(before.files, before.sources.checkFiles, checkFlagsOfBase(before, options))
    : []
  // The findings of the base that are not in an application's own list.
  const others = [
    ...before.findings,
    ...validatedInBase.flatMap(({ findings }) => findings),
    ...unchangedValuesFiles(revisions, options),
    ...checked.flatMap(({ baseAssumptions = [] }) => baseAssumptions),
    ...oldChecks.flatMap(({ findings, assumptions }) => [...findings, ...assumptions.map(assumptionError)]),
  ]
  return {
    applications: checked.map(({ result }) => result),
    checks,
    validatedChecks,
    skipped,
    baseFindings: {
      config: before.environment.config,
      applications: checked.map(({ baseFindings }) => baseFindings),
      others,
    },
  }
}
