/** The rule `ignored-value`. */

import type { ValuePath } from '../../model/findings/values-candidate.ts'
import type { FindingText, Rule } from '../rule.ts'

/** `path` is that of the ignored value. Templates are named from the chart's folder: `templates/service.yaml`. */
export type IgnoredValueCause =
  | { readonly type: 'never-read'; readonly path: ValuePath }
  /** `{{ if .Values.a.labels }}{{ toYaml .Values.b.labels }}` */
  | {
      readonly type: 'tested-but-not-written'
      readonly path: ValuePath
      readonly template: string
      readonly line: number
      readonly writtenPath: ValuePath
    }
  /** Two templates write mostly the same values, and only one of them reads this one. */
  | {
      readonly type: 'unread-by-similar-template'
      readonly path: ValuePath
      readonly readingTemplate: string
      readonly similarTemplate: string
    }

function describeIgnoredValue(cause: IgnoredValueCause): FindingText {
  const ignored = `${cause.path.join('.')} is ignored`
  switch (cause.type) {
    case 'never-read':
      return {
        message: `${ignored}: no template reads it`,
        fix: 'Read it in the template that it is meant for, or remove it from values.yaml.',
      }
    case 'tested-but-not-written':
      return {
        message: `${ignored}: ${cause.template}:${cause.line} tests it, and then writes ${cause.writtenPath.join('.')}`,
        fix: 'Test and write the same value.',
      }
    case 'unread-by-similar-template':
      return {
        message: `${ignored}: ${cause.readingTemplate} reads it, but ${cause.similarTemplate}, which writes the values beside it, does not`,
        fix: `Read it in ${cause.similarTemplate} too.`,
      }
  }
}

export const ignoredValueRule: Rule<IgnoredValueCause> = {
  name: 'ignored-value',
  severity: 'warning',
  description: 'A chart documents a value that changes nothing.',
  why: 'A user who sets the value gets the same manifests as without it, even with the feature that it configures turned on.',
  fix: 'Use the value in a template, or remove it from values.yaml.',
  describe: describeIgnoredValue,
}
