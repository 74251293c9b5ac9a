/** Chooses the step that a command stands for. */

import { onlyLooks } from '../../../session/worker/only-looks.ts'
import type { Attention } from '../model.ts'
import type { Run } from './inputs.ts'
import { outcomeOf } from './outcome.ts'
import { commandOf, differenceOf, headOf, isTypoOf, isVariantOf, keyOf, unordered } from './spelling.ts'
import { expectedOf, hasExperimented, isPassed, type KnownCommand, unsavedFor, upcomingOf, type Walk } from './walk.ts'

export function stepsSpelled(walk: Walk, command: string): readonly KnownCommand[] {
  const key = unordered(keyOf(command))
  return walk.commands.filter((step) => unordered(step.key) === key)
}

/** An essay may have the same command several times, for example once for each version of a file. */
function chooseStep(walk: Walk, alike: readonly KnownCommand[], { inView }: Attention): KnownCommand | undefined {
  const withFiles = alike.filter((step) => unsavedFor(walk, step).length === 0)
  const candidates = withFiles.length > 0 && !hasExperimented(walk, walk.position) ? withFiles : alike
  const behind = candidates.filter(({ index }) => index <= walk.position)
  const latest = behind.at(-1)
  // Running a step of the present again is likelier than a jump.
  const isCurrent = latest && (latest.changes ? latest.index === walk.position : !isPassed(walk, latest.index))
  return (
    expectedOf(walk).find((step) => candidates.includes(step)) ??
    behind.findLast(({ changes, index }) => changes && !walk.done.has(index)) ??
    (isCurrent && (latest.changes || inView.includes(latest.index)) ? latest : undefined) ??
    alike.find(({ index }) => index > walk.position && inView.includes(index)) ??
    latest ??
    candidates[0]
  )
}

/** The step that has the command's text. A slip in the next step, such as another number, may happen to spell a distant one. */
export function exactStep(walk: Walk, run: Run, attention: Attention): KnownCommand | undefined {
  const command = commandOf(run)
  const alike = stepsSpelled(walk, command)
  const clicked = alike.find(({ index }) => index === attention.clicked)
  const step = clicked ?? chooseStep(walk, alike, attention)
  if (!step || clicked || step.index === walk.position || expectedOf(walk).includes(step)) return step
  const isSkipped = step.index < walk.position && !walk.done.has(step.index)
  if (isSkipped || attention.inView.includes(step.index)) return step
  const isMistypedNext = upcomingOf(walk).some((next) => next.key !== step.key && isTypoOf(command, next.command))
  return isMistypedNext ? undefined : step
}

/** The step that the command resembles most. One that is far from the reader may differ only by a typo. */
export function resembledStep(walk: Walk, run: Run, { clicked, inView }: Attention): KnownCommand | undefined {
  const command = commandOf(run)
  const key = keyOf(command)
  const expected = expectedOf(walk)
  const matches = walk.commands.flatMap((step) => {
    const isOpen = !walk.done.has(step.index)
    const isNext = expected.includes(step)
    const isNear = isNext || step.index === clicked || (isOpen && inView.includes(step.index))
    if (step.key === key && !isNext) return []
    if (isTypoOf(command, step.command)) return { step, rank: isNext ? 0 : isNear ? 0.5 : isOpen ? 3 : 4 }
    const isSameKind = onlyLooks(command) === onlyLooks(step.command) || headOf(key, 2) === headOf(step.key, 2)
    if (!isNear || !isSameKind || !isVariantOf(key, step.key)) return []
    return { step, rank: (isNext ? 1 : 2) + differenceOf(key, step.key).flat().length / 100 }
  })
  return matches.sort((a, b) => a.rank - b.rank)[0]?.step
}

/** Whether the command has done what the step would have done in its place. */
export function isEquivalent(run: Run, step: KnownCommand): boolean {
  // In a remote shell, the step's own text would not run.
  if (run.opener) return !step.changes && step.output !== '' && outcomeOf(run, step) === 'same'
  const comparison = run.compareWith(step.command)
  if (!comparison?.hasSameState) return false
  return comparison.hasSameOutput || (step.changes && !comparison.hasFailed && !run.compareWith('')?.hasSameState)
}
