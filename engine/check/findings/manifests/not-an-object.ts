/** The rule `not-an-object`. */
import type { FindingText, Rule } from '../rule.ts'

export type NotAnObjectCause =
  /** `found` is `list`, `string`, `number` or `boolean`. */
  { readonly type: 'not-a-mapping'; readonly found: string } | { readonly type: 'unrelated-json' }

function describeNotAnObject(cause: NotAnObjectCause): FindingText {
  if (cause.type === 'unrelated-json')
    return {
      severity: 'note',
      message: 'skipped: this JSON has no apiVersion and no kind, so it is not a Kubernetes object',
    }
  return {
    message: `expected a Kubernetes object, found a ${cause.found}`,
    fix: 'Write each object as a mapping with apiVersion, kind and metadata, and separate objects with "---".',
  }
}

export const notAnObjectRule: Rule<NotAnObjectCause> = {
  name: 'not-an-object',
  severity: 'error',
  description: 'A document is not a Kubernetes object.',
  why: 'kubectl rejects a document that is a list or a single value. A JSON file without apiVersion and kind is not an error: kubefold skips it, with a note.',
  fix: 'Write each object as a mapping with apiVersion, kind and metadata, and separate objects with "---". Exclude files that are not manifests.',
  describe: describeNotAnObject,
}
