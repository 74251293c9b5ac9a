/** The wording for a field or a value in a condition that the schema of its kind does not allow. */

import { suggestionFix } from '../../std/did-you-mean.ts'
import { type CheckProblemText, checkProblemText } from './problem-text.ts'

/** `suggestion` is a valid name or value that is close to the wrong one. */
export type SchemaMistake = { readonly suggestion?: string | undefined } & (
  | { readonly type: 'not-a-quantity' | 'field-of-list' | 'compared-list' | 'not-one-object' }
  | {
      readonly type: 'unknown-field'
      readonly owner: string
      readonly fields: readonly string[]
      /** The path of a field with that name at another level. */
      readonly location: string | undefined
    }
  | { readonly type: 'wrong-type'; readonly expected: string; readonly quotes?: 'add' | 'remove' }
  | { readonly type: 'unknown-value'; readonly values: readonly string[] }
)

const QUOTE_FIXES = { add: 'Put the value in quotes.', remove: 'Write the value without quotes.' }

/** The message does not name the field. */
export function describeSchemaMistake(mistake: SchemaMistake): CheckProblemText {
  const text = (message: string, fix: string) => checkProblemText(message, suggestionFix(mistake.suggestion) ?? fix)
  switch (mistake.type) {
    case 'unknown-field': {
      const { owner, fields, location } = mistake
      const choices = fields.length > 0 ? `The fields here are ${fields.join(', ')}.` : 'Remove it.'
      return text(`${owner} has no such field`, location ? `There is such a field at ${location}.` : choices)
    }
    case 'field-of-list':
      return text('a list has no fields', 'Test its items with `.all(item, …)` or `.exists(item, …)`.')
    case 'compared-list':
      return text(
        'is compared with a whole list',
        'Count the list with `.size()`, or look for an item with `value in list`.',
      )
    case 'not-one-object':
      return text('must be one object', "Write `pods.all(p, ready(p))` or `rolledOut('deployment/web')`.")
    case 'wrong-type':
      return text(`must be ${mistake.expected}`, mistake.quotes ? QUOTE_FIXES[mistake.quotes] : 'Change the value.')
    case 'not-a-quantity':
      return text('must be a quantity', 'Write a value such as 500m or 1Gi.')
    case 'unknown-value':
      return text('never has this value', `Use one of ${mistake.values.filter(Boolean).join(', ')}.`)
  }
}
