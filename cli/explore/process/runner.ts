/** Starts the runs of a search in their turn, collects what they have in common, and stops them at the end of the time or on a signal. */
import { setMaxListeners } from 'node:events'
import { unmodelledCommandsIn } from '../../../engine/cluster/unmodelled-commands.ts'
import { type CoverageCollector, expectationCoverage } from './expectation-coverage.ts'
import type { NamespaceTools } from './network-namespace.ts'
import { type FinishedRun, type RunPlan, runOnce } from './run.ts'
import type { Prepared } from './session.ts'
import { openSlots, type Slots } from './slots.ts'

export interface Runner {
  readonly prepared: Prepared
  readonly signal: AbortSignal
  readonly notes: Set<string>
  readonly coverage: CoverageCollector
  /** The number of finished runs, without those that were discarded because of a fixed port. */
  runs: number
  /** The real time of each finished run, in seconds. */
  readonly lengths: number[]
  slots: Slots
  /** With these, each run gets a network namespace. */
  namespaces?: NamespaceTools | undefined
}

/** Close its slots in any case. */
export function newRunner(prepared: Prepared, jobs: number | undefined, signal: AbortSignal): Runner {
  setMaxListeners(0, signal)
  const notes = new Set(prepared.notes)
  return {
    prepared,
    signal,
    notes,
    coverage: expectationCoverage(prepared),
    runs: 0,
    lengths: [],
    slots: openSlots(jobs),
  }
}

function unmodelledNotes({ world }: FinishedRun): readonly string[] {
  return unmodelledCommandsIn(world).map(
    ({ image, command }) =>
      `The command \`${command}\` is not modelled for the image ${image}. Give it a result in cluster.images[].commands.`,
  )
}

/** A shared run can leave many separate runs waiting. Those that confirm a failure must not queue behind them. */
export function runPriority({ suspectStep, isolatesFailure }: RunPlan): number {
  if (suspectStep !== undefined) return 2
  return isolatesFailure ? 1 : 0
}

export async function runInTurn(runner: Runner, plan: RunPlan, onStart?: () => void): Promise<FinishedRun> {
  const { prepared, signal, namespaces } = runner
  const finished = await runner.slots.use(() => {
    onStart?.()
    return runOnce(prepared, { signal, namespaces, ...plan })
  }, runPriority(plan))
  runner.runs++
  runner.lengths.push(finished.seconds)
  for (const text of [...finished.notes, ...unmodelledNotes(finished)]) runner.notes.add(text)
  runner.coverage.add(finished)
  return finished
}
