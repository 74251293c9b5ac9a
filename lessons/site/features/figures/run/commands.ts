/** Starts a figure, and applies ticks and the reader's inputs to it, as pure functions. */
import { advanceHistory, type History } from '#engine/cluster/history.ts'
import { memoize } from '#engine/std/cache.ts'
import { jsonAtPath } from '#engine/std/json-value.ts'
import type { Millis } from '#engine/std/time.ts'
import { isWaiting } from '../file/conditions.ts'
import { type Button, type Figure, leadOf, type Setting } from '../file/figure.ts'
import { chosenObjects, manifestText, referenceTo } from '../file/manifest.ts'
import { type Choices, type Command, TICK_MILLIS } from '../protocol.ts'
import { withSteps } from './activity.ts'
import { advanceCluster, applyCommandOf, startCluster } from './cluster.ts'
import { changeRate } from './load.ts'
import { measuresOf, speedOf } from './measures.ts'
import { untilElection } from './members.ts'
import { withPicture } from './picture.ts'
import { sendRequests } from './requests.ts'
import { abandonedWith, isExperiment, withResult } from './results.ts'
import { type FigureRun, isFinished } from './state.ts'
import { startSteps, targetPod } from './steps.ts'
import { saveFile } from './terminals.ts'
import { extendTimeline, newTimeline } from './timeline.ts'
import { countTick, newTotals } from './totals.ts'

/** Moves on to a later state of the cluster, where each client sends a request. */
function observe(run: FigureRun, history: History, followsInput = false): FigureRun {
  const since = run.history.world.now
  const sent = sendRequests(withSteps(run, history, followsInput))
  const counted = { ...sent, totals: countTick(sent, history.world.now - since) }
  return { ...counted, timeline: extendTimeline(counted, since) }
}

const advance = (run: FigureRun, millis: Millis): FigureRun => observe(run, advanceCluster(run.history, millis))

const initialChoices = ({ settings }: Figure): Choices =>
  Object.fromEntries(settings.map(({ name, initial }) => [name, initial]))

function newRun(figure: Figure, choices: Choices): FigureRun {
  const history = startCluster(figure, choices)
  const { world } = history
  const totals = newTotals(figure, world)
  const hasOwnCommand = figure.settings.some(({ name, options }) => options[choices[name]!]!.steps.length > 0)
  const started: FigureRun = {
    figure,
    history,
    choices,
    manifest: manifestText(chosenObjects(figure, choices)),
    fraction: 0,
    pressed: [],
    lastInput: 'start',
    lastInputAt: world.now,
    ticksSinceInput: 0,
    commandsSince: hasOwnCommand || figure.prepare.length === 0 ? 0 : world.now + 1,
    clients: [],
    requests: [],
    openRequests: [],
    latency: 0,
    totals,
    tones: [],
    podNames: new Map(),
    places: {},
    steps: [],
    ticksSinceStep: 0,
    moments: [],
    timeline: newTimeline(figure, world.now),
    results: [],
    abandoned: [],
    replays: 0,
  }
  // Long requests need every tick, so that the usual number of them is open at the start.
  const hasLongRequests = figure.clients.some(({ takes }) => takes > 0)
  const lead = Math.max(leadOf(figure), ...figure.clients.map(({ takes }) => takes))
  let run = advance(started, hasLongRequests ? 0 : lead)
  while (run.history.world.now < world.now + lead) run = advance(run, tickLength(run))
  return withPicture({ ...run, totals, requests: [], steps: [], moments: [], lastInputAt: run.history.world.now })
}

const startsOf = memoize((_figure: Figure) => new Map<string, FigureRun>())

/** The same on every call, so the picture that is rendered at build time is also the first live frame. */
export function startFigure(figure: Figure, choices: Choices = initialChoices(figure)): FigureRun {
  const starts = startsOf(figure)
  const key = JSON.stringify(choices)
  if (!starts.has(key)) starts.set(key, newRun(figure, choices))
  return starts.get(key)!
}

const restart = (run: FigureRun, choices: Choices): FigureRun => ({
  ...startFigure(run.figure, choices),
  results: run.results,
  abandoned: abandonedWith(run),
  replays: run.replays + Number(run.lastInput !== 'start' || run.figure.warmUp === 0),
})

/** Resets the counters. */
function beginInput(run: FigureRun, name: string): FigureRun {
  const { figure, timeline } = run
  const { world } = run.history
  return {
    ...run,
    lastInput: name,
    lastInputAt: world.now,
    ticksSinceInput: 0,
    steps: [],
    totals: newTotals(figure, world),
    timeline: {
      ...timeline,
      origin: timeline.origin ?? world.now,
      inputs: [...timeline.inputs, world.now],
      namedInputs: [...(timeline.namedInputs ?? []), { at: world.now, name, choices: run.choices }],
    },
  }
}

/** The frame after an input already shows what the controllers made of it, unless the figure runs in slow motion. */
function afterReaction(run: FigureRun, history: History): FigureRun {
  const reaction = Math.round(TICK_MILLIS * Math.min(1, run.figure.speed))
  return withPicture(observe(run, advanceHistory(history, history.world.now + reaction), true))
}

