/** The rule `invalid-template`. */
import type { FindingText, Rule } from '../rule.ts'

export type ApplicationTemplateProblem =
  /** `error` is the text of the Go template engine. */
  | { readonly type: 'template-error'; readonly error: string }
  | { readonly type: 'invalid-application-name'; readonly name: string }
  | { readonly type: 'repeated-application-name'; readonly name: string }

export type InvalidTemplateCause = ApplicationTemplateProblem & {
  /** The title of the ApplicationSet. */
  readonly applicationSet: string
}

function describeInvalidTemplate(cause: InvalidTemplateCause): FindingText {
  const { applicationSet } = cause
  switch (cause.type) {
    case 'template-error':
      return { message: `${applicationSet}: ${cause.error}` }
    case 'invalid-application-name':
      return {
        message: `${applicationSet} generates an Application with the invalid name "${cause.name}"`,
        fix: 'Check the names of the parameters, and use lower-case letters, digits and "-".',
      }
    case 'repeated-application-name':
      return {
        message: `${applicationSet} generates two Applications named "${cause.name}"`,
        fix: 'Put a parameter in the name that differs between them.',
      }
  }
}

export const invalidTemplateRule: Rule<InvalidTemplateCause> = {
  name: 'invalid-template',
  severity: 'error',
  description: 'The template of an ApplicationSet does not produce a valid Application.',
  why: 'The template cannot be rendered, or gives an invalid or repeated name, so Argo CD does not create the Application.',
  fix: 'Check the names of the parameters, and give each Application its own valid name.',
  describe: describeInvalidTemplate,
}
