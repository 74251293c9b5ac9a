/**
 * Dispatches watch events to clients. Watches are known in advance, so a write wakes only the clients that it affects.
 * Events for a client with a pending delivery are batched into that delivery.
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

/** The resources that each shared informer watches. */
const COHORT_WATCHES: Readonly<Record<string, readonly ResourceName[]>> = {
  'kube-scheduler': SCHEDULER_WATCHES,
  kubelets: ['pods', 'nodes', 'configmaps', 'secrets', 'persistentvolumeclaims', 'persistentvolumes'],
  'kube-proxies': ['services', 'endpointslices.discovery.k8s.io', 'nodes'],
  coredns: ['services', 'endpointslices.discovery.k8s.io', 'namespaces', 'configmaps'],
}

export const COHORTS: readonly string[] = Object.keys(COHORT_WATCHES)

interface Audience {
  /** The resource name under which controllers watch it. */
  readonly resource: ResourceName
  readonly cohorts: readonly string[]
  /**
   * The store's collections at the last lookup; undefined for a store with many kinds, where no controller is skipped.
   */
  kinds: readonly ResourceName[] | undefined
  /** The controllers whose predicates match, cached by change mask. */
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
 * Whether the change needs a delivery now. Most Pod changes are status updates that the kubelets and the scheduler
 * ignore; they receive those with the next relevant event.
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
 * Schedules delivery of the watch events since `known`. Does nothing if a delivery is pending or the client is
 * unreachable.
 */
export function sendNews(world: World, client: string, known = storeOf(world)): World {
  const informed = getNamed(world.controllers, client)
  return informed ? sendToController(world, client, informed, known) : sendToCohort(world, client)
}

/** Applies a controller's own writes to its cache, if the cache was current until those writes. */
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

/** Dispatches watch events for all writes between two worlds. The writer has already seen its own writes. */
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
