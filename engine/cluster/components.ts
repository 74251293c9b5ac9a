/**
 * Connects the scheduler and the machines to the world: delivers facts to them and turns their effects into scheduled
 * facts.
 */
import { isStatus } from '../api/status.ts'
import type { Response } from '../apiserver/request.ts'
import type { ClientFact, Effect } from '../client/component.ts'
import type { ApiRequest, Change } from '../client/controller.ts'
import { watchEventsFor } from '../client/informer.ts'
import { viewOf } from '../client/view.ts'
import { keysByIndex, type LoggedChange, type Store, withoutHistory } from '../etcd/store.ts'
import type { MachineFact } from '../node/fact.ts'
import { isRelevantToKubelets } from '../node/kubelet/pod-watch.ts'
import { withStatusPatch } from '../node/kubelet/status/status-manager.ts'
import { machine } from '../node/machine.ts'
import type { AtMachine, NodeContext } from '../node/node-context.ts'
import type { SchedulerFact } from '../scheduler/fact.ts'
import { isSchedulerEvent, scheduler } from '../scheduler/scheduler.ts'
import { schedule } from '../std/agenda.ts'
import { part } from '../std/part.ts'
import { getSorted, hasSorted } from '../std/sorted.ts'
import type { Fact, RequestFact } from './fact.ts'
import { countWriteTowardCrash, isCrashing, loseRequest } from './faults/lost-requests.ts'
import { PROXY_MIN_SYNC_PERIOD, requestLatency } from './latency.ts'
import { type ClientIdentity, recordEvent, sendAs } from './send.ts'
import { atOf, machineOf, sharedInformerOf, storeOf, type World, withMachine, withSharedInformer } from './world.ts'

const controlPlane = part<typeof import('./control-plane/index.ts')>('control-plane')
const network = part<typeof import('./traffic.ts')>('network')

export const SCHEDULER: ClientIdentity = {
  user: { name: 'system:kube-scheduler', groups: ['system:authenticated'] },
  userAgent: 'kube-scheduler',
  source: { component: 'default-scheduler', series: true, program: 'kube-scheduler' },
}

const NODE_GROUPS = ['system:nodes', 'system:authenticated']

/** The client identity of each kubelet, cached by node name. */
const kubelets = new Map<string, ClientIdentity>()

export function kubeletIdentity(name: string): ClientIdentity {
  const cached = kubelets.get(name)
  if (cached) return cached
  const identity: ClientIdentity = {
    user: { name: `system:node:${name}`, groups: NODE_GROUPS },
    userAgent: 'kubelet',
    source: { component: 'kubelet', host: name },
  }
  kubelets.set(name, identity)
  return identity
}

const clientIdentityOf = (from: string): ClientIdentity =>
  from === 'kube-scheduler' ? SCHEDULER : kubeletIdentity(from)

type ComponentFact = SchedulerFact | MachineFact

/** Adds the recipient to a fact. */
const withRecipient = (fact: ComponentFact, to: string) =>
  (to === 'kube-scheduler' ? { ...fact, client: to } : { ...fact, machine: to }) as Fact

/** Skips the lookup in the common case that nothing is down. */
const isDown = ({ faults: { down } }: World, name: string): boolean => down.size > 0 && hasSorted(down, name)

function requestFact(from: string, { ask: request, tag }: Extract<Effect<never>, { do: 'ask' }>): RequestFact {
  return tag === undefined
    ? { type: 'ask/arrived', from, ask: request }
    : { type: 'ask/arrived', from, ask: request, tag }
}

/** Applies a component's effects: records Events at once and schedules the rest as facts. */
export function applyEffects(world: World, from: string, effects: readonly Effect<ComponentFact>[]): World {
  const { now } = world
  let { agenda } = world
  let next = world
  for (const effect of effects)
    if (effect.do === 'record') next = recordEvent(next, clientIdentityOf(from), effect)
    else if (effect.do === 'after') agenda = schedule(agenda, now + effect.delay, withRecipient(effect.fact, from))
    else agenda = schedule(agenda, now + requestLatency(atOf(world), from), requestFact(from, effect))
  return agenda === world.agenda ? next : { ...next, agenda }
}

export function onSchedulerFact(world: World, fact: SchedulerFact | ClientFact): World {
  if (isDown(world, 'kube-scheduler')) return world
  if (world.scheduler.configuration) return controlPlane().onConfiguredScheduler(world, fact)
  const at = atOf(world)
  const view = viewOf(sharedInformerOf(world, 'kube-scheduler').seen, at)
  const result = scheduler(world.scheduler, fact, { now: at.now, draw: at.draw, view })
  return applyEffects({ ...world, scheduler: result[0] }, 'kube-scheduler', result[1])
}

/**
 * Holds the current world while a machine handles a fact. Its programs can call programs on other machines and change
 * their state.
 */
export interface ClusterContext {
  world: World
  /** The machines that are handling a fact. Requests that come back to one of them join its context. */
  turns: Map<string, NodeContext> | undefined
  /** The number of connections opened so far; each can be routed to a different endpoint. */
  dialled: number
}

