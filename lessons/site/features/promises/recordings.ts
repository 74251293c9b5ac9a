/** Records the runs of an attack by hand, and keeps the latest ones, so that a move that was foreseen shows at once. */
import { useEffect } from 'preact/hooks'
import type { PlannedFault } from '#engine/check/model/runs/run-plan.ts'
import type { Millis } from '#engine/std/time.ts'
import type { AttackedRun } from '../player/attacked-run.ts'
import type { Connection } from '../player/connection.ts'
import { SEED, type Setting } from './setting.ts'

type Faults = readonly PlannedFault[]

const KEPT_RUNS = 24
const PREPARED_MOVES = 8
/** In real time. A learner who drags the cursor passes many moments without stopping at one. */
const PAUSE_BEFORE_PREPARING: Millis = 200

const keptRuns = new WeakMap<Connection, Map<string, Promise<AttackedRun>>>()

export function recordAttack({ connection, source, budget }: Setting, faults: Faults): Promise<AttackedRun> {
  const kept = keptRuns.get(connection) ?? new Map<string, Promise<AttackedRun>>()
  keptRuns.set(connection, kept)
  const subject = { source, plan: { seed: SEED, faults } }
  const key = JSON.stringify(subject)
  const recording = kept.get(key) ?? connection.about(subject)('attack', budget.period)
  kept.delete(key)
  kept.set(key, recording)
  if (kept.size > KEPT_RUNS) kept.delete(kept.keys().next().value!)
  recording.catch(() => kept.delete(key))
  return recording
}

/** Lets the worker record a run before it is needed. A failure is reported when the run is asked for again. */
export const prepareAttack = (setting: Setting, faults: Faults): Promise<unknown> =>
  recordAttack(setting, faults).catch(() => undefined)

/** Records the first few attacks one after another, so that a move which is not among them waits for at most one other run. */
export function usePreparedAttacks(setting: Setting, attacks: readonly Faults[]): void {
  const wanted = attacks.slice(0, PREPARED_MOVES)
  useEffect(() => {
    let isWanted = true
    const timer = setTimeout(async () => {
      for (const faults of wanted) if (isWanted) await prepareAttack(setting, faults)
    }, PAUSE_BEFORE_PREPARING)
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  }, [JSON.stringify(wanted)])
}
