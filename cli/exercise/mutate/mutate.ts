/**
 * Runs mutation testing on an exercise, and reports the mutants that still meet every task. It also reports equal spellings of
 * the solution that the grader rejects.
 *
 * A marker is a comment `# allow-mutant ID because REASON` in solution.sh, which excuses one mutant.
 */

import { settle } from '../../../engine/cluster/run.ts'
import type { World } from '../../../engine/cluster/world.ts'
import type { Task } from '../../../engine/grading/exercise.ts'
import { settleAndGrade } from '../../../engine/grading/settle.ts'
import { seconds } from '../../../engine/std/time.ts'
import type { ExerciseFolder } from '../folder.ts'
import { initialWorld } from '../proofs.ts'
import { additionMutants } from './additions.ts'
import { editMutants } from './edits.ts'
import { allows, type Marker, markersIn } from './markers.ts'
import { isSameOutcome, outcomeReader } from './outcome.ts'
import { type Mutant, playMutant, playReference, type Reference } from './reference.ts'
import { spellingMutants } from './spellings.ts'

/**
 * A wrong mutant is `caught` by a task, has `survived` all tasks, or is `equivalent` because it ends in the solution's
 * state. An equal spelling is `accepted` or `rejected`. Either kind is `invalid` if its command fails, and `allowed` if
 * a marker excuses it.
 */
export type Verdict = 'caught' | 'equivalent' | 'invalid' | 'allowed' | 'survived' | 'accepted' | 'rejected'

export interface MutationResult {
  readonly verdicts: readonly Verdict[]
  /** Each entry names its line of solution.sh. */
  readonly problems: readonly string[]
}

/** 1 for a task whose grading simulates more time, and otherwise 0. */
const gradingCost = ({ mode }: Task): number => Number(mode === 'eventually' || mode === 'throughout')

/**
 * Grades one task at a time, the cheap ones first, and stops at the first unmet one. `needs` does not matter where all
 * must be met. Which objects are bystanders depends on all tasks, so a protected exercise is then graded whole. One with
 * traffic is only graded whole, because each grading replays the rest of the traffic.
 */
function firstFailedTask({ exercise }: ExerciseFolder, initial: World, world: World): string | undefined {
  const { protect, ...unprotected } = exercise
  const sorted = exercise.tasks.toSorted((one, other) => gradingCost(one) - gradingCost(other))
  const singles = exercise.traffic ? [] : sorted.map((task) => ({ ...unprotected, tasks: [{ ...task, needs: [] }] }))
  for (const part of [...singles, ...(protect || exercise.traffic ? [exercise] : [])]) {
    const unmet = settleAndGrade(part, initial, world).tasks.find(({ state }) => state !== 'met')
    if (unmet) return unmet.id
  }
  return undefined
}

/** Lets controllers act on the last command before outcomes are compared. */
const settled = (world: World): World => settle(world, world.now + seconds(30))

const MAX_WIDTH = 140

/** Shortens a long line to the part around `column`. */
function excerpt(line: string, column = 0): string {
  const start = line.length > MAX_WIDTH ? Math.max(0, column - MAX_WIDTH / 2) : 0
  return `${start > 0 ? '…' : ''}${line.slice(start, start + MAX_WIDTH)}${line.length > start + MAX_WIDTH ? '…' : ''}`
}

function reportOf({ steps }: Reference, { id, description, at, lines }: Mutant): string {
  const original = steps[at]?.lines
  if (!original)
    return [`solution.sh, at the end: ${description} [${id}]`, ...lines.map((line) => `  + ${line}`)].join('\n')
  const row = original.findIndex(({ text }, index) => text !== lines[index])
  const { number, text } = original[row]!
  const column = text.split('').findIndex((character, index) => character !== lines[row]?.[index])
  const added = lines.slice(row, row + 1).map((line) => `  + ${excerpt(line, column)}`)
  return [`solution.sh:${number}: ${description} [${id}]`, `  - ${excerpt(text, column)}`, ...added].join('\n')
}

const markerProblem = ({ line, id }: Marker): string =>
  id === undefined
    ? `solution.sh:${line}: invalid marker. Write "# allow-mutant ID because REASON".`
    : `solution.sh:${line}: no surviving mutant matches "${id}". Remove the marker, or move it above its command.`

export function mutateExercise(folder: ExerciseFolder): MutationResult {
  const { solution, statement: text } = folder
  const initial = initialWorld(folder)
  const reference = playReference(initial, solution)
  const { steps, end } = reference
  const unmet = firstFailedTask(folder, initial, end)
  if (unmet) return { verdicts: [], problems: [`solution.sh: task "${unmet}" is not met. Fix the solution first.`] }
  const outcomeOf = outcomeReader(initial, folder)
  const expected = outcomeOf(settled(end))
  const markers = markersIn(solution, steps)
  const unused = new Set(markers)
  const unlessAllowed = (mutant: Mutant, verdict: Verdict): Verdict => {
    const marker = markers.find((candidate) => allows(candidate, mutant, steps))
    if (marker) unused.delete(marker)
    return marker ? 'allowed' : verdict
  }
  const judge = (mutant: Mutant): Verdict => {
    const played = playMutant(reference, mutant)
    if (!played) return 'invalid'
    if (mutant.isCorrect)
      return firstFailedTask(folder, initial, played) ? unlessAllowed(mutant, 'rejected') : 'accepted'
    // An unsafe command is wrong even if it ends in the same state.
    const isEdit = mutant.at < steps.length
    if (isEdit && mutant.id !== 'unsafe' && isSameOutcome(expected, outcomeOf(settled(played)))) return 'equivalent'
    return firstFailedTask(folder, initial, played) ? 'caught' : unlessAllowed(mutant, 'survived')
  }
  const scene = Object.values(folder.scene).join('\n')
  const mutants = [
    ...editMutants(steps, text),
    ...spellingMutants(steps),
    ...additionMutants(reference, { text, scene, outcomeOf }),
  ]
  const verdicts = mutants.map(judge)
  const misjudged = mutants.filter((_, at) => verdicts[at] === 'survived' || verdicts[at] === 'rejected')
  const reports = new Set(misjudged.map((mutant) => reportOf(reference, mutant)))
  return { verdicts, problems: [...reports, ...[...unused].map(markerProblem)] }
}
