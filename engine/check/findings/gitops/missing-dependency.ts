/** The rule `missing-dependency`. */

import { ifCreatedElsewhere } from '../assume-fix.ts'
import { mayExist, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { type IntendedFluxObject, intendedFluxObjectFix } from './intended-object.ts'

export interface MissingDependencyCause {
  readonly type: 'dependency-not-deployed'
  /** The entry of dependsOn: `spec.dependsOn[0]`. */
  readonly field: string
  readonly kind: string
  /** The title of the missing object: `Kustomization flux-system/infra`. */
  readonly target: string
  readonly intended: IntendedFluxObject | undefined
  /** Something that kubefold has not rendered may deploy it to the cluster. */
  readonly mayBeDeployedOtherwise: boolean
}

function describeMissingDependency(cause: MissingDependencyCause): FindingText {
  const { field, kind, target, intended } = cause
  return {
    doubt: cause.mayBeDeployedOtherwise && withEvidence(mayExist(target), intended !== undefined),
    message: `${field}: ${target} is not deployed to this cluster, so Flux waits for it forever`,
    fix: intended
      ? intendedFluxObjectFix(kind, intended)
      : `Deploy the ${kind}, or remove the dependency. ${ifCreatedElsewhere(target)}`,
  }
}

export const missingDependencyRule: Rule<MissingDependencyCause> = {
  name: 'missing-dependency',
  severity: 'error',
  description: 'An entry of dependsOn names a Flux object that is not deployed to the cluster.',
  why: 'Flux waits for it forever, and never applies the dependent object. The finding is only a warning if the dependency may be deployed from outside the input.',
  fix: 'Correct the name or the namespace, deploy the dependency, or name it under cluster.assume in kubefold.yaml.',
  describe: describeMissingDependency,
}
