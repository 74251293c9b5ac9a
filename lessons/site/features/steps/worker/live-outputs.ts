/** Chooses the output that the essay shows below each command in place of its printed one. */
import { chineseOutput } from '../../../session/worker/frames.ts'
import type { LiveOutput, Slip } from '../model.ts'
import { missingStep } from './causes.ts'
import type { Run } from './inputs.ts'
import { outcomeOf } from './outcome.ts'
import type { KnownCommand, Walk } from './walk.ts'

/** Colours and movements of the cursor mean nothing outside a terminal. */
const CONTROL_SEQUENCES = /\x1b\[[\d;?]*[a-zA-Z]|[^\P{Cc}\t\n]/gu

function textOf({ typed, output }: Run, isChinese: boolean): Pick<LiveOutput, 'text' | 'notes'> {
  const text = output.replace(CONTROL_SEQUENCES, '')
  return isChinese ? chineseOutput().inChinese({ command: typed, text }) : { text, notes: [] }
}

/**
 * The text around a command describes the printed output, so every difference is pointed out, even one that is no slip. The button has
 * tried each earlier step, so if one of them has not worked, the reader's own change says more than that step.
 */
function slipToShow(walk: Walk, run: Run, step: KnownCommand, slip: Slip | undefined): Slip | undefined {
  if (run.state !== 'ended' || outcomeOf(run, step) === 'same') return slip
  if (slip?.type === 'passed') return missingStep(walk, run, step.index) ?? slip
  const cause = walk.deviations.findLast(({ type, action }) => type !== 'order' && action < run.action)
  const isOutranked = slip?.type === 'skipped' && slip.wasTried && cause !== undefined
  return slip && !isOutranked ? slip : { type: 'differs', step: step.index, cause }
}

/**
 * The output of a button is always shown. That of a typed command, or of a step that ran during a catch-up, is shown only if it agrees
 * with the essay, because the reader did not ask for it at that place.
 */
function liveOutputOf(walk: Walk, step: KnownCommand, isChinese: boolean): LiveOutput | undefined {
  const pressed = walk.pressed.get(step.index)
  const done = walk.done.get(step.index)?.run
  if (done && done.action > (pressed?.run.action ?? -1) && outcomeOf(done, step) === 'same')
    return { ...textOf(done, isChinese), action: done.action, isPressed: pressed !== undefined, isRunning: false }
  if (!pressed) return undefined
  const { run } = pressed
  const slip = slipToShow(walk, run, step, pressed.slip)
  return { ...textOf(run, isChinese), action: run.action, isPressed: true, isRunning: run.state === 'running', slip }
}

export const liveOutputsOf = (walk: Walk, isChinese: boolean): Readonly<Record<number, LiveOutput | undefined>> =>
  Object.fromEntries(walk.commands.map((step) => [step.index, liveOutputOf(walk, step, isChinese)]))
