/** The top level of `kubefold check --mutate`. It loads the input, and tests its Checks. */

import type { MutationReport } from './checks/mutants/result.ts'
import { testChecks } from './checks/mutants/test-checks.ts'
import { checksIn } from './checks/run-checks.ts'
import { isAboutUnreadDocument } from './load/discovery/unread-own-documents.ts'
import { secretsOfInput } from './load/input-secrets.ts'
import { loadRevision } from './load/revision.ts'
import { IN_ORDER } from './model/executor.ts'
import type { FileTree } from './model/files/file-tree.ts'
import { placeText } from './model/findings/finding.ts'
import { checkFlagsOf, type RunOptions, revisionOptionsOf } from './options.ts'

/** For another Kubernetes version, pass `options` through `resolvedOptions` first. */
export function mutateSources(files: FileTree, options: RunOptions): MutationReport {
  const revision = loadRevision(files, revisionOptionsOf(options))
  const unread = revision.findings.find(isAboutUnreadDocument)
  if (unread) files.reject(`${placeText(unread.place)}: ${unread.message}. ${unread.fix}`)
  const checks = checksIn(revision.sources.checkFiles)
  if (checks.length === 0)
    files.reject(
      '--mutate tests Checks, and the input has none. Name a file with "kind: Check", or write one with "kubefold init --check"',
    )
  const secrets = secretsOfInput([revision], undefined)
  const flags = checkFlagsOf(revision, options, secrets, options.executor ?? IN_ORDER)
  return testChecks(revision.files, checks, { ...flags, secrets })
}
