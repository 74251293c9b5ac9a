/** The wording for a condition of a Check that is written as a partial object, and that no object could match. */

import { suggestionFix } from '../../std/did-you-mean.ts'
import { withArticle } from '../../std/sentences.ts'
import { type CheckProblemText, checkProblemText } from './problem-text.ts'
import { describeSchemaMistake, type SchemaMistake } from './schema-mistake.ts'

/** `suggestion` is a valid name that is close to the wrong one. */
export type PartialObjectMistake = { readonly suggestion?: string | undefined } & (
  | { readonly type: 'without-kind' | 'expression-as-field' | 'string-data' }
  | { readonly type: 'unknown-kind'; readonly kind: string }
  | { readonly type: 'other-api-version'; readonly kind: string; readonly apiVersion: string }
  | { readonly type: 'cluster-scoped'; readonly kind: string }
  | SchemaMistake
)

/** The message does not name the field. */
export function describePartialObjectMistake(mistake: PartialObjectMistake): CheckProblemText {
  const text = (message: string, fix: string) => checkProblemText(message, suggestionFix(mistake.suggestion) ?? fix)
  switch (mistake.type) {
    case 'without-kind':
      return text(
        'is a mapping without "kind"',
        'Add the kind of the object. If it is a CEL expression, put it in quotes.',
      )
    case 'unknown-kind':
      return text(
        `there is no built-in kind "${mistake.kind}"`,
        'For a custom resource, give its apiVersion with its group.',
      )
    case 'other-api-version':
      return text(
        `conditions see ${withArticle(mistake.kind)} as ${mistake.apiVersion}`,
        `Write \`apiVersion: ${mistake.apiVersion}\`, or leave it out.`,
      )
    case 'expression-as-field':
      return text("Chainsaw's expressions and bindings are not supported", 'Write the condition in CEL.')
    case 'string-data':
      return text('the API server does not store this field', 'Use "data", with values in base64.')
    case 'cluster-scoped':
      return text(`${withArticle(mistake.kind)} has no namespace`, 'Remove it.')
    default:
      return describeSchemaMistake(mistake)
  }
}
