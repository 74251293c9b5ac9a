/**
 * The order of a search's runs: every fault point once, and then the repetitions, unless those would no longer fit in
 * the time.
 */
import { groupBy } from '../../../engine/std/group-by.ts'
import type { Millis } from '../../../engine/std/time.ts'
import { causeOf } from './causes.ts'
import { CONFIRMATION_FACTOR, type FinishedRun } from './run.ts'
import { all, unlessStopped } from './stop.ts'

export interface Schedule {
  /**
   * Starts a run, and calls `onStart` when that has got its turn. For each of its points, returns the first run, or undefined if there is
   * nothing to judge. The list is empty if no point is left.
   */
  readonly startNext: (onStart: () => void) => readonly Promise<FinishedRun | undefined>[]
  /** Decides the point, with further runs if it needs them. It is called for each first run, also after the search was stopped. */
  readonly judge: (first: FinishedRun) => Promise<void>
  /** Whether the repetitions of these failed runs must begin now. */
  readonly isDue: (suspects: readonly FinishedRun[]) => boolean
}

/** Confirming the failures of one cause takes two repetitions and a fault-free run. */
const RUNS_PER_CAUSE = 3
const SAFETY_FACTOR = 1.25

/** The real time to keep for confirming `suspects`. It exceeds half of the search's `time` only if one cause needs that. */
export function confirmationTime(
  suspects: readonly FinishedRun[],
  patience: Millis,
  jobs: number,
  time: Millis,
  usualLength: Millis = 0,
): Millis {
  const longest = 1000 * Math.max(0, ...suspects.map(({ seconds }) => seconds))
  const round = longest + CONFIRMATION_FACTOR * patience
  // The runs that have begun must end first. A shared run can take much longer than one that fails early.
  const delay = 2 * Math.max(longest, usualLength)
  const timeFor = (causes: number): Millis =>
    SAFETY_FACTOR * (delay + round * Math.ceil((RUNS_PER_CAUSE * causes) / jobs))
  return Math.max(timeFor(1), Math.min(time / 2, timeFor(groupBy(suspects, causeOf).size)))
}

function newGate(): { readonly open: () => void; readonly opened: Promise<void> } {
  let open = (): void => {}
  const opened = new Promise<void>((resolve) => {
    open = resolve
  })
  return { open, opened }
}

export async function runSchedule({ startNext, judge, isDue }: Schedule): Promise<void> {
  const allStarted = newGate()
  const due = newGate()
  const suspects: FinishedRun[] = []
  const tasks: Promise<unknown>[] = []
  let hasEnded = false
  async function judgeInTurn(first: Promise<FinishedRun | undefined>): Promise<void> {
    const run = await first
    if (run && run.problems.length > 0) suspects.push(run)
    if (suspects.length > 0 && isDue(suspects)) due.open()
    if (!run) return
    if (run.problems.length > 0) await due.opened
    else if (run.firedAt === undefined) await allStarted.opened
    await judge(run)
  }
  // Only one first run waits for its turn, so repetitions that are due do not queue behind the others.
  while (!hasEnded) {
    const started = newGate()
    const next = startNext(started.open).map(judgeInTurn)
    if (next.length === 0) break
    Promise.all(next).catch(() => {
      hasEnded = true
      started.open()
    })
    tasks.push(...next)
    await started.opened
  }
  due.open()
  allStarted.open()
  await all(tasks.map(unlessStopped))
}
