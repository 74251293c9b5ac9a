/** `--base`: loads the old revision, and checks what differs from it in the new one. */
import type { ApplicationOptions } from '../application.ts'
import { assumptionError } from '../applications.ts'
import type { Report } from '../report.ts'
import { loadRevision, type Revision } from '../revision.ts'
import type { RunOptions } from '../run.ts'
import { shareCharts } from '../sources/chart-cache.ts'
import type { CheckFlags } from '../spec/run-checks.ts'
import { type Base, inBase } from './base.ts'
import { checkChangedApplications } from './changed-applications.ts'
import { type ChangedChecks, runChangedChecks } from './changed-checks.ts'
import type { BaseFindings } from './known-findings.ts'

export interface Examined extends Pick<Report, 'applications' | 'checks' | 'skipped'> {
  readonly baseFindings?: BaseFindings
}

/** With a dump, everything but the applications is that of the new revision. */
export function loadBase(base: Base, after: Revision, options: RunOptions): Revision {
  if ('dump' in base) return after.files.reject('a dump cannot be the base yet')
  const { files, config, paths, values } = base
  shareCharts(after.files, files)
  return loadRevision(files, { ...options, config, paths, values })
}

export const checkFlagsOf = ({ environment }: Revision, options: RunOptions): CheckFlags => ({
  ...options,
  environment: { ...environment, controllers: options.controllers },
})

const NO_CHECKS: ChangedChecks = { checks: [], skipped: [], inBase: [] }

function checksOf(base: Base, before: Revision, after: Revision, options: RunOptions): ChangedChecks {
  if (options.isStatic || options.environmentName !== undefined) return NO_CHECKS
  const old = 'dump' in base ? { sources: { ...before.sources, checkFiles: [] } } : {}
  const values = 'dump' in base ? options.values : base.values
  return runChangedChecks(
    { ...before, ...old, flags: checkFlagsOf(before, { ...options, values }) },
    { ...after, flags: checkFlagsOf(after, options) },
  )
}

export function checkRevisions(
  base: Base,
  [before, after]: readonly [Revision, Revision],
  options: RunOptions,
  optionsOf: (revision: Revision) => ApplicationOptions,
): Examined {
  const checked = checkChangedApplications({
    ...options,
    before: { ...before, options: optionsOf(before) },
    after: { ...after, options: optionsOf(after) },
    inBase: (application) => ('dump' in base ? application : inBase(base, application)),
  })
  const { checks, skipped, inBase: oldChecks } = checksOf(base, before, after, options)
  const others = [
    ...before.findings,
    ...checked.flatMap(({ baseAssumptions = [] }) => baseAssumptions),
    ...oldChecks.flatMap(({ findings, assumptions }) => [...findings, ...assumptions.map(assumptionError)]),
  ]
  return {
    applications: checked.map(({ result }) => result),
    checks,
    skipped,
    baseFindings: {
      config: before.environment.config,
      applications: checked.map(({ baseFindings }) => baseFindings),
      others,
    },
  }
}
