/** The rule `duplicate-key`. */
import type { FindingText, Rule } from '../rule.ts'

export type DuplicateKeyCause = {
  readonly key: string
  /** The dropped value is empty, or the last one repeats it. */
  readonly losesNothing?: boolean
} & (
  | { readonly type: 'in-file'; readonly earlierLine: number }
  /** In the output of a chart. `parent` is the path of the mapping, and empty at the top of the object. */
  | { readonly type: 'in-rendered-object'; readonly parent: string }
  /** A template prints several objects as one document, so `kind` is repeated. */
  | { readonly type: 'missing-separator' }
)

const FLUX_REJECTS_DUPLICATES = 'Flux fails to install the release, with "mapping key already defined".'

function describeDuplicateKey(cause: DuplicateKeyCause): FindingText {
  const duplicate = `duplicate key ${JSON.stringify(cause.key)}`
  switch (cause.type) {
    case 'in-file': {
      const startsObject = cause.key === 'apiVersion' || cause.key === 'kind'
      return {
        ...(cause.losesNothing && !startsObject && { isAdvice: true }),
        message: `${duplicate}: kubectl silently drops the value on line ${cause.earlierLine}, and kustomize rejects the file`,
        fix: startsObject ? 'Separate the objects with a "---" line.' : 'Remove one of the two, or merge their values.',
      }
    }
    case 'in-rendered-object':
      return {
        ...(cause.losesNothing && { isAdvice: true }),
        message: `${duplicate} in the rendered ${cause.parent || 'object'}`,
        because: ['Helm keeps the last value and silently drops the others.', FLUX_REJECTS_DUPLICATES],
        fix: 'Write the key once, and merge the values under it.',
      }
    case 'missing-separator':
      return {
        message: `${duplicate}: the template renders several objects without a "---" between them`,
        because: ['Helm reads the objects as one, and installs only the last of them.', FLUX_REJECTS_DUPLICATES],
        fix: 'Start each object with a "---" line.',
      }
  }
}

export const duplicateKeyRule: Rule<DuplicateKeyCause> = {
  name: 'duplicate-key',
  severity: 'warning',
  description: 'A YAML mapping has the same key twice.',
  why: 'kubectl and Helm keep the last value and silently drop the first. kustomize rejects the file. If the chart of a HelmRelease renders a duplicate key, the finding is an error, because Flux fails to install the release.',
  fix: 'Remove or merge one of the two. If the keys belong to different objects, separate them with a "---" line.',
  describe: describeDuplicateKey,
}
