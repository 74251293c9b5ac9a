/**
 * Describes a slip in a sentence, and offers the ways back to the essay:
 * - After a skipped step, it names the step, and offers to catch up and run the command again.
 * - After a pause that was cut short, it offers to skip the rest of the time and run the command again.
 * - After a mistyped step, it shows the words that differ and offers the essay's command. If the typo has changed
 *   something, it offers to catch up first.
 * - After an open quote, or a step typed into a running program or a remote shell, it says what holds the terminal, and
 *   offers to end that.
 * - If an earlier typo or the reader's own change affects a step, it names that command or file, and offers to catch
 *   up.
 * - After a repeat with an answer such as `AlreadyExists`, it says that nothing has changed, and names the next step.
 * - A repeat that changes something again, such as `kubectl rollout undo`, really runs. Before the next step, the page
 *   takes it back by catching up, unless the reader chooses "Keep it". If the reader has made changes of their own, it
 *   only offers to do so.
 */

import { sendCommand } from '../../session/cluster-worker.ts'
import { commandKey } from '../../session/command-runs.ts'
import { showPane } from '../../session/panes.ts'
import type { Blocked, Progress, Slip } from './model.ts'
import { CONTEXT, commonLength, MAX_QUOTE, nextStepOf, shortened } from './naming.ts'
import { catchUp, PAGE_STEPS, STEP_ELEMENTS } from './page-steps.ts'
import type { StepStrings } from './strings.ts'

export interface Advice {
  readonly text: string
  readonly actions: readonly (readonly [label: string, act: () => void])[]
}

const quote = (text: string): string =>
  `\`${shortened(text, [...PAGE_STEPS.keys()].map(textOf)).replaceAll('`', "'")}\``

function textOf(index: number): string {
  const step = PAGE_STEPS[index]!
  return step.type === 'command' ? step.command : step.type === 'file' ? step.name : ''
}

const buttonOf = (step: number): HTMLElement => STEP_ELEMENTS[step]!.querySelector('button')!

function showStep(step: number): void {
  showPane('lesson')
  STEP_ELEMENTS[step]!.closest('details')?.setAttribute('open', '')
  // On a narrow screen, the essay is hidden until the next frame.
  requestAnimationFrame(() => {
    buttonOf(step).scrollIntoView({ block: 'center' })
    buttonOf(step).focus({ preventScroll: true })
  })
}

/** How long a shell on a node or in a container may take to close. */
const CLOSING_MILLIS = 1000

/** Ends what keeps the terminal from running the step, and then presses the step's button. */
function retype(step: number, { obstacle }: Pick<Progress, 'obstacle'>): void {
  if (obstacle) sendCommand({ type: 'press', ...obstacle })
  setTimeout(() => buttonOf(step).click(), obstacle?.press === 'endOfInput' ? CLOSING_MILLIS : 0)
}

export const blockedAdvice = (step: number, { by, command, press }: Blocked, strings: StepStrings): Advice => ({
  text: strings.blocked[by](quote(command)),
  actions: [[strings.endAndType, () => retype(step, { obstacle: { terminal: 'main', press } })]],
})

/** The words of `command` that `other` lacks. */
function wordsOnlyIn(command: string, other: string): string {
  const known = commandKey(other).split(' ')
  const isKnown = (part: string): boolean =>
    part === '' || (known.includes(part) && !!known.splice(known.indexOf(part), 1))
  return command
    .split(/\s+/)
    .filter((word) => !commandKey(word).split(' ').every(isKnown))
    .join(' ')
}

const literalWordsOnlyIn = (command: string, other: string): string =>
  command
    .split(/\s+/)
    .filter((word) => !other.split(/\s+/).includes(word))
    .join(' ')

/** Leaves out most of a long common beginning, so that a quotation has room for the difference. */
function fromDifference(text: string, other: string): string {
  const same = commonLength(text, other)
  return same > MAX_QUOTE - CONTEXT ? `…${text.slice(same - CONTEXT)}` : text
}

function differenceOf(typed: string, meant: string, strings: StepStrings): string {
  const onlyIn = commandKey(typed) === commandKey(meant) ? literalWordsOnlyIn : wordsOnlyIn
  const added = onlyIn(typed, meant)
  const leftOut = onlyIn(meant, typed)
  if (added && !leftOut) return strings.added(quote(added))
  if (leftOut && !added) return strings.leftOut(quote(leftOut))
  const own = added || typed
  const other = leftOut || meant
  return strings.replaced(quote(fromDifference(own, other)), quote(fromDifference(other, own)))
}

