/** The wording for a wrong argument in a question about the cluster, such as `can`. */

import { didYouMean, suggestionFix } from '../../std/did-you-mean.ts'
import { type CheckProblemText, checkProblemText } from './problem-text.ts'

/** `suggestion` is a valid name that is close to the wrong one. */
export type AccessMistake = { readonly suggestion?: string | undefined } & (
  | { readonly type: 'invalid-subject'; readonly subject: string }
  | { readonly type: 'unknown-resource'; readonly resource: string }
  | { readonly type: 'unknown-subresource'; readonly resource: string; readonly subresource: string }
  | { readonly type: 'invalid-option'; readonly option: string }
  | { readonly type: 'unknown-verb'; readonly verb: string; readonly validVerbs: readonly string[] }
)

/** A mistake in an entry of `exactly` or `atMost`. `example` is CEL source text. */
export type EntryMistake =
  | AccessMistake
  | { readonly type: 'unknown-key'; readonly key: string; readonly keys: readonly string[] }
  | { readonly type: 'invalid-value'; readonly key: string; readonly example: string }
  | { readonly type: 'missing-key' | 'conflicting-key'; readonly key: string }
  | { readonly type: 'not-a-map' | 'invalid-pods' }

export interface AllowListMistake {
  readonly type: 'invalid-allow-list'
  readonly callee: string
  /** Undefined if the mistake is in the argument of `callee`. */
  readonly index?: number
  readonly mistake: EntryMistake
}

export type CallMistake = { readonly type: 'invalid-can-call'; readonly mistake: AccessMistake } | AllowListMistake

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

function describeEntryMistake(mistake: EntryMistake): CheckProblemText {
  switch (mistake.type) {
    case 'unknown-key': {
      const { key, keys } = mistake
      const fix =
        key === 'apiGroups' ? "Write the group after the resource, as in 'widgets.example.com'." : didYouMean(key, keys)
      return checkProblemText(`unknown key "${key}"`, fix ?? `The keys are ${keys.join(', ')}.`)
    }
    case 'invalid-value':
      return checkProblemText(`invalid value of "${mistake.key}"`, `Write it like ${mistake.example}.`)
    case 'missing-key':
      return checkProblemText(`the key "${mistake.key}" is missing`, 'Add it to the entry.')
    case 'conflicting-key':
      return checkProblemText(`"cidr" cannot be combined with "${mistake.key}"`, 'Write two entries.')
    case 'not-a-map':
      return checkProblemText(
        'expected a map',
        "Write it like {'selector': 'app=web'} or {'verbs': ['get'], 'resources': ['pods']}.",
      )
    case 'invalid-pods':
      return checkProblemText(
        'invalid label selector',
        "Write one like 'app=db', or give an object such as a Deployment.",
      )
    case 'unknown-subresource':
      return checkProblemText(
        describeAccessMistake(mistake).message,
        suggestionFix(mistake.suggestion) ?? "To name an object, use the key 'names'.",
      )
    default:
      return describeAccessMistake(mistake)
  }
}

export function describeCallMistake(call: CallMistake): CheckProblemText {
  if (call.type === 'invalid-can-call') {
    const { message, fix } = describeAccessMistake(call.mistake)
    return checkProblemText(`can(): ${message}`, fix)
  }
  const { message, fix } = describeEntryMistake(call.mistake)
  const entry = call.index === undefined ? '' : `, entry ${call.index + 1}`
  return checkProblemText(`${call.callee}()${entry}: ${message}`, fix)
}
