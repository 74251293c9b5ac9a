/**
 * A control plane that runs as static Pods. The machines determine which components run, etcd determines whether the
 * API server can respond, and Leases determine the leaders.
 *
 * Upstream: kubeadm's stacked control plane
 * Left out: stale reads; every API server sees the latest state, even if its etcd member lags. A kubelet whose local
 * API server stops responding still counts as sending heartbeats while its machine is up.
 */

import type { Pod } from '../../api/types.generated.ts'
import { happenTo, isAnswering, listen, type Members, type Ordered, propose } from '../../etcd/raft/group.ts'
import { restarted } from '../../etcd/raft/member.ts'
import { wakeProbes } from '../../node/kubelet/probe-schedule.ts'
import { recordIn } from '../../node/kubelet/resting-pod.ts'
import { withOutput } from '../../node/log.ts'
import { newTurn } from '../../node/new-turn.ts'
import type { Machine } from '../../node/slice.ts'
import { keepRecord } from '../../node/turn.ts'
import { getSorted, hasSorted, setSorted, sortedKeys, sortedValues } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { atMachine, obey as obeyMachine } from '../components.ts'
import { later } from '../control.ts'
import { atOf, storeOf, type World, withMachine } from '../world.ts'
import { electionLines } from './election-log.ts'
import { endpointsChanged, onEndpointsDue } from './endpoints.ts'
import { beginning, hasData, newControlPlane, withData } from './finished.ts'
import { applyLateWrite } from './late-write.ts'
import { offerLeases, onLeaseExpired, watchLeases } from './leases.ts'
import { applyOwnWrite, copyOwnKeys } from './own-keys.ts'
import { healthOf, planeOf, wiresOf } from './reach.ts'
import { withRestored } from './restore.ts'
import { serverBegan, tellAudit } from './server-settings.ts'
import type { Component, ControlPlane, ControlPlaneEvent, Running } from './slice.ts'
import { watchingQuota } from './space.ts'

export const withPlane = (world: World, change: Partial<ControlPlane>): World => ({
  ...world,
  controlPlane: { ...planeOf(world), ...change },
})

/** The instance ID of each running container. A server that does not listen yet does not count. */
function livesOf(machine: Machine, { metadata }: Pod): readonly (readonly [string, string])[] {
  const { runtime, processes = [] } = recordIn(machine, metadata.uid) ?? {}
  const isUp = (id: string) => processes.some(({ container, ports }) => container === id && ports.length > 0)
  return (runtime?.containers ?? []).flatMap(({ name, id, state, startedAt }) =>
    state === 'running' && isUp(id) ? [[name, `${id} ${startedAt}`] as const] : [],
  )
}

const runningOn = (machine: Machine): Running =>
  Object.fromEntries((machine.manifests ?? []).flatMap((pod) => livesOf(machine, pod)))

const COMPONENTS: readonly Component[] = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']

const isSame = (one: Running, other: Running): boolean => COMPONENTS.every((name) => one[name] === other[name])

/** After `kubeadm reset`, a single-member etcd starts with an empty data directory. */
function beginsAnew(world: World, name: string): boolean {
  const machine = getSorted(world.machines, name)!
  return machine.bare === true && planeOf(world).etcd.size === 1 && !hasData(machine)
}

/** Updates which components run on a machine. An etcd member that has just started recovers its state from disk. */
function noticeRunning(world: World, name: string): World {
  const { running, etcd } = planeOf(world)
  const before = getSorted(running, name)!
  const now = hasSorted(world.faults.down, name) ? {} : runningOn(getSorted(world.machines, name)!)
  if (isSame(before, now)) return world
  const hasStarted = now.etcd !== undefined && before.etcd !== now.etcd
  if (hasStarted && beginsAnew(world, name)) return noticeRunning(beginning(world, name), name)
  const found = hasStarted ? withData(withRestored(world, getSorted(world.machines, name)!), name) : world
  const members = before.etcd === now.etcd ? etcd : setSorted(etcd, name, restarted(getSorted(etcd, name)!))
  const next = withPlane(found, { etcd: members, running: setSorted(running, name, now) })
  const hasServer = now['kube-apiserver'] && now['kube-apiserver'] !== before['kube-apiserver']
  return hasServer ? serverBegan(next, name) : next
}

/** Creates the cluster when its first etcd member starts. */
function firstMember(world: World): World {
  const first = sortedValues(world.machines).find((machine) => machine.manifests && runningOn(machine).etcd)
  return first ? beginning(world, first.name) : world
}

/** The network latency between two members, plus a disk write. */
const messageLatency = (world: World, { by, to }: { readonly by: string; readonly to: string }): Millis =>
  1 + Math.floor(atOf(world).draw('peer', by, to, world.now) * 3)

const soon = (world: World, event: ControlPlaneEvent, delay: Millis = 0): World =>
  later(world, delay, { type: 'control-plane/happened', event })

