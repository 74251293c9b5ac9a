/** Decides what to advise after the trials: the change that worked, the cause's written suggestion, or nothing. */

import { definitionOf } from '../causes/lookup.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import { code } from '../text/cause-text.ts'
import { wordingOf } from '../text/texts.ts'
import type { Attempt } from './attempts.ts'
import type { Proposal } from './proposal.ts'
import type { Trial } from './trial.ts'

/** Whether the written suggestion says the same. A value that it does not name was a guess, and another value may work. */
function isSuggested(chain: Chain, proposal: Proposal): boolean {
  const { fix } = wordingOf(rootOf(chain), 'en')
  const isNamed = (value: unknown): boolean =>
    typeof value === 'string' || typeof value === 'number'
      ? Boolean(fix?.includes(code(value)))
      : typeof value !== 'object'
  return fix === undefined || proposal.every((step) => step.type !== 'set' || isNamed(step.value))
}

function isSuggestionRefuted(chain: Chain, attempts: readonly Attempt[]): boolean {
  const failed = attempts.filter(({ trial }) => trial.verdict === 'failed')
  if (failed.some(({ proposal }) => isSuggested(chain, proposal))) return true
  // A proposal whose trial has proved nothing may be what the suggestion means.
  if (failed.length === 0 || failed.length < attempts.length) return false
  return failed.some(({ trial }) => trial.isHarmful) || definitionOf(rootOf(chain).cause).remediesExhaustFix === true
}

/** It has commands only if they removed the cause. The verdict `failed` means that the written suggestion is refuted too. */
export function conclusionOf(chain: Chain, attempts: readonly Attempt[]): Trial {
  const trials = attempts.map(({ trial }) => trial)
  const best =
    trials.find(({ verdict }) => verdict === 'cured') ?? trials.find(({ verdict }) => verdict === 'cause-removed')
  return best ?? { verdict: isSuggestionRefuted(chain, attempts) ? 'failed' : 'undecided', commands: [] }
}
