/**
 * Runs trials on the learner's files. Each starts from the same freshly deployed shop.
 *
 * A trial applies the files to a new cluster, disturbs it, and watches it. The last stage has a cluster of its own, in which the image
 * rules of `../sale-settings.ts` give requests a cost. `lessons/site/screens/project/` shows the results.
 */
import type { World } from '../../../engine/cluster/world.ts'
import { withCauses } from '../diagnosis/diagnose.ts'
import type { TrialFailure, TrialResult } from '../result.ts'
import type { ShopFiles, TrialId } from '../stages.ts'
import { checkTrial } from './check.ts'
import { DISRUPTION_TRIALS } from './disruptions.ts'
import { INTRUDER_TRIALS } from './intruders.ts'
import { ORDER_TRIALS } from './orders.ts'
import { RELEASE_TRIALS } from './releases.ts'
import { SALE_TRIALS, saleRecording } from './sale.ts'
import { deployShop, whyNotOpened } from './shop.ts'

import '../../../engine/parts/index.ts'

type Trial = (world: World, files: ShopFiles) => TrialFailure | undefined

const TRIALS: Readonly<Record<Exclude<TrialId, 'opens'>, Trial>> = {
  ...ORDER_TRIALS,
  ...DISRUPTION_TRIALS,
  ...RELEASE_TRIALS,
  ...INTRUDER_TRIALS,
  ...SALE_TRIALS,
  check: checkTrial,
}

/** `opens` always runs first. A shop that is closed has nothing to lose, so it gets no other trial. */
export function* runTrials(files: ShopFiles, trials: readonly TrialId[]): Generator<TrialResult> {
  const world = deployShop(files)
  const failure = 'reason' in world ? world : withCauses(world, whyNotOpened(world, files))
  yield { trial: 'opens', failure }
  if ('reason' in world || failure) return
  for (const trial of trials) {
    if (trial === 'opens') continue
    const result = { trial, failure: withCauses(world, TRIALS[trial](world, files)) }
    yield trial === 'sale' && !result.failure ? { ...result, recording: saleRecording(files) } : result
  }
}
