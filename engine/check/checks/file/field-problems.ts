/** Collects the errors and warnings about the fields of a Check while it is read. */
import { type InvalidCheckCause, invalidCheckRule } from '../../findings/checks/invalid-check.ts'
import type { CheckFieldMistake } from '../../findings/checks/invalid-check-field.ts'
import type { FieldProblem } from '../../schema/problems.ts'
import type { CheckFieldPath } from './check-file.ts'

/** A problem of a field. Its message and fix are those of its cause, for editors that show no findings. */
export interface CheckFieldProblem extends FieldProblem {
  readonly cause: InvalidCheckCause
}

/** Collects problems, so that all of them are reported at once. */
export interface ProblemCollector {
  readonly errors: Pick<CheckFieldProblem[], 'push'>
  readonly warnings: Pick<CheckFieldProblem[], 'push'>
}

export function misusedField(path: CheckFieldPath, mistake: CheckFieldMistake): CheckFieldProblem {
  const cause: InvalidCheckCause = { type: 'misused-field', field: path, mistake }
  const { message, fix } = invalidCheckRule.describe(cause)
  return { path, cause, message, ...(fix && { fix }) }
}

export function addFieldError(
  collector: ProblemCollector,
  path: CheckFieldPath,
  mistake: CheckFieldMistake,
): undefined {
  collector.errors.push(misusedField(path, mistake))
}

export function warnUnused(
  collector: ProblemCollector,
  fields: object,
  path: CheckFieldPath,
  form: string,
  used: readonly string[],
): void {
  for (const name of Object.keys(fields).filter((name) => !used.includes(name)))
    collector.warnings.push(misusedField([...path, name], { type: 'unused-field', form }))
}
