/** The rule `glued-separator`. */
import type { FindingText, Rule } from '../rule.ts'

export type GluedSeparatorCause =
  /** `line` is a rendered line such as `---apiVersion: v1`. The user cannot edit a template in an archive or a download. */
  | { readonly type: 'glued-to-next'; readonly line: string; readonly isEditable: boolean }
  /** The separator ends the last line of an object, and another object follows. */
  | { readonly type: 'merges-objects' }
  /** The separator ends the last line of a document. */
  | { readonly type: 'extends-last-value' }

const MAX_QUOTED_LENGTH = 40

function describeGluedSeparator(cause: GluedSeparatorCause): FindingText {
  if (cause.type === 'glued-to-next') {
    // Only the key is quoted, because its value may be secret.
    const start = cause.line.replace(/:.*/, ':').slice(0, MAX_QUOTED_LENGTH)
    return {
      severity: cause.isEditable ? 'warning' : 'note',
      message: `the rendered "---" is glued to the text after it: ${JSON.stringify(start)}`,
      because: [
        'Helm 4.2 installs the chart, but helm lint fails, and so does Flux 2.8.0, with "invalid document separator".',
      ],
      fix: 'Keep the line break after "---": write "{{" instead of "{{-" in the action that follows it.',
    }
  }
  const mergesObjects = [
    'Helm reads the objects as one, and installs only the last of them.',
    'Flux fails to install the release, with "mapping key already defined".',
  ]
  const extendsLastValue = ['Helm installs the object with "---" at the end of its last value.']
  return {
    message: 'the rendered "---" is glued to the end of the line before it, so it separates nothing',
    because: cause.type === 'merges-objects' ? mergesObjects : extendsLastValue,
    fix: 'Keep the line break before "---": write "}}" instead of "-}}" in the action that precedes it.',
  }
}

export const gluedSeparatorRule: Rule<GluedSeparatorCause> = {
  name: 'glued-separator',
  severity: 'warning',
  description: 'A template renders a "---" that is not on a line of its own.',
  why: 'If "---" follows other text on its line, it does not separate two documents, so an object is lost or the dashes become part of a value. If "---" starts its line and other text comes after it, Helm installs the chart, but helm lint fails.',
  fix: 'Keep the line breaks around "---": write "}}" instead of "-}}" before it, and "{{" instead of "{{-" after it.',
  describe: describeGluedSeparator,
}
