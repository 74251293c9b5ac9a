/** Finds what the entries of `show.actors` have done and are waiting for, and the moments at which the reader sees each step. */
import { keyOf } from '#engine/api/object.ts'
import type { Act, Actor, Subject } from '#engine/cluster/acts/act.ts'
import { heartbeatsDue, waitsOf } from '#engine/cluster/acts/waits.ts'
import type { History } from '#engine/cluster/history.ts'
import { type Transition, transitionsSince } from '#engine/cluster/replay-steps.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { getObject } from '#engine/etcd/store.ts'
import { unique } from '#engine/std/lists.ts'
import { sortedEntries, sortedKeys } from '#engine/std/sorted.ts'
import { CAST, castNameOf, isRoutine } from '#shared/drawing/acts/cast.ts'
import { ACT_MILLIS } from '#shared/drawing/acts/playback.ts'
import { type StepInRun, stepsIn } from '#shared/drawing/acts/steps.ts'
import type { ActivityType } from '#shared/drawing/acts/strings.ts'
import { unmetConditions } from '../file/conditions.ts'
import { type FrameActivity, type FrameSubject, TICK_MILLIS } from '../protocol.ts'
import { arriveAt } from './arrival.ts'
import { measuresOf } from './measures.ts'
import { shownPods } from './objects.ts'
import { withPicture } from './picture.ts'
import { replicaSetAges } from './records.ts'
import { sendRequests } from './requests.ts'
import type { FigureRun } from './state.ts'

/** The list of acts shows this many. */
const MAX_STEPS = 8

/** A longer chain, such as the creation of fifty Pods, skips to its last steps. */
const MAX_MOMENTS = 12

function showsType(run: FigureRun, actor: Actor, type: ActivityType): boolean {
  const shown = run.figure.show.actors.find(({ name }) => name === castNameOf(actor))
  if (!shown || unmetConditions(measuresOf(run), shown.when).length > 0) return false
  return shown.acts ? shown.acts.includes(type) : !isRoutine(actor, type)
}

/** The board draws nodes, and objects of the namespace `default`. kube-proxy can still act on a Pod that has left the board. */
function showsSubject({ figure, podNames }: FigureRun, world: World, { kind, key }: Subject): boolean {
  if (kind === 'Pod')
    return podNames.has(key.replace(/^default\//, '')) || shownPods(figure, world).some((pod) => keyOf(pod) === key)
  return !key.includes('/') || key.startsWith('default/')
}

/** Only the world after a step has a ReplicaSet that the step creates. */
function actsWithAges({ acts, before, after }: StepInRun): readonly Act[] {
  if (acts[0]!.subject.kind !== 'ReplicaSet') return acts
  const ages = { ...replicaSetAges(after), ...replicaSetAges(before) }
  return acts.map((act) => {
    const subject: FrameSubject = { ...act.subject, age: ages[act.subject.key.replace(/^default\//, '')] }
    return { ...act, subject }
  })
}

/** A moment shows whether the clients would get an answer just then. Those requests are neither drawn nor counted. */
const withPresentClients = (moment: FigureRun): FigureRun => ({ ...moment, clients: sendRequests(moment).clients })

/**
 * Moves the run on to a later history, with a moment for each step on the way. With `showsCause`, the first moment is the
 * cluster before any actor has reacted to the reader's input.
 */
export function withSteps(run: FigureRun, history: History, showsCause = false): FigureRun {
  const { figure } = run
  if (figure.show.actors.length === 0) return arriveAt(run, history)
  const isShown = ({ actor, action, subject }: Act, { before, after }: Transition): boolean =>
    showsType(run, actor, action.type) && [before, after].some((world) => showsSubject(run, world, subject))
  const steps = stepsIn(transitionsSince(run.history.world, history), isShown, run.steps.at(-1)?.number)

  let latest: FigureRun = { ...run, requests: [], moments: [] }
  const moments: FigureRun[] = []
  if (showsCause) {
    latest = arriveAt(latest, { ...history, world: steps[0]?.before ?? history.world })
    moments.push({ ...latest, upcoming: steps[0]?.acts })
  }
  for (const step of steps) {
    const recent = [...latest.steps, { number: step.number, acts: actsWithAges(step) }].slice(-MAX_STEPS)
    latest = arriveAt({ ...latest, steps: recent, ticksSinceStep: 0 }, { ...history, world: step.after })
    moments.push(latest)
  }
  const played = moments.slice(-MAX_MOMENTS).map(withPresentClients)
  const redrawsPicture = showsCause || figure.show.picture?.live
  return { ...arriveAt(latest, history), moments: redrawsPicture ? played.map(withPicture) : played }
}

const nodesWithoutKubelet = ({ machines }: World): readonly string[] =>
  sortedEntries(machines).flatMap(([node, { kubelet }]) => (kubelet.running ? [] : node))

const programsDown = (run: FigureRun): readonly string[] =>
  run.figure.show.actors.flatMap(({ name, downIf }) =>
    downIf && unmetConditions(measuresOf(run), downIf).length === 0 ? CAST[name].programs : [],
  )

/** An act stays in view for a while, but not after its Pods have gone, or it would seem to be aimed at nothing. */
function isActing({ steps, ticksSinceStep, history }: FigureRun): boolean {
  const step = steps.at(-1)
  if (!step || ticksSinceStep * TICK_MILLIS >= ACT_MILLIS) return false
  const isGone = ({ subject: { kind, key } }: Act): boolean =>
    kind === 'Pod' && !getObject(storeOf(history.world), 'pods', key)
  return ticksSinceStep === 0 || !step.acts.every(isGone)
}

export function frameActivity(run: FigureRun): FrameActivity | undefined {
  const { figure, steps, podNames } = run
  if (figure.show.actors.length === 0) return undefined
  const { world } = run.history
  return {
    now: world.now,
    origin: run.lastInputAt,
    steps,
    isActing: isActing(run),
    upcoming: run.upcoming,
    waits: [...waitsOf(world), ...heartbeatsDue(world)].filter(
      ({ actor, reason, subject }) => showsType(run, actor, reason.type) && showsSubject(run, world, subject),
    ),
    stopped: unique([...sortedKeys(world.faults.down), ...nodesWithoutKubelet(world), ...programsDown(run)]),
    podNames: Object.fromEntries(podNames),
    replicaSetAges: replicaSetAges(world),
  }
}
