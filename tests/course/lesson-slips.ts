/**
 * Plays a reader who skips, repeats and mistypes the steps of a lesson. Each slip branches off the run of the transcript, so it costs
 * only a few commands. Harm is judged by exit codes.
 */

import type { History } from '../../engine/cluster/history.ts'
import { isAtPrompt, lastExitCode } from '../../engine/cluster/terminal/terminal.ts'
import { terminalOf } from '../../engine/cluster/world.ts'
import { EXIT_COMMENT } from '../../engine/grading/exit-comment.ts'
import { seconds } from '../../engine/std/time.ts'
import { actionKey, type LessonStep, type Progress } from '../../lessons/site/features/steps/model.ts'
import { inputsOf } from '../../lessons/site/features/steps/worker/inputs.ts'
import { continueStep, startStep } from '../../lessons/site/features/steps/worker/play.ts'
import { progressOf } from '../../lessons/site/features/steps/worker/progress.ts'
import { beginWalk, type KnownCommand } from '../../lessons/site/features/steps/worker/walk.ts'
import { lessonStepOf, outputBetween, type Step } from '../../lessons/transcript.ts'

/** How many steps of each lesson get each slip. `SLIPS=100` tries them all. */
const SAMPLE = Number(process.env.SLIPS ?? 2)

/** How much longer than in the transcript a command may take. After a slip, it may wait for ever. */
const PATIENCE = seconds(20)

interface Lesson {
  readonly steps: readonly LessonStep[]
  readonly commands: readonly KnownCommand[]
  readonly histories: readonly History[]
}

function progressIn({ steps }: Lesson, history: History, clicked?: number): Progress {
  const inputs = inputsOf(history)
  const last = inputs.findLast((input) => input.type === 'run')!
  const attention = { [actionKey(last.action, last.at)]: { clicked, inView: [] } }
  return progressOf(inputs, { steps, attention })
}

function play({ steps, histories }: Lesson, history: History, index: number, step = steps[index]!): History {
  const limit = history.world.now + histories[index + 1]!.world.now - histories[index]!.world.now + PATIENCE
  return continueStep(...startStep(history, step), ({ now }) => now > limit)[0]
}

function exitOf({ world }: History): number | 'running' {
  const terminal = terminalOf(world, 'main')
  return isAtPrompt(terminal, world.now) ? lastExitCode(terminal) : 'running'
}

const isSearch = (step: LessonStep): boolean => step.type === 'command' && /^kubefold (check|risks)/.test(step.command)

/** Goes on for two commands after `step`, but not into a search. Returns the first that ends otherwise than in the transcript. */
function firstHarm(lesson: Lesson, start: History, step: number): readonly [History, number] | undefined {
  const end =
    lesson.commands
      .filter(({ index }) => index > step)
      .slice(0, 2)
      .at(-1)?.index ?? step
  let history = start
  for (let index = step + 1; index <= end && !isSearch(lesson.steps[index]!); index++) {
    history = play(lesson, history, index)
    if (lesson.steps[index]!.type === 'command' && exitOf(history) !== exitOf(lesson.histories[index + 1]!))
      return [history, index]
  }
  return undefined
}

function skip(lesson: Lesson, { index }: KnownCommand): string | undefined {
  const harm = firstHarm(lesson, lesson.histories[index]!, index)
  if (!harm) return undefined
  const { slip, states } = progressIn(lesson, ...harm)
  const leadsBack = slip?.type === 'skipped' && slip.step === harm[1] && states[index] === 'skipped'
  return leadsBack ? undefined : `step ${harm[1]} fails, and the page finds ${JSON.stringify(slip)}`
}

function repeat(lesson: Lesson, { index }: KnownCommand): string | undefined {
  const history = play(lesson, lesson.histories[index + 1]!, index)
  const { slip } = progressIn(lesson, history, index)
  const next = lesson.commands.find((command) => command.index > index)
  // The page then catches up, which leads to the transcript's own cluster.
  if (slip?.type === 'repeated' && (!next || slip.undoneBefore.includes(next.index))) return undefined
  const harm = firstHarm(lesson, history, index)
  if (harm) return `step ${harm[1]} fails, and the page finds ${JSON.stringify(slip)}`
  return slip || exitOf(history) === exitOf(lesson.histories[index + 1]!) ? undefined : 'its error is not explained'
}

function mistype(lesson: Lesson, step: KnownCommand): string | undefined {
  const typo = { ...step, command: step.command.replace(/\b(?!done)([a-z]{2})([a-z]{2,})/, '$1x$2') }
  const history = play(lesson, lesson.histories[step.index]!, step.index, typo)
  if (exitOf(history) === exitOf(lesson.histories[step.index + 1]!)) return undefined
  const { slip } = progressIn(lesson, history, step.index)
  return slip?.type === 'mistyped' && slip.step === step.index ? undefined : `the page finds ${JSON.stringify(slip)}`
}

function follow(lesson: Lesson, { index }: KnownCommand): string | undefined {
  const { slip, states } = progressIn(lesson, lesson.histories[index + 1]!)
  const wrong = lesson.commands.find((other) => states[other.index] !== (other.index <= index ? 'done' : 'open'))
  return slip ? `the page finds ${JSON.stringify(slip)}` : wrong && `step ${wrong.index} is ${states[wrong.index]}`
}

export function slipProblems(source: readonly Step[], histories: readonly History[]): readonly string[] {
  const bare = source.map(lessonStepOf)
  const steps = bare.map((step, index) => {
    if (step.type !== 'command') return step
    const end = histories[bare[index + 1]?.type === 'pause' ? index + 2 : index + 1]!
    const output = outputBetween(histories[index]!.world, end.world)
    return { ...step, command: step.command.replace(EXIT_COMMENT, ''), output }
  })
  const { commands } = beginWalk(steps)
  const cheap = commands.filter((step) => !isSearch(step))
  const changing = cheap.filter(({ changes }) => changes)
  const pool = changing.length >= SAMPLE ? changing : cheap
  const sample = pool.filter((_, at) => at % Math.ceil(pool.length / SAMPLE) === 0)
  return [follow, skip, repeat, mistype].flatMap((act) =>
    (act === follow ? commands : sample).flatMap((step) => {
      const problem = act({ steps, commands, histories }, step)
      return problem ? `${act.name} step ${step.index} (${step.command}): ${problem}` : []
    }),
  )
}
