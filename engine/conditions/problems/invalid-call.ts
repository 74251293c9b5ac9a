/** The wording for a wrong argument in a question about the cluster, such as `can`. */

import { suggestionFix } from '../../std/did-you-mean.ts'
import { type CheckProblemText, checkProblemText } from './problem-text.ts'

/** `suggestion` is a valid name that is close to the wrong one. */
export type AccessMistake = { readonly suggestion?: string | undefined } & (
  | { readonly type: 'invalid-subject'; readonly subject: string }
  | { readonly type: 'unknown-resource'; readonly resource: string }
  | { readonly type: 'unknown-subresource'; readonly resource: string; readonly subresource: string }
  | { readonly type: 'invalid-option'; readonly option: string }
  | { readonly type: 'unknown-verb'; readonly verb: string; readonly validVerbs: readonly string[] }
)

export type CallMistake = { readonly type: 'invalid-can-call'; readonly mistake: AccessMistake }

export function describeAccessMistake(mistake: AccessMistake): CheckProblemText {
  const text = (message: string, fix: string) => checkProblemText(message, suggestionFix(mistake.suggestion) ?? fix)
  switch (mistake.type) {
    case 'invalid-subject':
      return text(
        `invalid subject "${mistake.subject}"`,
        "Write 'serviceaccount:NAMESPACE/NAME', 'user:NAME' or 'group:NAME'.",
      )
    case 'unknown-resource':
      return text(`there is no resource "${mistake.resource}"`, 'Write a custom resource as plural.group.')
    case 'unknown-subresource':
      return text(
        `${mistake.resource} have no subresource "${mistake.subresource}"`,
        `To name an object, add the argument {'name': '${mistake.subresource}'}.`,
      )
    case 'invalid-option':
      return text(`invalid option "${mistake.option}"`, "The options are the strings 'namespace' and 'name'.")
    case 'unknown-verb':
      return text(`there is no verb "${mistake.verb}"`, `Use one of ${mistake.validVerbs.join(', ')}.`)
  }
}

export function describeCallMistake({ mistake }: CallMistake): CheckProblemText {
  const { message, fix } = describeAccessMistake(mistake)
  return checkProblemText(`can(): ${message}`, fix)
}
