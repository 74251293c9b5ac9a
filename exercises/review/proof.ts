/**
 * Proves a review task in the simulator. One to do or fix is unsolved at first, solved by its solution and its
 * alternatives, and by none of its mistakes. The commands of a prediction print its answer, and no other option, and
 * its cases have at least two different answers.
 */

import { run } from '../../engine/cluster/run.ts'
import { terminalOf, type World } from '../../engine/cluster/world.ts'
import type { Check, Exercise } from '../../engine/grading/exercise.ts'
import { EXIT_COMMENT } from '../../engine/grading/exit-comment.ts'
import { verifyScene } from '../../engine/grading/grade.ts'
import { CHECK_MESSAGES, formatCheckMessage, type Locale } from '../../engine/grading/messages.ts'
import { resolvePreset } from '../../engine/grading/resolve-preset.ts'
import { errorsIn, typeScript } from '../../engine/grading/scripts.ts'
import { settleAndGrade } from '../../engine/grading/settle.ts'
import { beginExercise, hideSetup } from '../../engine/grading/setup.ts'
import { keyPattern } from '../../engine/grading/variants.ts'
import { sortedValues } from '../../engine/std/sorted.ts'
import { minutes } from '../../engine/std/time.ts'
import type { ReadTask } from './read.ts'
import { type Card, cardOf, seedOfVariant } from './task.ts'

/** The cluster's clock runs while the learner reads a prediction, so its answer must not depend on this delay. */
const READING_TIME = minutes(2)

function lastOutput(world: World): string {
  const printed = sortedValues(terminalOf(world, 'main').printed)
  const output = printed.slice(printed.findLastIndex(({ stream }) => stream === 'typed') + 1)
  return output.map(({ text }) => text).join('')
}

function predictionProblems({ script, options, answer }: Card, initial: World): readonly string[] {
  const [world, exitProblems] = typeScript(initial, script)
  const output = lastOutput(world)
  const printed = options.map((option) => option.output).filter((text) => keyPattern({ [text]: [] }).test(output))
  if (printed.length === 1 && printed[0] === answer) return exitProblems
  return [`the answer is "${answer}", but the last command printed the options [${printed.join(', ')}]:\n${output}`]
}

function solutionProblems(exercise: Exercise, script: string, initial: World): readonly string[] {
  const [world, exitProblems] = typeScript(initial, script)
  const unmet = settleAndGrade(exercise, initial, world).tasks[0]!.unmet
  if (!unmet) return exitProblems
  const feedback = formatCheckMessage(unmet.says, unmet.facts, 'en')
  return [
    `the solution does not solve it: ${feedback} ${JSON.stringify(unmet.facts)}`,
    script,
    ...errorsIn(world, initial),
  ]
}

function unsolvedProblems(exercise: Exercise, mistakes: readonly string[], initial: World): readonly string[] {
  const isSolvedBy = (script: string): boolean => settleAndGrade(exercise, initial, typeScript(initial, script)[0]).done
  if (isSolvedBy('')) return ['it is solved before the learner starts']
  return mistakes.filter(isSolvedBy).map((script) => `this mistake solves it: ${script}`)
}

/** Only variant 0 is also played without the solution, and with each alternative and mistake. */
function variantProblems(task: ReadTask, variant: number): readonly string[] {
  const { exercise, files } = resolvePreset(variant === 0 ? task.id : `${task.id}~${variant}`, () => task)!
  const prepared = beginExercise(exercise, files, seedOfVariant(variant))
  const setupErrors = errorsIn(prepared).filter((line) => !line.startsWith('Warning:'))
  if (setupErrors.length > 0) return setupErrors.map((line) => `manifests: ${line}`)
  const unverified = verifyScene(exercise, prepared)
  if (unverified) return [`scene.verify: ${formatCheckMessage(unverified.says, unverified.facts, 'en')}`]
  const initial = hideSetup(prepared)
  const card = cardOf(task, variant)
  if (task.kind === 'predict')
    return [initial, run(initial, initial.now + READING_TIME)].flatMap((world) => predictionProblems(card, world))
  if (variant > 0) return solutionProblems(exercise, card.script, initial)
  return [
    ...unsolvedProblems(exercise, task.mistakes, initial),
    ...[card.script, ...task.alternatives].flatMap((script) => solutionProblems(exercise, script, initial)),
  ]
}

function textProblems({ card, exercise, source }: ReadTask): readonly string[] {
  const keys = [...source!['exercise.yaml']!.matchAll(/"message":"([\w-]+)"/g)].map(([, key]) => key!)
  const missing = keys.filter((key) => !Object.hasOwn(card.messages, key) && !Object.hasOwn(CHECK_MESSAGES.en, key))
  const { vary } = exercise
  const shown = card.answer === undefined ? '' : card.script
  const isVaried = !vary || Object.values(card.prompt).every((prompt) => keyPattern(vary).test(`${prompt} ${shown}`))
  return [
    ...missing.map((key) => `messages.${key}: missing, but a check uses it`),
    ...(isVaried ? [] : ['vary: none of its words is in the prompt, so every variant would look the same']),
  ]
}

/** Answers are compared by their position among the options, so another name in the same option is the same answer. */
function caseProblems({ cases }: ReadTask): readonly string[] {
  if (!cases) return []
  const cards = cases.map(({ card }) => card)
  const answers = cards.map(({ options, answer }) => options.findIndex(({ output }) => output === answer))
  const looksDistinct = (locale: Locale): boolean =>
    new Set(cards.map(({ prompt, script }) => `${prompt[locale]} ${commandsShown(script)}`)).size === cards.length
  return [
    ...(new Set(answers).size > 1 ? [] : ['cases: all have the same answer. Vary what decides it']),
    ...(looksDistinct('en') && looksDistinct('zh-cn') ? [] : ['cases: two have the same prompt and commands']),
  ]
}

const commandsShown = (script: string): string => script.replace(new RegExp(EXIT_COMMENT, 'gm'), '').trim()

const partsOf = (check: Check): readonly Check[] => {
  if ('all' in check) return check.all.flatMap(partsOf)
  return 'any' in check ? check.any.flatMap(partsOf) : [check]
}

/** These fields also have the right value for a moment between two crashes. */
function readsReadiness(check: Check): boolean {
  const where = ('object' in check && check.where) || {}
  return 'status.readyReplicas' in where || 'status.numberReady' in where || where['status.phase'] === 'Running'
}

function checkProblems({ exercise }: ReadTask): readonly string[] {
  const parts = exercise.tasks.flatMap(({ check }) => partsOf(check))
  const acceptsCrashes = parts.some(readsReadiness) && !parts.some((part) => 'running' in part)
  return acceptsCrashes ? ['check: a crashing Pod can meet it. Add a `running` check'] : []
}

/** Plays the first `variants` variants, and every case of a prediction. */
export function taskProblems(task: ReadTask, variants: number): readonly string[] {
  const count = Math.min(Math.max(variants, task.cases?.length ?? 0), task.variants)
  const played = Array.from({ length: count }, (_, variant) =>
    variantProblems(task, variant).map((problem) => `variant ${variant}: ${problem}`),
  )
  return [...textProblems(task), ...checkProblems(task), ...played.flat(), ...caseProblems(task)]
}
