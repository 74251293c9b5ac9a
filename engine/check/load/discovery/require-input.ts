/** Ends a run whose paths hold nothing to check with a usage error, which says what was skipped and why. */
import { counted } from '../../../std/plural.ts'
import { notEvaluatedRule } from '../../findings/sources/not-evaluated.ts'
import { skipReasonText } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { STDIN_NAME } from '../files/discovery-context.ts'
import type { Sources } from './discover.ts'

const MAX_SKIPPED_SHOWN = 5

/** The input of a tool that kubefold does not run, such as Helmfile, does not count. The error names the command that renders it. */
export function requireInput(files: FileTree, sources: Sources, paths: readonly string[]): void {
  const { applications, checkFiles, findings } = sources
  const hasApplication = applications.some(
    (application) => application.manifests.length + application.findings.length > 0,
  )
  const otherTools = findings.filter(({ rule }) => rule === notEvaluatedRule.name)
  if (hasApplication || checkFiles.length > 0 || findings.length > otherTools.length) return
  const pathNames = paths.map((path) => (path === '-' ? 'standard input' : path))
  const skipped = sources.skipped.filter(
    ({ file, isUnrelated }) => !isUnrelated || pathNames.includes(file) || file === STDIN_NAME,
  )
  const unrelated = sources.skipped.length - skipped.length
  const lines = [
    `nothing to check: found no Kubernetes objects in ${pathNames.join(', ') || 'the sources of the Config'}`,
    ...otherTools.flatMap(({ message, fix }) => [`  ${message}`, `    ${fix}`]),
    ...skipped.slice(0, MAX_SKIPPED_SHOWN).map((one) => `  skipped ${one.file}: ${skipReasonText(one)}`),
  ]
  if (skipped.length > MAX_SKIPPED_SHOWN) lines.push(`  and ${skipped.length - MAX_SKIPPED_SHOWN} more`)
  if (unrelated > 0) lines.push(`  skipped ${counted(unrelated, 'file')} that no cluster could accept`)
  files.reject(lines.join('\n'))
}
