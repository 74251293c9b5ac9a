/** Finds out why a step has not printed what the essay shows. */
import type { Deviation, Slip } from '../model.ts'
import { hasEffect } from './effects.ts'
import type { Run } from './inputs.ts'
import { differingWords, outcomeOf, wordsOf } from './outcome.ts'
import { endOfPause, isPassed, type KnownCommand, missingBefore, unsavedFor, type Walk } from './walk.ts'

/** Whether the step creates the object that the command has not found. */
export function creates({ output }: KnownCommand, run: Run): boolean {
  const name = /"([^"]+)" not found/.exec(run.output)?.[1]
  return name !== undefined && output.includes(`/${name} created`)
}

/** The step that creates what the command has not found, or else the one that has most words in common with it. */
function likeliestOf(missing: readonly KnownCommand[], run: Run): KnownCommand | undefined {
  const words = new Set(wordsOf(`${run.typed} ${run.errors}`))
  const score = ({ command, output }: KnownCommand): number =>
    new Set(wordsOf(`${command} ${output}`).filter((word) => words.has(word))).size
  return missing.findLast((step) => creates(step, run)) ?? missing.toSorted((a, b) => score(a) - score(b)).at(-1)
}

/** A missing step that was tried has not been skipped, so the reason for its own failure is given instead. */
export function missingStep(walk: Walk, run: Run, step: number): Slip | undefined {
  const missing = likeliestOf(missingBefore(walk, step), run)?.index
  if (missing === undefined) return undefined
  const attempt = walk.attempts.get(missing)
  if (attempt?.type === 'mistyped' && !walk.done.has(attempt.step)) return { ...attempt, noticedAt: step }
  if (attempt?.type === 'skipped' && missingBefore(walk, step).some(({ index }) => index === attempt.missing))
    return { ...attempt, step }
  return { type: 'skipped', step, missing, wasTried: attempt !== undefined }
}

/** How much longer than `now` the essay waits before that step. */
export function remainingWait(walk: Walk, now: number, step: number): number {
  const endOf = (earlier: Run): number => earlier.compareWith('')?.endedAt ?? earlier.at
  const pauses = walk.steps.flatMap(({ type }, index) => (type === 'pause' && index < step ? index : []))
  const ends = pauses.map((pause) => endOfPause(walk, pause, pause === pauses.at(-1) ? endOf : undefined) ?? 0)
  return Math.max(0, ...ends) - now
}

/** More than a command takes that has nothing to wait for. */
const START_MILLIS = 200

const WAITS = /\b(wait|rollout status|sleep) /

/** A command that waits changes nothing, but it is missing for as long as it would have to wait. */
function skippedWait(walk: Walk, run: Run, step: number): KnownCommand | undefined {
  const wait = walk.commands.findLast(({ index, key }) => index < step && WAITS.test(key))
  if (!wait || run.opener || walk.done.has(wait.index) || isPassed(walk, wait.index)) return undefined
  return (run.tryInstead(wait.command)?.endedAt ?? Number.POSITIVE_INFINITY) > run.at + START_MILLIS ? wait : undefined
}

/** The latest deviation that has left a trace in the output, or that is a file which the command reads. */
function tracedDeviation({ deviations }: Walk, run: Run, step: KnownCommand): Deviation | undefined {
  const traces = new Set(differingWords(run, step))
  return deviations.findLast(({ type, text, words }) =>
    type === 'file' ? step.command.includes(text.split('/')[0]!) : words.some((word) => traces.has(word)),
  )
}

function hasOwnVersion({ steps, deviations }: Walk, index: number): boolean {
  const file = steps[index]
  return (
    file?.type === 'file' &&
    deviations.some(({ type, text }) => (type === 'file' || type === 'command') && text.includes(file.name))
  )
}

/** Output varies a little, so a mere difference is a slip only if it has a known cause. */
export function slipOfStep(walk: Walk, run: Run, known: KnownCommand): Slip | undefined {
  const step = known.index
  const outcome = outcomeOf(run, known)
  if (outcome === 'same' && run.state === 'ended') return undefined
  const missing = missingStep(walk, run, step)
  if (missing || run.state !== 'ended') return missing
  const file = unsavedFor(walk, known).find((index) => !hasOwnVersion(walk, index))
  if (file !== undefined) return { type: 'skipped', step, missing: file, wasTried: false }
  if (remainingWait(walk, run.at, step) > 0) return { type: 'early', step, hasEffect: known.changes && hasEffect(run) }
  const wait = skippedWait(walk, run, step)
  if (wait) return { type: 'skipped', step, missing: wait.index, wasTried: walk.attempts.has(wait.index) }
  const cause = tracedDeviation(walk, run, known) ?? (outcome === 'failed' ? walk.deviations.at(-1) : undefined)
  return cause || outcome === 'failed' ? { type: 'differs', step, cause } : undefined
}
