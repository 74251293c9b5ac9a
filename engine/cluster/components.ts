/**
 * Connects the scheduler and the machines to the world: delivers facts to them and turns their effects into scheduled
 * facts.
 */
import { isStatus } from '../api/status.ts'
import type { Response } from '../apiserver/request.ts'
import type { ClientFact, Order } from '../client/component.ts'
import type { Ask, Change } from '../client/controller.ts'
import { newsFor } from '../client/informed.ts'
import { viewOf } from '../client/view.ts'
import { keysByIndex, type LoggedChange, type Store, withoutHistory } from '../etcd/store.ts'
import type { MachineFact } from '../node/fact.ts'
import { isNewsToKubelets } from '../node/kubelet/pod-watch.ts'
import { withPatch } from '../node/kubelet/tell-status.ts'
import { machine } from '../node/machine.ts'
import type { AtMachine, Turn } from '../node/turn.ts'
import type { SchedulerFact } from '../scheduler/fact.ts'
import { isNewsToScheduler, scheduler } from '../scheduler/scheduler.ts'
import { schedule } from '../std/agenda.ts'
import { part } from '../std/part.ts'
import { getSorted, hasSorted } from '../std/sorted.ts'
import type { AskFact, Fact } from './fact.ts'
import { isDying, loseRequest, survive } from './faults/losses.ts'
import { PROXIES_REST, requestLatency } from './latency.ts'
import { ask, record, type Speaker } from './send.ts'
import { atOf, cohortOf, machineOf, storeOf, type World, withCohort, withMachine } from './world.ts'

const controlPlane = part<typeof import('./control-plane/index.ts')>('control-plane')
const network = part<typeof import('./traffic.ts')>('network')

export const SCHEDULER: Speaker = {
  user: { name: 'system:kube-scheduler', groups: ['system:authenticated'] },
  userAgent: 'kube-scheduler',
  source: { component: 'default-scheduler', series: true, program: 'kube-scheduler' },
}

const NODE_GROUPS = ['system:nodes', 'system:authenticated']

/** The client identity of each kubelet, cached by node name. */
const kubelets = new Map<string, Speaker>()

export function kubeletOf(name: string): Speaker {
  const known = kubelets.get(name)
  if (known) return known
  const speaker: Speaker = {
    user: { name: `system:node:${name}`, groups: NODE_GROUPS },
    userAgent: 'kubelet',
    source: { component: 'kubelet', host: name },
  }
  kubelets.set(name, speaker)
  return speaker
}

const speakerOf = (from: string): Speaker => (from === 'kube-scheduler' ? SCHEDULER : kubeletOf(from))

type ComponentFact = SchedulerFact | MachineFact

/** Adds the recipient to a fact. */
const addressed = (fact: ComponentFact, to: string) =>
  (to === 'kube-scheduler' ? { ...fact, client: to } : { ...fact, machine: to }) as Fact

/** Skips the lookup in the common case that nothing is down. */
const isDown = ({ faults: { down } }: World, name: string): boolean => down.size > 0 && hasSorted(down, name)

function askFact(from: string, { ask: wanted, tag }: Extract<Order<never>, { do: 'ask' }>): AskFact {
  return tag === undefined
    ? { type: 'ask/arrived', from, ask: wanted }
    : { type: 'ask/arrived', from, ask: wanted, tag }
}

/** Applies a component's effects: records Events at once and schedules the rest as facts. */
export function obey(world: World, from: string, orders: readonly Order<ComponentFact>[]): World {
  const { now } = world
  let { agenda } = world
  let next = world
  for (const order of orders)
    if (order.do === 'record') next = record(next, speakerOf(from), order)
    else if (order.do === 'after') agenda = schedule(agenda, now + order.delay, addressed(order.fact, from))
    else agenda = schedule(agenda, now + requestLatency(atOf(world), from), askFact(from, order))
  return agenda === world.agenda ? next : { ...next, agenda }
}

export function onSchedulerFact(world: World, fact: SchedulerFact | ClientFact): World {
  if (isDown(world, 'kube-scheduler')) return world
  if (world.scheduler.configuration) return controlPlane().onConfiguredScheduler(world, fact)
  const at = atOf(world)
  const view = viewOf(cohortOf(world, 'kube-scheduler').seen, at)
  const turn = scheduler(world.scheduler, fact, { now: at.now, draw: at.draw, view })
  return obey({ ...world, scheduler: turn[0] }, 'kube-scheduler', turn[1])
}

/**
 * Holds the current world while a machine handles a fact. Its programs can call programs on other machines and change
 * their state.
 */
export interface Desk {
  world: World
  /** The machines that are handling a fact. Requests that come back to one of them join its context. */
  turns: Map<string, Turn> | undefined
  /** The number of connections opened so far; each can be routed to a different endpoint. */
  dialled: number
}

