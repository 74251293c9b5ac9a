/**
 * Keeps the marks of the essay's steps, and the guide with their outputs and slips, up to date.
 *
 * A step gets a tick when it has worked, in either terminal or inside `ssh` or `kubectl exec -it`. Spacing, quotes and
 * short names such as `k` and `svc` make no difference, and a different command with exactly the same effect counts
 * too. A skipped step gets an exclamation mark, unless it only looks at the cluster.
 */
import { reportBug } from '../../platform/failures.ts'
import { onCommandSent } from '../../session/cluster-worker.ts'
import { commandKey } from '../../session/command-runs.ts'
import { commandHistory, lastSession } from '../../session/recording.ts'
import { getState, subscribe } from '../../session/state.ts'
import { stepsQueries } from './ask.ts'
import { changeGuide, currentGuide } from './guide.ts'
import { type Attention, actionKey, type Progress, type StepState } from './model.ts'
import { catchUp, PAGE_STEPS, STEP_ELEMENTS, takeClickedStep } from './page-steps.ts'
import type { StepStrings } from './strings.ts'
import { changeRecord, loadRecord } from './tab-record.ts'

/** The lines that have gone to the worker, and are not yet among the session's actions after `from`. */
let entered: readonly { readonly line: string; readonly from: number; readonly attention: Attention }[] = []

function markSteps(states: readonly StepState[], strings: StepStrings): void {
  for (const [index, element] of STEP_ELEMENTS.entries()) {
    const state = states[index] ?? 'open'
    if (element.dataset.step === state) continue
    element.dataset.step = state
    element.querySelector('button')?.setAttribute('aria-description', strings.states[state])
  }
}

function beginsStep(line: string, index: number): boolean {
  const step = PAGE_STEPS[index]
  return (
    step?.type === 'command' && [step.command, step.command.split('\n')[0]!].map(commandKey).includes(commandKey(line))
  )
}

function noteAttention(line: string, from: number): void {
  const inView = STEP_ELEMENTS.flatMap((element, index) => {
    const { top, bottom } = element.getBoundingClientRect()
    return bottom > 0 && top < innerHeight && !element.closest('details:not([open])') ? index : []
  })
  entered = [...entered, { line, from, attention: { clicked: takeClickedStep(), inView } }]
}

/** Stores the attention of the lines that have become actions. */
function keepAttention(preset: string): void {
  const actions = lastSession()?.actions ?? []
  entered = entered.filter(({ line, from, attention }) => {
    const position = actions.findIndex(
      ({ fact }, at) => at >= from && fact.type === 'line/entered' && fact.line === line,
    )
    if (position < 0) return true
    const key = actionKey(position, actions[position]!.at)
    changeRecord(preset, { attention: { ...loadRecord(preset).attention, [key]: attention } })
    return false
  })
}

const keepPreviousSession = (preset: string): Promise<void> =>
  stepsQueries.previousSession().then((previous) => previous && changeRecord(preset, { previous }), reportBug)

/** A repeat really runs, and is taken back when the reader goes on with the essay. */
function beforeLines([line = '']: readonly string[]): void {
  if (/^\s*(why\b|$)/.test(line)) return
  noteAttention(line, getState().actionCount)
  const { progress, dismissed } = currentGuide()
  const slip = progress?.slipAction === dismissed ? undefined : progress?.slip
  // Catching up would discard the unsaved text of an editor.
  const canTakeBack = slip?.type === 'repeated' && getState().frame?.editing === undefined
  const next = canTakeBack ? slip.undoneBefore.find((index) => beginsStep(line, index)) : undefined
  if (next !== undefined) catchUp(next)
  // Until the worker has answered, the slip is out of date.
  changeGuide({ hasUndoneRepeat: next !== undefined, progress: progress && { ...progress, slip: undefined } })
}

const OUTPUT_MILLIS = 300

/** Returns the function that stops following. */
export function followSteps(strings: StepStrings): () => void {
  const { preset = '', restored, isFromLink, actionCount } = getState()
  let wasCatchingUp = true
  let asked = ''
  let isAsking = false
  let isStopped = false
  let outputs = 0
  let outputTimer: ReturnType<typeof setTimeout> | undefined
  const show = (progress: Progress): void => {
    if (isStopped) return
    markSteps(progress.states, strings)
    changeGuide({ progress, ...(progress.slipAction !== currentGuide().dismissed && { dismissed: undefined }) })
    isAsking = false
    refresh()
  }
  const refresh = (): void => {
    const { frame, sessionChanges } = getState()
    if (!frame || isAsking || isStopped) return
    const key = [sessionChanges, outputs, frame.catchUp, frame.busy, frame.second.busy].join()
    if (key === asked) return
    asked = key
    isAsking = true
    keepAttention(preset)
    stepsQueries.progress({ steps: PAGE_STEPS, attention: loadRecord(preset).attention }).then(show, reportBug)
  }
  const followOutput = (): void => {
    outputTimer = undefined
    if (Object.values(currentGuide().progress?.outputs ?? {}).some((output) => output?.isRunning) || isAsking) outputs++
    refresh()
  }
  const onChange = (): void => {
    const { frame } = getState()
    if (wasCatchingUp && frame?.catchUp !== 'running') void keepPreviousSession(preset)
    wasCatchingUp = frame?.catchUp === 'running'
    if (wasCatchingUp) entered = []
    // In an ssh session, the terminal stays busy, and only the prompt tells that a command has ended.
    if (
      [frame, frame?.second].some((terminal) => /[#$] $/.test(terminal?.printed?.pieces.at(-1)?.text.slice(-2) ?? ''))
    )
      outputs++
    // A command such as `kubectl rollout status` prints as it goes. Finding the progress takes too long to do it for every line.
    if (frame?.printed && frame.busy) outputTimer ??= setTimeout(followOutput, OUTPUT_MILLIS)
    if (currentGuide().blocked && frame?.prompt.endsWith('$ ')) changeGuide({ blocked: undefined })
    refresh()
  }
  const { previous } = loadRecord(preset)
  if (previous && !isFromLink) stepsQueries.setPreviousSession(previous).catch(reportBug)
  entered = []
  // This code has loaded after the first command.
  if (!restored && !isFromLink) noteAttention(commandHistory().at(-1) ?? '', actionCount - 1)
  const subscriptions = [
    subscribe(onChange),
    onCommandSent((command) => command.type === 'enter' && beforeLines(command.lines)),
  ]
  onChange()
  return () => {
    isStopped = true
    clearTimeout(outputTimer)
    for (const stop of subscriptions) stop()
    markSteps([], strings)
    changeGuide({ progress: undefined, dismissed: undefined, hasUndoneRepeat: false, blocked: undefined })
  }
}
