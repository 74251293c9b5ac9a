/**
 * Describes an object that exists and should not, or the reverse. It serves both forms of a condition: CEL, as in
 * `configmaps.exists(c, c.metadata.name == 'sale')`, and a partial object.
 */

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
 * Describes a test that no object passes. If the candidates all belong to one workload, or are a single object, it usually returns what
 * is wrong with the first of them. Otherwise it returns a shortage.
 * @param candidates The objects that have the name and the labels which the test asks for.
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
  // A Pod that only has the wrong status counts as a shortage, because any other Pod could have taken its place.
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

/**
 * The cause for an object that lacks another of this kind, in a condition such as "every Deployment has a PodDisruptionBudget". A missing
 * budget also gets an `outage`, which selects the remedy that adds one.
 */
export function counterpartCause(item: KubeObject, kind: string): DetectedCause {
  const cause = detected({ type: 'missing-counterpart', object: nameOf(item), kind }, fieldOf(item))
  if (kind !== 'PodDisruptionBudget') return cause
  const blamed = fieldOf(item)
  return {
    ...cause,
    outage: { cause: { type: 'missing-budget' }, subject: titleOfReference(blamed.object), ...blamed },
  }
}
