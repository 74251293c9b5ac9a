/** Moves the walk on by one command of the reader, and returns the slip if that command is one. */

import { onlyLooks } from '../../../session/worker/only-looks.ts'
import type { Attention, Deviation, Slip } from '../model.ts'
import { creates, missingStep, slipOfStep } from './causes.ts'
import { hasEffect } from './effects.ts'
import type { Run } from './inputs.ts'
import { exactStep, isEquivalent, resembledStep, stepsSpelled } from './matching.ts'
import { outcomeOf, wordsOf } from './outcome.ts'
import { commandOf, differenceOf, headOf, isTypoOf, keyOf, partsOf, surplus } from './spelling.ts'
import {
  expectedOf,
  hasExperimented,
  isPassed,
  type KnownCommand,
  missingBefore,
  unsavedFor,
  upcomingOf,
  type Walk,
} from './walk.ts'

/** `known` has the words that are no sign of it. */
function noteDeviation(walk: Walk, run: Run, type: Deviation['type'], known = ''): void {
  const text = commandOf(run)
  const words = surplus(wordsOf(keyOf(text)), wordsOf(keyOf(`${known} pod deployment service configmap namespace`)))
  walk.deviations.push({ type, text, action: run.action, words, isRunning: run.state === 'running' })
}

function complete(walk: Walk, run: Run, step: KnownCommand, isInOrder: boolean): void {
  const isExpected = expectedOf(walk).includes(step)
  if (!walk.done.get(step.index)?.isInOrder || isExpected) walk.done.set(step.index, { run, isInOrder })
  if (step.changes || isExpected) walk.position = Math.max(walk.position, step.index)
  walk.tried = Math.max(walk.tried, walk.position)
}

function followRepeat(walk: Walk, run: Run, step: number): Slip | undefined {
  if (run.state === 'running') return undefined
  if (!hasEffect(run)) return { type: 'alreadyDone', step }
  noteDeviation(walk, run, 'repeat')
  const undoneBefore = missingBefore(walk, walk.position).length === 0 ? upcomingOf(walk) : []
  return { type: 'repeated', step, undoneBefore: undoneBefore.map(({ index }) => index) }
}

/** The reader has run a step on purpose. */
function followAttempt(walk: Walk, run: Run, step: KnownCommand): Slip | undefined {
  const { index, changes } = step
  const missing = missingBefore(walk, index)
  // The harm may show only much later. A change of the reader's own may have replaced the step.
  const jumps = missing.some((other) => other.index > walk.tried) && !hasExperimented(walk, walk.position)
  const slip = slipOfStep(walk, run, step)
  const isSound = outcomeOf(run, step) !== 'failed' && run.state !== 'running'
  const isTooSoon = slip !== undefined && slip.type !== 'differs'
  walk.tried = Math.max(walk.tried, index)
  if (slip) walk.attempts.set(index, slip)
  if (isSound && (!isTooSoon || (changes && hasEffect(run)))) {
    if (changes && (isTooSoon || missing.length > 0)) noteDeviation(walk, run, 'order')
    complete(walk, run, step, !isTooSoon && missing.length === 0)
  }
  return slip ?? (jumps ? missingStep(walk, run, index) : undefined)
}

/** Any reader may type such a command in order to look around. */
const isCommonplace = ({ key }: KnownCommand): boolean => /^(ls|kubectl get \S+( -o wide| -A)?)$/.test(key)

/** A step that only looks, and that the reader has neither clicked nor reached. */
function followLookAhead(walk: Walk, run: Run, step: KnownCommand, attention: Attention): Slip | undefined {
  const outcome = outcomeOf(run, step)
  const [missing, ...others] = missingBefore(walk, step.index)
  const isNear = others.length === 0 || attention.inView.includes(step.index)
  if (outcome === 'same' && run.state === 'ended') {
    if (isNear || !isCommonplace(step)) complete(walk, run, step, false)
    return undefined
  }
  if (!missing || (!isCommonplace(step) && (isNear || outcome === 'failed'))) return followAttempt(walk, run, step)
  return isNear || !isCommonplace(step) ? { type: 'ahead', step: step.index, missing: missing.index } : undefined
}

/** An essay often looks, changes something and looks again. A reader who has overlooked the change types the same line as one who repeats. */
function laterTwin(walk: Walk, run: Run, { key }: KnownCommand): Slip | undefined {
  const change = upcomingOf(walk).find(({ changes }) => changes)
  const twin = change && upcomingOf(walk, change.index).find((step) => step.key === key)
  return twin && outcomeOf(run, twin) !== 'same'
    ? { type: 'ahead', step: twin.index, missing: change.index }
    : undefined
}

