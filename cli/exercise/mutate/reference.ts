/** Runs an exercise's reference solution once, and keeps the World before each command, so that a mutant can start there. */

import { act, runUntil } from '../../../engine/cluster/run.ts'
import { terminalOf, type World } from '../../../engine/cluster/world.ts'
import { exitCodeProblems, logFailures } from '../../../engine/grading/exit-codes.ts'
import { commandsOf } from '../../../engine/grading/prose.ts'
import { hasPrompt, typeLine, typeLineWithin } from '../../../engine/grading/setup.ts'
import { minutes, seconds } from '../../../engine/std/time.ts'

export interface Line {
  /** In solution.sh, from 1. */
  readonly number: number
  readonly text: string
}

/** One command with its continuation lines and here-documents. */
export interface Step {
  readonly lines: readonly Line[]
  readonly before: World
}

export interface Reference {
  readonly initial: World
  readonly steps: readonly Step[]
  readonly end: World
}

/** A deliberately wrong variant of an exercise's solution.sh, which the grader should reject. */
export interface Mutant {
  /** Such as `drop` or `value:nginx:1.27`. A comment `# allow-mutant ID because REASON` in solution.sh refers to it. */
  readonly id: string
  readonly description: string
  /** The index of the step that it replaces. It is the number of steps if the mutant adds commands at the end. */
  readonly at: number
  readonly lines: readonly string[]
  /** Also changes each line of the commands after step `at`. */
  readonly rewrite?: (line: string) => string
  /** The mutant is only another spelling of the solution, such as `2048Mi` for `2Gi`, so the grader must accept it. */
  readonly isCorrect?: true
}

export const textsOf = ({ lines }: Step): readonly string[] => lines.map(({ text }) => text)

export function playReference(initial: World, script: string): Reference {
  let world = logFailures(initial)
  const steps: Step[] = []
  for (const [index, text] of script.split('\n').entries()) {
    if (commandsOf(text).length === 0) continue
    // While the shell waits for more input, the line continues the previous step.
    const step = terminalOf(world, 'main').pending === '' ? { lines: [], before: world } : steps.pop()!
    steps.push({ ...step, lines: [...step.lines, { number: index + 1, text }] })
    world = typeLine(world, text)
  }
  return { initial, steps, end: world }
}

const failuresOf = (lines: readonly string[], world: World, after: World): number =>
  exitCodeProblems([{ lines, world }], after).length

/** Presses Ctrl+C, and then Ctrl+D if the prompt does not return, as in an ssh session. */
const abortCommand = (start: World): World =>
  (['interrupt', 'endOfInput'] as const).reduce((world, press) => {
    if (hasPrompt(world)) return world
    return runUntil(act(world, { type: 'key/pressed', terminal: 'main', press }), hasPrompt, world.now + seconds(5))
  }, start)

/**
 * Types `lines` in place of step `at`. A mutant can make a command wait forever, so it is aborted after twice the time
 * that the reference needed plus a minute, unless the reference also left it running.
 */
function playStep({ steps, end }: Reference, at: number, lines: readonly string[], start: World): World {
  const before = steps[at]?.before ?? end
  const after = steps[at + 1]?.before ?? end
  if (!hasPrompt(after)) return lines.reduce(typeLine, start)
  const timeout = 2 * (after.now - before.now) + minutes(1)
  return lines.reduce((world, line) => abortCommand(typeLineWithin(world, line, timeout)), start)
}

/** Returns nothing if the mutated command fails, because its error message would tell a learner about the mistake. */
export function playMutant(reference: Reference, { at, lines, rewrite }: Mutant): World | undefined {
  const { steps, end } = reference
  const step = steps[at]
  const before = step?.before ?? end
  const after = playStep(reference, at, lines, before)
  const tolerated = step ? failuresOf(textsOf(step), before, steps[at + 1]?.before ?? end) : 0
  if (lines.length > 0 && failuresOf(lines, before, after) > tolerated) return undefined
  return steps
    .slice(at + 1)
    .map((later) => textsOf(later).map((line) => rewrite?.(line) ?? line))
    .reduce((world, texts, index) => playStep(reference, at + 1 + index, texts, world), after)
}
