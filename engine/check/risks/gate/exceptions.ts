/** Hands the findings of `kubefold risks` to the last stage of the checker, which applies the user's exceptions. */
import { unique } from '../../../std/lists.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { acceptOptionsOf, type RunOptions } from '../../options.ts'
import { acceptFindings } from '../../report/accept/accept.ts'
import { loadBaseline } from '../../report/accept/baseline.ts'

/** The findings of applications that share a cluster. */
export interface GroupFindings {
  readonly examined: readonly Application[]
  readonly findings: readonly Finding[]
}

/** @param isComplete These are all risks of the input, so an exception that matches none of them is unused. */
export type ApplyExceptions = (groups: readonly GroupFindings[], isComplete?: boolean) => Report

function resultsOf(groups: readonly GroupFindings[]): readonly ApplicationResult[] {
  const owned = groups.flatMap(({ examined, findings }) =>
    findings.map((finding) => ({
      finding,
      owner: examined.find(({ manifests }) => manifests.some((one) => titleOf(one) === finding.object)) ?? examined[0]!,
    })),
  )
  return unique(owned.map(({ owner }) => owner)).map((application) => ({
    name: application.name,
    type: application.type,
    path: application.path,
    environment: application.environment,
    findings: owned.filter(({ owner }) => owner === application).map(({ finding }) => finding),
    nodes: 0,
    readyAfter: undefined,
    objects: [],
    assumptions: [],
    scenarios: [],
  }))
}

export function exceptionsOf(
  files: FileTree,
  options: RunOptions,
  applications: readonly Application[],
): ApplyExceptions {
  const baseline = options.baseline === undefined ? undefined : loadBaseline(files, options.baseline)
  const { seed, timeout } = options
  const empty = { files: 0, seed, timeout, isStatic: false, checks: [], findings: [], skipped: [] }
  return (groups, isComplete = false) =>
    acceptFindings(
      { ...empty, applications: resultsOf(groups) },
      {
        files,
        applications,
        baseline,
        checkFiles: [],
        options: { ...acceptOptionsOf(options), findsRisks: true, limitsRuns: !isComplete },
      },
    )
}
