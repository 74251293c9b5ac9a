/** The top level of `kubefold risks`. It loads the input, chooses an application, and hands it to the search. */

import { requireInput } from '../load/discovery/require-input.ts'
import { builtImageFinder } from '../load/files/built-images.ts'
import { secretsOfInput } from '../load/input-secrets.ts'
import { loadRevision, type Revision } from '../load/revision.ts'
import { type Application, leavesInputUnread, mergeLoaded } from '../model/application.ts'
import type { FileTree } from '../model/file-tree.ts'
import type { Finding } from '../model/finding.ts'
import type { RiskReport } from '../model/risk-report.ts'
import type { Secrets } from '../model/secrets.ts'
import { type RunOptions, revisionOptionsOf } from '../options.ts'
import { maskResult } from '../report/mask/mask-results.ts'
import { withoutChecks } from '../specs/inputs/inputs.ts'
import { applicationLabel, chooseApplications, manifestsOfAll } from './choose.ts'
import { type FoundRisks, type RiskSearch, searchRisks } from './search-risks.ts'

export interface RiskOptions
  extends RunOptions,
    Pick<RiskSearch, 'traces' | 'showsAll' | 'skipsFixTrials' | 'onRisk' | 'families'> {
  /** `--application` */
  readonly applicationName?: string | undefined
}

/** Only `report` is masked. The rest is for `--save` and `--fix`. */
export interface ExaminedRisks extends FoundRisks {
  readonly examined: readonly Application[]
  /** All applications of the input. */
  readonly applications: readonly Application[]
  readonly secrets: Secrets
}

const NO_WORKLOAD =
  'There is nothing to try, because no manifest, kustomization or chart has a workload, such as a Deployment. Files that hold a Check do not count.'

/** An application that did not load at all may be the one that the user came for, so its errors are reported too. */
function loadProblems({ applications, findings }: Revision, examined: readonly Application[]): readonly Finding[] {
  const concerned = applications.filter(
    (one) => examined.length === 0 || examined.includes(one) || one.manifests.length === 0,
  )
  return [...concerned.flatMap((one) => one.findings), ...findings].filter(leavesInputUnread)
}

/** For another Kubernetes version, pass `options` through `resolvedOptions` first. The course does not bundle that stage. */
export function findRisks(files: FileTree, options: RiskOptions): ExaminedRisks {
  const revision = loadRevision(files, revisionOptionsOf({ ...options, skipsCiValues: true }))
  requireInput(files, revision.sources, options.paths)
  const { applications, environment } = revision
  const { examined, others } = chooseApplications(files, applications, options.paths, options.applicationName)
  const path = examined[0]?.path ?? options.paths[0] ?? '.'
  const secrets = secretsOfInput([revision], undefined)
  const found = searchRisks({
    ...options,
    path,
    inputs: {
      ...mergeLoaded(examined),
      manifests: withoutChecks(manifestsOfAll(examined)),
      applications: examined,
      releases: examined.filter(({ delivery }) => delivery?.release),
      files: {},
    },
    environment,
    builtImages: examined.length > 0 ? builtImageFinder(files)(path) : [],
    secrets,
  })
  const { model, findings } = found.report
  const names = { examined: examined.map(applicationLabel), others: others.map(applicationLabel) }
  const report: RiskReport = {
    ...found.report,
    applications: maskResult(names, secrets),
    model: examined.length > 0 ? model : { ...model, notes: [NO_WORKLOAD] },
    findings: [...maskResult(loadProblems(revision, examined), secrets), ...findings],
  }
  return { ...found, report, examined, applications, secrets }
}
