/** Plays a figure's claims: each moves the controls as a reader would, and checks what the text says will happen. */
import { isWaiting, unmetConditions } from './file/conditions.ts'
import { type Button, type Claim, type Conditions, type Figure, optionIndex } from './file/figure.ts'
import { firstUnsaid, messagesIn } from './messages.ts'
import type { Command, Frame } from './protocol.ts'
import { applyCommand, startFigure } from './run/commands.ts'
import { frameOf } from './run/frame.ts'
import { measuresOf } from './run/measures.ts'
import { type FigureRun, isFinished } from './run/state.ts'

export interface PlayedClaim {
  /** Every frame that the reader would see. */
  readonly frames: readonly Frame[]
  readonly problems: readonly string[]
  readonly end: FigureRun
}

/** Half a minute of the reader's time. */
const MAX_TICKS = 240

function chooseCommand({ settings }: Figure, control: string, name: string | number): Command {
  const option = optionIndex(settings.find((setting) => setting.name === control)?.options ?? [], name)
  if (option < 0) throw new Error(`choose: there is no setting "${control}" with the option "${name}"`)
  return { type: 'choose', control, option }
}

function buttonNamed({ buttons }: Figure, control: string): Button {
  const button = buttons.find(({ name }) => name === control)
  if (!button) throw new Error(`press: there is no button "${control}"`)
  return button
}

function differences(run: FigureRun, conditions: Conditions): readonly string[] {
  const measures = measuresOf(run)
  return unmetConditions(measures, conditions).map(
    (name) =>
      `${measures.elapsed}s after ${measures.after}, ${name} is ${JSON.stringify(measures[name])}, not ${conditions[name]}`,
  )
}

function unsaid(messages: readonly string[], patterns: readonly string[]): readonly string[] {
  const pattern = firstUnsaid(messages, patterns)
  return pattern === undefined ? [] : [`no actor says "${pattern}" in its turn. They say: ${messages.join(' | ')}`]
}

/** The reader waits for `idleTicks` before the first step. */
export function playClaim(figure: Figure, { steps }: Claim, idleTicks = 0): PlayedClaim {
  let run = startFigure(figure)
  const frames = [frameOf(run)]
  const problems: string[] = []
  let inputFrame = 0
  const apply = (command: Command): void => {
    if (command.type !== 'tick') inputFrame = frames.length
    run = applyCommand(run, command)
    const frame = frameOf(run)
    frames.push(...(frame.moments ?? []), frame)
  }
  const tickUntil = (isDone: () => boolean, goal: string): void => {
    for (let ticks = 0; ticks < MAX_TICKS && !isDone() && !isFinished(run); ticks++) apply({ type: 'tick' })
    if (!isDone()) problems.push(`the reader never sees ${goal}`)
  }
  for (let ticks = 0; ticks < idleTicks; ticks++) apply({ type: 'tick' })
  for (const step of steps) {
    const { now } = run.history.world
    if (step === 'finish') tickUntil(() => isFinished(run), 'the run finish')
    else if ('wait' in step) tickUntil(() => run.history.world.now >= now + step.wait, `${step.wait} ms pass`)
    else if ('until' in step) tickUntil(() => differences(run, step.until).length === 0, JSON.stringify(step.until))
    else if ('expect' in step) problems.push(...differences(run, step.expect))
    else if ('acts' in step) problems.push(...unsaid(messagesIn(figure, frames.slice(inputFrame)), step.acts))
    else if ('press' in step) {
      const button = buttonNamed(figure, step.press)
      if (button.waitFor) tickUntil(() => !isWaiting(button, measuresOf(run)), `the button ${step.press} enabled`)
      apply({ type: 'press', control: step.press })
    } else for (const [control, name] of Object.entries(step.choose)) apply(chooseCommand(figure, control, name))
  }
  return { frames, problems, end: run }
}