/** The clock, cache and network that a machine has access to. */
export function machineEnvironment(ctx: ClusterContext): AtMachine {
  const at = atOf(ctx.world)
  const view = viewOf(sharedInformerOf(ctx.world, 'kubelets').seen, at)
  return { now: at.now, draw: at.draw, view, outside: () => network().networkOf(ctx) }
}

export function onMachineFact(world: World, name: string, fact: MachineFact | ClientFact): World {
  if (isDown(world, name)) return world
  const ctx: ClusterContext = { world, turns: undefined, dialled: 0 }
  const result = machine(machineOf(world, name), fact, machineEnvironment(ctx))
  return applyEffects(withMachine(ctx.world, name, result[0]), name, result[1])
}

export function onRequestArrived(world: World, fact: RequestFact): World {
  const { down, losing, doomed } = world.faults
  if (down.size + losing.size + doomed.size > 0) return handleRequestWithFaults(world, fact)
  const result = executeRequest(world, fact.from, fact.ask)
  return deliverResponse(result[0], fact.from, fact.tag, result[1].body)
}

/**
 * Handles a request while faults are active: a component that is down or crashing sends nothing, and requests and
 * responses can be lost.
 */
function handleRequestWithFaults(world: World, { from, ask: request, tag }: RequestFact): World {
  if (hasSorted(world.faults.down, from) || isCrashing(world, from)) return world
  const lost = loseRequest(world, from)
  if (lost && !lost.answer) return deliverResponse(lost.world, from, tag, LOST)
  const [result, response] = executeRequest(lost?.world ?? world, from, request)
  return deliverResponse(countWriteTowardCrash(result, from), from, tag, lost ? LOST : response.body)
}

/**
 * A kubelet's precomputed patch result is rejected with 409 if the Pod has changed. The request is then retried as an
 * ordinary patch.
 */
function executeRequest(world: World, from: string, request: ApiRequest): readonly [World, Response] {
  const result = sendAs(world, clientIdentityOf(from), request)
  return request.foreseen && result[1].code === 409
    ? sendAs(world, clientIdentityOf(from), withStatusPatch(request))
    : result
}

const LOST = {
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  reason: 'Timeout',
  code: 504,
} as const

function deliverResponse(world: World, from: string, tag: string | undefined, body: unknown): World {
  if (tag === undefined) return world
  const fact: ClientFact = isStatus(body)
    ? { type: 'response/arrived', tag, status: body }
    : { type: 'response/arrived', tag, object: body as NonNullable<Change['after']> }
  return from === 'kube-scheduler' ? onSchedulerFact(world, fact) : onMachineFact(world, from, fact)
}

type OnNode = { readonly spec?: { readonly nodeName?: string } }

const NO_MACHINES: readonly string[] = []

/** The nodes whose kubelets are affected by a change. */
function machinesFor(change: LoggedChange, store: Store): readonly string[] {
  if (change.resource === 'nodes') return [change.key]
  if (change.resource === 'configmaps' || change.resource === 'secrets') return machinesUsing(change, store)
  if (change.resource !== 'pods' || !isRelevantToKubelets(change)) return NO_MACHINES
  return [((change.after ?? change.before) as OnNode).spec!.nodeName!]
}

/** The machines with Pods that mount or read this ConfigMap or Secret. */
function machinesUsing({ resource, key }: LoggedChange, store: Store): readonly string[] {
  const pods = keysByIndex(store, 'pods', 'uses', `${resource}/${key}`)
  const objects = getSorted(store.collections, 'pods')?.objects
  const names = pods.map((pod) => (objects && (getSorted(objects, pod) as OnNode | undefined))?.spec?.nodeName ?? '')
  return [...new Set(names.filter((name) => name !== ''))].sort()
}

function changesByMachine(events: readonly LoggedChange[], { machines, server }: World): ReadonlyMap<string, Change[]> {
  const byMachine = new Map<string, Change[]>()
  for (const change of events)
    machinesFor(change, server.store).forEach((name) => {
      const changes = byMachine.get(name)
      if (changes) changes.push(change)
      else if (hasSorted(machines, name)) byMachine.set(name, [change])
    })
  return byMachine
}

/** Delivers watch events to a shared informer: advances its cache and passes each member the events that affect it. */
export function onSharedInformerDelivery(world: World, name: string): World {
  const informer = sharedInformerOf(world, name)
  if (hasSorted(world.faults.stalled, name)) return withSharedInformer(world, name, { ...informer, delivering: false })
  const store = storeOf(world)
  const synced = { seen: withoutHistory(store), delivering: false }
  if (name === 'kube-proxies')
    return withSharedInformer(world, name, { ...synced, restsUntil: world.now + PROXY_MIN_SYNC_PERIOD })
  const moved = withSharedInformer(world, name, synced)
  if (name === 'coredns') return moved
  const events = watchEventsFor(informer.seen, store)
  if (name === 'kube-scheduler')
    return events.some(isSchedulerEvent)
      ? onSchedulerFact(moved, { type: 'changes/delivered', changes: events })
      : moved
  let next = moved
  for (const [machineName, changes] of changesByMachine(events, world))
    next = onMachineFact(next, machineName, { type: 'changes/delivered', changes })
  return next
}
