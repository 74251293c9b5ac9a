/**
 * Keeps the Checks of an exercise out of the workspace's worker, where they would block the terminal for seconds. A grading stops at the first
 * Check whose results are unknown. The page has another worker run it, and asks again with the results.
 */
import type { FileCheckResult } from '#engine/check/checks/each.ts'
import type { World } from '#engine/cluster/world.ts'
import type { CheckJob } from '#engine/grading/check-exercises.ts'
import type { Check, Exercise } from '#engine/grading/exercise.ts'
import { boundedCache } from '#engine/std/cache.ts'
import { lazyPart } from '#engine/std/part.ts'

export interface FinishedJob {
  readonly job: CheckJob
  readonly results: readonly FileCheckResult[]
}

export interface Deferred {
  readonly awaits: CheckJob
}

const checks = lazyPart<typeof import('#engine/grading/check-exercises.ts')>('checks')

const known = boundedCache<string, FinishedJob['results']>()

let isDeferring = false

function resultsOf(job: CheckJob): FinishedJob['results'] {
  const results = known.get(JSON.stringify(job))
  if (!results && isDeferring) throw Object.assign(new Error('The Check has not run yet.'), { awaits: job })
  return results ?? checks().runCheckJob(job)
}

function usingKnown(check: Check): Check {
  if ('all' in check) return { ...check, all: check.all.map(usingKnown) }
  if ('any' in check) return { ...check, any: check.any.map(usingKnown) }
  if (!('finds' in check)) return check
  // All values stay, because the words in a check decide which objects are bystanders.
  const { finds, ...others } = check
  const replaced = {
    ...others,
    file: finds,
    evaluate: (world: World, initial: World) => checks().unmetFinding(world, initial, check, resultsOf),
  }
  return replaced
}

/** The same exercise, whose tasks use the results that the page has brought. */
export const withKnownResults = (exercise: Exercise): Exercise => ({
  ...exercise,
  tasks: exercise.tasks.map((task) => ({ ...task, check: usingKnown(task.check) })),
})

export function deferringChecks<Result>(grade: () => Result, finished: FinishedJob | undefined): Result | Deferred {
  if (finished) known.set(JSON.stringify(finished.job), finished.results)
  isDeferring = true
  try {
    return grade()
  } catch (error) {
    if (error instanceof Error && 'awaits' in error) return { awaits: error.awaits as CheckJob }
    throw error
  } finally {
    isDeferring = false
  }
}
