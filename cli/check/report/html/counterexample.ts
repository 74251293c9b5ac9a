/** A counterexample in the HTML report. The player tells its story, so the longer charts are folded. */
import type { ComponentChildren } from 'preact'
import { Player, type PlayerProps } from '#shared/player/player.ts'
import type { RecordedCounterexample } from '../../../../engine/check/model/results/check-result.ts'
import type { RunSeries } from '../../../../engine/check/model/runs/run-metrics.ts'
import { folded } from './elements.ts'
import { island } from './island.ts'
import { runChart } from './run-chart.ts'

/** In pixels, on a laptop. Without scripts, a narrower layout would leave out the states of Pods although there is room for them. */
const PLAYER_WIDTH = 1000

/**
 * The plan stays out of the page, which has no engine to run it. The player opens at the violation, and stays there if
 * the viewer blocks scripts. There is none for a scenario, or for a Check that failed because one of its steps did.
 */
export const counterexamplePlayer = ({ run, origin }: RecordedCounterexample): ComponentChildren =>
  island<PlayerProps>('run', Player, { run, origin, language: 'en', expectedWidth: PLAYER_WIDTH })

export const foldedCharts = (title: string, series: RunSeries | undefined): ComponentChildren =>
  series && folded('Charts', runChart(title, series))
