/**
 * Answers the map's question "what has happened since I last asked?" in the worker. It reads the session's latest transitions, and
 * simulates nothing again. The map asks only after it has played the previous answer, so the cluster never waits for it.
 */
import type { Act, Actor, Subject } from '#engine/cluster/acts/act.ts'
import { actsOf } from '#engine/cluster/acts/acts.ts'
import { waitsOf } from '#engine/cluster/acts/waits.ts'
import type { Transition } from '#engine/cluster/replay-steps.ts'
import type { World } from '#engine/cluster/world.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import { castNameOf, isRoutine } from '#shared/drawing/acts/cast.ts'
import { IMMEDIATE } from '#shared/drawing/acts/group-acts.ts'
import { hasOutdatedEndpoints } from '#shared/drawing/acts/outdated-endpoints.ts'
import { type ActStep, type StepInRun, stepsIn } from '#shared/drawing/acts/steps.ts'
import type { ActivityType } from '#shared/drawing/acts/strings.ts'
import { lastInputOf } from '../../../session/worker/last-input.ts'
import type { Session } from '../../../session/worker/session.ts'
import { isSystemNamespace } from '../../../ui/cluster/system-namespaces.ts'
import { type MapObjects, namespaceIn } from '../model.ts'
import type { Topic } from '../topics.ts'
import { mapObjectsOf } from '../worker/objects.ts'
import { type MapActivity, type MapScene, REACTION_TIME } from './model.ts'

/** The list of acts has this many. */
const MAX_STEPS = 12

/** One answer plays this many steps at most. The next answer goes on from there. */
const MAX_SCENES = 6

/** The map falls no further behind the cluster. It lists older steps without playing them. */
const MAX_LAG: Millis = seconds(20)

/** The Pods of a large workload start over several seconds, and are still one step. */
const SAME_STEP: Millis = seconds(3)

/** A step that is still growing is held back for this long at most. */
const MAX_HOLD: Millis = 500

/** Only the lessons about addresses have introduced kube-proxy. That a kubelet learns of a Pod follows from its binding. */
function isShown(topic: Topic | undefined, actor: Actor, type: ActivityType, { key }: Subject): boolean {
  // A drain also evicts the cluster's own Pods, which are not drawn, and so must not be counted.
  if (actor.role === 'user' && type !== 'evict') return type !== 'remove'
  if (actor.role === 'proxy' && topic !== 'addresses') return false
  if (type === 'receive' || isRoutine(actor, type)) return false
  return castNameOf(actor) !== undefined && !isSystemNamespace(namespaceIn(key))
}

export interface SceneRequest {
  readonly topic: Topic | undefined
  /** What the map has got so far. */
  readonly known: MapActivity | undefined
  /** `new-input` skips the rest of the known input's steps, and `nothing` is for a reader who prefers less motion. */
  readonly plays: 'everything' | 'new-input' | 'nothing'
}

const withSteps = (earlier: readonly ActStep[], added: readonly StepInRun[]): readonly ActStep[] =>
  [...earlier, ...added.map(({ number, acts }) => ({ number, acts }))].slice(-MAX_STEPS)

/**
 * The number of steps that each scene tells. The next answer starts after the last scene's facts, so that scene also lists the further
 * steps that have begun by then, such as the remaining objects of one `kubectl apply`.
 */
function stepCountsToPlay(steps: readonly StepInRun[]): readonly number[] {
  let last = Math.min(MAX_SCENES, steps.length)
  while (last < steps.length && steps[last]!.before.factCount < steps[last - 1]!.after.factCount) last++
  return [...steps.slice(1, MAX_SCENES).map((_, index) => index + 1), last]
}

/** The objects of a scene, in which a Service that is about to get its endpoints is not failing. */
function objectsAt(world: World, topic: Topic | undefined, laterSteps: readonly ActStep[]): MapObjects {
  const objects = mapObjectsOf(world, topic)
  const upcoming = laterSteps.flatMap(({ acts }) => acts).filter(({ at }) => at - world.now <= IMMEDIATE)
  const services = objects.scene.services.map((one) =>
    hasOutdatedEndpoints(one.key, upcoming) && !one.endpoints.some(({ ready }) => ready)
      ? { ...one, isUnhealthy: false }
      : one,
  )
  return { ...objects, scene: { ...objects.scene, services } }
}

/** An act at another time has a cause of its own, such as a probe of CoreDNS that was due. */
function hasReactionIn(transitions: readonly Transition[], steps: readonly ActStep[]): boolean {
  const followsStep = ({ after: { now } }: Transition): boolean =>
    steps.some(({ acts }) => now >= acts[0]!.at && now - acts.at(-1)!.at < REACTION_TIME)
  return transitions.some((one) => followsStep(one) && actsOf(one).some(({ actor }) => actor.role !== 'user'))
}

/**
 * Returns a scene for each of the next steps, or else one scene of the present. Returns undefined while a step may still grow, so that
 * "creates 2 Pods" is not told as two steps.
 */
export function nextScenes(session: Session, { topic, known, plays }: SceneRequest): readonly MapScene[] | undefined {
  const { viewedWorld: present, viewedTime, history, transitions, speed, settling } = session
  const input = viewedTime === undefined ? lastInputOf(history) : undefined
  const continued = input && known?.input?.factCount === input.factCount ? known : undefined
  const earlier = continued?.steps ?? []
  const from = continued?.factCount ?? input?.factCount ?? Infinity
  const recent = transitions.filter(({ before }) => before.factCount >= from)
  const steps = stepsIn(
    recent,
    ({ actor, action, subject }: Act) => isShown(topic, actor, action.type, subject),
    earlier.at(-1)?.number,
    SAME_STEP,
  )
  const hasReaction = continued?.hasReaction || hasReactionIn(recent, [...earlier, ...steps])

  const sceneOf = (world: World, count: number, isActing: boolean): MapScene => ({
    objects: objectsAt(world, topic, steps.slice(count)),
    activity: {
      input,
      now: isActing ? steps[count - 1]!.acts.at(-1)!.at : world.now,
      steps: withSteps(earlier, steps.slice(0, count)),
      isActing,
      hasReaction,
      waits: waitsOf(world).filter(({ actor, reason, subject }) => isShown(topic, actor, reason.type, subject)),
      factCount: world.factCount,
    },
  })

  const lag = present.now - (steps[0]?.acts[0]?.at ?? present.now)
  const isWanted = plays === 'everything' || (plays === 'new-input' && !continued)
  if (steps.length === 0 || !isWanted || settling || lag > MAX_LAG) return [sceneOf(present, steps.length, false)]
  const isGrowing = steps.some(({ acts }) => present.now - acts.at(-1)!.at <= IMMEDIATE)
  if (isGrowing && speed > 0 && lag < MAX_HOLD) return undefined
  return stepCountsToPlay(steps).map((count) => sceneOf(steps[count - 1]!.after, count, true))
}
