/**
 * `npm run bench`: benchmarks the engine against baselines measured on the same machine in the same run. Times are the
 * CPU time of a child process. Candidates alternate over several rounds and the best round of each counts, because
 * background load can only slow a round down.
 */

import { loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import { startProgress } from '../../cli/process/progress.ts'
import { FULL_SIZE } from '../../tests/bench/gitops-repository.ts'
import { BUG_GOALS } from './bugs.ts'
import { CHECK_GOALS } from './check.ts'
import { CLIFF_GOALS } from './cliffs.ts'
import { COMMAND_GOALS } from './command.ts'
import { COUNTEREXAMPLE_GOAL } from './counterexample.ts'
import { COURSE_GOALS } from './course.ts'
import { DRILL_GOAL } from './drill.ts'
import { DUMP_GOALS } from './dump.ts'
import { ENGINE_GOALS } from './engine.ts'
import { EXHAUSTIVE_GOALS } from './exhaustive.ts'
import { FAULT_POINTS_GOAL } from './fault-points.ts'
import { GALLERY_GOAL } from './gallery.ts'
import { type Goal, type Measured, type OnProgress, type Settings, selectGoals } from './goal.ts'
import { GRADE_GOALS } from './grade.ts'
import { IMAGE_GOALS } from './images.ts'
import { JOBS_GOAL } from './jobs.ts'
import { MUTANT_AND_RULE_GOALS } from './mutants-and-rules.ts'
import { OPERATOR_GOAL } from './operator.ts'
import { PAGE_SEARCH_GOALS } from './page-search.ts'
import { PROGRAM_GOALS } from './programs.ts'
import { RELEASE_GOALS } from './releases.ts'
import { REPOSITORY_GOALS } from './repository.ts'
import { RISK_GOALS } from './risks.ts'
import { SERVE_GOALS } from './serve.ts'
import { SERVE_MEMORY_GOAL } from './serve-memory.ts'
import { TRAFFIC_GOALS } from './traffic.ts'
import { VALUES_GOALS } from './values.ts'
import { WATCH_GOALS } from './watch.ts'
import { WHY_GOAL } from './why.ts'

// A later round must not reuse the results of an earlier one. A benchmark of the cache names its own with --cache.
process.env.KUBEFOLD_NO_CACHE = '1'

const GOALS: readonly Goal[] = [
  ...ENGINE_GOALS,
  ...COMMAND_GOALS,
  ...BUG_GOALS,
  ...CHECK_GOALS,
  ...MUTANT_AND_RULE_GOALS,
  ...TRAFFIC_GOALS,
  ...PROGRAM_GOALS,
  ...EXHAUSTIVE_GOALS,
  ...RISK_GOALS,
  ...RELEASE_GOALS,
  ...CLIFF_GOALS,
  ...REPOSITORY_GOALS,
  ...WATCH_GOALS,
  ...IMAGE_GOALS,
  ...VALUES_GOALS,
  ...COURSE_GOALS,
  ...PAGE_SEARCH_GOALS,
  GALLERY_GOAL,
  COUNTEREXAMPLE_GOAL,
  DRILL_GOAL,
  WHY_GOAL,
  ...DUMP_GOALS,
  OPERATOR_GOAL,
  FAULT_POINTS_GOAL,
  JOBS_GOAL,
  ...GRADE_GOALS,
  ...SERVE_GOALS,
  SERVE_MEMORY_GOAL,
]

const HELP = `usage: npm run bench -- [--only GOAL,...] [--json] [--rounds N] [OPTIONS]

Measures kubefold against baselines in the same run, and compares the results with these goals:
${GOALS.map(({ name, title }) => `  ${name.padEnd(22)} ${title}`).join('\n')}

  --only LIST   only these, separated by commas; grade includes grade-jobs, and repo, cliff, traffic, programs, exhaustive, lesson, figure and page are the goals with that prefix
  --json        one JSON object on standard output: {"GOAL": ratio, ...}
  --rounds N    rounds per measurement; the best counts (default 3). A round on the large cluster takes minutes
  --nodes N     nodes of the large cluster; default 5000
  --pods N      Pods of the large cluster; default 150000
  --chart DIR   a chart for candidate, search and helm; of several, the worst counts; by default, a generated one
  --before DIR  a built clone at an earlier commit, for the goals that compare with it
  --node PATH   the Node.js for small-static and small-check; by default, this one
  --pages LIST  for the lesson-, figure- and page- goals: only the pages whose path contains one of these words
  --exploration FILE  the Exploration for fault-points, which also needs --before; by default, the example operator

For the repo- goals (the watch goals take only --applications):
  --applications N       the size of the generated repository, in up to ${FULL_SIZE.environments} environments; default ${FULL_SIZE.applications}
  --repository DIR       measure a copy of this repository instead; for risks-shown and risks-fixed, these manifests
  --edit 'FILE|OLD|NEW'  its change: NEW replaces the first OLD. {n} in NEW is 1, and 2 for the new change

static and check need kube-score on PATH, and candidate needs helm. large-cluster needs floor.mjs and small-cluster needs
peer-webernetes.mjs, in the folder YARDSTICKS (default ../shared/bench). The real control plane needs up.sh and down.sh in
the folder ORACLE (default ../shared/oracle), and the binary KUBE that they run.
`

const meets = ({ better }: Goal, value: number, bound: number): boolean =>
  better === 'lower' ? value <= bound : value >= bound

function statusOf(goal: Goal, value: number): string {
  if (meets(goal, value, goal.stretch)) return 'stretch met'
  return meets(goal, value, goal.must) ? 'met' : 'NOT MET'
}

const rounded = (value: number): number => Number(value.toPrecision(value < 10 ? 3 : 4))

function formatRow(goal: Goal, { value, details }: Measured): readonly string[] {
  const sign = goal.better === 'lower' ? '<=' : '>='
  const bounds = [`${sign} ${goal.must}${goal.unit}`, `${sign} ${goal.stretch}${goal.unit}`]
  if (value === undefined) return [goal.name, goal.title, '-', ...bounds, 'unknown', details]
  return [goal.name, goal.title, `${rounded(value)}${goal.unit}`, ...bounds, statusOf(goal, value), details]
}

const HEADINGS = ['goal', 'what', 'measured', 'must', 'stretch', '', 'details']

function formatTable(rows: readonly (readonly string[])[]): string {
  const all = [HEADINGS, ...rows]
  const widths = HEADINGS.map((_, column) => Math.max(...all.map((row) => row[column]!.length)))
  return all
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column]!))
        .join('  ')
        .trimEnd(),
    )
    .join('\n')
}

