/** Runs the steps of an essay. Catching up and the test of the transcripts both use it, so they reach the same cluster. */
import type { Fact } from '#engine/cluster/fact.ts'
import { advanceHistory, applyAction, type History } from '#engine/cluster/history.ts'
import { runUntil } from '#engine/cluster/run.ts'
import { type HelpSettings, settingsForLine } from '#engine/cluster/terminal/help-state.ts'
import { HOME, isAtPrompt } from '#engine/cluster/terminal/terminal.ts'
import { terminalOf, type World } from '#engine/cluster/world.ts'
import { hours, type Millis } from '#engine/std/time.ts'
import type { LessonStep } from '../model.ts'

const terminal = 'main'

export interface RunningStep {
  readonly deadline: Millis
  readonly endsAtPrompt: boolean
}

export function factsOf(step: LessonStep, settings: HelpSettings = {}): readonly Fact[] {
  if (step.type === 'pause') return []
  if (step.type === 'file') return [{ type: 'file/saved', terminal, path: `${HOME}/${step.name}`, text: step.text }]
  return step.command
    .split('\n')
    .map((line) => ({ type: 'line/entered', terminal, line, ...settingsForLine(settings, line) }))
}

export const runningCommand = ({ world }: History): RunningStep => ({
  deadline: world.now + hours(1),
  endsAtPrompt: true,
})

export const startStep = (history: History, step: LessonStep, settings: HelpSettings = {}): [History, RunningStep] => [
  factsOf(step, settings).reduce(applyAction, history),
  step.type === 'pause' ? { deadline: history.world.now + step.millis, endsAtPrompt: false } : runningCommand(history),
]

/** Runs until the step is over or `shouldYield` returns true. Also returns the step if it is still running. */
export function continueStep(
  history: History,
  running: RunningStep,
  shouldYield: (world: World) => boolean = () => false,
): [History, RunningStep | undefined] {
  let hasYielded = false
  const shouldStop = (world: World): boolean => {
    if (running.endsAtPrompt && isAtPrompt(terminalOf(world, terminal), world.now)) return true
    hasYielded = shouldYield(world)
    return hasYielded
  }
  const world = runUntil(history.world, shouldStop, running.deadline)
  // Advancing by no facts only adds a checkpoint.
  return [advanceHistory({ ...history, world }, world.now, 0), hasYielded ? running : undefined]
}

export const playStep = (history: History, step: LessonStep): History => continueStep(...startStep(history, step))[0]
