/** The actors beside the map's drawing: those of the latest steps in their order, and then those that wait. */
import type { Actor, Subject, Wait } from '#engine/cluster/acts/act.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { distinctBy, unique } from '#engine/std/lists.ts'
import { castNameOf } from '#shared/drawing/acts/cast.ts'
import { type Activity, type ActorContext, drawnActor, type ShownActor } from '#shared/drawing/acts/drawn-actors.ts'
import type { ActStep } from '#shared/drawing/acts/steps.ts'
import type { Box } from '#shared/drawing/model.ts'
import { shortPodName } from '#shared/drawing/short-pod-name.ts'
import type { Language } from '../../../platform/language.ts'
import { nameIn } from '../../../ui/cluster/object-names.ts'
import { fill, MAP_STRINGS } from '../strings.ts'
import { type MapActivity, REACTION_TIME } from './model.ts'

const MAX_WAITS = 2

function subjectName({ kind, key }: Subject): string {
  const name = nameIn(key)
  if (kind === 'Pod') return shortPodName(name)
  return kind === 'Node' ? name : `${kind} ${name}`
}

export const actorContextOf = (language: Language, activity: Omit<Activity, 'stopped'>): ActorContext => ({
  language,
  activity: { ...activity, stopped: [] },
  nameOf: subjectName,
  // An arrow would cross the whole drawing, so the object gets the number of the step instead.
  targetOf: () => undefined,
})

/** The kubelets of several nodes are one actor. */
function shownActor(language: Language, actors: readonly Actor[]): ShownActor {
  const name = castNameOf(actors[0]!)!
  if (name !== 'kubelet') return { name }
  const nodes = unique(actors.map((actor) => actor.name))
  const { kubeletOn, kubeletOnMany } = MAP_STRINGS[language]
  return { name, label: fill(nodes.length > 1 ? kubeletOnMany : kubeletOn, { node: nodes[0]!, count: nodes.length }) }
}

/** For the list of acts, which names each kubelet by itself. */
export function castOf(steps: readonly ActStep[]): readonly ShownActor[] {
  const cast = steps
    .flatMap(({ acts }) => acts)
    .map(({ actor }) => ({ name: castNameOf(actor)!, node: actor.role === 'kubelet' ? actor.name : undefined }))
  return distinctBy(cast, ({ name, node }) => `${name} ${node}`)
}

export function stepActors(language: Language, { steps, isActing, now }: MapActivity): readonly Box[] {
  return steps.map((step) => {
    const activity = { now, steps: [step], isActing: isActing && step === steps.at(-1), waits: [] }
    const actors = step.acts.map(({ actor }) => actor)
    const { box } = drawnActor(actorContextOf(language, activity), shownActor(language, actors))
    return { ...box, id: `step ${step.number}` }
  })
}

/** The command has written to the API server, and no component has acted on that or waits to do so. After a deletion, more may follow unseen. */
export function isOnlyStored({ steps, isActing, hasReaction, waits, now }: MapActivity): boolean {
  const last = steps.at(-1)?.acts.at(-1)
  if (!last || last.action.type === 'delete') return false
  return !isActing && !hasReaction && waits.length === 0 && now - last.at >= REACTION_TIME
}

/**
 * For a learner who is to find a fault. A wait would name the fault, so only the steps after their own input are left.
 * A hidden wait counts as a reaction, so that the Map does not say that the change was only stored.
 */
export const withoutClues = (activity: MapActivity): MapActivity => ({
  ...activity,
  hasReaction: activity.hasReaction || activity.waits.length > 0,
  waits: [],
})

/** A wait that is over in a moment is not worth a countdown. */
const MIN_WAIT = 500

const isLong = ({ since, until }: Wait): boolean => until - since >= MIN_WAIT

/** Waits with the same reason share a countdown, which is that of the first to end. */
export function waitingActors(language: Language, { waits, now }: MapActivity): readonly Box[] {
  const due = waits.filter((wait) => wait.until > now && isLong(wait))
  return [...groupBy(due, ({ reason }) => reason.type)].slice(0, MAX_WAITS).map(([reason, [first, ...others]]) => {
    const together = [first!, ...others.filter(({ until }) => until <= first!.until + MIN_WAIT)]
    const actors = together.map(({ actor }) => actor)
    const activity = { now, steps: [], isActing: false, waits: together }
    const { box } = drawnActor(actorContextOf(language, activity), shownActor(language, actors))
    return { ...box, id: `wait ${reason}` }
  })
}
