/**
 * Runs a script for `kubefold shell` in the simulated terminal as fast as possible, and prints the transcript. The
 * World advances by facts, which the Guard runs.
 *
 * The Guard reports an internal error in a fact, and goes on without it.
 */

import { hasReached, nextStop } from '../../engine/cluster/terminal/next-stop.ts'
import { isReadyForLine, promptOf } from '../../engine/cluster/terminal/terminal.ts'
import { terminalOf, type World } from '../../engine/cluster/world.ts'
import { NO_EDITOR_LINE } from '../../engine/shell/commands/editors.ts'
import { hours, type Millis, seconds } from '../../engine/std/time.ts'
import { startProgress } from '../process/progress.ts'
import { type Guard, newGuard } from '../simulation/guard.ts'
import { type HostCommands, hostAnswer, lineFact } from './host-commands.ts'
import { isPending, isQuiet, lastCode, pendingPromptOf, printedReader, TERMINAL, waitsForEditor } from './printed.ts'
import { endsByKey, type ScriptStep } from './script.ts'

export interface Played {
  readonly world: World
  /** The exit code of the last command. */
  readonly code: number
}

/** A command that runs longer is interrupted. */
const COMMAND_TIMEOUT: Millis = hours(1)

const timeoutNotice = (line: string): string =>
  `kubefold shell: \`${line}\` was interrupted after one simulated hour. Add a line with ^C where it should stop\n`

const BATCH_SIZE = 500

const isContinued = (world: World): boolean => promptOf(terminalOf(world, TERMINAL)) === '> '

/** Whether a program, such as `kubectl exec -it`, passes keys on to another process. */
const forwardsInput = (world: World): boolean =>
  Object.values(terminalOf(world, TERMINAL).shell.tasks).some(({ frames }) =>
    frames.some((frame) => frame.kind === 'program' && frame.waitsFor === 'input'),
  )

const isReady = (world: World): boolean => isReadyForLine(terminalOf(world, TERMINAL), world.now)

interface TranscriptPrinter {
  readonly print: (text: string) => void
  /** A command always starts a new line, so that the transcript can be run again. */
  readonly printStep: (text: string) => void
  readonly isAtStart: () => boolean
}

function transcriptPrinter(write: (text: string) => void): TranscriptPrinter {
  let isAtStart = true
  const print = (text: string): void => {
    if (text !== '') isAtStart = text.endsWith('\n')
    write(text)
  }
  return { print, printStep: (text) => print(`${isAtStart ? '' : '\n'}${text}\n`), isAtStart: () => isAtStart }
}

export function playScript(
  begin: World,
  steps: readonly ScriptStep[],
  write: (text: string) => void,
  guard: Guard = newGuard(),
  hostCommands?: HostCommands,
  afterStep?: (world: World, isAtLineStart: boolean) => void,
): Played {
  const reader = printedReader(begin)
  const { print, printStep, isAtStart } = transcriptPrinter(write)
  const progress = startProgress()
  let world = begin
  const show = () => {
    for (const { text } of reader.take(world)) print(text)
    const help = hostCommands?.answerHelp?.(world)
    if (help) print(help)
  }
  const advance = (until: Millis, maxFacts: number) => {
    world = guard.run(world, until, maxFacts)
    show()
    progress.update(() => `${Math.round(world.now / 1000)} s simulated…`)
  }
  const pass = (until: Millis) => {
    while (!hasReached(world, until)) advance(until, BATCH_SIZE)
  }
  const waitUntilReady = () => {
    const deadline = world.now + COMMAND_TIMEOUT
    while (!isReady(world) && !hasReached(world, deadline)) advance(nextStop(world, TERMINAL, deadline), 1)
  }
  const press = (key: 'interrupt' | 'endOfInput', isWaitedFor: boolean) => {
    world = guard.act(world, { type: 'key/pressed', terminal: TERMINAL, press: key })
    // A command that catches Ctrl-C, such as `helm upgrade`, needs time to end.
    if (key === 'interrupt' && isWaitedFor && !forwardsInput(world)) waitUntilReady()
  }
  const refuseEditors = () => {
    const deadline = world.now + COMMAND_TIMEOUT
    while (waitsForEditor(world) && isReady(world) && world.now < deadline) {
      world = guard.act(world, lineFact(hostCommands, NO_EDITOR_LINE))
      pass(world.now + seconds(1))
      show()
      waitUntilReady()
    }
  }
  const type = (line: string, isWaitedFor: boolean) => {
    printStep(`${pendingPromptOf(world) ?? (isContinued(world) ? '> ' : '$ ')}${line}`)
    const answer = hostAnswer(hostCommands, line, world)
    if (answer !== undefined) return print(answer)
    world = guard.act(world, lineFact(hostCommands, line))
    show()
    if (!isWaitedFor || isPending(world) || isQuiet(world)) return
    waitUntilReady()
    refuseEditors()
    if (isReady(world)) return
    process.stderr.write(timeoutNotice(line))
    press('interrupt', true)
  }

  for (const [index, step] of steps.entries()) {
    if (step.do === 'type' || (step.do !== 'press' && isContinued(world))) type(step.text, !endsByKey(steps, index))
    else {
      printStep(step.text)
      if (step.do === 'wait') pass(world.now + step.time)
      if (step.do === 'press') press(step.press, !endsByKey(steps, index))
      show()
    }
    afterStep?.(world, isAtStart())
  }
  progress.end()
  return { world, code: lastCode(world) }
}
