/**
 * The top level of `kubefold check --audit`, which judges the expectations of Checks on the objects of a real cluster or a dump, and
 * simulates nothing.
 *
 * The engine cannot read a cluster, so the work is split into steps that `cli/` calls:
 * 1. It reads the objects that `first` lists, and builds an observed world from them.
 * 2. It calls `judge`. An expectation may turn out to need objects that have not been read. It then reads those too, and judges again,
 *    until nothing more can be read.
 * 3. It passes the last judgements to `report`.
 */
import type { World } from '../cluster/world.ts'
import type { Lookup } from '../etcd/coverage.ts'
import { auditResultOf, firstLookupsOf, judgeCheck, loadAuditedCheck } from './checks/audit/audit-check.ts'
import type { Judgement } from './checks/audit/judge.ts'
import { checksIn, withSecretsOfChecks } from './checks/run-checks.ts'
import type { AuditSource } from './findings/checks/audit-gap.ts'
import { invalidYamlRule } from './findings/manifests/invalid-yaml.ts'
import { isAboutUnreadDocument } from './load/discovery/unread-own-documents.ts'
import { secretsOfInput } from './load/input-secrets.ts'
import { loadRevision } from './load/revision.ts'
import { IN_ORDER } from './model/executor.ts'
import type { FileTree } from './model/files/file-tree.ts'
import type { Report } from './model/results/report.ts'
import { acceptOptionsOf, checkFlagsOf, type RunOptions, revisionOptionsOf } from './options.ts'
import { acceptFindings } from './report/accept/accept.ts'
import { maskResult } from './report/mask/mask-results.ts'
import { emptyReport } from './run.ts'

/** For each Check, the judgement of each expectation. */
export type Judgements = readonly (readonly Judgement[])[]

export interface Audit {
  /** What to read before the first judgement. */
  readonly first: readonly Lookup[]
  readonly judge: (world: World) => Judgements
  readonly report: (judgements: Judgements, source: AuditSource) => Report
}

export function loadAudit(files: FileTree, options: RunOptions): Audit {
  const revision = loadRevision(files, revisionOptionsOf(options))
  const { checkFiles } = revision.sources
  const secrets = secretsOfInput([revision], undefined)
  const flags = { ...checkFlagsOf(revision, options, secrets, IN_ORDER), secrets }
  const checks = checksIn(checkFiles).map((found) => loadAuditedCheck(revision.files, found, flags))
  // A file that cannot be parsed may hold a Check.
  const unparsed = revision.applications
    .flatMap(({ findings }) => findings)
    .filter(({ rule }) => rule === invalidYamlRule.name)
  if (checks.length + unparsed.length === 0 && !revision.findings.some(isAboutUnreadDocument))
    files.reject(
      `--audit judges Checks, and there is none in ${options.paths.join(', ') || 'the sources of the Config'}. To see what is failing in a cluster, run \`kubefold why\``,
    )
  const report: Audit['report'] = (judgements, source) => {
    const results = checks.map((check, index) => auditResultOf(check, judgements[index]!, source))
    const allSecrets = withSecretsOfChecks(revision.files, checkFiles, results, flags)
    const whole: Report = {
      ...emptyReport(options),
      audited: source.name,
      files: checkFiles.length,
      scenarios: [],
      checks: results,
      findings: [...revision.findings, ...unparsed],
    }
    // An audit does not look for most findings, so it cannot tell that an ignore is unused.
    const narrowed = { ...acceptOptionsOf(options), isNarrowed: true, limitsRuns: true }
    const input = { files, options: narrowed, applications: [], checkFiles, baseline: undefined }
    return { ...acceptFindings(maskResult(whole, allSecrets), input), secrets: allSecrets }
  }
  return {
    first: checks.flatMap(firstLookupsOf),
    judge: (world) => checks.map((check) => judgeCheck(check, world)),
    report,
  }
}
