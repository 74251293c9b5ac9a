/** The benchmark goals of promises and searches in the browser. `--only page` runs them. The times are real time, not CPU time. */
import type { SearchSample } from '../../tests/bench/searches.ts'
import { pageGoalOf } from './course.ts'
import type { Goal } from './goal.ts'

const samplesWith = (measure: SearchSample['measure']) => (sample: SearchSample) =>
  sample.measure === measure ? [sample] : []

const timeGoalOf = (measure: SearchSample['measure'], title: string, must: number): Goal =>
  pageGoalOf<SearchSample>(
    { name: `page-${measure}`, title, unit: ' ms', must, stretch: must / 2, better: 'lower' },
    { script: 'searches', samplesOf: samplesWith(measure) },
  )

export const PAGE_SEARCH_GOALS: readonly Goal[] = [
  timeGoalOf('click', 'the longest time until the drawing of a promise answers a click', 100),
  timeGoalOf('fault', 'the longest time until it shows the simulated result of a fault', 150),
  timeGoalOf('progress', 'the longest time until the page shows that a search runs', 100),
  timeGoalOf('stop', 'the time until the page shows a search as stopped', 200),
  timeGoalOf('step', 'the slowest step of the player', 100),
  timeGoalOf(
    'counterexample',
    "the longest time until the player shows a promise's counterexample, if the search has had a head start",
    2000,
  ),
  timeGoalOf('whole-search', 'the same time from the start of the search', 2000),
  timeGoalOf('proof', 'the longest proof of a repaired promise, with two cores', 15_000),
  pageGoalOf<SearchSample>(
    {
      name: 'page-workers',
      title: 'the speed of a long search on two workers against one',
      unit: 'x',
      must: 1.2,
      stretch: 1.6,
      better: 'higher',
    },
    { script: 'searches', samplesOf: samplesWith('workers') },
  ),
]
