/**
 * One fact being handled: the machine as it becomes, the time, and the orders given so far. A turn lives inside one call of the
 * component and is never kept.
 */
import type { KubeObject } from '../api/object.ts'
import type { AtClient, Order } from '../client/component.ts'
import type { View } from '../client/controller.ts'
import { grainOf } from '../client/grain.ts'
import type { Answer, Query } from '../images/dns/message.ts'
import type { Files } from '../images/file-tree.ts'
import type { FetchFailure } from '../images/program.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { deleteSorted, setSorted } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import type { MachineFact } from './fact.ts'
import type { PodRecord } from './kubelet/pod-record.ts'
import { keptOf, recordIn } from './kubelet/resting-pod.ts'
import type { Echo } from './network/echo.ts'
import type { Protocol, Tables } from './network/rule.ts'
import type { Proxying } from './proxy/choice.ts'
import { HOST, type Machine, relistPhase } from './slice.ts'

/** A call outward: how a process asks a host that is not its own pod. Whoever runs the cluster may lend it. */
export type Dial = (
  from: { readonly machine: string; readonly pod: string },
  host: string,
  port: number,
  request: HttpRequest,
  /** The turn that asks, so that a request may come back to a machine whose turn it is. */
  asking: Turn,
) => HttpResponse | FetchFailure

/** A question to a name server, from a pod; undefined when nobody answers. */
export type Resolve = (
  from: { readonly machine: string; readonly pod: string },
  nameserver: string,
  query: Query,
) => Answer | undefined

/** What `ping` and `traceroute` hear. */
export type AskEcho = (
  from: { readonly machine: string; readonly pod: string },
  host: string,
  protocol: Protocol,
) => Echo | FetchFailure

/** What the kernel of a machine holds. */
export interface KernelRules {
  /** Of iptables. */
  readonly tables: Tables
  readonly proxy: Proxying
  /** Addresses of Pods there that a network policy selects; undefined where nothing enforces policies. */
  readonly policed: readonly string[] | undefined
}

export interface Outside {
  readonly dial: Dial
  /** Opens a TCP connection and sends nothing. Undefined if it succeeds. */
  readonly connect: (from: Parameters<Dial>[0], host: string, port: number) => FetchFailure | undefined
  readonly resolve: Resolve
  readonly echo: AskEcho
  /** What a program has seen that watches the API server. */
  readonly look: () => View
  readonly rules: (machine: string) => KernelRules
  /** What a part of the control plane answers that runs on a machine. */
  readonly component: (machine: string, component: 'etcd' | 'kube-apiserver', request: HttpRequest) => HttpResponse
  /** The files of the other machine that had this one last. */
  readonly filesElsewhere: (machine: string, path: string) => Files
}

export interface AtMachine extends AtClient {
  /** The network beyond the machine. Most turns do without it. */
  readonly outside?: () => Outside
}

/**
 * The entry points of a Pod's worker. The worker is a loop: it starts and stops containers, and their results resume it.
 * The lower steps resume it through the turn, so that they do not import the steps that call them.
 */
export interface PodWorker {
  /** Runs the step that belongs to the worker's phase. */
  readonly run: (turn: Turn, record: PodRecord) => PodRecord
  /** Continues the current step once no container is stopping. */
  readonly goOnAfterStopping: (turn: Turn, record: PodRecord) => PodRecord
}

export interface Turn {
  machine: Machine
  readonly at: AtMachine
  readonly orders: Order<MachineFact>[]
  readonly podWorker: PodWorker
}

export const recordOf = (turn: Turn, uid: string): PodRecord | undefined => recordIn(turn.machine, uid)

export function keepRecord(turn: Turn, record: PodRecord): void {
  if (record.pod.metadata.uid === HOST) {
    turn.machine = { ...turn.machine, host: record }
    return
  }
  const pods = setSorted(turn.machine.pods, record.pod.metadata.uid, keptOf(record))
  if (pods !== turn.machine.pods) turn.machine = { ...turn.machine, pods }
}

export function forgetRecord(turn: Turn, uid: string): void {
  turn.machine = { ...turn.machine, pods: deleteSorted(turn.machine.pods, uid) }
}

export const after = (turn: Turn, delay: Millis, fact: MachineFact): void =>
  void turn.orders.push({ do: 'after', delay, fact })

export const at = (turn: Turn, due: Millis, fact: MachineFact): void =>
  after(turn, Math.max(0, due - turn.at.now), fact)

/** `filling`: what `%s` in the message stands for. */
export const record = (
  turn: Turn,
  about: KubeObject,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
  fieldPath = '',
  filling?: string,
): void =>
  void turn.orders.push(
    filling === undefined
      ? { do: 'record', about, type, reason, message, fieldPath }
      : { do: 'record', about, type, reason, message, fieldPath, filling },
  )

const RELIST_PERIOD: Millis = 1000

/** When the kubelet lists the runtime's pods next, after now. */
export function nextRelist(turn: Turn): Millis {
  const phase = relistPhase(turn.machine.name, turn.at.draw)
  return Math.floor((turn.at.now - phase) / RELIST_PERIOD + 1) * RELIST_PERIOD + phase
}

/** When it last did. */
export const lastRelist = (turn: Turn): Millis => nextRelist(turn) - RELIST_PERIOD

/** A duration around `middle`: it takes a little longer or shorter each time, and ends with a grain of time. */
export function around({ at }: Turn, middle: Millis, ...purpose: readonly (string | number)[]): Millis {
  const end = at.now + Math.round(middle * (0.75 + 0.5 * at.draw('latency', ...purpose)))
  const grain = grainOf(at.view.version?.('nodes').size ?? 0)
  return Math.ceil(end / grain) * grain - at.now
}
