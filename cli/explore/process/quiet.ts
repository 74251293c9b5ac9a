/**
 * Drives a run until the cluster and the process have nothing left to do. The simulated clock stands still while the process reacts, and
 * then jumps to the cluster's next change. The timers of the process run on the real clock, so only waiting shows what they do.
 *
 * The process is idle when it has stopped making requests, and the run is quiet when the cluster has no further change either.
 *
 * It takes `timing.quiet` without a request for the process to count as idle. A reconcile that sleeps makes no requests
 * either, and only `controller.metrics` shows that it is still running. kopf has no such metrics, so a handler that
 * sleeps needs a longer `timing.quiet`. kopf also needs `--standalone`, without which a restarted process waits for the
 * one that was killed, and it retries a failed handler only after 60 seconds.
 */
import { setImmediate, setTimeout } from 'node:timers/promises'
import { changedObject } from '../../../engine/check/checks/run/convergence.ts'
import { runUntil } from '../../../engine/cluster/run.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { objectChangesSince, type Store } from '../../../engine/etcd/store.ts'
import { comparisonFor, stateDifferences } from '../../../engine/library/explore/end-state.ts'
import { endlessWrites, type WriteLimits } from '../../../engine/library/explore/writes.ts'
import { formatDuration } from '../../../engine/std/duration.ts'
import { type Millis, minutes, seconds } from '../../../engine/std/time.ts'
import { isRunnable, readWorkqueues, type Workqueues } from './activity.ts'
import { LEASES } from './leader-election.ts'
import { superviseProcess } from './lifecycle.ts'
import { maskOf } from './reference.ts'
import { type ActiveRun, addProblem, currentStep } from './run-state.ts'

/** Simulated time without a change after which the cluster is quiet. It exceeds the kubelet's longest backoff. */
const HORIZON: Millis = minutes(6)
/** The simulated time that a step may take, and one that has a lasting fault. Backoffs grow with the length of a fault. */
const STEP_LENGTH = minutes(30)
const FAULT_LENGTH = minutes(1)
/** Changes within this simulated time reach the process together. */
const BURST: Millis = 100

const POLL: Millis = 15
/** The fraction of `quiet` that a wait lasts if it may hurry. */
const HURRY = 1 / 5
/** Before the clock jumps, the process gets this fraction of the jump in real time. */
const PACE = 1 / 50
/** The clock also moves while the process keeps making requests. */
const MAX_STANDSTILL: Millis = 250
/**
 * A wait lasts at least this many turns of the event loop after a change. While other runs block the loop, real time passes in which
 * the process gets no answer, and a request on a new TLS connection needs several turns to arrive.
 */
const MIN_TURNS = 8
/** Writes to one object that are further apart are a heartbeat. */
const HEARTBEAT: Millis = seconds(4)
/** How long a busy process may be waited for, and how long any wait may take. */
const MAX_BUSY = seconds(45)
const MAX_WAIT = minutes(3)

export interface Wait {
  /** The real time without requests after which the process is idle, unless there is evidence against that. */
  readonly quiet: Millis
  /** The real time without a change after which an idle process is given up on. It depends on whether a retry may be pending. */
  readonly patience: (mayRetry: boolean) => Millis
  /** Ends the wait as soon as the process is idle. */
  readonly isDone?: (world: World) => boolean
  /** Whether `isDone` may end the wait after a part of `quiet`, if the metrics show an idle process. */
  readonly mayHurry?: () => boolean
  /** The real time for which a process that does not become idle is waited for, once the cluster has nothing left to do. */
  readonly limit?: Millis
}

/** Lets the event loop read its sockets after the timer, so that a request which is already there counts. */
export async function pause(duration = POLL): Promise<void> {
  await setTimeout(duration)
  await setImmediate()
}

