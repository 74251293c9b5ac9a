/** Matches a container's exit code against its `restartPolicyRules`. */
import type { Container } from '../../../api/types.generated.ts'

export interface RestartRule {
  readonly action?: string
  readonly exitCodes?: { readonly operator?: string; readonly values?: readonly number[] }
}

const matches = ({ exitCodes }: RestartRule, code: number): boolean => {
  const listed = exitCodes?.values?.includes(code) ?? false
  return exitCodes?.operator === 'NotIn' ? !listed : listed
}

export const rulesOf = ({ restartPolicyRules }: Container): readonly RestartRule[] => restartPolicyRules ?? []

/** The first restart rule that matches the exit code. */
export const matchingRestartRule = (container: Container, code: number): RestartRule | undefined =>
  rulesOf(container).find((rule) => matches(rule, code))
