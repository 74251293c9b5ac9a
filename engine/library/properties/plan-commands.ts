/** Makes sure that the commands in the plan of `verify` ran and succeeded, because otherwise the run did not test the plan. */
import { isAtPrompt } from '../../cluster/terminal/terminal.ts'
import { terminalOf, type World } from '../../cluster/world.ts'
import { advance, type Run } from '../../search/runner.ts'
import { parseScript } from '../../shell/parse.ts'
import { formatDuration } from '../../std/duration.ts'
import { lastKey, sortedEntries, sortedValues } from '../../std/sorted.ts'
import { type Millis, minutes } from '../../std/time.ts'
import type { VerifyStep } from './fault-types.ts'

const TERMINAL = 'main'

/** It exceeds the default progress deadline of a Deployment. */
const COMMAND_TIMEOUT: Millis = minutes(15)

const MAX_OUTPUT_LINES = 6

interface PlanCommand {
  /** `plan[2]` */
  readonly title: string
  readonly line: string
}

const commandsIn = (plan: readonly VerifyStep[]): readonly PlanCommand[] =>
  plan.flatMap((step, position) => ('run' in step ? { title: `plan[${position}]`, line: step.run } : []))

/** Advances until the last command has ended, and returns the problem if it does not. */
export function awaitPlanCommands(run: Run, plan: readonly VerifyStep[]): string | undefined {
  const commands = commandsIn(plan)
  const isFinished = (): boolean => isAtPrompt(terminalOf(run.world, TERMINAL), run.world.now)
  if (commands.length === 0) return undefined
  advance(run, run.world.now + COMMAND_TIMEOUT, isFinished)
  if (isFinished()) return undefined
  const frames = terminalOf(run.world, TERMINAL).shell.tasks[0]!.frames
  const script = frames.find((frame) => frame.kind === 'script')
  const text = script?.script[script.item]?.text.trim()
  const running = text === undefined ? undefined : commands.find(({ line }) => line.includes(text))
  return [
    `${running?.title ?? 'a command'} did not finish within ${formatDuration(COMMAND_TIMEOUT)} after the last step, so no later command ran.`,
    ...(running ? [`  $ ${running.line}`] : []),
    'Give it a timeout, or end it with "&" if it is meant to keep running.',
  ].join('\n')
}

function errorLinesSince(start: World, end: World): readonly string[] {
  const position = (lastKey(terminalOf(start, TERMINAL).printed) ?? 0) + 1
  return sortedEntries(terminalOf(end, TERMINAL).printed, position)
    .flatMap(([, { stream, text }]) => (stream === 'stderr' ? text.split('\n') : []))
    .filter((line) => line.trim() !== '')
}

/** Describes the first command that failed between two worlds. The commands of faults, such as a drain, may fail. */
export function failedPlanCommand(start: World, end: World, plan: readonly VerifyStep[]): string | undefined {
  const commands = commandsIn(plan)
  const invalid = commands.find(({ line }) => !('script' in parseScript(line)))
  if (invalid) return `${invalid.title} failed, because it is not a complete, valid shell command.\n  $ ${invalid.line}`
  for (const { text, code, hasFallback } of sortedValues(terminalOf(end, TERMINAL).failedCommands!)) {
    const command = commands.find(({ line }) => line.includes(text.trim()))
    if (!command || hasFallback) continue
    const output = [...new Set(errorLinesSince(start, end))].slice(0, MAX_OUTPUT_LINES)
    return [
      `${command.title} failed with exit code ${code}, so the plan was not tested.`,
      ...[`$ ${command.line}`, ...output].map((line) => `  ${line}`),
      'Correct the command, or end it with "|| true" if it is allowed to fail.',
    ].join('\n')
  }
  return undefined
}
