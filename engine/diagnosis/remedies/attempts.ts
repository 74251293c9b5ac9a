/**
 * Tries the proposals for a problem one after the other, until one cures it.
 *
 * A proposal is a change that may fix the root cause of a chain, such as "set the image to `nginx:1.27`". A trial (`trial.ts`) makes that
 * change in a copy of the world, lets time pass, and diagnoses the copy again.
 */

import type { World } from '../../cluster/world.ts'
import type { Chain } from '../model/chain.ts'
import type { Topic } from '../questions/findings.ts'
import type { Proposal } from './proposal.ts'
import { proposalsFor } from './proposals.ts'
import { withIdleTerminals } from './run-command.ts'
import { replacementAlone, withStalePodsReplaced } from './stale-pods.ts'
import { faultKey, symptomSubjects } from './symptoms.ts'
import { type Trial, tryProposal } from './trial.ts'
import { type Baseline, faultsIn } from './verdict.ts'

export interface Attempt {
  readonly proposal: Proposal
  readonly trial: Trial
}

const MAX_PROPOSALS = 4

/**
 * Tests whether replacing the Pods, without the edits, cures the problem too. An edit of a Pod template also replaces the Pods, so if new
 * Pods alone are enough, the edit was not the cure. Returns that simpler attempt if it works.
 */
function curedByReplacement(baseline: Baseline, edits: Proposal): Attempt | undefined {
  const proposal = replacementAlone(baseline.world, baseline.chain, edits)
  const trial = proposal.length > 0 ? tryProposal(baseline, proposal, { isControl: true }) : undefined
  return trial?.verdict === 'cured' ? { proposal, trial } : undefined
}

/**
 * The attempts in their order, up to the first that cures the problem. Undefined if the root cause has no proposal, and empty if the
 * problem cannot be reproduced in the copy.
 * @param asked The world in which the user has asked the question.
 */
export function attemptsFor(asked: World, topic: Topic, chain: Chain): readonly Attempt[] | undefined {
  const proposals = proposalsFor(asked, chain).slice(0, MAX_PROPOSALS)
  if (proposals.length === 0) return undefined
  const world = withIdleTerminals(asked)
  const subjects = symptomSubjects(world, topic, chain)
  const baseline: Baseline = { world, chain, subjects, faults: faultsIn(world, world, subjects) }
  // A trial proves nothing if the symptom does not show without it.
  if (!baseline.faults.some((fault) => faultKey(world, fault) === faultKey(world, chain))) return []
  const attempts: Attempt[] = []
  for (const proposal of proposals) {
    const trial = tryProposal(baseline, withStalePodsReplaced(world, chain, proposal))
    if (trial.verdict === 'cured') return [...attempts, curedByReplacement(baseline, proposal) ?? { proposal, trial }]
    attempts.push({ proposal, trial })
  }
  return attempts
}
