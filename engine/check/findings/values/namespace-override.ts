/** The rule `namespace-override`. */

import { type FieldPath, pathText } from '../../model/objects/identity.ts'
import type { FindingText, Rule } from '../rule.ts'

/** The value at `key` moves the objects of a chart from the namespace of the release to another one. */
export interface NamespaceMove {
  readonly key: string
  readonly from: string
  readonly to: string
}

export type NamespaceOverrideCause =
  /** The object stays behind, and so do those with the other titles. */
  | { readonly type: 'ignores-namespace-override'; readonly move: NamespaceMove; readonly others: readonly string[] }
  /** A field of the object refers to a moved object in its old namespace. */
  | { readonly type: 'refers-to-old-namespace'; readonly move: NamespaceMove; readonly field: FieldPath }

function describeNamespaceOverride(cause: NamespaceOverrideCause): FindingText {
  const { key, from, to } = cause.move
  const fix = `Take the namespace from the helper that reads ${key}, not from .Release.Namespace.`
  if (cause.type === 'refers-to-old-namespace')
    return {
      message: `${pathText(cause.field)} still refers to namespace "${from}", although ${key} moves its target to "${to}"`,
      fix,
    }
  return {
    message: `it stays in namespace "${from}", although ${key} moves other objects of the chart to "${to}"`,
    ...(cause.others.length > 0 && { because: [`These stay too: ${cause.others.join(', ')}.`] }),
    fix,
  }
}

export const namespaceOverrideRule: Rule<NamespaceOverrideCause> = {
  name: 'namespace-override',
  severity: 'warning',
  description:
    "The value namespaceOverride should move a chart's objects to another namespace, but one object or reference still uses the namespace of the release.",
  why: 'The objects of the chart are split between two namespaces, and references between them break.',
  fix: 'Use the same helper for the namespace in every object and reference.',
  describe: describeNamespaceOverride,
}
