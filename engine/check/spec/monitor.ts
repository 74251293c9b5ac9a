/**
 * How an expectation stands in one run, from fact to fact: whether there was an occasion to break it, since when something is awaited, and when
 * and why it was broken.
 */
import type { Millis } from '../../std/time.ts'
import type { Expectation } from './check-file.ts'
import type { Condition, Snapshot } from './expression.ts'

export interface Standing {
  /** It could have been broken, or was seen; otherwise a run says nothing about it. */
  readonly isReached: boolean
  /** Since when it holds, where it must hold in the end; since when the other condition is awaited, where one follows the other. */
  readonly since?: Millis
  readonly broken?: { readonly at: Millis; readonly why: string }
}

export const UNTRIED: Standing = { isReached: false }

const REACHED: Standing = { isReached: true }

const brokenAt = ({ world }: Snapshot, why: string): Standing => ({ isReached: true, broken: { at: world.now, why } })

const inSeconds = (time: Millis): string => `${time / 1000} s`

/** What has no answer is not known to be false. */
function standsNever(condition: Condition, scene: Snapshot): Standing {
  const why = condition.mistake(scene) ?? (condition.holds(scene) ? `${condition.text} is true` : undefined)
  return why === undefined ? REACHED : brokenAt(scene, why)
}

type Later = Extract<Expectation, { readonly is: 'eventually' }>
type Following = Extract<Expectation, { readonly is: 'when' }>

/** It counts from when all is calm, and is met when it has held long enough. */
function standsLater(expectation: Later, standing: Standing, scene: Snapshot, calmSince: Millis | undefined): Standing {
  if (calmSince === undefined || standing.isReached) return standing
  const { condition, within, lasting } = expectation
  const { now } = scene.world
  const since = condition.holds(scene) ? (standing.since ?? now) : undefined
  if (since !== undefined && now - since >= lasting) return REACHED
  if (now - calmSince >= within + lasting) {
    const why = condition.holds(scene) ? 'it did not last' : condition.whyNot(scene)
    return brokenAt(scene, `${why}, ${inSeconds(now - calmSince)} after all was calm`)
  }
  return since === standing.since ? standing : { isReached: false, ...(since !== undefined && { since }) }
}

function standsFollowing({ condition, then, within }: Following, standing: Standing, scene: Snapshot): Standing {
  const { now } = scene.world
  if (standing.since === undefined && !condition.holds(scene)) return standing
  if (then.holds(scene)) return REACHED
  const { since = now } = standing
  if (now - since > within) return brokenAt(scene, `${then.whyNot(scene)}, ${inSeconds(within)} later`)
  return standing.since === since ? standing : { isReached: true, since }
}

/** How it stands after one more fact. */
export function stands(
  expectation: Expectation,
  standing: Standing,
  scene: Snapshot,
  calmSince: Millis | undefined,
): Standing {
  if (standing.broken) return standing
  switch (expectation.is) {
    case 'always':
      return expectation.condition.holds(scene) ? REACHED : brokenAt(scene, expectation.condition.whyNot(scene))
    case 'never':
      return standsNever(expectation.condition, scene)
    case 'sometimes':
      return standing.isReached || !expectation.condition.holds(scene) ? standing : REACHED
    case 'eventually':
      return standsLater(expectation, standing, scene, calmSince)
    case 'when':
      return standsFollowing(expectation, standing, scene)
  }
}

/** Whether more time could still change how it stands, when all is calm. */
export const isOpen = ({ is }: Expectation, { isReached, since, broken }: Standing): boolean =>
  !broken && ((is === 'eventually' && !isReached) || (is === 'when' && since !== undefined))