/** Whether the first world differs from the second in a way that the process could react to. */
function hasChanged(world: World, { server, hostWebhooks }: World): boolean {
  if (world.hostWebhooks?.waiting !== hostWebhooks?.waiting || changedObject({ world }, server.store.revision))
    return true
  if (world.server.store.revision === server.store.revision) return false
  const changes = objectChangesSince(world.server.store, server.store.revision) ?? []
  return changes.some(({ resource, key }) => resource !== LEASES && key.startsWith('kube-system/'))
}

interface Progress {
  /** The simulated time at which the cluster stops. */
  readonly end: Millis
  /** The world at the next change, and the world that it was computed from. */
  lookahead?: { readonly from: World; readonly next: World | undefined }
  store: Store
  readyAt: number
  advancedAt: number
  changedAt: number
  /** The turns of the event loop since the latest of those three times. */
  turns: number
}

const lastProgressOf = ({ readyAt, advancedAt, changedAt }: Progress): number =>
  Math.max(readyAt, advancedAt, changedAt)

/** Looks ahead without moving the clock. Undefined if the cluster is quiet. */
function nextChange(progress: Progress, from: World): World | undefined {
  if (progress.lookahead?.from !== from) {
    const ahead = runUntil(from, (world) => hasChanged(world, from), Math.min(from.now + HORIZON, progress.end))
    progress.lookahead = { from, next: hasChanged(ahead, from) ? ahead : undefined }
  }
  return progress.lookahead.next
}

export async function workqueuesOf(run: ActiveRun): Promise<Workqueues | undefined> {
  const { metricsUrl, isRunning } = run.session
  return metricsUrl && isRunning() ? readWorkqueues(metricsUrl) : undefined
}

const isOnCpu = ({ session: { pid } }: ActiveRun): boolean => pid !== undefined && isRunnable(pid)

/** A process that is busy gets as much real time as the clock jumps. */
async function advance(run: ActiveRun, progress: Progress, { quiet }: Wait, jump: Millis): Promise<void> {
  const { live, clients } = run.session.server
  const { lastActivity } = run
  const now = performance.now()
  if (!run.isKeptDown && now - progress.advancedAt < Math.min(MAX_BUSY, Math.max(jump, MAX_STANDSTILL))) {
    if (now - lastActivity < Math.min(quiet, POLL + jump * PACE) || isOnCpu(run)) return
    if (jump > seconds(1) && ((await workqueuesOf(run))?.isBusy || run.lastActivity !== lastActivity)) return
  }
  const until = live.now().now + jump + BURST
  for (
    let next = nextChange(progress, live.now());
    next && next.now <= until;
    next = nextChange(progress, live.now())
  ) {
    live.change(() => [next!, undefined])
    if (clients.pending() > 0) break
  }
  progress.advancedAt = performance.now()
  progress.turns = 0
  run.lastActivity = progress.advancedAt
}

/** A change that the comparison ignores, such as that of a timestamp, does not prolong the wait. */
function noteProgress(run: ActiveRun, progress: Progress, { server: { store } }: World): void {
  if (store === progress.store) return
  const comparison = comparisonFor([], maskOf(run.prepared.spec))
  if (stateDifferences(store, progress.store, comparison).length > 0) {
    progress.changedAt = performance.now()
    progress.turns = 0
  }
  progress.store = store
}

/**
 * Whether the wait may end, given that the cluster has no further change. Either `wait.isDone` holds or the patience
 * has run out, and neither the CPU nor the workqueue metrics show a busy process.
 */