const formatLoadAverage = (): string =>
  `load average: ${loadavg()
    .map((load) => load.toFixed(1))
    .join(' ')}`

async function measureAll(goals: readonly Goal[], settings: Settings, json: boolean): Promise<void> {
  const progress = startProgress()
  const onProgress: OnProgress = (text) => progress.update(() => text)
  const loadBefore = formatLoadAverage()
  const rows: (readonly string[])[] = []
  const values: Record<string, number | null> = {}
  for (const goal of goals) {
    const measured = await goal.measure(settings, (text) => onProgress(`${goal.name}: ${text}`))
    if (measured.value === undefined) process.stderr.write(`${goal.name}: ${measured.details}\n`)
    for (const name of [goal.name, goal.formerName ?? goal.name])
      values[name] = measured.value === undefined ? null : rounded(measured.value)
    rows.push(formatRow(goal, measured))
  }
  progress.end()
  if (json) console.log(JSON.stringify(values))
  else
    console.log(
      `${formatTable(rows)}\n\n${loadBefore} before, ${formatLoadAverage()} after; CPU time of children, best of ${settings.rounds}`,
    )
}

function parseCount(name: string, text: string | undefined, defaultValue: number): number {
  const count = Number(text ?? defaultValue)
  if (!Number.isInteger(count) || count < 1) throw new Error(`--${name} ${text}: must be a positive integer`)
  return count
}

try {
  const { values } = parseArgs({
    options: {
      help: { type: 'boolean' },
      json: { type: 'boolean' },
      only: { type: 'string' },
      nodes: { type: 'string' },
      pods: { type: 'string' },
      rounds: { type: 'string' },
      chart: { type: 'string', multiple: true },
      before: { type: 'string' },
      exploration: { type: 'string' },
      node: { type: 'string' },
      applications: { type: 'string' },
      repository: { type: 'string' },
      edit: { type: 'string' },
      pages: { type: 'string' },
    },
  })
  const settings = {
    nodes: parseCount('nodes', values.nodes, 5000),
    pods: parseCount('pods', values.pods, 150_000),
    rounds: parseCount('rounds', values.rounds, 3),
    charts: values.chart ?? [],
    before: values.before,
    exploration: values.exploration,
    node: values.node ?? process.execPath,
    applications: parseCount('applications', values.applications, FULL_SIZE.applications),
    repository: values.repository,
    edit: values.edit,
    pages: values.pages?.split(','),
  }
  if (values.help) console.log(HELP)
  else await measureAll(selectGoals(GOALS, values.only), settings, values.json ?? false)
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 1
}
