/** The rule `unset-variable`. */
import type { FindingText, Rule } from '../rule.ts'

export interface UnsetVariableCause {
  readonly type: 'unset-variable'
  /** The first field that uses the variable. */
  readonly field: string
  readonly variable: string
  /** The name of the Flux Kustomization. */
  readonly kustomization: string | undefined
  /** A variable with a similar name that is set. */
  readonly meant: string | undefined
  /** The installed Flux refuses a variable that is not set. */
  readonly isStrict: boolean
}

const asReference = (variable: string): string => `\${${variable}}`

function describeUnsetVariable({ field, variable, kustomization, meant, isStrict }: UnsetVariableCause): FindingText {
  const reference = asReference(variable)
  const outcome = isStrict ? 'applies none of its objects' : 'replaces it with nothing, or fails in strict mode'
  return {
    severity: isStrict ? 'error' : 'warning',
    message: `${field}: Kustomization "${kustomization}" does not set ${reference}, so Flux ${outcome}`,
    fix: meant
      ? `Did you mean ${asReference(meant)}?`
      : `Set it under spec.postBuild, or write $${reference} to keep the text.`,
  }
}

export const unsetVariableRule: Rule<UnsetVariableCause> = {
  name: 'unset-variable',
  severity: 'error',
  description: 'A manifest uses a variable that its Flux Kustomization does not set.',
  why: 'Since Flux 2.9, the build fails, because the feature gate StrictPostBuildSubstitutions is on by default. Without that gate, Flux substitutes an empty string, and the finding is a warning. Flux also substitutes the variables of a shell script inside a manifest.',
  fix: 'Set the variable under spec.postBuild, give it a default, or write "$${NAME}" to keep the text.',
  describe: describeUnsetVariable,
}
