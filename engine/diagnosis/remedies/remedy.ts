/**
 * The remedy for a chain: the first proposal that passes its trial. It simulates minutes, so it is computed only on request.
 *
 * That request is `--fix`. `proposalsFor` turns the chain into lists of `Edit`s and operations. If an edit of a Pod template cures a
 * failing probe or a container that keeps stopping, a second trial only replaces the Pods, to see whether the edit was needed. The `fix`
 * sentence of a cause is only a suggestion, for when no trial decides.
 */

import type { World } from '../../cluster/world.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import type { Topic } from '../questions/findings.ts'
import { code } from '../text/cause-text.ts'
import { wordingOf } from '../text/texts.ts'
import type { Proposal } from './proposal.ts'
import { proposalsFor } from './proposals.ts'
import { withIdleTerminals } from './run-command.ts'
import { replacementAlone, withStalePodsReplaced } from './stale-pods.ts'
import { faultKey, symptomSubjects } from './symptoms.ts'
import { type Trial, tryProposal } from './trial.ts'
import { type Baseline, faultsIn } from './verdict.ts'

/** It has commands only if they removed the cause. The verdict `failed` means that the written suggestion is refuted too. */
export type Remedy = Trial

const UNTRIED: Remedy = { verdict: 'undecided', commands: [] }

const MAX_PROPOSALS = 4

/** Further causes keep their suggestions until these have been dealt with. */
const MAX_CHAINS = 3

/** The control of a trial: if new Pods alone cure the symptom, then the edit did not. */
function curedByReplacement(baseline: Baseline, proposal: Proposal): Trial | undefined {
  const steps = replacementAlone(baseline.world, baseline.chain, proposal)
  const trial = steps.length > 0 ? tryProposal(baseline, steps, { isControl: true }) : undefined
  return trial?.verdict === 'cured' ? trial : undefined
}

/** Whether the written suggestion says the same. A value that it does not name was a guess, and another value may work. */
function isSuggested(chain: Chain, proposal: Proposal): boolean {
  const { fix } = wordingOf(rootOf(chain), 'en')
  const isNamed = (value: unknown): boolean =>
    typeof value === 'string' || typeof value === 'number'
      ? Boolean(fix?.includes(code(value)))
      : typeof value !== 'object'
  return fix === undefined || proposal.every((step) => step.type !== 'set' || isNamed(step.value))
}

function remedyFor(asked: World, topic: Topic, chain: Chain): Remedy | undefined {
  const proposals = proposalsFor(asked, chain).slice(0, MAX_PROPOSALS)
  if (proposals.length === 0) return undefined
  const world = withIdleTerminals(asked)
  const subjects = symptomSubjects(world, topic, chain)
  const baseline: Baseline = { world, chain, subjects, faults: faultsIn(world, world, subjects) }
  // A trial proves nothing if the symptom does not show without it.
  if (!baseline.faults.some((fault) => faultKey(world, fault) === faultKey(world, chain))) return UNTRIED
  const trials: Trial[] = []
  for (const proposal of proposals) {
    const trial = tryProposal(baseline, withStalePodsReplaced(world, chain, proposal))
    if (trial.verdict === 'cured') return curedByReplacement(baseline, proposal) ?? trial
    trials.push(trial)
  }
  const partial = trials.find(({ verdict }) => verdict === 'cause-removed')
  const isRefuted = trials.some(
    ({ verdict, isHarmful }, index) => verdict === 'failed' && (isHarmful || isSuggested(chain, proposals[index]!)),
  )
  const isOpen = trials.some(({ verdict }) => verdict === 'undecided')
  return partial ?? (isRefuted && !isOpen ? { verdict: 'failed', commands: [] } : UNTRIED)
}

/** Returns a function that finds the remedies for the chains of one answer, in the order in which they are shown. */
export function remedyFinder(world: World, topic: Topic): (chain: Chain) => Remedy {
  const found = new Map<Chain, Remedy>()
  return (chain) => {
    const remedy = found.get(chain) ?? (found.size < MAX_CHAINS ? remedyFor(world, topic, chain) : undefined)
    if (remedy) found.set(chain, remedy)
    return remedy ?? UNTRIED
  }
}
