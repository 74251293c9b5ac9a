/**
 * Advances a cluster while the checker waits for it, and keeps the loops of containers from taking all the time.
 *
 * A process that wakes in a state that it had before, while no object and none of its files has changed, is in a loop such as
 * `until nc -z db 5432; do sleep 2; done`. Its timer is held back until an object changes, or a program in a ready Pod wakes and may
 * start to listen. It also runs once a minute, because it may watch the clock, or something else that is no object. Loops in which
 * something does change, such as a counter, are bounded by a count.
 *
 * A world in which a timer was held back cannot be replayed from its facts, so a Check does not use this.
 */

import type { Fact } from '../../../cluster/fact.ts'
import { run, step } from '../../../cluster/run.ts'
import type { World } from '../../../cluster/world.ts'
import { isPodReady } from '../../../kinds/core/pod/pod-state.ts'
import { recordIn } from '../../../node/kubelet/compact-pod.ts'
import type { PodRecord } from '../../../node/kubelet/pod-record.ts'
import { processById } from '../../../node/runtime/cri.ts'
import { nextDue, schedule, takeNext } from '../../../std/agenda.ts'
import type { Limit } from '../../../std/budget.ts'
import { getSorted } from '../../../std/sorted.ts'
import { type Millis, minutes, seconds } from '../../../std/time.ts'

export const WAKE_UPS: Limit = { what: 'rounds of the loops in the containers of one checked application', max: 10_000 }

/** A process that wakes no more often than this is not in a loop, and does not count. */
const FREE_WAKE_UPS = 30

/** By then, kube-proxy and DNS have seen the last write. */
const QUIET_AFTER: Millis = seconds(5)

const LONGEST_HOLD: Millis = minutes(1)

type Timer = Extract<Fact, { readonly type: 'process/timerFired' }>

export interface Pacer {
  readonly run: (world: World, until: Millis) => World
  /** Puts the timers that are held back on the agenda again. */
  readonly release: (world: World) => World
  /** Whether it has ever held back the timer of a loop in which nothing changes. */
  readonly hasSkipped: () => boolean
  /** The UIDs of the Pods with a process that was stopped at `WAKE_UPS`. */
  readonly stoppedPods: ReadonlySet<string>
}

export const UNPACED: Pacer = { run, release: (world) => world, hasSkipped: () => false, stoppedPods: new Set() }

/** The state of a process without what differs from one round to the next. Its other timers count as the time that they have left. */
const roundOf = (state: unknown, now: Millis): string =>
  JSON.stringify(state, (key, value) => {
    if (key === 'nextId' || key === 'requestBurst') return undefined
    return key === 'wakeAt' && typeof value === 'number' ? Math.max(0, value - now) : value
  })

/** The states in which a process has woken since its files last changed. */
interface Rounds extends Pick<PodRecord, 'layers' | 'volumes'> {
  readonly states: Set<string>
}

/** The Pod and its process, if the timer wakes the command of a container. */
function mainProcessOf(world: World, timer: Timer) {
  const machine = getSorted(world.machines, timer.machine)
  const record = machine && recordIn(machine, timer.pod)
  const main = record && processById(record.processes, timer.process)
  if (!record || main?.purpose.kind !== 'main' || main.wakeAt !== timer.at) return undefined
  return { record, main, isReady: isPodReady({ status: record.status }) }
}

/** Records this round, and tells whether the process has had it before. */
function repeatsItself(rounds: Map<string, Rounds>, world: World, timer: Timer): boolean {
  const woken = mainProcessOf(world, timer)
  // The loop of a Pod that is ready may be what keeps it so.
  if (!woken || woken.isReady) return false
  const { main, record } = woken
  const { layers, volumes } = record
  const earlier = rounds.get(main.id)
  const states = earlier?.layers === layers && earlier.volumes === volumes ? earlier.states : new Set<string>()
  rounds.set(main.id, { layers, volumes, states })
  const state = roundOf(main.state, timer.at)
  if (states.has(state)) return true
  states.add(state)
  return false
}

export function createPacer({ skipsLoops }: { readonly skipsLoops: boolean }): Pacer {
  const rounds = new Map<string, Rounds>()
  const wakeUps = new Map<string, number>()
  const stoppedPods = new Set<string>()
  let counted = 0
  let held: Timer[] = []
  let heldSince: Millis = 0
  let hasSkipped = false
  let revision = -1
  let quietSince: Millis = 0

  function exceedsLimit({ process }: Timer): boolean {
    const count = (wakeUps.get(process) ?? 0) + 1
    wakeUps.set(process, count)
    return count > FREE_WAKE_UPS && ++counted > WAKE_UPS.max
  }

  /** A Pod without a readiness probe is ready before its server listens, so no object shows that moment. */
  const mayStartServing = (world: World, timer: Timer): boolean =>
    (wakeUps.get(timer.process) ?? 0) <= FREE_WAKE_UPS && mainProcessOf(world, timer)?.isReady === true

  function release(world: World): World {
    const agenda = held.reduce((rest, timer) => schedule(rest, world.now, timer), world.agenda)
    held = []
    rounds.clear()
    return agenda === world.agenda ? world : { ...world, agenda }
  }

  /** Whether the timer is not to fire now. */
  function withholds(world: World, timer: Timer): boolean {
    if (skipsLoops && timer.at - quietSince >= QUIET_AFTER && repeatsItself(rounds, world, timer)) {
      if (held.length === 0) heldSince = world.now
      held.push(timer)
      hasSkipped = true
      return true
    }
    if (!exceedsLimit(timer)) return false
    stoppedPods.add(timer.pod)
    return true
  }

  function pacedRun(start: World, until: Millis): World {
    let world = held.length > 0 && start.now - heldSince >= LONGEST_HOLD ? release(start) : start
    for (let due = nextDue(world.agenda); due !== undefined && due <= until; due = nextDue(world.agenda)) {
      const { item, rest } = takeNext(world.agenda)!
      const isWithheld = item.type === 'process/timerFired' && withholds(world, item)
      const mayEndLoops = item.type === 'process/timerFired' && mayStartServing(world, item)
      world = isWithheld ? { ...world, now: Math.max(world.now, due), agenda: rest } : step(world)
      if (world.server.store.revision === revision && !mayEndLoops) continue
      revision = world.server.store.revision
      quietSince = world.now
      world = release(world)
    }
    return run(world, until)
  }

  return { run: pacedRun, release, hasSkipped: () => hasSkipped, stoppedPods }
}