function carry(world: World, order: Extract<Ordered, { readonly do: 'send' }>): World {
  const { by, to, message } = order
  if (!wiresOf(world).hears(by, to)) return world
  const fact = { type: 'message/arrived', from: by, message } as const
  return soon(world, { type: 'etcd/happened', member: to, fact }, messageLatency(world, order))
}

function obeyOne(world: World, order: Ordered): World {
  const { by: member } = order
  switch (order.do) {
    case 'after':
      return soon(world, { type: 'etcd/happened', member, fact: order.fact }, order.delay)
    case 'send':
      return carry(world, order)
    case 'apply':
      return applyLateWrite(applyOwnWrite(world, member, order.entry), member, order.entry)
    case 'restore':
      return copyOwnKeys(world, member)
    case 'tell':
      return soon(world, { type: 'etcd/said', member, text: electionLines(world, order) })
  }
}

export const obey = (world: World, orders: readonly Ordered[]): World => orders.reduce(obeyOne, world)

/** Appends a member's output to the log of its container. */
function onSaid(world: World, name: string, text: string): World {
  const machine = getSorted(world.machines, name)!
  const pod = machine.manifests?.find(({ metadata }) => metadata.labels?.component === 'etcd')
  const written = pod ? withOutput(machine, pod.metadata.uid, 'etcd', text, world.now) : machine
  return written === machine ? world : withMachine(world, name, written)
}

const withMembers = (world: World, [etcd, orders]: readonly [Members, readonly Ordered[]]): World =>
  etcd === planeOf(world).etcd ? obey(world, orders) : obey(withPlane(world, { etcd }), orders)

/** Appends one Raft entry per revision. Writes without a quorum were rejected before they reached the store. */
function logWrites(world: World): World {
  const { revision } = storeOf(world)
  const wires = wiresOf(world)
  let { etcd, logged } = planeOf(world)
  const leader = sortedValues(etcd).find(({ name }) => isAnswering(etcd, name, wires))?.leader
  if (!leader) return world
  const said: Ordered[] = []
  while (logged < revision) {
    const [members, orders] = propose(etcd, getSorted(etcd, leader)!, { data: ++logged }, wires)
    etcd = members
    for (const order of orders) if (order.do !== 'apply' || typeof order.entry.data !== 'number') said.push(order)
  }
  return watchingQuota(obey(withPlane(world, { etcd, logged }), said), leader)
}

/** The kubelet suspends probes of a healthy API server. They must resume when etcd becomes unavailable or recovers. */
function wakeProber(world: World, name: string): World {
  const machine = getSorted(world.machines, name)!
  const pod = machine.manifests?.find(({ metadata }) => metadata.labels?.component === 'kube-apiserver')
  const record = pod && recordIn(machine, pod.metadata.uid)
  if (!record) return world
  const turn = newTurn(machine, atMachine({ world, turns: undefined, dialled: 0 }))
  keepRecord(turn, wakeProbes(turn, record))
  return obeyMachine(withMachine(world, name, turn.machine), name, turn.orders)
}

const wakeProbers = (before: World, after: World): World =>
  sortedKeys(planeOf(after).etcd).reduce(
    (next, name) => (healthOf(before, name) === healthOf(after, name) ? next : wakeProber(next, name)),
    after,
  )

/** Updates the control plane after a fact has been handled. */
export function follow(before: World, told: World): World {
  const after = tellAudit(told)
  const begun = planeOf(after).etcd.size === 0 ? firstMember(after) : after
  let world = planeOf(begun).logged < storeOf(begun).revision ? logWrites(begun) : begun
  for (const name of sortedKeys(planeOf(world).etcd)) {
    const isTouched = getSorted(before.machines, name) !== getSorted(world.machines, name)
    if (isTouched || before.faults !== world.faults || !before.controlPlane) world = noticeRunning(world, name)
  }
  if (before.controlPlane === world.controlPlane && before.faults.cut === world.faults.cut) return world
  const listened = withMembers(world, listen(planeOf(world).etcd, wiresOf(world)))
  const heard = before.controlPlane ? wakeProbers(before, listened) : listened
  return offerLeases(watchLeases(before.controlPlane ? before : heard, endpointsChanged(heard)))
}

export function onControlPlaneEvent(world: World, event: ControlPlaneEvent): World {
  switch (event.type) {
    case 'kubeadm/finished':
      return newControlPlane(world, event.machines)
    case 'etcd/happened':
      return withMembers(world, happenTo(planeOf(world).etcd, event.member, event.fact, wiresOf(world)))
    case 'etcd/said':
      return onSaid(world, event.member, event.text)
    case 'lease/expired':
      return onLeaseExpired(world, event.lease, event.since)
    case 'endpoints/due':
      return onEndpointsDue(world)
  }
}
