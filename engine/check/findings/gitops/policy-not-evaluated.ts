/** The rule `policy-not-evaluated`. */
import { shellWord } from '../../../std/shell-word.ts'
import { POLICY_ENGINES } from '../../knowledge/policy-engines.ts'
import type { FindingText, Rule } from '../rule.ts'

/** Why a ValidatingAdmissionPolicy or MutatingAdmissionPolicy cannot be evaluated for other applications. */
export type PolicyObstacle = 'reads-user' | 'parameters-not-known'

export type PolicyNotEvaluatedCause = { readonly environment: string } & (
  | { readonly type: 'policy-engine'; readonly product: string }
  | { readonly type: PolicyObstacle }
)

const OBSTACLES: Readonly<Record<PolicyObstacle, string>> = {
  'reads-user': 'depends on the user who sends the request',
  'parameters-not-known': 'has parameters that are not built-in objects of the input',
}

function describePolicyNotEvaluated(cause: PolicyNotEvaluatedCause): FindingText {
  const render = `kubefold render . --environment ${shellWord(cause.environment)}`
  if (cause.type === 'policy-engine') {
    const { command } = POLICY_ENGINES.find(({ product }) => product === cause.product)!
    return {
      message: `this ${cause.product} policy was not evaluated`,
      gap: {
        reason: `${cause.product} policies are not evaluated`,
        remedy: `${render} | ${command}`,
      },
    }
  }
  return {
    message: `was not applied to other applications, because its policy ${OBSTACLES[cause.type]}`,
    gap: {
      reason: `an admission policy ${OBSTACLES[cause.type]}`,
      remedy: `${render} | kubectl apply --dry-run=server --filename -`,
    },
  }
}

export const policyNotEvaluatedRule: Rule<PolicyNotEvaluatedCause> = {
  name: 'policy-not-evaluated',
  severity: 'note',
  description: 'A Kyverno, Gatekeeper or admission policy was not evaluated.',
  why: 'The real cluster may reject or change objects that pass here. kubefold does not run Kyverno or Gatekeeper. It also cannot evaluate an admission policy that depends on the user who sends the request, or on parameters that it does not have.',
  fix: 'Evaluate the policy with the command that the report shows, which reads the output of "kubefold render". Then list this rule under "ignore" in kubefold.yaml.',
  describe: describePolicyNotEvaluated,
}
