/**
 * Reads the API server's error from a finding, whichever rule reports it. A finding whose cause is masked, to hide the value of a Secret,
 * no longer has it.
 */
import type { ApiError } from '../../model/findings/api-error.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { causeUnder } from '../rule.ts'
import { apiWarningRule } from './api-warning.ts'
import { invalidManifestRule } from './invalid-manifest.ts'
import { unknownFieldRule } from './unknown-field.ts'
import { unknownValueRule } from './unknown-value.ts'

const schemaCauseOf = (finding: Finding) =>
  causeUnder(invalidManifestRule, finding) ??
  causeUnder(unknownFieldRule, finding) ??
  causeUnder(unknownValueRule, finding) ??
  causeUnder(apiWarningRule, finding)

/** The error or warning of the API server, or of a schema that stands in for it. */
export function apiErrorOf(finding: Finding): ApiError | undefined {
  const cause = schemaCauseOf(finding)
  return cause && 'error' in cause ? cause.error : undefined
}

/** The field that is rejected or warned of, such as `spec.containers[0].image`. Undefined if the finding names none. */
export function rejectedFieldOf(finding: Finding): string | undefined {
  const cause = schemaCauseOf(finding)
  if (!cause || cause.type === 'dropped' || cause.type === 'missing-field') return undefined
  return ('error' in cause ? cause.error.field : cause.field) || undefined
}

/** The field that strict validation, or the schema of a custom resource, calls unknown. A field that is merely dropped does not count. */
export function unknownFieldOf(finding: Finding): string | undefined {
  const error = apiErrorOf(finding)
  return error?.type === 'unknown-field' ? error.field : undefined
}

/** Whether a value is absent, empty, zero or null. */
export const lacksValue = (finding: Finding): boolean =>
  causeUnder(invalidManifestRule, finding)?.type === 'missing-field' || apiErrorOf(finding)?.lacksValue === true

/** Whether a schema that kubefold ships lacks the field, and has no similar one that could be meant. */
export function mayBeFieldOfNewerOperator(finding: Finding): boolean {
  const cause = causeUnder(unknownFieldRule, finding)
  return cause?.type === 'not-in-schema' && cause.mayBeOutdated && !cause.suggestion
}
