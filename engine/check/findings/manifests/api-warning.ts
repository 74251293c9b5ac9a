/** The rule `api-warning`. */
import type { ApiWarning } from '../../model/findings/api-error.ts'
import { minorText } from '../../model/versions/kubernetes-version.ts'
import type { FindingText, Rule } from '../rule.ts'

export type ApiWarningCause =
  /** `showsVersion`: the user gave a target version, so the finding says which version deprecated the setting. */
  | {
      readonly type: 'warning'
      readonly error: ApiWarning
      readonly showsVersion?: true
      /** The warning is about a repeated variable, and this earlier entry, such as `env[0]`, gives it another value. */
      readonly overriddenEntry?: string
    }
  /** `kubectl apply` refuses an object without a name, but the user may run `kubectl create` on it. */
  | { readonly type: 'generated-name'; readonly field: 'metadata.generateName' }

function describeApiWarning(cause: ApiWarningCause): FindingText {
  if (cause.type === 'generated-name')
    return {
      severity: 'note',
      message: 'kubectl cannot apply an object that has generateName and no name',
      fix: 'Set metadata.name, or use "kubectl create" for this object, as the simulation did.',
    }
  const { text, pattern, deprecatedSince, namesVersion } = cause.error
  const addsVersion = cause.showsVersion && deprecatedSince !== undefined && !namesVersion
  return {
    message: text,
    foldPattern: pattern,
    ...(cause.overriddenEntry && {
      isAdvice: false,
      because: [`${cause.overriddenEntry} gives the variable another value, which the container does not get.`],
      fix: 'Remove one of the two entries, or correct its name.',
    }),
    ...(addsVersion && { because: [`It is deprecated since ${minorText(deprecatedSince)}.`] }),
  }
}

export const apiWarningRule: Rule<ApiWarningCause> = {
  name: 'api-warning',
  severity: 'warning',
  isAdvice: true,
  description: 'The API server accepts a manifest with a warning.',
  why: 'The warning points at a setting that is deprecated, repeated or without effect. kubectl prints it, and it is easily missed in a pipeline.',
  fix: 'Change the field as the warning says.',
  describe: describeApiWarning,
}
