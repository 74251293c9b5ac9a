/** Derives the state of each step, and the reader's last slip, from the session. It is therefore also right after Undo or a share link. */
import { actionKey, OWN_VERSIONS, type Progress, type ProgressQuery, type Slip, type StepState } from '../model.ts'
import { followRun } from './follow-run.ts'
import { blockedBy, type Input, type Run } from './inputs.ts'
import { liveOutputsOf } from './live-outputs.ts'
import { beginWalk, hasOwnWork, missingBefore, type Walk } from './walk.ts'

const isSameFile = (step: Walk['steps'][number], { name, text }: Walk['saved'][number]): boolean =>
  step.type === 'file' && step.name === name && step.text.trim() === text.trim()

/** What a slip has changed is still there after the reader has looked around. */
const lasts = (slip: Slip | undefined): boolean =>
  slip?.type === 'repeated' || (slip?.type === 'mistyped' && slip.hasEffect)

/** The right command may fail because the mistyped one has taken the name. */
const followsFromTypo = (slip: Slip | undefined, earlier: Slip | undefined): boolean =>
  earlier?.type === 'mistyped' && earlier.hasEffect && slip?.type === 'differs' && slip.step === earlier.step

function statesOf(walk: Walk): readonly StepState[] {
  const skipped = missingBefore(walk, walk.tried).map(({ index }) => index)
  return walk.steps.map((step, index) => {
    if (step.type === 'file') return walk.saved.some((file) => isSameFile(step, file)) ? 'done' : 'open'
    return walk.done.has(index) ? 'done' : skipped.includes(index) ? 'skipped' : 'open'
  })
}

/** Taking a repeat back starts the cluster again, which must not remove unasked what the reader has made or kept. */
const withoutLoss = (walk: Walk, slip: Slip | undefined): Slip | undefined =>
  slip?.type === 'repeated' && hasOwnWork(walk) ? { ...slip, undoneBefore: [] } : slip

const holdsTerminal = ({ state, opener }: Run): boolean =>
  state === 'running' || state === 'incomplete' || opener !== undefined

const asksForHelp = ({ typed }: Run): boolean => /^\s*(why|hint|help)\b/.test(typed)

interface FollowedInputs extends Pick<Progress, 'slip' | 'slipAction'> {
  readonly walk: Walk
  readonly lastRun: Run | undefined
}

export function followInputs(inputs: readonly Input[], { steps, attention }: ProgressQuery): FollowedInputs {
  const walk = beginWalk(steps)
  const lastRun = inputs.findLast((input): input is Run => input.type === 'run' && !asksForHelp(input))
  let last: Pick<Progress, 'slip' | 'slipAction'> = {}
  for (const input of inputs) {
    const { action } = input
    if (input.type === 'run') {
      const { position } = walk
      const known = walk.deviations.length
      const seen = attention[actionKey(action, input.at)] ?? { inView: [] }
      const isNoStep = asksForHelp(input) || /^\s*(exit|logout)\s*$/.test(input.typed)
      const slip = isNoStep ? undefined : followRun(walk, input, seen)
      const pressed = walk.commands.find(({ index, command }) => index === seen.clicked && command === input.typed)
      if (pressed) walk.pressed.set(pressed.index, { run: input, slip: withoutLoss(walk, slip) })
      if (asksForHelp(input)) continue
      // A further change may be the reader's own repair of a typo.
      const isAside =
        walk.position === position && (walk.deviations.length === known || (!slip && last.slip?.type === 'repeated'))
      const isNews = slip !== undefined && slip.type !== 'alreadyDone' && input === lastRun
      if (followsFromTypo(slip, last.slip)) last = { ...last, slipAction: action }
      else if (!isAside || !lasts(last.slip) || isNews) last = { slip, slipAction: action }
      continue
    }
    if (input.type === 'save' && input.name.startsWith(`${OWN_VERSIONS}/`)) continue
    if (input.type === 'save') walk.saved.push(input)
    if (input.type === 'save' && last.slip?.type === 'skipped' && isSameFile(steps[last.slip.missing]!, input))
      last = {}
    if (input.type === 'save' && steps.some((step) => isSameFile(step, input))) continue
    const text = input.type === 'save' ? input.name : ''
    walk.deviations.push({ type: input.type === 'save' ? 'file' : 'fault', text, action, words: [] })
    last = {}
  }
  return { ...last, walk, lastRun }
}

export function progressOf(inputs: readonly Input[], query: ProgressQuery, isChinese = false): Progress {
  const { walk, lastRun, slip, slipAction } = followInputs(inputs, query)
  return {
    slip: withoutLoss(walk, slip),
    slipAction,
    obstacle:
      lastRun && holdsTerminal(lastRun) ? { terminal: lastRun.terminal, press: blockedBy(lastRun).press } : undefined,
    states: statesOf(walk),
    outputs: liveOutputsOf(walk, isChinese),
    reached: walk.tried + 1,
    next: walk.position + 1,
  }
}
