/**
 * Estimates the work of a search without a clock, so that a budget ends at the same point on every machine. The unit is
 * one trial of the whole chart with few overrides. A trial renders and validates the chart with one candidate, and an
 * override is a Helm value that the candidate sets.
 */

import type { ChartRenderer } from '../../model/applications/values-renderer.ts'
import type { Candidate } from '../../model/findings/values-candidate.ts'

/** Many overrides change many objects, which must all be rendered and validated again. */
const OVERRIDES_PER_EFFORT = 64
/** What remains of the work if only some templates are rendered. */
const SHARE_OF_PART = 0.2
const SIMULATION_EFFORT = 8

const effortOf = ({ overrides, onlyTemplates }: Candidate): number =>
  (1 + overrides.length / OVERRIDES_PER_EFFORT) * (onlyTemplates === undefined ? 1 : SHARE_OF_PART)

export interface EffortMeter {
  /** Counts each render as a trial. */
  readonly renderer: ChartRenderer
  readonly countSimulation: () => void
  readonly effort: () => number
}

export function newEffortMeter(renderer: ChartRenderer): EffortMeter {
  let effort = 0
  const render: ChartRenderer['render'] = (candidate) => {
    effort += effortOf(candidate)
    return renderer.render(candidate)
  }
  const countSimulation = (): void => {
    effort += SIMULATION_EFFORT
  }
  return { renderer: { ...renderer, render }, countSimulation, effort: () => effort }
}
