/** The plan of a run: how it is generated from the seed of the search and the number of the run, and how it is shrunk. */
import fc from 'fast-check'
import type { Fact } from '../../cluster/fact.ts'
import { draw } from '../../std/draw.ts'
import type { Millis } from '../../std/time.ts'

/** An action and its delay after the previous one. */
export interface PlannedAction {
  readonly after: Millis
  readonly fact: Fact
}

export type Plan = readonly PlannedAction[]

/** Swarm testing: each run starts from a world with a few features, and its actions concern only those. */
export interface Swarm {
  readonly worlds: fc.Arbitrary<number>
  /** `focus` is a random 32-bit integer that is fixed for a run, so that its actions can have one target. */
  readonly actionsIn: (world: number, focus?: number) => fc.Arbitrary<Fact>
  /** The seeds of the worlds with one feature less. */
  readonly simpler: (world: number) => readonly number[]
}

export interface PlanSpace {
  /** Takes the place of `worlds` and `actions`. */
  readonly swarm?: Swarm
  /** The generator of faults and user actions. */
  readonly actions: fc.Arbitrary<Fact>
  readonly seed: number
  readonly minActions?: number
  readonly maxActions?: number
  /** An exclusive upper bound on world seeds. */
  readonly worlds?: number
  /** The usual maximum delay between actions. Some delays are up to 20 times longer. */
  readonly pause?: Millis
}

/** An action with the context that fast-check needs to shrink it. */
interface Step {
  readonly after: Millis
  readonly action: fc.Value<Fact>
}

export interface Generated {
  /** The seed of the initial world. */
  readonly seed: number
  readonly steps: readonly Step[]
}

export const planOf = (steps: readonly Step[]): Plan =>
  steps.map(({ after, action }) => ({ after, fact: action.value }))

/** Generates the values of an arbitrary together with their shrinking context. The result is only sampled, never shrunk. */
const withContext = <Item>(inner: fc.Arbitrary<Item>): fc.Arbitrary<fc.Value<Item>> =>
  Object.assign(fc.constant(undefined as never), {
    generate: (random: fc.Random, bias: number | undefined) => new fc.Value(inner.generate(random, bias), undefined),
  })

const LONG_PAUSE = 20

/** Most delays are short, so that actions overlap. Some are long enough for a lease to expire or a rollout to finish. */
const pauses = (pause: Millis): fc.Arbitrary<Millis> =>
  fc.oneof({ weight: 3, arbitrary: fc.nat(pause) }, { weight: 1, arbitrary: fc.nat(pause * LONG_PAUSE) })

/** One run in this many prefers extreme values, such as very short delays. */
const BIASED_EVERY = 4

const seedFor = ({ seed }: PlanSpace, purpose: string, run: number): number =>
  Math.floor(draw(seed, purpose, run) * 2 ** 32)

export const actionsOfRun = (space: PlanSpace, run: number, world: number): fc.Arbitrary<Fact> =>
  space.swarm?.actionsIn(world, seedFor(space, 'focus', run)) ?? space.actions

/** Depends only on the space and the number of the run, so runs can be done in any order and on any machine. */
export function generate(space: PlanSpace, run: number): Generated {
  const { swarm, worlds, minActions = 1, maxActions = 8, pause = 5000 } = space
  const world = swarm && fc.sample(swarm.worlds, { seed: seedFor(space, 'world', run), numRuns: 1, unbiased: true })[0]!
  const actions = actionsOfRun(space, run, world ?? 0)
  const step = fc.record({ after: pauses(pause), action: withContext(actions) })
  const arbitrary = fc.record({
    seed: swarm ? fc.constant(world!) : fc.nat(worlds === undefined ? undefined : worlds - 1),
    steps: fc.array(step, { minLength: Math.min(minActions, maxActions), maxLength: maxActions, size: 'max' }),
  })
  const seed = seedFor(space, 'run', run)
  return fc.sample(arbitrary, { seed, numRuns: 1, unbiased: run % BIASED_EVERY !== BIASED_EVERY - 1 })[0]!
}

type Steps = readonly Step[]

/** Without `count` steps: first with the later steps moved up, then with them at their old times. */
function* without(steps: Steps, at: number, count: number): Generator<Steps> {
  const rest = steps.toSpliced(at, count)
  yield rest
  const gap = steps.slice(at, at + count).reduce((sum, { after }) => sum + after, 0)
  if (gap > 0 && rest[at]) yield rest.with(at, { ...rest[at], after: rest[at].after + gap })
}

function* shorterDelays(steps: Steps, at: number): Generator<Steps> {
  const step = steps[at]!
  const round = (time: Millis): Millis => (time >= 1000 ? time - (time % 1000) : time - (time % 100))
  for (const after of new Set([0, round(step.after / 2), round(step.after * 0.75), round(step.after)]))
    if (after < step.after) yield steps.with(at, { ...step, after })
}

/** How many simpler forms of one action are tried in a row without success. */
const MAX_VARIANTS = 8

function* simplerActions(steps: Steps, at: number, actions: fc.Arbitrary<Fact>): Generator<Steps> {
  const step = steps[at]!
  for (const action of actions.shrink(step.action.value, step.action.context).take(MAX_VARIANTS))
    yield steps.with(at, { ...step, action })
}

/**
 * Removes actions, shortens delays and simplifies actions until none of these keeps the plan failing, or until
 * `maxAttempts` plans have been tried. No plan is tried twice.
 */
export function shrinkPlan(
  { actions }: PlanSpace,
  failing: Steps,
  fails: (plan: Plan) => boolean,
  maxAttempts: number,
): { readonly plan: Plan; readonly shrinks: number } {
  const tried = new Set([JSON.stringify(planOf(failing))])
  let [steps, shrinks] = [failing, 0]
  const accept = (candidates: Iterable<Steps>): boolean => {
    for (const candidate of candidates) {
      const key = JSON.stringify(planOf(candidate))
      if (tried.size > maxAttempts || tried.has(key)) continue
      tried.add(key)
      if (!fails(planOf(candidate))) continue
      steps = candidate
      shrinks++
      return true
    }
    return false
  }
  for (let before = -1; before < shrinks; ) {
    before = shrinks
    for (let count = Math.ceil(steps.length / 2); count >= 1; count >>= 1)
      for (let at = steps.length - count; at >= 0; at -= count) accept(without(steps, at, count))
    if (before < shrinks) continue
    for (const at of steps.keys()) while (accept(shorterDelays(steps, at)));
    for (const at of steps.keys()) while (accept(simplerActions(steps, at, actions)));
  }
  return { plan: planOf(steps), shrinks }
}
