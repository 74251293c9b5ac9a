/** The rule `missing-key`: a ConfigMap or a Secret lacks a key that a Pod or a HelmRelease reads. */

import { type Place, placeText } from '../../model/findings/finding.ts'
import type { FindingText, Rule } from '../rule.ts'

interface MissingKey {
  /** The field that names the key. */
  readonly field: string
  /** The title of the ConfigMap or Secret. */
  readonly target: string
  readonly key: string
  readonly presentKeys: readonly string[]
  readonly similarKey: string | undefined
}

export type MissingKeyCause =
  | (MissingKey & { readonly type: 'needed-by-pod'; readonly user: string; readonly definedAt: Place })
  | (MissingKey & { readonly type: 'needed-by-helm-release' })

function describeMissingKey(cause: MissingKeyCause): FindingText {
  const problem = `${cause.field}: ${cause.target} has no key "${cause.key}"`
  const keys = cause.presentKeys.join(', ') || 'none'
  const suggestion = cause.similarKey && `Did you mean "${cause.similarKey}"?`
  if (cause.type === 'needed-by-helm-release')
    return { message: problem, fix: suggestion || `Set valuesKey to one of its keys: ${keys}.` }
  return {
    message: `${problem}, so the Pod cannot start`,
    rootCause: { type: 'referenced-key-missing', object: cause.user, field: cause.field },
    because: [`Its keys (${placeText(cause.definedAt)}): ${keys}`],
    fix: suggestion || 'Add the key, or set optional: true on the reference.',
  }
}

export const missingKeyRule: Rule<MissingKeyCause> = {
  name: 'missing-key',
  severity: 'error',
  description: 'A Pod or a HelmRelease uses a key that its ConfigMap or Secret does not have.',
  why: 'The Pod cannot start, or Flux cannot read the values of the release.',
  fix: "Correct the name of the key, or add the key. A Pod's reference can also set optional: true.",
  describe: describeMissingKey,
}
