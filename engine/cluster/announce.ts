/**
 * News of writes on its way to those who watch. Who watches what is known beforehand, so a write wakes only the
 * clients it concerns, and a client that has a delivery on its way gets the rest with it.
 */
import type { ResourceName } from '../api/object.ts'
import { aspectsOf } from '../client/aspects.ts'
import { type Controller, type View, watchedAs } from '../client/controller.ts'
import { behindSince, concerns, type Informed, knowOwnWrites, minds, newsFor } from '../client/informed.ts'
import { viewOf } from '../client/view.ts'
import { controllers } from '../controllers/index.ts'
import type { LoggedChange, Store } from '../etcd/store.ts'
import { isNewsToKubelets } from '../node/kubelet/pod-watch.ts'
import { isNewsToScheduler, SCHEDULER_WATCHES } from '../scheduler/scheduler.ts'
import { schedule } from '../std/agenda.ts'
import { rememberedByText } from '../std/remembered.ts'
import { getNamed, hasSorted, isLeaf, setSorted } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import { deliveryLatency } from './latency.ts'
import { atOf, storeOf, type World, withController } from './world.ts'

/** What each cohort watches. */
const COHORT_WATCHES: Readonly<Record<string, readonly ResourceName[]>> = {
  'kube-scheduler': SCHEDULER_WATCHES,
  kubelets: ['pods', 'nodes', 'configmaps', 'secrets', 'persistentvolumeclaims', 'persistentvolumes'],
  'kube-proxies': ['services', 'endpointslices.discovery.k8s.io', 'nodes'],
  coredns: ['services', 'endpointslices.discovery.k8s.io', 'namespaces', 'configmaps'],
}

export const COHORTS: readonly string[] = Object.keys(COHORT_WATCHES)

/** Who watches a resource. */
interface Audience {
  /** What controllers watch it as. */
  readonly resource: ResourceName
  readonly cohorts: readonly string[]
  /** What the cluster had that was looked at last; undefined for one with many kinds, where nobody sleeps. */
  kinds: readonly ResourceName[] | undefined
  /** Those that may find a key in a change there, by what it touched: there are few such numbers, and each is worked out once. */
  readonly minding: Map<number, readonly Controller[]>
}

const audienceOf = rememberedByText(
  (resource): Audience => ({
    resource: watchedAs(resource),
    cohorts: COHORTS.filter((cohort) => COHORT_WATCHES[cohort]!.includes(resource)),
    kinds: undefined,
    minding: new Map(),
  }),
)

function controllersMinding(audience: Audience, aspects: number, { collections }: Store): readonly Controller[] {
  const { resource, minding } = audience
  const kinds = isLeaf(collections) ? collections.keys : undefined
  if (audience.kinds !== kinds) minding.clear()
  audience.kinds = kinds
  const known = minding.get(aspects)
  if (known) return known
  const found = controllers.filter(
    (controller) =>
      minds(controller, resource, aspects) && !(kinds && controller.sleepsAmong?.(kinds, resource, aspects)),
  )
  minding.set(aspects, found)
  return found
}

/**
 * Whether a cohort has to be told. Two learn nothing from most changes of Pods: nearly all are statuses. They hear of the rest together with
 * the next that they have to be told of.
 */
const isPressing = (cohort: string, change: LoggedChange): boolean =>
  change.resource !== 'pods' || (cohort === 'kubelets' ? isNewsToKubelets(change) : isNewsToScheduler(change))

const isReached = ({ faults }: World, client: string): boolean =>
  !hasSorted(faults.down, client) && !hasSorted(faults.stalled, client)

const delivery = (world: World, client: string, restsUntil: Millis = 0): World['agenda'] =>
  schedule(world.agenda, Math.max(world.now + deliveryLatency(atOf(world), client), restsUntil), {
    type: 'changes/delivered',
    client,
  })

function sendToController(world: World, client: string, informed: Informed, known: Store): World {
  if (informed.delivering || !isReached(world, client)) return world
  const waiting = { ...informed, behind: informed.behind ?? behindSince(known), delivering: true }
  return { ...world, controllers: setSorted(world.controllers, client, waiting), agenda: delivery(world, client) }
}

function sendToCohort(world: World, client: string): World {
  const cohort = getNamed(world.cohorts, client)
  if (!cohort || cohort.delivering || !isReached(world, client)) return world
  const cohorts = setSorted(world.cohorts, client, { ...cohort, delivering: true })
  return { ...world, cohorts, agenda: delivery(world, client, cohort.restsUntil) }
}

/**
 * Sends a client the news of what came after `known`, if it knew that much; the same world when some is on its way, or when
 * nothing reaches it.
 */
export function sendNews(world: World, client: string, known = storeOf(world)): World {
  const informed = getNamed(world.controllers, client)
  return informed ? sendToController(world, client, informed, known) : sendToCohort(world, client)
}

/** A controller that knew everything, until what it wrote itself became news to it. */
function withOwnWrites(
  world: World,
  after: World,
  writer: string | undefined,
  changes: readonly LoggedChange[],
): World {
  const informed = writer === undefined ? undefined : getNamed(world.controllers, writer)
  if (!informed?.behind || getNamed(after.controllers, writer!)?.behind) return world
  return withController(world, writer!, knowOwnWrites(informed, changes))
}

/** Sends the news of one change to those whom it concerns. */
function tell(world: World, change: LoggedChange, known: Store, writer: string | undefined, view: View): World {
  const audience = audienceOf(change.resource)
  let told = world
  for (const controller of controllersMinding(audience, aspectsOf(change), storeOf(world))) {
    if (controller.sleepsThrough?.(change, view)) continue
    const informed = getNamed(told.controllers, controller.name)
    if (
      informed?.delivering === false &&
      concerns(informed, controller, audience.resource, change, controller.name === writer, view)
    )
      told = sendToController(told, controller.name, informed, known)
  }
  for (const cohort of audience.cohorts) if (isPressing(cohort, change)) told = sendToCohort(told, cohort)
  return told
}

/** Sends news of everything that was written between two worlds. The one who wrote it knows it already. */
export function announce(before: World, after: World, writer?: string): World {
  const known = storeOf(before)
  const store = storeOf(after)
  if (store.revision === known.revision || store.collections === known.collections) return after
  const changes = newsFor(known, store)
  const view = viewOf(store, atOf(after))
  let world = after
  for (const change of changes) world = tell(world, change, known, writer, view)
  return withOwnWrites(world, after, writer, changes)
}
