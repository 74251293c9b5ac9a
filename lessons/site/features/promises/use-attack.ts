/** The state of an attack by hand. The run of the faults so far is played, and a move adds a fault at the cursor. */
import { useMemo, useState } from 'preact/hooks'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { PlannedFault } from '#engine/check/model/runs/run-plan.ts'
import type { Millis } from '#engine/std/time.ts'
import type { AttackBudget } from '#exercises/promises/task.ts'
import { type Axis, frameAtInstant } from '#shared/player/axis.ts'
import { violationFrameOf } from '#shared/player/run.ts'
import type { Scrubber } from '#shared/player/slider.ts'
import type { AttackedRun } from '../player/attacked-run.ts'
import { roomAt } from './budget.ts'
import { type Clock, openingTimeOf, paceOf, SAME_TIME, timeAfterSteps } from './pace.ts'
import type { PromiseStrings } from './strings.ts'
import { type Move, movesOf } from './targets.ts'
import { useClock } from './use-clock.ts'

export interface AttackSetting extends AttackedRun {
  readonly budget: AttackBudget
  readonly faults: readonly PlannedFault[]
  readonly setFaults: (faults: readonly PlannedFault[]) => void
  /** A run that the chart shows too. */
  readonly before?: RecordedRun | undefined
  /** The run still belongs to other faults. */
  readonly isPending: boolean
  readonly isHeld: () => boolean
  readonly strings: PromiseStrings
}

export interface AttackState extends Clock {
  readonly axis: Axis
  readonly frame: number
  readonly phase: 'open' | 'watching' | 'broken' | 'ended'
  readonly moves: readonly Move[]
  readonly pending: Move | undefined
  readonly scrubber: Scrubber
  /** The faults that a move would lead to. */
  readonly faultsAfter: (move: Move) => readonly PlannedFault[]
  readonly make: (move: Move) => void
  /** Waits just after the act that happens at this time. */
  readonly toAct: (time: Millis) => void
  readonly undo: () => void
  readonly togglePlay: () => void
}

export function useAttack(setting: AttackSetting): AttackState {
  const { run, before, offers, budget, faults, setFaults, isPending, isHeld, strings } = setting
  const pace = useMemo(() => paceOf(run, faults, budget, before), [run, before, isPending])
  const { axis } = pace
  const end = axis.knots.at(-1)!
  // If nothing happens by itself, every moment is like the first.
  const isSteady = run.markers.length === 0 && violationFrameOf(run) === undefined
  const first: Clock =
    faults.length > 0 || before
      ? { time: 0, mode: 'playing' }
      : { time: isSteady ? 0 : openingTimeOf(run, budget), mode: 'waiting' }
  const [{ time, mode }, setClock] = useClock(isPending ? undefined : pace, first, isHeld)
  const [latest, setLatest] = useState<Move>()
  const frame = frameAtInstant(run, time)
  const isBroken = !isPending && frame >= (violationFrameOf(run) ?? Number.POSITIVE_INFINITY)
  const room = isPending || isBroken ? undefined : roomAt(Math.floor(time), faults, budget)
  const offered = room && offers[frameAtInstant(run, Math.max(time, room.at))]
  const moves = useMemo(() => movesOf(offered ?? [], budget.durations, strings), [offered])
  const latestTime = isSteady ? Math.min(end, budget.period) : end
  const goTo = (wanted: Millis): void => setClock({ time: Math.max(0, Math.min(latestTime, wanted)), mode: 'waiting' })
  const faultsAfter = ({ fault }: Move): readonly PlannedFault[] =>
    room ? [...room.earlier, { ...fault, at: room.at }] : faults
  const closed = time >= end && !isPending ? 'ended' : 'watching'
  const unbroken = room ? 'open' : closed
  return {
    time,
    mode,
    axis,
    frame,
    moves,
    phase: isBroken ? 'broken' : unbroken,
    pending: isPending ? latest : undefined,
    scrubber: {
      toPosition: (position) => goTo(axis.timeAt(position)),
      step: (steps) => goTo(timeAfterSteps(run, time, steps)),
    },
    faultsAfter,
    make(move): void {
      if (!room) return
      setLatest(move)
      setFaults(faultsAfter(move))
      setClock({ time: room.at + SAME_TIME, mode: 'playing' })
    },
    toAct: (wanted) => goTo(wanted + SAME_TIME),
    undo(): void {
      if (faults.length === 0) return
      setLatest(undefined)
      setFaults(faults.slice(0, -1))
      goTo(faults.at(-1)!.at)
    },
    togglePlay: () =>
      setClock(mode === 'playing' ? { time, mode: 'paused' } : { time: time < end ? time : 0, mode: 'playing' }),
  }
}