const buttonNamed = ({ buttons }: Figure, name: string | undefined): Button | undefined =>
  buttons.find((button) => button.name === name)

function press(run: FigureRun, button: Button, clickedPod?: string): FigureRun {
  // The page disables the button, but a click can be queued before the frame that does so.
  if (button.waitFor && isWaiting(button, measuresOf(run))) return { ...run, moments: [] }
  const undo = run.pressed.includes(button.name) ? button.undo : undefined
  const others = run.pressed.filter((name) => name !== button.name)
  const { world } = run.history
  const begun = {
    ...beginInput(run, undo ? `${button.name}.undo` : button.name),
    pressed: undo ? others : [...others, button.name],
    commandsSince: world.now,
  }
  const pod = targetPod(run.figure, world, button.pods, clickedPod)
  return afterReaction(begun, startSteps(run.history, (undo ?? button).steps, pod))
}

/** Changes a rate, or writes the manifest for the run's choices, and applies it or deletes the object that it no longer has. */
function applySetting(run: FigureRun, { name, object, field, rateOf, options }: Setting): FigureRun {
  const { figure, choices, history } = run
  const { value, steps } = options[choices[name]!]!
  const manifest = manifestText(chosenObjects(figure, choices))
  const changed = { ...run, manifest, commandsSince: history.world.now }
  const pod = targetPod(figure, history.world)
  if (rateOf !== undefined)
    return afterReaction(changed, startSteps(changeRate(history, rateOf, Number(value)), steps, pod))
  if (object === undefined || manifest === run.manifest) return afterReaction(changed, startSteps(history, steps, pod))
  const written = figure.objects.find((one) => referenceTo(one) === object)
  const namespace = jsonAtPath(written, 'metadata', 'namespace')
  const deleteCommand = `kubectl delete ${object.toLowerCase()}${namespace ? ` -n ${namespace}` : ''}`
  const command = field === undefined && !value ? deleteCommand : applyCommandOf(figure)
  return afterReaction(changed, startSteps(saveFile(history, figure.file, manifest), [command, ...steps], pod))
}

/** A new cluster has had the new option all along, so its past would show the effect before the cause. */
const withoutPast = (run: FigureRun): FigureRun => ({ ...run, timeline: newTimeline(run.figure, run.timeline.from) })

function choose(run: FigureRun, setting: Setting, option: number): FigureRun {
  const choices = { ...run.choices, [setting.name]: option }
  const chosen = setting.restart
    ? beginInput(setting.press ? restart(run, choices) : withoutPast(restart(run, choices)), setting.name)
    : applySetting(beginInput({ ...run, choices }, setting.name), setting)
  const button = buttonNamed(run.figure, setting.press)
  return button ? press(chosen, button) : chosen
}

const tickLength = (run: FigureRun): Millis => Math.max(1, Math.round(TICK_MILLIS * speedOf(run)))

/** An election takes a few milliseconds, so a tick ends where one begins, and the narration can slow down for it. */
function advanceClock(run: FigureRun): FigureRun {
  const fraction = run.fraction + TICK_MILLIS * speedOf(run)
  if (fraction < 1) return advance({ ...run, fraction }, 0)
  return advance({ ...run, fraction: 0 }, Math.min(tickLength(run), untilElection(run.history.world)))
}

function advanceOneTick(run: FigureRun): FigureRun {
  const next = advanceClock({
    ...run,
    ticksSinceInput: run.ticksSinceInput + 1,
    ticksSinceStep: run.ticksSinceStep + 1,
  })
  return run.figure.show.picture?.live ? withPicture(next) : next
}

/** How many ticks of an abandoned run are computed in each tick of the current one. */
const CATCH_UP_TICKS = 8

/** A reader often moves on once the outcome is clear. That run is finished out of sight, so all results are comparable. */
function continueAbandoned(run: FigureRun): FigureRun {
  let [oldest] = run.abandoned
  if (!oldest) return run
  for (let ticks = 0; ticks < CATCH_UP_TICKS && !isFinished(oldest); ticks++) oldest = advanceOneTick(oldest)
  if (!isFinished(oldest)) return { ...run, abandoned: run.abandoned.with(0, oldest) }
  return { ...run, abandoned: run.abandoned.slice(1), results: withResult(run.results, oldest) }
}

function tick(run: FigureRun): FigureRun {
  if (isFinished(run)) return { ...run, requests: [], moments: [] }
  const next = advanceOneTick(continueAbandoned(run))
  return isFinished(next) && isExperiment(next) ? { ...next, results: withResult(next.results, next) } : next
}

export function applyCommand(run: FigureRun, command: Command): FigureRun {
  const { figure, choices, pressed } = run
  switch (command.type) {
    case 'tick':
      return tick(run)
    case 'reset':
      return restart(run, choices)
    case 'choose':
      return choose(run, figure.settings.find(({ name }) => name === command.control)!, command.option)
    case 'press': {
      const button = buttonNamed(figure, command.control)!
      const isUndo = button.undo !== undefined && pressed.includes(button.name)
      return button.restart && !isUndo ? press(restart(run, choices), button) : press(run, button, command.pod)
    }
  }
}
