/** The errors of an Exploration, which name the file, the line and the fix. */

import { dottedFieldPath } from '../../../engine/check/findings/config/invalid-field.ts'
import type { Finding } from '../../../engine/check/model/findings/finding.ts'
import { type FieldProblem, inOrderOfLines } from '../../../engine/check/schema/problems.ts'
import { UsageError } from '../../arguments/command.ts'
import { findingsText } from '../../check/report/text.ts'
import type { Exploration } from './spec.ts'

type Source = Pick<Exploration, 'file' | 'placeOf'>

/** Throws if a finding is an error. */
export function requireNoErrors(title: string, findings: readonly Finding[]): void {
  const errors = findings.filter(({ severity }) => severity === 'error')
  if (errors.length > 0) throw new UsageError(`${title}\n\n${findingsText(errors, { color: false })}\n`)
}

export const problemAt = (path: readonly string[], cause: string, fix: string): FieldProblem => ({
  path,
  message: `${dottedFieldPath(path)}: ${cause}`,
  fix,
})

export function rejectProblems({ file, placeOf }: Source, problems: readonly FieldProblem[]): never {
  const findings = inOrderOfLines(
    problems.map(({ path, message, fix }) => ({
      severity: 'error',
      rule: 'invalid-exploration',
      place: placeOf(path),
      message,
      ...(fix && { fix }),
      cause: { type: 'invalid-field' },
    })),
  )
  throw new UsageError(`cannot run ${file}\n\n${findingsText(findings, { color: false })}\n`)
}

export function rejectField(source: Source, path: readonly string[], cause: string, fix: string): never {
  return rejectProblems(source, [problemAt(path, cause, fix)])
}