/** A step is not missing if it would change nothing: it is a script that only looks, or the reader has done its work in another way. */
function excuseIdleSteps(walk: Walk, run: Run, before: number): void {
  for (const missing of run.opener ? [] : missingBefore(walk, before)) {
    const trial =
      missing.index > walk.position && unsavedFor(walk, missing).length === 0
        ? run.tryInstead(missing.command)
        : undefined
    if (!trial?.hasSameState || trial.hasFailed) return
    missing.changes = false
  }
}

function followStep(walk: Walk, run: Run, step: KnownCommand, attention: Attention): Slip | undefined {
  if (step.index > walk.position) excuseIdleSteps(walk, run, step.index)
  const { index, changes } = step
  if (expectedOf(walk).includes(step)) return followAttempt(walk, run, step)
  const first = walk.done.get(index)
  const isClicked = attention.clicked === index
  // After a change of their own, the reader is experimenting, and expects another result.
  if (first && hasExperimented(walk, index)) return undefined
  if (changes) {
    const hasCaughtUp = walk.commands.some(
      (other) =>
        other.index < index &&
        other.changes &&
        (walk.done.get(other.index)?.run.action ?? -1) > (first?.run.action ?? -1),
    )
    const isRetry = !first || (!first.isInOrder && (hasCaughtUp || walk.attempts.has(index)) && hasEffect(run))
    return isRetry ? followAttempt(walk, run, step) : followRepeat(walk, run, index)
  }
  if (index > walk.position)
    return isClicked ? followAttempt(walk, run, step) : followLookAhead(walk, run, step, attention)
  if (!first && !isPassed(walk, index)) return followAttempt(walk, run, step)
  if (run.state === 'running') return undefined
  // A step that is meant to be refused may work now.
  if (!onlyLooks(step.command) && hasEffect(run)) return followRepeat(walk, run, index)
  const outcome = outcomeOf(run, step)
  if (outcome === 'same' && !first) complete(walk, run, step, false)
  const ahead = isClicked ? undefined : laterTwin(walk, run, step)
  if (ahead) return ahead
  const isSurprising = isClicked ? outcome !== 'same' : outcome === 'failed' && !isCommonplace(step)
  return isSurprising && index < walk.position ? { type: 'passed', step: index } : undefined
}

const hasFailed = (run: Run): boolean => outcomeOf(run, { type: 'command', command: '', output: '' }) === 'failed'

/** A reader may enter the commands of one step separately, or several steps in one line. Returns whether this is such a line. */
function followParts(walk: Walk, run: Run): boolean {
  const own = partsOf(keyOf(commandOf(run)))
  const ahead = walk.commands.filter(({ index }) => index > walk.position)
  const near = ahead.slice(0, upcomingOf(walk).length + own.length - 1)
  if (!own.every((part) => near.some(({ key }) => partsOf(key).includes(part))) || hasFailed(run)) return false
  for (const part of own) walk.parts.add(part)
  for (const step of near)
    if (partsOf(step.key).every((part) => walk.parts.has(part))) {
      for (const part of partsOf(step.key)) walk.parts.delete(part)
      complete(walk, run, step, true)
    }
  return true
}

function followMistyped(walk: Walk, run: Run, meant: KnownCommand): Slip | undefined {
  const typed = commandOf(run)
  const step = meant.index
  const isTypo = isTypoOf(typed, meant.command)
  const isExpected = expectedOf(walk).includes(meant)
  const slip = { type: 'mistyped', step, typed, hasEffect: hasEffect(run) } as const
  const isMisplaced = meant.key.endsWith(` ${keyOf(typed)}`)
  // Ctrl-C is the normal end of `get -w` and `logs -f`.
  const wasWatching = run.state === 'interrupted' && run.output !== '' && !slip.hasEffect && !meant.changes
  if (run.state === 'running' || wasWatching) return (isTypo || isMisplaced) && isExpected ? slip : undefined
  // The essays invite the reader to try a finished step with other values.
  if (walk.done.has(step) && !isExpected) return !slip.hasEffect && hasFailed(run) ? slip : undefined
  const [added, leftOut] = differenceOf(keyOf(typed), meant.key)
  const isSameQuestion = isTypo || !typed.match(/^k\w* get/) || headOf(keyOf(typed), 3) === headOf(meant.key, 3)
  if (slip.hasEffect || meant.changes || (isSameQuestion && (hasFailed(run) || outcomeOf(run, meant) === 'failed'))) {
    if (!slip.hasEffect && /--(dry-run|help)/.test(added.join())) return undefined
    if (!slip.hasEffect && !meant.changes && !isTypo && !isMisplaced && added.length === 0)
      return { type: 'variant', step, typed }
    walk.attempts.set(step, slip)
    if (isExpected && meant.changes) walk.tried = Math.max(walk.tried, step)
    return slip
  }
  const isNext = meant === upcomingOf(walk)[0] && headOf(keyOf(typed), 2) === headOf(meant.key, 2)
  const isOtherwise = isSameQuestion && (leftOut.length > 0 || added.includes('-n'))
  return (isTypo && isExpected) || (isNext && isOtherwise) ? { type: 'variant', step, typed } : undefined
}

