/** Tells of an object that exists and should not, or the reverse. CEL and partial objects both end here. */

import type { KubeObject } from '../../../../api/object.ts'
import type { World } from '../../../../cluster/world.ts'
import { shortTitle } from '../../../../conditions/functions/objects.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { titleOfReference } from '../../../../diagnosis/outages/titles.ts'
import { unique } from '../../../../std/lists.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import { fieldOf, nameOf } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Breach } from '../words/model.ts'
import { kindAndName, say } from '../words/sentences.ts'
import { breachAbout } from './parts.ts'

export const presenceBreach = (object: KubeObject): Breach => ({
  ...breachAbout('state', [object], say(`${kindAndName(object)} exists.`, `${kindAndName(object)}存在。`)),
  isGuard: true,
})

/**
 * No object passes a test.
 * @param candidates Those that have the name and the labels which it asks for.
 * @param nearMiss What is wrong with the first of them.
 */
export function absenceBreach(
  world: World,
  sentence: Sentence,
  candidates: readonly KubeObject[],
  nearMiss: Breach | undefined,
  kind?: string,
): Breach {
  const isOfOneOwner = unique(candidates.map((one) => shortTitle(topWorkloadOf(world, one)))).length === 1
  // If only its status is wrong, any other Pod could have taken its place.
  if (nearMiss && isOfOneOwner && (nearMiss.cause || candidates[0]!.kind !== 'Pod')) return nearMiss
  return {
    type: 'shortage',
    needed: 1,
    sentence,
    objects: candidates,
    subjects: [],
    lackingKind: kind,
  }
}

/** For a condition such as "every Deployment has a PodDisruptionBudget". */
export function counterpartCause(item: KubeObject, kind: string): DetectedCause {
  const cause = detected({ type: 'missing-counterpart', object: nameOf(item), kind }, fieldOf(item))
  if (kind !== 'PodDisruptionBudget') return cause
  const blamed = fieldOf(item)
  return {
    ...cause,
    outage: { cause: { type: 'missing-budget' }, subject: titleOfReference(blamed.object), ...blamed },
  }
}
