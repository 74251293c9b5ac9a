/** The initial world of a run, a cluster with one Deployment, as a history that the playground can replay. */

import { healAllFaults, sceneOf } from '../../engine/check/properties/arbitraries.ts'
import type { Counterexample } from '../../engine/check/properties/search.ts'
import {
  advanceHistory,
  applyAction,
  beginHistory,
  type History,
  type Shared,
  sharedFrom,
} from '../../engine/cluster/history.ts'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { boundedCache } from '../../engine/std/cache.ts'
import { type Millis, minutes } from '../../engine/std/time.ts'

export const DEPLOYMENTS: readonly string[] = ['web']

const SETUP_COMMANDS = ['kubectl apply -f web.yaml']

/** How long the application runs before the first fault. */
const WARM_UP: Millis = minutes(1)

const cache = boundedCache<string, History>()

export function initialHistory(preset: string, seed: number): History {
  const name = `${preset} ${seed}`
  const found = cache.get(name)
  if (found) return found
  const empty = beginHistory(preset, seed, presetWorld(preset, seed)!)
  const typed = SETUP_COMMANDS.reduce(
    (history, line) => applyAction(history, { type: 'line/entered', terminal: 'main', line }),
    empty,
  )
  const warmedUp = advanceHistory(typed, typed.world.now + WARM_UP)
  cache.set(name, warmedUp)
  return warmedUp
}

/** A counterexample in the form of a share link, up to the moment of the violation. */
export function sharedRun(preset: string, { seed, plan, broken }: Counterexample): Shared {
  let history = initialHistory(preset, seed)
  const scene = sceneOf(history.world, DEPLOYMENTS)
  const until = broken[0]?.at ?? history.world.now
  for (const { after, fact } of plan) {
    if (history.world.now + after > until) break
    history = applyAction(advanceHistory(history, history.world.now + after), fact)
  }
  const planned = plan.reduce((time, { after }) => time + after, initialHistory(preset, seed).world.now)
  if (planned <= until) history = healAllFaults(scene).reduce((reached, fact) => applyAction(reached, fact), history)
  return { ...sharedFrom(history), until: Math.max(until, history.world.now) }
}
