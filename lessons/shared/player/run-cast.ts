/**
 * Chooses which components of Kubernetes are shown as actors in the picture of a recorded run. Those actors are the run's cast. A dozen
 * controllers may act in a run, but the picture has room for one or two above the nodes, and perhaps for a kubelet in each node.
 *
 * Suppose that a node loses power. The node controller waits for its heartbeat and later evicts its Pods, the ReplicaSet controller creates
 * new ones, and the scheduler binds them. The wait explains the outage best, and the new Pods come next. So a picture with two places
 * shows the node controller and the ReplicaSet controller, and leaves out the scheduler. The choice is the same in every frame.
 */
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { Involvement, RunActivity } from '#engine/check/model/runs/run-activity.ts'
import type { Act, Actor, Subject, Wait, WaitReason } from '#engine/cluster/acts/act.ts'
import { unique } from '#engine/std/lists.ts'
import type { Millis } from '#engine/std/time.ts'
import { CAST, type CastName, castNameOf, isRoutine } from '../drawing/acts/cast.ts'
import { stepFor } from '../drawing/acts/group-acts.ts'
import type { ActStep } from '../drawing/acts/steps.ts'
import type { ActivityType } from '../drawing/acts/strings.ts'
import { violationFrameOf } from './run.ts'

/** Acts that are told in one message, such as "creates web B and web C". */
export interface TimedStep extends ActStep {
  /** When it is complete, and so are all steps before it. */
  readonly at: Millis
}

export interface TimedWait extends Wait {
  /** The period in which the actor really waits. */
  readonly at: Millis
  readonly endedAt: Millis
}

export interface RunCast {
  /** The actors that stand above the nodes, in the order of their first appearance. */
  readonly central: readonly CastName[]
  /** Each node shows its kubelet. */
  readonly hasKubelets: boolean
  readonly steps: readonly TimedStep[]
  /** The one that ends first comes first. */
  readonly waits: readonly TimedWait[]
}

/** How many actors a picture can take without becoming crowded. */
export interface Room {
  readonly central: number
  readonly hasKubelets: boolean
}

/**
 * What explains a run best comes first: a long wait, then a decision about a Pod, and then the routine that follows each new Pod. An
 * actor that does none of these is not drawn.
 */
const BY_IMPORTANCE: readonly ActivityType[] = [
  'heartbeat',
  'toleration',
  'mark-silent',
  'find-no-node',
  'node',
  'stabilization',
  'proxy-sync',
  'evict',
  'delete',
  'create',
  'scale',
  'unroute',
  'bind',
  'route',
]

const actorOf = ({ role, actor }: Involvement): Actor => ({ role, name: actor })

const subjectOf = ({ kind, label }: Involvement): Subject => ({ kind, key: label })

/** One act or one wait. */
interface Appearance {
  readonly name: CastName | undefined
  readonly type: ActivityType
  readonly at: Millis
}

const appearancesIn = ({ acts, waits }: RunActivity): readonly Appearance[] =>
  [
    ...acts.map((act) => ({ name: castNameOf(actorOf(act)), type: act.does.type, at: act.at })),
    ...waits.map((wait) => ({ name: castNameOf(actorOf(wait)), type: wait.reason.type, at: wait.at })),
  ].sort((one, other) => one.at - other.at)

/** A lower rank is more important. Whatever happens after the violation cannot have caused it, and so ranks behind all that came before. */
function rankOf(run: RecordedRun, { type, at }: Appearance): number {
  const violationFrame = violationFrameOf(run)
  const isAfterViolation = violationFrame !== undefined && at > run.frames.times[violationFrame]!
  return BY_IMPORTANCE.indexOf(type) + (isAfterViolation ? BY_IMPORTANCE.length : 0)
}

function mayStandAboveNodes({ frames, markers }: RecordedRun, name: CastName): boolean {
  if (name === 'kubelet') return false
  // The target of a fault has a box already.
  if (markers.some(({ fault, effect }) => !effect && fault && CAST[name].programs.includes(fault.target))) return false
  const hasService = frames.parts.some(({ changes }) => changes[0]?.state?.kind === 'Service')
  return name !== 'kube-proxy' || hasService
}

const actorsIn = (appearances: readonly Appearance[]): readonly CastName[] =>
  unique(appearances.flatMap(({ name }) => name ?? []))

/** The `count` actors with the most important acts or waits, in the order of their first appearance. */
function centralActors(run: RecordedRun, appearances: readonly Appearance[], count: number): readonly CastName[] {
  const ranked = appearances
    .filter(({ type }) => BY_IMPORTANCE.includes(type))
    .sort((one, other) => rankOf(run, one) - rankOf(run, other))
  const chosen = actorsIn(ranked)
    .filter((name) => mayStandAboveNodes(run, name))
    .slice(0, count)
  return actorsIn(appearances).filter((name) => chosen.includes(name))
}

/** Groups the acts into numbered steps. */
function stepsOf(acts: readonly Act[]): readonly TimedStep[] {
  const groups: { readonly acts: Act[] }[] = []
  for (const act of acts) {
    const group = groups[stepFor(groups, act)]
    if (group) group.acts.push(act)
    else groups.push({ acts: [act] })
  }
  let at = 0
  return groups.map((group, index) => {
    at = Math.max(at, group.acts.at(-1)!.at)
    return { ...group, number: index + 1, at }
  })
}

/** The wait for a liveness probe that has not failed is left out. It would replace the message about what the kubelet has just done. */
const isFirstLivenessProbe = (reason: WaitReason): boolean =>
  reason.type === 'probe' && reason.probe === 'liveness' && reason.failures === 0

const NO_ACTIVITY: RunActivity = { acts: [], waits: [], omitted: 0 }

/** Chooses the actors that fit into `room`, and returns them with what they do and what they wait for during the whole run. */
export function castOf(run: RecordedRun, room: Room): RunCast {
  const { activity = NO_ACTIVITY } = run
  const appearances = appearancesIn(activity)
  const central = centralActors(run, appearances, room.central)
  const hasKubelets = room.hasKubelets && appearances.some(({ name }) => name === 'kubelet')
  const isShown = (actor: Actor, type: ActivityType): boolean => {
    const name = castNameOf(actor)
    if (name !== 'kubelet') return central.some((one) => one === name)
    // A Pod is drawn on its node as soon as it is bound, so nothing would change when the kubelet receives it.
    return hasKubelets && !isRoutine(actor, type) && type !== 'receive'
  }
  const acts = activity.acts
    .map((act): Act => ({ at: act.at, actor: actorOf(act), action: act.does, subject: subjectOf(act) }))
    .filter(({ actor, action }) => isShown(actor, action.type))
  const waits = activity.waits
    .map((wait): TimedWait => ({ ...wait, actor: actorOf(wait), subject: subjectOf(wait) }))
    .filter(({ actor, reason }) => isShown(actor, reason.type) && !isFirstLivenessProbe(reason))
    .sort((one, other) => one.until - other.until)
  return { central, hasKubelets, steps: stepsOf(acts), waits }
}
