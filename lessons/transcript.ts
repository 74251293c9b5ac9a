/**
 * Replays the `console` blocks of a lesson, in order, in the lesson's cluster. `$ command` is run, `> more` continues
 * it, `+30s` advances simulated time, and `# comments` are kept unchanged. A block with `title="FILE"` is saved as that
 * file in the home directory, as its button on the page does.
 */

import { beginHistory, type History } from '../engine/cluster/history.ts'
import { terminalOf, type World } from '../engine/cluster/world.ts'
import { exitCodeProblems, logFailures, type TypedCommand } from '../engine/grading/exit-codes.ts'
import { exitCodesIn } from '../engine/grading/exit-comment.ts'
import { parseDuration } from '../engine/std/duration.ts'
import { lastKey, sortedValues } from '../engine/std/sorted.ts'
import type { LessonStep } from './site/features/steps/model.ts'
import { playStep } from './site/features/steps/worker/play.ts'

const TERMINAL = 'main'
const BLOCK = /^```console\n([\s\S]*?)^```$/gm
const FILE_OR_CONSOLE_BLOCK = /^```(?:console|\w+ title="([^"]+)".*)\n([\s\S]*?)^```$/gm

export interface Step {
  /** The source lines of the step, without output. */
  readonly lines: readonly string[]
  /** Set if the step saves its lines as this file. */
  readonly file?: string
}

/** Any other line is command output. */
const isStep = (line: string): boolean => /^([$#]|\+\d)/.test(line)

function stepsOf(block: string): readonly Step[] {
  const steps: { lines: string[] }[] = []
  for (const line of block.split('\n')) {
    const last = steps.at(-1)
    if (isStep(line)) steps.push({ lines: [line] })
    else if (line.startsWith('> ') && last?.lines[0]?.startsWith('$ ')) last.lines.push(line)
  }
  return steps
}

/** The terminal output between two states, without echoed input, and without the carriage returns of HTTP headers, which editors remove. */
export function outputBetween(before: World, after: World): string {
  const from = (lastKey(terminalOf(before, TERMINAL).printed) ?? 0) + 1
  const chunks = sortedValues(terminalOf(after, TERMINAL).printed, from)
  return chunks
    .filter(({ stream }) => stream !== 'typed')
    .map(({ text }) => text)
    .join('')
    .replaceAll('\r\n', '\n')
}

/** The step as the page has it, but without its output. */
export function lessonStepOf(step: Step): LessonStep {
  const { lines, file } = step
  if (file !== undefined) return { type: 'file', name: file, text: lines.join('\n') }
  const command = commandOf(step)
  if (command !== undefined) return { type: 'command', command, output: '', exitCodes: exitCodesIn(command) }
  const [first = ''] = lines
  const millis = first.startsWith('+') ? parseDuration(first.slice(1)) : 0
  if (typeof millis === 'string') throw new Error(`${first}: ${millis}`)
  return { type: 'pause', millis }
}

const historyFrom = (world: World): History => beginHistory('transcript', 1, world)

export const runStep = (world: World, step: Step): World => playStep(historyFrom(world), lessonStepOf(step)).world

const blocksOf = (text: string): readonly (readonly Step[])[] =>
  [...text.matchAll(BLOCK)].map(([, block = '']) => stepsOf(block))

const isComment = ({ lines }: Step): boolean => lines[0]!.startsWith('#')

/** The files, commands and pauses of a lesson, in order. */
export const parseSteps = (text: string): readonly Step[] =>
  [...text.matchAll(FILE_OR_CONSOLE_BLOCK)].flatMap(([, file, block = '']) =>
    file === undefined ? stepsOf(block).filter((step) => !isComment(step)) : [{ file, lines: block.split('\n') }],
  )

/** The command of a step, without its prompts. Undefined for a file or a pause. */
export const commandOf = ({ lines, file }: Step): string | undefined =>
  file === undefined && lines[0]!.startsWith('$ ') ? lines.map((line) => line.slice(2)).join('\n') : undefined

export interface Replay {
  /** The output of each command and pause. */
  readonly printed: readonly string[]
  /** The commands whose exit codes differ from their markers. */
  readonly problems: readonly string[]
  /** The session before each step, and after the last. */
  readonly histories: readonly History[]
}

/** @internal Only the tests check the transcripts. */
export function runSteps(steps: readonly Step[], initialWorld: World): Replay {
  let world = logFailures(initialWorld)
  const histories = [historyFrom(world)]
  const started: TypedCommand[] = []
  const printed = steps.flatMap((step) => {
    const before = world
    if (step.file === undefined && step.lines[0]!.startsWith('$ '))
      started.push({ lines: step.lines.map((line) => line.slice(2)), world })
    histories.push(playStep(histories.at(-1)!, lessonStepOf(step)))
    world = histories.at(-1)!.world
    return step.file === undefined ? [outputBetween(before, world)] : []
  })
  return { printed, problems: exitCodeProblems(started, world), histories }
}

/**
 * Replaces the output in each `console` block with `printed`.
 * @internal Only the tests update the transcripts.
 */
export function replaceOutputs(text: string, printed: readonly string[]): string {
  const remaining = [...printed]
  return text.replace(BLOCK, (_whole, block: string) => {
    const lines = stepsOf(block).map((step) => `${step.lines.join('\n')}\n${isComment(step) ? '' : remaining.shift()}`)
    return `\`\`\`console\n${lines.join('')}\`\`\``
  })
}

/** @internal The tests require a least number of blocks. */
export const countBlocks = (text: string): number => blocksOf(text).length
