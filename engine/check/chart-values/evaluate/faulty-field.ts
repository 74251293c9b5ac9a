/** Finds the field of a manifest that a finding objects to, so that the search can compare its value with those of a candidate. */
import { missingObjectRule } from '../../findings/cluster/missing-object.ts'
import { lintCauseOf } from '../../findings/lints/lint-cause.ts'
import { rejectedFieldOf } from '../../findings/manifests/api-errors.ts'
import { causeUnder } from '../../findings/rule.ts'
import { notInVersionRule } from '../../findings/versions/not-in-version.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { fieldPath } from '../../model/objects/manifest.ts'

/**
 * The lints that object to the value of their field. Other lints only point at a field, such as a volume that nothing mounts, where
 * the mistake may be in another part of the template.
 */
const LINTS_OF_FIELD_VALUE: ReadonlySet<string> = new Set([
  'budget-selects-no-pods',
  'internal-external-url',
  'missing-credentials',
  'missing-role',
  'missing-scale-target',
  'missing-service',
  'monitor-selects-nothing',
  'policy-selects-no-pods',
  'replicas-and-autoscaler',
  'shared-selector',
])

/** The keys and indexes of the field, such as `['spec', 'ports', '0', 'name']`. Empty if the finding blames no single field. */
export function faultyFieldOf(finding: Finding): readonly string[] {
  const lintCause = lintCauseOf(finding)
  if (lintCause)
    return lintCause.type === 'linted-field' && LINTS_OF_FIELD_VALUE.has(finding.rule) ? lintCause.path : []
  // The JSON decoder gives a path of Go fields without list indexes, which does not lead to the value.
  if (finding.cause.type === 'wrong-type') return []
  // `causeUnder` gives the cause only if the finding is of that rule.
  const cause = causeUnder(missingObjectRule, finding) ?? causeUnder(notInVersionRule, finding)
  const field = cause && 'field' in cause ? cause.field : rejectedFieldOf(finding)
  return fieldPath(field ?? '')
}
