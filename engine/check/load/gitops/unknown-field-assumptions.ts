/**
 * Whether a HelmRelease fails on an unknown field depends on the version of Flux. If such an error is reported and the version was only
 * assumed, this lists that assumption.
 */
import { invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { causeUnder } from '../../findings/rule.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'

function rejectsUnknownField(finding: Finding): boolean {
  const cause = causeUnder(invalidManifestRule, finding)
  return cause !== undefined && 'error' in cause && cause.error.type === 'unknown-field'
}

export const unknownFieldAssumptions = (
  { delivery }: Application,
  findings: readonly Finding[],
): readonly Assumption[] => (findings.some(rejectsUnknownField) ? (delivery?.unknownFields?.assumptions ?? []) : [])
