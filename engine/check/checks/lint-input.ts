/** Says what the lints get to see of a Check's manifests, and which of them are turned on. */
import { knownPresenceIn } from '../load/absence/presence.ts'
import { queriesOf } from '../load/references/cluster-queries.ts'
import type { LintSelection } from '../model/applications/config.ts'
import { dummyValueFieldsOf } from '../model/objects/assumption.ts'
import type { LintInput } from '../rules/lints/input/lint-input.ts'
import { DEFAULT_ENVIRONMENT } from './check-options.ts'
import type { CheckDeployment } from './deployed-programs.ts'

export const lintInputOf = ({ deployed, inputs, options }: CheckDeployment): LintInput => ({
  ...deployed,
  ...knownPresenceIn(options.environment ?? DEFAULT_ENVIRONMENT),
  // The objects that share the cluster include those that the steps apply later, so a reference to one of those is not missing.
  neighbours: [queriesOf(deployed.setup.knownObjects)],
  // No lint may judge a value that kubefold has made up, such as that of an encrypted Secret.
  standInFields: dummyValueFieldsOf(inputs.assumptions ?? []),
})

/** The flags come first, then the Check, and then the Config. */
export function lintChoicesOf({ check, options }: CheckDeployment): readonly LintSelection[] {
  const { lints = {}, environment = DEFAULT_ENVIRONMENT } = options
  return [lints, check.lints, environment.config.lints]
}
