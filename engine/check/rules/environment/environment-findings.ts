/** The findings that need all applications of an environment at once: their conflicts, and the policies that were not evaluated for them. */

import { groupBy } from '../../../std/group-by.ts'
import { type PolicyNotEvaluatedCause, policyNotEvaluatedRule } from '../../findings/gitops/policy-not-evaluated.ts'
import { createFinding } from '../../findings/rule.ts'
import { POLICY_ENGINES } from '../../knowledge/policy-engines.ts'
import { boundPoliciesIn, isAdmissionPolicyOrBinding } from '../../load/references/admission-policies.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { groupOf, kindOf, locationIn } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type ApplicationFinding, conflictFindings } from './conflicts.ts'

function policyFindings(environment: string, applications: readonly Application[]): readonly ApplicationFinding[] {
  const manifests = applications.flatMap((application) => application.manifests)
  // Indexing decodes every object, which most environments do not need here.
  const bound = manifests.some(isAdmissionPolicyOrBinding) ? boundPoliciesIn(indexManifests(manifests)) : []
  // An obstacle is the reason why the checker cannot evaluate a bound admission policy for other applications.
  const obstacles = new Map(bound.map(({ binding, obstacle }) => [binding, obstacle]))
  const causeFor = (manifest: Manifest): PolicyNotEvaluatedCause | undefined => {
    const engine = POLICY_ENGINES.find(({ policies }) => policies.test(`${groupOf(manifest)}/${kindOf(manifest)}`))
    if (engine) return { type: 'policy-engine', product: engine.product, environment }
    const obstacle = obstacles.get(manifest)
    return obstacle && { type: obstacle, environment }
  }
  return applications.flatMap((application) =>
    application.manifests.flatMap((manifest) => {
      const cause = causeFor(manifest)
      return cause ? [{ application, finding: createFinding(policyNotEvaluatedRule, locationIn(manifest), cause) }] : []
    }),
  )
}

/** Returns a function that gives the findings of one application, or of its result. */
export function environmentFindingsFinder(
  applications: readonly Application[],
): (application: Pick<Application, 'name' | 'environment'>) => readonly Finding[] {
  // In the order of their names, a conflict belongs to the same application in both revisions of a change.
  const sorted = applications
    .filter(({ environment }) => environment !== undefined)
    .sort((one, other) => (one.name < other.name ? -1 : 1))
  const found = [...groupBy(sorted, ({ environment }) => environment!)].flatMap(([environment, members]) => [
    ...conflictFindings(members),
    ...policyFindings(environment, members),
  ])
  const byName = groupBy(found, ({ application }) => application.name)
  return ({ name, environment }) =>
    (byName.get(name) ?? [])
      .filter(({ application }) => application.environment === environment)
      .map(({ finding }) => finding)
}