/** The clock, cache and network that a machine has access to. */
export function atMachine(desk: Desk): AtMachine {
  const at = atOf(desk.world)
  const view = viewOf(cohortOf(desk.world, 'kubelets').seen, at)
  return { now: at.now, draw: at.draw, view, outside: () => network().outsideOf(desk) }
}

export function onMachineFact(world: World, name: string, fact: MachineFact | ClientFact): World {
  if (isDown(world, name)) return world
  const desk: Desk = { world, turns: undefined, dialled: 0 }
  const turn = machine(machineOf(world, name), fact, atMachine(desk))
  return obey(withMachine(desk.world, name, turn[0]), name, turn[1])
}

export function onAskArrived(world: World, fact: AskFact): World {
  const { down, losing, doomed } = world.faults
  if (down.size + losing.size + doomed.size > 0) return askInTrouble(world, fact)
  const asked = carryOut(world, fact.from, fact.ask)
  return answer(asked[0], fact.from, fact.tag, asked[1].body)
}

/**
 * Handles a request while faults are active: a component that is down or crashing sends nothing, and requests and
 * responses can be lost.
 */
function askInTrouble(world: World, { from, ask: wanted, tag }: AskFact): World {
  if (hasSorted(world.faults.down, from) || isDying(world, from)) return world
  const lost = loseRequest(world, from)
  if (lost && !lost.answer) return answer(lost.world, from, tag, LOST)
  const [asked, response] = carryOut(lost?.world ?? world, from, wanted)
  return answer(survive(asked, from), from, tag, lost ? LOST : response.body)
}

/**
 * A kubelet's precomputed patch result is rejected with 409 if the Pod has changed. The request is then retried as an
 * ordinary patch.
 */
function carryOut(world: World, from: string, wanted: Ask): readonly [World, Response] {
  const asked = ask(world, speakerOf(from), wanted)
  return wanted.foreseen && asked[1].code === 409 ? ask(world, speakerOf(from), withPatch(wanted)) : asked
}

const LOST = {
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  reason: 'Timeout',
  code: 504,
} as const

function answer(world: World, from: string, tag: string | undefined, body: unknown): World {
  if (tag === undefined) return world
  const fact: ClientFact = isStatus(body)
    ? { type: 'response/arrived', tag, status: body }
    : { type: 'response/arrived', tag, object: body as NonNullable<Change['after']> }
  return from === 'kube-scheduler' ? onSchedulerFact(world, fact) : onMachineFact(world, from, fact)
}

type OnNode = { readonly spec?: { readonly nodeName?: string } }

const NOBODY: readonly string[] = []

/** The nodes whose kubelets are affected by a change. */
function machinesFor(change: LoggedChange, store: Store): readonly string[] {
  if (change.resource === 'nodes') return [change.key]
  if (change.resource === 'configmaps' || change.resource === 'secrets') return machinesUsing(change, store)
  if (change.resource !== 'pods' || !isNewsToKubelets(change)) return NOBODY
  return [((change.after ?? change.before) as OnNode).spec!.nodeName!]
}

/** The machines with Pods that mount or read this ConfigMap or Secret. */
function machinesUsing({ resource, key }: LoggedChange, store: Store): readonly string[] {
  const pods = keysByIndex(store, 'pods', 'uses', `${resource}/${key}`)
  const objects = getSorted(store.collections, 'pods')?.objects
  const names = pods.map((pod) => (objects && (getSorted(objects, pod) as OnNode | undefined))?.spec?.nodeName ?? '')
  return [...new Set(names.filter((name) => name !== ''))].sort()
}

function changesByMachine(news: readonly LoggedChange[], { machines, server }: World): ReadonlyMap<string, Change[]> {
  const byMachine = new Map<string, Change[]>()
  for (const change of news)
    machinesFor(change, server.store).forEach((name) => {
      const changes = byMachine.get(name)
      if (changes) changes.push(change)
      else if (hasSorted(machines, name)) byMachine.set(name, [change])
    })
  return byMachine
}

/** Delivers watch events to a shared informer: advances its cache and passes each member the events that affect it. */
export function onCohortDelivered(world: World, name: string): World {
  const cohort = cohortOf(world, name)
  if (hasSorted(world.faults.stalled, name)) return withCohort(world, name, { ...cohort, delivering: false })
  const store = storeOf(world)
  const heard = { seen: withoutHistory(store), delivering: false }
  if (name === 'kube-proxies') return withCohort(world, name, { ...heard, restsUntil: world.now + PROXIES_REST })
  const moved = withCohort(world, name, heard)
  if (name === 'coredns') return moved
  const news = newsFor(cohort.seen, store)
  if (name === 'kube-scheduler')
    return news.some(isNewsToScheduler) ? onSchedulerFact(moved, { type: 'changes/delivered', changes: news }) : moved
  let next = moved
  for (const [machineName, changes] of changesByMachine(news, world))
    next = onMachineFact(next, machineName, { type: 'changes/delivered', changes })
  return next
}
