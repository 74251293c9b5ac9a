/**
 * The benchmark goals of every lesson and every figure. Those of one kind come from one run of a script in tests/bench/.
 *
 * `--only lesson,figure` runs these goals, and `--pages rollouts,rbac` selects pages.
 */
import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { CommandSample } from '../../tests/bench/commands.ts'
import type { FrameTimes } from '../../tests/bench/drawing-frames.ts'
import type { FigureSpeed } from '../../tests/bench/figures.ts'
import type { FirstLoad } from '../../tests/bench/first-loads.ts'
import type { UnseenCost } from '../../tests/bench/unseen-figures.ts'
import { build } from '../build/main.ts'
import type { Goal, Measured } from './goal.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

interface Sample {
  readonly name: string
  readonly value: number
}

interface Source<Row> {
  readonly script: 'commands' | 'drawing-frames' | 'figures' | 'first-loads' | 'searches' | 'unseen-figures'
  readonly samplesOf: (row: Row) => readonly Sample[]
  /** By default, the worst sample counts. */
  readonly counts?: 'median'
  readonly note?: (rows: readonly Row[]) => string
}

type Limits = Omit<Goal, 'measure'>

const outputs = new Map<string, Promise<string>>()

async function runScript(script: string, pages: readonly string[]): Promise<string> {
  await build(['course'])
  const { stdout } = await promisify(execFile)(process.execPath, [`tests/bench/${script}.ts`, ...pages], { cwd: ROOT })
  return stdout
}

/** The details name every sample that misses the goal, or else the worst. */
function summaryOf(samples: readonly Sample[], { better, must }: Limits, counts?: 'median'): Measured {
  const sign = better === 'lower' ? 1 : -1
  const worstFirst = samples.toSorted((a, b) => sign * (b.value - a.value))
  const named = worstFirst.filter(({ value }, index) => index === 0 || sign * (value - must) > 0)
  const median = worstFirst[Math.floor((samples.length - 1) / 2)]!
  const list = named.map(({ name, value }) => `${name} ${value}`).join(', ')
  const { value } = counts === 'median' ? median : worstFirst[0]!
  return { value, details: `${list}; the median of ${samples.length} is ${median.value}` }
}

export const pageGoalOf = <Row>(limits: Limits, { script, samplesOf, counts, note }: Source<Row>): Goal => ({
  ...limits,
  async measure({ pages = [] }, onProgress) {
    onProgress('each page in Chromium')
    if (!outputs.has(script)) outputs.set(script, runScript(script, pages))
    try {
      const rows: readonly Row[] = JSON.parse(await outputs.get(script)!)
      const summary = summaryOf(rows.flatMap(samplesOf), limits, counts)
      return note ? { ...summary, details: `${summary.details}; ${note(rows)}` } : summary
    } catch (error) {
      return { value: undefined, details: (error as Error).message }
    }
  },
})

function rangeWithCommand(loads: readonly FirstLoad[]): string {
  const sizes = loads.map(({ kilobytesWithCommand }) => kilobytesWithCommand)
  return `${Math.min(...sizes)} to ${Math.max(...sizes)} kB after a first command`
}

export const COURSE_GOALS: readonly Goal[] = [
  pageGoalOf<FirstLoad>(
    {
      name: 'lesson-size',
      title: 'the median first load of a lesson, compressed',
      unit: ' kB',
      must: 620,
      stretch: 500,
      better: 'lower',
    },
    {
      script: 'first-loads',
      samplesOf: ({ name, kilobytes }) => [{ name, value: kilobytes }],
      counts: 'median',
      note: rangeWithCommand,
    },
  ),
  pageGoalOf<FirstLoad>(
    {
      name: 'lesson-requests',
      title: 'the most requests in the first load of a lesson',
      unit: '',
      must: 60,
      stretch: 30,
      better: 'lower',
    },
    { script: 'first-loads', samplesOf: ({ name, requests }) => [{ name, value: requests }] },
  ),
  pageGoalOf<FirstLoad>(
    {
      name: 'lesson-prompt',
      title: "the longest time from a lesson's first paint to its prompt, at 10 Mbit/s",
      unit: ' ms',
      must: 1500,
      stretch: 1000,
      better: 'lower',
    },
    { script: 'first-loads', samplesOf: ({ name, promptMillis }) => [{ name, value: promptMillis }] },
  ),
  pageGoalOf<CommandSample>(
    {
      name: 'lesson-command',
      title: 'the longest time until the command of a button begins to show',
      unit: ' ms',
      must: 150,
      stretch: 75,
      better: 'lower',
    },
    { script: 'commands', samplesOf: ({ name, millis }) => [{ name, value: millis }] },
  ),
  pageGoalOf<FigureSpeed>(
    {
      name: 'figure-response',
      title: "the slowest answer to a figure's control",
      unit: ' ms',
      must: 100,
      stretch: 50,
      better: 'lower',
    },
    {
      script: 'figures',
      samplesOf: ({ name, responseMillis }) =>
        responseMillis.map((value, index) => ({ name: `${name}#${index + 1}`, value })),
    },
  ),
  pageGoalOf<FigureSpeed>(
    {
      name: 'figure-frames',
      title: 'the lowest frame rate of a figure, with the CPU slowed four times',
      unit: '/s',
      must: 30,
      stretch: 50,
      better: 'higher',
    },
    { script: 'figures', samplesOf: ({ name, framesPerSecond }) => [{ name, value: framesPerSecond }] },
  ),
  pageGoalOf<FrameTimes>(
    {
      name: 'figure-30-pods',
      title: 'script and layout in 95 of 100 frames of a figure or the Map with 30 Pods',
      unit: ' ms',
      must: 17,
      stretch: 8,
      better: 'lower',
    },
    {
      script: 'drawing-frames',
      samplesOf: ({ name, p95Millis }) => [{ name, value: p95Millis }],
      note: (rows) =>
        rows.map(({ name, p95Millis, frames }) => `${name}: ${p95Millis} ms in ${frames} frames`).join(', '),
    },
  ),
  pageGoalOf<UnseenCost>(
    {
      name: 'figure-unseen',
      title: "script and layout in each second, once a lesson's running figures are out of sight",
      unit: ' ms',
      must: 0,
      stretch: 0,
      better: 'lower',
    },
    { script: 'unseen-figures', samplesOf: ({ name, millisPerSecond }) => [{ name, value: millisPerSecond }] },
  ),
]
