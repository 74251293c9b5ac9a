/** A Namespace or a CRD that comes too late for a new cluster does not block a change if the base has already deployed it. */
import { reconciliationBlockedRule } from '../../findings/gitops/reconciliation-blocked.ts'
import { causeUnder, createFinding } from '../../findings/rule.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { titleOf } from '../../model/objects/identity.ts'

function judgedAgainstBase(finding: Finding, environment: string | undefined, base: readonly Application[]): Finding {
  const cause = causeUnder(reconciliationBlockedRule, finding)
  if (cause?.type !== 'prerequisite-comes-later') return finding
  const exists = base
    .filter((application) => application.environment === environment)
    .some(({ manifests }) => manifests.some((manifest) => titleOf(manifest) === cause.prerequisite))
  return exists ? createFinding(reconciliationBlockedRule, finding, { ...cause, isCertain: false }) : finding
}

/** Lowers those errors to warnings. */
export const withExistingPrerequisites = (
  applications: readonly Application[],
  base: readonly Application[],
): readonly Application[] =>
  applications.map((application) => {
    const findings = application.findings.map((finding) => judgedAgainstBase(finding, application.environment, base))
    return findings.every((finding, index) => finding === application.findings[index])
      ? application
      : { ...application, findings }
  })