async function isQuiet(run: ActiveRun, progress: Progress, wait: Wait): Promise<boolean> {
  if (run.isKeptDown) return true
  const world = run.session.server.live.now()
  const now = performance.now()
  const { lastActivity } = run
  noteProgress(run, progress, world)
  // The real time since the last progress, and since the last write of the process.
  const unchanged = now - lastProgressOf(progress)
  const unwritten = now - (currentStep(run).writes.at(-1)?.at ?? Number.NEGATIVE_INFINITY)
  const isSilent = now - lastActivity >= wait.quiet
  const hasWaited = (patience: Millis): boolean =>
    (isSilent || unchanged >= run.prepared.spec.timing.patience) &&
    unchanged >= patience &&
    progress.turns >= MIN_TURNS &&
    unwritten >= Math.min(patience, HEARTBEAT)
  const isHurried = !isSilent && now - lastActivity >= HURRY * wait.quiet && wait.mayHurry?.()
  const isDone = (isSilent || isHurried) && wait.isDone?.(world)
  if (!isDone && !hasWaited(wait.patience(false))) return false
  if (isOnCpu(run) && unchanged < MAX_BUSY) return false
  const queues = await workqueuesOf(run)
  await setImmediate()
  // Only metrics can justify ending a wait early, so without them a hurried wait goes on.
  const isBusy = (queues ? queues.isBusy : isHurried && isDone) && unchanged < MAX_BUSY
  if (isBusy || !(isDone || hasWaited(wait.patience(queues?.retries !== run.process.retries)))) {
    await pause(wait.quiet / 2)
    return false
  }
  return run.lastActivity === lastActivity && run.session.isRunning()
}

/**
 * While the cluster changes, as in a rollout, each change may cause a write of the process. Frequent writes are then no sign of a loop,
 * unless they are hundreds, or repeat a rollout or a deletion.
 */
export function writeLimitsAfter(sinceClusterChanged: Millis, patience: Millis): WriteLimits {
  const window = 2 * Math.max(patience, HEARTBEAT)
  return { window, heartbeat: sinceClusterChanged < window ? seconds(1) : HEARTBEAT }
}

function checkWrites(run: ActiveRun, { readyAt, advancedAt }: Progress, wait: Wait): void {
  const now = performance.now()
  const { patience } = run.prepared.spec.timing
  const writes = currentStep(run).writes.filter(({ at }) => at >= run.process.startedAt)
  const limits = writeLimitsAfter(now - advancedAt, patience)
  for (const { text, symptom } of endlessWrites(writes, now, limits)) addProblem(run, text, symptom)
  const limit = MAX_WAIT + wait.patience(true)
  if (now - readyAt < limit) return
  const text = `objects still change ${formatDuration(limit)} after the step. If they are meant to, list them in "ignore".`
  addProblem(run, text, 'never quiet')
}

/** Time in which the machine was too busy to run the simulation or the process does not end a wait. */
function isOverLimit(run: ActiveRun, progress: Progress, { limit }: Wait): boolean {
  const since = lastProgressOf(progress)
  return limit !== undefined && progress.turns >= MIN_TURNS && performance.now() - since > limit && !isOnCpu(run)
}

/** Returns early if the run has a problem. */
export async function awaitQuiet(run: ActiveRun, wait: Wait): Promise<void> {
  const { live, clients } = run.session.server
  const start = live.now()
  const began = performance.now()
  const end = start.now + (run.endFault ? FAULT_LENGTH : STEP_LENGTH)
  const progress: Progress = {
    end,
    store: start.server.store,
    readyAt: began,
    advancedAt: began,
    changedAt: began,
    turns: 0,
  }
  run.lastActivity = began
  while (run.problems.length === 0) {
    await pause()
    if (!(await superviseProcess(run))) {
      progress.readyAt = performance.now()
      progress.turns = 0
      continue
    }
    progress.turns++
    if (performance.now() - progress.readyAt > (wait.limit ?? Number.POSITIVE_INFINITY) + MAX_BUSY) return
    if (!run.endFault) checkWrites(run, progress, wait)
    if (clients.pending() > 0) continue
    const world = live.now()
    const next = nextChange(progress, world)
    if (next) await advance(run, progress, wait, next.now - world.now)
    else if (isOverLimit(run, progress, wait) || (await isQuiet(run, progress, wait))) return
  }
}
