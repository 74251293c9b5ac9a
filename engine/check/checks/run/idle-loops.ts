/**
 * Skips the rest of a period in which scripts only poll an API that does not change, as in `while sleep 3; do kubectl get …; done`. A
 * script that wakes in a state that it had before, with the same objects and files, repeats itself from then on.
 */

import type { Fact } from '../../../cluster/fact.ts'
import { step } from '../../../cluster/run.ts'
import type { World } from '../../../cluster/world.ts'
import { advance } from '../../../search/runner.ts'
import { schedule, takeNext } from '../../../std/agenda.ts'
import { getOrCompute, optimizationsEnabled } from '../../../std/cache.ts'
import { sum } from '../../../std/lists.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { mainProcessOf, RUN_WAKE_UPS, roundOf } from '../../deploy/readiness/pacing.ts'
import type { CheckRun } from './check-run.ts'

/** Their results follow from the objects and the files. That of a network client also depends on the endpoint that it happens to get. */
const REPEATABLE_COMMANDS = new Set(
  'kubectl sleep echo printf true false : test [ set break continue grep wc'.split(' '),
)

/** The variables, files and subcommands of kubectl that can give another result in each round. */
const UNREPEATABLE_WORD = /random|SECONDS|EPOCH|\/proc\/|^(?:exec|logs|top|cp|attach|debug)$/i

/** The fields of a shell's state, and of the syntax trees in it, that matter here. */
interface ShellNode {
  readonly kind?: string
  readonly words?: readonly (readonly { readonly text?: string }[])[]
  readonly pipelines?: unknown
}

function isRepeatable(value: unknown, isInCreation = false): boolean {
  // A random name changes nothing about whether `kubectl create` makes a write.
  if (typeof value === 'string') return !UNREPEATABLE_WORD.test(value) || (isInCreation && value === 'RANDOM')
  if (typeof value !== 'object' || value === null) return true
  const { kind, words = [], pipelines } = value as ShellNode
  // A statement also has its source text, which says nothing more.
  if (pipelines) return isRepeatable(pipelines)
  const [command, verb] = kind === 'simple' ? words.map((parts) => parts.map(({ text = '$' }) => text).join('')) : []
  if (command !== undefined && !REPEATABLE_COMMANDS.has(command)) return false
  const creates = isInCreation || (command === 'kubectl' && verb === 'create')
  return Object.values(value).every((child) => isRepeatable(child, creates))
}

const isRepeatableScript = (state: unknown): boolean => {
  const { shell } = (state ?? {}) as { readonly shell?: unknown }
  return shell !== undefined && isRepeatable(shell)
}

/** Unless they write an object or schedule another kind of fact, they change nothing that a condition can see. */
const ROUTINE_FACTS: readonly Fact['type'][] = ['key/due', 'key/taken', 'probe/due', 'process/timerFired']

/** A script with more states than this is counting something. */
const MAX_STATES = 16

type Timer = Extract<Fact, { readonly type: 'process/timerFired' }>

interface Loop {
  /** The last time at which it woke in each state. */
  readonly states: Map<string, Millis>
  /** Once rounds have been skipped, the state in which it must wake again at the end. */
  awaitedState?: string | undefined
  skippedWakeUps: number
}

/** Records a wake-up, and returns when it is to happen: at `due`, or one round before `end`. Undefined if the process may not be idle. */
function wakeUpTime(
  loops: Map<string, Loop>,
  world: World,
  timer: Timer,
  due: Millis,
  end: Millis,
): Millis | undefined {
  const woken = mainProcessOf(world, timer)
  const loop = getOrCompute(loops, timer.process, (): Loop => ({ states: new Map(), skippedWakeUps: 0 }))
  if (!woken || loop.states.size >= MAX_STATES || !isRepeatableScript(woken.main.state)) return undefined
  const state = roundOf([woken.main.state, woken.record.layers, woken.record.volumes], timer.at)
  const period = due - (loop.states.get(state) ?? due)
  loop.states.set(state, due)
  if (due === end && loop.awaitedState === state) loop.awaitedState = undefined
  if (period === 0 || due + period >= end || loop.awaitedState) return due
  loop.awaitedState = state
  loop.skippedWakeUps = (loop.states.size * (end - due)) / period
  return end - period
}

/** Whether no object or file changes until `end`. The last round of each loop is run too, in case it waits for the age of an object. */
function staysIdle(start: World, end: Millis, maxWakeUps: number): boolean {
  const loops = new Map<string, Loop>()
  let world = start
  for (let next = takeNext(world.agenda); next && next.due <= end; next = takeNext(world.agenda)) {
    const { item, due, rest } = next
    const time = item.type === 'process/timerFired' ? wakeUpTime(loops, world, item, due, end) : due
    if (time === undefined || !ROUTINE_FACTS.includes(item.type)) return false
    world = time > due ? { ...world, agenda: schedule(rest, time, item) } : step(world)
    if (world.server.store !== start.server.store) return false
  }
  const all = [...loops.values()]
  const wakeUps = world.factCount - start.factCount + sum(all.map(({ skippedWakeUps }) => skippedWakeUps))
  return wakeUps <= maxWakeUps && all.every(({ awaitedState }) => !awaitedState)
}

/** It doubles after each attempt, so that a busy cluster has few of them. */
const FIRST_ATTEMPT_INTERVAL: Millis = seconds(4)

/** Like `advance`, for the last period of a run that is never replayed. The run cannot be continued afterwards. */
export function advanceSkippingIdleLoops(run: CheckRun, end: Millis): void {
  const maySkip = optimizationsEnabled() && run.wakeUps > 0 && !run.check.traffic && !run.world.autoscaler
  for (
    let interval = FIRST_ATTEMPT_INTERVAL;
    maySkip && !run.isStopped && run.world.now + interval < end;
    interval *= 2
  ) {
    const awaitsNothing = !run.active && run.queue.length === 0 && run.observer.nextPause!(run) === Infinity
    if (awaitsNothing && staysIdle(run.world, end, RUN_WAKE_UPS.max - run.wakeUps)) {
      run.world = { ...run.world, now: end }
      return
    }
    const nextAttempt = run.world.now + interval
    advance(run, end, () => run.world.now >= nextAttempt)
  }
  advance(run, end)
}
