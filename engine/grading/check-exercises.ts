/**
 * Grades course exercises in which the learner writes a Check, which must fail for defective manifests and pass for
 * correct ones. The type `Check` here is something else: the grading rule of the exercise.
 */

import { type FileCheckResult, runChecksWith } from '../check/checks/each.ts'
import type { TextFile } from '../check/checks/inputs/inputs.ts'
import { HOME } from '../cluster/terminal/terminal.ts'
import { terminalOf, type World } from '../cluster/world.ts'
import { boundedCache, getOrCompute } from '../std/cache.ts'
import { isWithin } from '../std/paths.ts'
import { sortedEntries } from '../std/sorted.ts'
import type { Check } from './exercise.ts'
import type { CheckFailure } from './grade.ts'

type Finds = Extract<Check, { finds: unknown }>

/** A file with Checks, and the manifests that they run with. */
export interface CheckJob {
  readonly check: TextFile
  readonly file: TextFile
  readonly runs: number | undefined
}

const MAX_KNOWN_JOBS = 256

/** A task that is not met is graded again several times while the cluster settles, usually with the same files. */
const knownResults = boundedCache<string, readonly FileCheckResult[]>(MAX_KNOWN_JOBS)

export const runCheckJob = ({ check, file, runs }: CheckJob): readonly FileCheckResult[] =>
  getOrCompute(knownResults, JSON.stringify([check, file, runs]), () =>
    runChecksWith(check, file, { seed: 1, ...(runs !== undefined && { runs }) }),
  )

/** The key of the feedback message, and its detail. */
function feedbackFor(
  results: readonly FileCheckResult[],
  shouldHold: boolean,
): readonly [key: string, text: string] | undefined {
  const broken = results.find(({ is }) => is === 'broken')
  const unknown = results.find(({ is }) => is === 'unknown')
  if (results.length === 0) return ['no-check', '']
  if (broken) return shouldHold ? ['too-strict', broken.text] : undefined
  if (unknown) return ['not-tried', unknown.text]
  return shouldHold ? undefined : ['too-lax', '']
}

/** The file, or all files below the folder. */
function filesAt(world: World, name: string): readonly TextFile[] {
  const root = `${HOME}/${name}`
  return sortedEntries(terminalOf(world, 'main').files, root)
    .filter(([path, { kind }]) => kind === 'file' && isWithin(path, root))
    .map(([path, { text }]) => ({ path: path.slice(HOME.length + 1), text }))
}

/** The first file for which the Check has the wrong result. */
export function unmetFinding(
  world: World,
  initial: World,
  { finds, in: name, original, replacing = {}, not = false, runs }: Finds,
  resultsOf: typeof runCheckJob = runCheckJob,
): CheckFailure | undefined {
  const [check] = filesAt(original === 'check' ? initial : world, finds)
  const files = filesAt(original === 'manifests' ? initial : world, name).map(({ path, text }) => ({
    path,
    text: Object.entries(replacing).reduce((edited, [from, to]) => edited.replaceAll(from, () => to), text),
  }))
  if (!check || files.length === 0) return { says: 'no-file', facts: { file: check ? name : finds } }
  for (const file of files) {
    const results = resultsOf({ check, file, runs })
    const [says, text = ''] = feedbackFor(results, not) ?? []
    if (says) return { says, facts: { check: finds, file: file.path, text } }
  }
  return undefined
}