function followOwnCommand(walk: Walk, run: Run, attention: Attention): Slip | undefined {
  const meant = resembledStep(walk, run, attention)
  if (run.state === 'ended') {
    const nextChange = hasEffect(run) ? upcomingOf(walk).at(-1) : undefined
    const same = [meant, nextChange].find((step) => step && isEquivalent(run, step))
    // Another command that has the same effect may report it in other words.
    if (same)
      return followStep(
        walk,
        run.compareWith(same.command)?.hasSameOutput ? run : { ...run, output: same.output },
        same,
        attention,
      )
    if (followParts(walk, run)) return undefined
  }
  const slip = meant && followMistyped(walk, run, meant)
  if (hasEffect(run)) noteDeviation(walk, run, slip ? 'typo' : 'command', slip && meant?.command)
  const creator = missingBefore(walk, walk.steps.length).find((step) => creates(step, run))
  const wasCreated = walk.commands.some((step) => walk.done.has(step.index) && creates(step, run))
  if (slip || !creator || wasCreated) return slip
  const attempt = walk.attempts.get(creator.index)
  return attempt?.type === 'mistyped' ? attempt : { type: 'notCreated', step: creator.index }
}

/** A step that was entered, but has not reached the reader's own shell. */
function blockedStep(walk: Walk, run: Run): Slip | undefined {
  const stepFor = (line: string): KnownCommand | undefined =>
    [...expectedOf(walk), ...walk.commands].find((step) => stepsSpelled(walk, line).includes(step))
  const blocked = (step: KnownCommand | undefined, by: 'quote' | 'program' | 'shell'): Slip | undefined =>
    step && { type: 'blocked', step: step.index, by, command: run.opener ?? run.typed }
  if (run.state === 'incomplete') {
    const isOnItsWay =
      run.typed.endsWith('\\') || walk.commands.some(({ command }) => command.startsWith(`${run.typed}\n`))
    const lines = [run.typed, run.typed.split('\n')[0]!]
    const step = expectedOf(walk).find(({ command }) => lines.some((line) => isTypoOf(line, command)))
    return isOnItsWay ? undefined : blocked(step ?? stepFor(lines[1]!), 'quote')
  }
  if (run.state === 'running' && run.swallowed) return blocked(stepFor(run.swallowed), 'program')
  if (!run.opener || run.state !== 'ended' || stepFor(commandOf(run))) return undefined
  const step = stepFor(run.typed)
  return step && (step.changes || outcomeOf(run, step) === 'failed') ? blocked(step, 'shell') : undefined
}

/** A key ignores quotes and the `=` after a flag, but both can change what a command does. */
function hasWrongPunctuation(run: Run, step: KnownCommand): boolean {
  const differsIn = (marks: RegExp): boolean => run.typed.match(marks)?.join() !== step.command.match(marks)?.join()
  const comparison = run.state === 'ended' && !run.opener && differsIn(/['"=]/g) && run.compareWith(step.command)
  if (!comparison || isEquivalent(run, step)) return false
  // The shell stores a function or a background job as it was spelled, so even a harmless `=` changes the state.
  return differsIn(/['"]/g) || !comparison.hasSameOutput
}

export function followRun(walk: Walk, run: Run, attention: Attention): Slip | undefined {
  // These programs may also work on a node.
  const local =
    run.opener && /^(k|kubectl|ssh) /.test(run.typed)
      ? exactStep(walk, { ...run, opener: undefined }, attention)
      : undefined
  if (local && outcomeOf(run, local) !== 'failed') return followStep(walk, run, local, attention)
  const blocked = blockedStep(walk, run)
  if (blocked && run.state !== 'running') walk.attempts.set(blocked.step, blocked)
  if (run.state === 'prompting' && hasEffect(run)) noteDeviation(walk, run, 'command')
  if (run.state === 'incomplete' || run.state === 'prompting' || (blocked && run.state === 'ended')) return blocked
  const step = exactStep(walk, run, attention)
  const slip = !step
    ? followOwnCommand(walk, run, attention)
    : hasWrongPunctuation(run, step)
      ? followMistyped(walk, run, step)
      : followStep(walk, run, step, attention)
  return slip ?? blocked
}
