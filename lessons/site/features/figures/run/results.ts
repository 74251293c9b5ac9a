/** Decides which runs of a figure go into its table of results. */
import type { RunResult } from '../protocol.ts'
import { measuresOf } from './measures.ts'
import { type FigureRun, isFinished } from './state.ts'

const MAX_RESULTS = 6

/** A run that was watched for less than this share of its duration was only passed on the way to another option. */
const WATCHED_SHARE = 0.1

/** With a button, the experiment is what follows its press. */
export function isExperiment({ figure: { show, buttons, warmUp }, lastInput }: FigureRun): boolean {
  const hasBegun = buttons[0] ? buttons[0].name === lastInput : lastInput !== 'start' || warmUp === 0
  return show.results && hasBegun
}

/** The runs to finish out of sight, once the reader has left this one. */
export function abandonedWith(run: FigureRun): readonly FigureRun[] {
  const wasWatched = run.history.world.now - run.lastInputAt >= WATCHED_SHARE * (run.figure.duration ?? 0)
  if (!isExperiment(run) || isFinished(run) || !wasWatched) return run.abandoned
  return [...run.abandoned, { ...run, abandoned: [] }].slice(-MAX_RESULTS)
}

/** A later run with the same choices replaces an earlier one. */
export function withResult(results: readonly RunResult[], finished: FigureRun): readonly RunResult[] {
  const { choices } = finished
  const others = results.filter((result) => JSON.stringify(result.choices) !== JSON.stringify(choices))
  return [...others, { choices, measures: measuresOf(finished) }].slice(-MAX_RESULTS)
}