function skippedText(missing: number, before: number, { states }: Progress, strings: StepStrings): string {
  if (PAGE_STEPS[missing]!.type === 'file') return strings.unsaved(quote(textOf(missing)))
  const others = states.filter((state, index) => state === 'skipped' && index !== missing && index < before)
  return strings.skipped(quote(textOf(missing)), others.length)
}

function mistypedAdvice(slip: Extract<Slip, { type: 'mistyped' }>, progress: Progress, strings: StepStrings): Advice {
  const { step, noticedAt } = slip
  const text = differenceOf(slip.typed, textOf(step), strings)
  const replay = () => catchUp(noticedAt ?? step, { runsStep: true })
  if (noticedAt !== undefined)
    return {
      text: strings.earlierTypo + text,
      actions: [
        [strings.catchUpAndRun, replay],
        [strings.showStep, () => showStep(step)],
      ],
    }
  return slip.hasEffect
    ? { text: text + strings.hasEffect + strings.startsAgain, actions: [[strings.replace, replay]] }
    : { text, actions: [[strings.typeStep, () => retype(step, progress)]] }
}

/** Names the next step, because a reader who repeats a step may have overlooked the one in between. */
function wayOn(text: string, progress: Progress, strings: StepStrings): Advice {
  const step = nextStepOf(progress, PAGE_STEPS)
  if (step < 0) return { text, actions: [] }
  const sentence = PAGE_STEPS[step]!.type === 'file' ? strings.nextFile : strings.nextCommand
  return { text: text + sentence(quote(textOf(step))), actions: [[strings.showNext, () => showStep(step)]] }
}

export function adviceFor(slip: Slip, progress: Progress, strings: StepStrings): Advice {
  const { step } = slip
  const again = [strings.catchUpAndRun, () => catchUp(step, { runsStep: true })] as const
  const show = (shown: number) => [strings.showStep, () => showStep(shown)] as const
  switch (slip.type) {
    case 'skipped': {
      const text = slip.wasTried
        ? strings.hasNotWorked(quote(textOf(slip.missing)))
        : skippedText(slip.missing, step, progress, strings)
      return { text, actions: [again, show(slip.missing)] }
    }
    case 'ahead':
      return { text: strings.ahead(quote(textOf(slip.missing))), actions: [again, show(slip.missing)] }
    case 'passed':
      return { text: strings.passed + strings.startsAgain, actions: [again] }
    case 'notCreated':
      return {
        text: strings.notCreated(quote(textOf(step))),
        actions: [[strings.catchUp, () => catchUp(step + 1)], show(step)],
      }
    case 'early':
      return {
        text: strings.early,
        actions: [slip.hasEffect ? again : [strings.waitAndRun, () => retype(step, progress)]],
      }
    case 'mistyped':
      return mistypedAdvice(slip, progress, strings)
    case 'variant':
      return {
        text: differenceOf(slip.typed, textOf(step), strings),
        actions: [[strings.typeStep, () => retype(step, progress)]],
      }
    case 'blocked':
      return {
        text: strings.blocked[slip.by](quote(slip.command)),
        actions: [[strings.endAndType, () => retype(step, progress)]],
      }
    case 'differs': {
      const cause = slip.cause ? strings.causes[slip.cause.type](quote(slip.cause.text)) : strings.noCause
      return { text: strings.differs + cause + (slip.cause ? strings.startsAgain : ''), actions: [again] }
    }
    case 'alreadyDone':
      return wayOn(strings.alreadyDone, progress, strings)
    case 'repeated':
      return {
        text:
          strings.repeated +
          (slip.undoneBefore.length > 0 ? wayOn(strings.willUndo, progress, strings).text : strings.startsAgain),
        actions: [[strings.catchUp, () => catchUp(progress.next)]],
      }
  }
}

/** What the essay adds to an answer of `why`. A skipped step may explain any problem, and not only that of the last command. */
export function causeOf(
  progress: Progress | undefined,
  isAboutCommand: boolean,
  strings: StepStrings,
): Advice | undefined {
  if (!progress) return undefined
  const { slip, states, reached } = progress
  if (slip && (isAboutCommand || (slip.type === 'mistyped' && slip.hasEffect)))
    return adviceFor(slip, progress, strings)
  const missing = states.indexOf('skipped')
  if (missing < 0) return undefined
  return {
    text: skippedText(missing, reached, progress, strings),
    actions: [
      [strings.catchUp, () => catchUp(reached)],
      [strings.showStep, () => showStep(missing)],
    ],
  }
}
