/**
 * Draws a sitting, the questions of one exam attempt, from the exam's pool. It is a pure function of the seed and of the
 * earlier sittings.
 * The page fetches only the drawn questions. Each has a preset that names its scene, its version and its variant.
 */
import { draw, pick } from '#engine/std/draw.ts'
import { sum } from '#engine/std/lists.ts'
import { exerciseIdOf, variantOf, withVariant } from '#exercises/scene-names.ts'

/** A question of the pool, without its texts. */
export interface PoolQuestion {
  /** The preset of variant 0. */
  readonly preset: string
  readonly domain: string
  /** Its weight within its domain. */
  readonly points: number
  readonly minutes: number
  readonly variants: number
}

export interface Blueprint {
  /** The number of questions in a sitting. */
  readonly size: number
  readonly minutes: number
  /** The published points of each domain. They add up to 100. */
  readonly weights: Readonly<Record<string, number>>
  readonly pool: readonly PoolQuestion[]
}

export interface Sitting {
  readonly presets: readonly string[]
  /** By question id. */
  readonly points: Readonly<Record<string, number>>
}

/** The presets of earlier sittings, the latest first. */
export type EarlierSittings = readonly (readonly string[])[]

/** Divides `total` into integers in proportion to `shares`, by the largest remainder method. */
function apportion(total: number, shares: readonly number[]): readonly number[] {
  const exact = shares.map((share) => (total * share) / sum(shares))
  const byRemainder = [...exact.keys()].sort((a, b) => (exact[b]! % 1) - (exact[a]! % 1))
  const roundedUp = byRemainder.slice(0, total - sum(exact.map(Math.floor)))
  return exact.map((value, at) => Math.floor(value) + (roundedUp.includes(at) ? 1 : 0))
}

/** The number of questions that a sitting has in each domain. */
export function questionsPerDomain({ size, weights }: Blueprint): Readonly<Record<string, number>> {
  const counts = apportion(size, Object.values(weights))
  return Object.fromEntries(Object.keys(weights).map((domain, at) => [domain, counts[at]!]))
}

/** The points of each question by its id, scaled so that each domain has its weight. */
export function scalePoints(
  questions: readonly Pick<PoolQuestion, 'preset' | 'domain' | 'points'>[],
  weights: Blueprint['weights'],
): Sitting['points'] {
  const entries = Object.entries(weights).flatMap(([domain, weight]) => {
    const inDomain = questions.filter((question) => question.domain === domain)
    const shares = inDomain.map(({ points }) => points)
    return apportion(weight, shares).map((points, at) => [exerciseIdOf(inDomain[at]!.preset), points] as const)
  })
  return Object.fromEntries(entries)
}

/** Highest for what the latest sitting had, and 0 for what none had. */
function recency(earlier: EarlierSittings, matches: (preset: string) => boolean): number {
  const age = earlier.findIndex((presets) => presets.some(matches))
  return age === -1 ? 0 : earlier.length - age
}

interface Candidate extends PoolQuestion {
  readonly id: string
  readonly recency: number
}

/** While the questions take too long, exchanges one for a shorter one of its domain, and repeats as little as it can. */
function fitTime(chosen: readonly Candidate[], candidates: readonly Candidate[], limit: number): readonly Candidate[] {
  if (sum(chosen.map(({ minutes }) => minutes)) <= limit) return chosen
  const exchanges = chosen.flatMap((longer) =>
    candidates
      .filter((other) => other.domain === longer.domain && other.minutes < longer.minutes && !chosen.includes(other))
      .map((shorter) => ({
        longer,
        shorter,
        repetition: shorter.recency - longer.recency,
        saved: longer.minutes - shorter.minutes,
      })),
  )
  const [best] = exchanges.sort((a, b) => a.repetition - b.repetition || b.saved - a.saved)
  if (!best) return chosen
  return fitTime(chosen.with(chosen.indexOf(best.longer), best.shorter), candidates, limit)
}

/** One of the variants that the question has had least recently. */
function drawVariant({ id, variants }: Candidate, seed: number, earlier: EarlierSittings): number {
  const recencies = Array.from({ length: variants }, (_, variant) =>
    recency(earlier, (preset) => exerciseIdOf(preset) === id && variantOf(preset) === variant),
  )
  const least = Math.min(...recencies)
  const freshest = [...recencies.keys()].filter((variant) => recencies[variant] === least)
  return pick(freshest, draw(seed, 'variant', id))
}

export function drawSitting(blueprint: Blueprint, seed: number, earlier: EarlierSittings = []): Sitting {
  const candidates = blueprint.pool
    .map((question) => {
      const id = exerciseIdOf(question.preset)
      return { ...question, id, recency: recency(earlier, (preset) => exerciseIdOf(preset) === id) }
    })
    .sort((a, b) => a.recency - b.recency || draw(seed, 'pool', a.id) - draw(seed, 'pool', b.id))
  const preferred = Object.entries(questionsPerDomain(blueprint)).flatMap(([domain, count]) =>
    candidates.filter((question) => question.domain === domain).slice(0, count),
  )
  const chosen = fitTime(preferred, candidates, blueprint.minutes)
  return {
    presets: chosen.map((question) => withVariant(question.preset, drawVariant(question, seed, earlier))),
    points: scalePoints(chosen, blueprint.weights),
  }
}
