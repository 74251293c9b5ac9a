/**
 * Decides what `why --fix` advises after it has tried its proposals on copies of the world. Each such try is a trial.
 *
 * If a change worked, its commands are shown. If none did, there is still the written suggestion, which is the `fix` sentence of the cause,
 * such as "Use the name `app-config`". That is withheld too if a trial has made that very change and failed.
 */

import { type JsonValue, scalarsIn } from '../../std/json-value.ts'
import { definitionOf } from '../causes/lookup.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import { code } from '../text/cause-text.ts'
import { wordingOf } from '../text/texts.ts'
import type { Attempt } from './attempts.ts'
import type { Proposal } from './proposal.ts'
import type { Trial } from './trial.ts'

/**
 * Whether the sentence `fix` has this value as code, either alone, as in `80`, or after its key, as in `maxSurge: 0`. Only a string or a
 * number can be a guess, so any other value, such as `true`, counts as named.
 */
function isNamed(fix: string, [key, value]: readonly [string, JsonValue]): boolean {
  if (typeof value !== 'string' && typeof value !== 'number') return true
  return fix.includes(code(value)) || fix.includes(code(`${key}: ${value}`))
}

/**
 * Whether the proposal does what the written suggestion says, which means that the sentence names each value that the proposal sets. A
 * value that it does not name was a guess, and another value may work.
 */
function isSuggested(chain: Chain, proposal: Proposal): boolean {
  const { fix } = wordingOf(rootOf(chain), 'en')
  const values = proposal.flatMap((step) =>
    step.type === 'set' ? scalarsIn(step.value, String(step.path.at(-1))) : [],
  )
  return fix === undefined || values.every((value) => isNamed(fix, value))
}

/**
 * Whether the trials show that the written suggestion does not work. They do if a proposal that follows it has failed. They also do if all
 * proposals have failed, and either one did harm or the cause says that they cover all that the suggestion can mean (`remediesExhaustFix`).
 */
function isSuggestionRefuted(chain: Chain, attempts: readonly Attempt[]): boolean {
  const failed = attempts.filter(({ trial }) => trial.verdict === 'failed')
  if (failed.some(({ proposal }) => isSuggested(chain, proposal))) return true
  // A proposal whose trial has proved nothing may be what the suggestion means.
  if (failed.length === 0 || failed.length < attempts.length) return false
  return failed.some(({ trial }) => trial.isHarmful) || definitionOf(rootOf(chain).cause).remediesExhaustFix === true
}

/**
 * The best trial: one that cured the problem, or else one that removed its cause. Without either, the result has no commands, and its
 * verdict is `failed` if the written suggestion is refuted too, and `undecided` if that may still be shown.
 */
export function conclusionOf(chain: Chain, attempts: readonly Attempt[]): Trial {
  const trials = attempts.map(({ trial }) => trial)
  const best =
    trials.find(({ verdict }) => verdict === 'cured') ?? trials.find(({ verdict }) => verdict === 'cause-removed')
  return best ?? { verdict: isSuggestionRefuted(chain, attempts) ? 'failed' : 'undecided', commands: [] }
}
