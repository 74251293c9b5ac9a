/** The rule `invalid-yaml`. */
import { YAML_FIXES, type YamlMistake } from '../../../std/yaml/explain.ts'
import type { FindingText, Rule } from '../rule.ts'

export type InvalidYamlCause =
  | { readonly type: 'syntax-error'; readonly parserError: string; readonly mistake?: YamlMistake | undefined }
  /** The YAML is in a string, such as `values: |` of an Argo CD Application. */
  | { readonly type: 'syntax-error-in-string'; readonly parserError: string; readonly mistake?: YamlMistake }
  /** A condition of a Check starts with `!`. */
  | { readonly type: 'unquoted-negation' }
  | { readonly type: 'unusual-space'; readonly codePoint: number }

const NO_BREAK_SPACE = 0xa0

function describeInvalidYaml(cause: InvalidYamlCause): FindingText {
  switch (cause.type) {
    case 'syntax-error':
      return { message: `invalid YAML: ${cause.parserError}`, ...(cause.mistake && { fix: YAML_FIXES[cause.mistake] }) }
    case 'syntax-error-in-string':
      return {
        message: `invalid YAML in this string: ${cause.parserError}`,
        ...(cause.mistake && { fix: YAML_FIXES[cause.mistake] }),
      }
    case 'unquoted-negation':
      return {
        message: 'YAML reads the "!" at the start of this condition as a tag, not as a negation',
        fix: `Put the whole condition in double quotes, as in always: "!reaches('app=client', 'db:5432')".`,
      }
    case 'unusual-space': {
      const name = cause.codePoint === NO_BREAK_SPACE ? 'no-break' : 'Unicode'
      const code = cause.codePoint.toString(16).toUpperCase().padStart(4, '0')
      return {
        message: `invalid YAML: this is a ${name} space (U+${code}), which YAML reads as text`,
        fix: YAML_FIXES['unusual-space'],
      }
    }
  }
}

export const invalidYamlRule: Rule<InvalidYamlCause> = {
  name: 'invalid-yaml',
  severity: 'error',
  description: 'A file is not valid YAML or JSON.',
  why: 'kubectl, Helm and GitOps tools cannot read it, so its objects are not deployed.',
  fix: 'Correct the syntax at the reported line. The usual causes are indentation, a tab, and a value that needs quotes.',
  describe: describeInvalidYaml,
}
