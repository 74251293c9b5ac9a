/**
 * The benchmark goals of the exhaustive search. Except for estimates and `exhaustive-reductions`, a time is the CPU
 * time of a whole command.
 *
 * The Check rolls out one of five Deployments with one job, under the default kinds and durations of faults. It expects
 * that every Service answers again within 3m, that everything becomes ready, and that the rollout ends. Each run
 * simulates the whole cluster to its end, and does not stop at a state that was seen before.
 *
 * `exhaustive-reductions` estimates the search without reductions: the mean time of a seeded random sample of 300
 * cases, times the number of cases, plus the preparation. A sampled run still forks from the case before it, so the
 * ratio leaves out what forking saves. Both sides run once, inside this process. `exhaustive-two` and
 * `exhaustive-replicas` first estimate their search in the same way, from work items. An item is one group of close
 * starts of one fault, or a share of the runs that begin with the same fault.
 *
 * `exhaustive-gallery` times each Check of lessons/gallery/ and its fixed twin. A Check with `faults` gets `search:
 * exhaustive`, and loses its limit of `runs`. The others only run their steps under up to four seeds. The time of a
 * broken Check includes shrinking.
 */
import type { CheckResult } from '../../engine/check/model/results/check-result.ts'
import { type Bound, exhaustiveCheck, exhaustiveManifests } from '../../tests/bench/exhaustive.ts'
import { exhaustiveGalleryCheck, galleryCases } from '../../tests/exhaustive/gallery-checks.ts'
import { cpuSeconds, inputFile, installedCommand, timedRun } from './check.ts'
import { goalAgainstBefore } from './command.ts'
import type { Goal, Measured, OnProgress, Settings } from './goal.ts'

const REPLICAS = 3
const ONE_FAULT: Bound = { replicas: REPLICAS, faults: 1 }
const TWO_FAULTS: Bound = { replicas: REPLICAS, faults: 2 }
const MANY_REPLICAS: Bound = { replicas: 10 * REPLICAS, faults: 1 }

/** A search that would take longer is estimated. */
const LONGEST_SEARCH_SECONDS = 180
const SAMPLED_ITEMS = 60

/**
 * Kivi's number for each of its cases. Its times in docs/performance.md are our own runs of its artifact at commit 81e6c25
 * with Spin 6.5.2: the real time of one run on three nodes until it finds the violation, with the compilation of its
 * verifier. c6 crashes at that commit, and ran with a one-line fix. Its default mode tries clusters of growing size, and
 * took 3.8 to 278 s. Its README shows 1.04 s for c3.
 */
const KIVI_CASES: Readonly<Record<string, string>> = {
  'hpa-startup-burst': 'c1',
  'apply-resets-replicas': 'c2',
  'conflicting-spread-constraints': 'c3',
  'cascading-node-failure': 'c4',
  'descheduler-duplicates': 'c5',
  'maintenance-with-soft-spread': 'c6',
  'node-name-and-taint': 'c7',
  'descheduler-and-node-affinity': 'c8',
}

interface Timing {
  readonly seconds: number
  readonly text: string
}

interface Candidate {
  readonly name: string
  readonly time: () => Timing
}

const checkCommand = (file: string): string[] => [process.execPath, installedCommand(), 'check', file, '--jobs=1']

/** The manifests of a broken Check may have findings, so only a failure of the command is an error. */
function plainCheck(manifests: string): Candidate {
  const name = 'plain check'
  const time = (): Timing => {
    const seconds = cpuSeconds({ name, argv: checkCommand(inputFile('exhaustive-manifests.yaml', manifests)) })
    return { seconds, text: `${name} ${seconds.toFixed(2)} s` }
  }
  return { name, time }
}

/** A search that ends early has the verdict `undecided`, and its time means nothing. */
function search(name: string, check: string, expected: 'held' | 'broken'): Candidate {
  const time = (): Timing => {
    const argv = [...checkCommand(inputFile('exhaustive-check.yaml', check)), '--json']
    const { seconds, status, stdout, stderr } = timedRun(argv, process.cwd(), {})
    if (stdout === '') throw new Error(`${name} exited with ${status}: ${stderr}`)
    const result: CheckResult | undefined = JSON.parse(stdout).checks?.[0]
    const verdicts = new Set(result?.expectations.map(({ verdict }) => verdict))
    if (!result || verdicts.size !== 1 || !verdicts.has(expected))
      throw new Error(`${name}: expected the verdict ${expected}, but got ${JSON.stringify(result?.expectations)}`)
    return { seconds, text: `${name} ${seconds.toFixed(2)} s in ${result.runs} runs` }
  }
  return { name, time }
}

const rollout = (bound: Bound): Candidate =>
  search(`${bound.replicas} replicas with max: ${bound.faults}`, exhaustiveCheck(bound), 'held')

/** The whole search if a sample shows that it is short enough. Otherwise every round has the estimate from that sample. */
async function rolloutOrEstimate(bound: Bound, onProgress: OnProgress): Promise<Candidate> {
  const whole = rollout(bound)
  const { name } = whole
  onProgress(`a sample of ${name}`)
  // It loads the engine, which the other goals do not need in this process.
  const { estimateSearch } = await import('./exhaustive-sample.ts')
  const { seconds, standardError, items, sampledItems } = estimateSearch(name, exhaustiveCheck(bound), SAMPLED_ITEMS)
  if (seconds <= LONGEST_SEARCH_SECONDS) return whole
  const text =
    `an estimate: ${name} ${seconds.toFixed(0)} s ` +
    `(standard error ${standardError.toFixed(0)} s, from a sample of ${sampledItems} of ${items} work items)`
  return { name, time: () => ({ seconds, text }) }
}

/** The best time of each candidate. They run in turn. */
function bestTimings(candidates: readonly Candidate[], rounds: number, onProgress: OnProgress): readonly Timing[] {
  const best: Timing[] = []
  for (let round = 1; round <= rounds; round++)
    for (const [index, { name, time }] of candidates.entries()) {
      onProgress(`${name}, round ${round} of ${rounds}`)
      const timing = time()
      if (timing.seconds < (best[index]?.seconds ?? Infinity)) best[index] = timing
    }
  return best
}

function ratioOf(one: Candidate, other: Candidate, rounds: number, onProgress: OnProgress): Measured {
  const [first, second] = bestTimings([one, other], rounds, onProgress)
  return { value: first!.seconds / second!.seconds, details: `${first!.text}, ${second!.text}` }
}

const plainRollout = (): Candidate => plainCheck(exhaustiveManifests(REPLICAS))

function measureGalleryCase(name: string, rounds: number, onProgress: OnProgress): { ratio: number; line: string } {
  const broken = exhaustiveGalleryCheck(name, 'check.yaml')
  const fixed = exhaustiveGalleryCheck(name, 'fixed.yaml')
  const candidates = [
    search(`${name}/check.yaml`, broken.text, 'broken'),
    search(`${name}/fixed.yaml`, fixed.text, 'held'),
    plainCheck(broken.manifests),
  ]
  const timings = bestTimings(candidates, rounds, onProgress)
  const [ofBroken, ofFixed, plain] = timings
  const notes = [KIVI_CASES[name] ? [`Kivi ${KIVI_CASES[name]}`] : [], broken.hasFaults ? [] : ['no faults']].flat()
  return {
    ratio: Math.max(ofBroken!.seconds, ofFixed!.seconds) / plain!.seconds,
    line: [...timings.map(({ text }) => text), ...notes].join(', '),
  }
}

/** The cases are too many for a cell of the table, so each gets a line on standard error. */
async function measureGallery({ rounds }: Settings, onProgress: OnProgress): Promise<Measured> {
  const cases = galleryCases().map((name) => ({ name, ...measureGalleryCase(name, rounds, onProgress) }))
  for (const { line } of cases) process.stderr.write(`exhaustive-gallery: ${line}\n`)
  const worst = cases.reduce((one, other) => (other.ratio > one.ratio ? other : one))
  return { value: worst.ratio, details: `the worst of ${cases.length} cases is ${worst.name}` }
}

const cost = { unit: 'x', better: 'lower' } as const

export const EXHAUSTIVE_GOALS: readonly Goal[] = [
  {
    ...cost,
    name: 'exhaustive-one',
    title: 'every case with one fault against check',
    must: 10,
    stretch: 5,
    measure: async ({ rounds }, onProgress) => ratioOf(rollout(ONE_FAULT), plainRollout(), rounds, onProgress),
  },
  goalAgainstBefore(
    { name: 'exhaustive-cost', title: 'the same search against --before', better: 'lower', must: 0.6, stretch: 0.5 },
    () => ['check', inputFile('exhaustive-check.yaml', exhaustiveCheck(ONE_FAULT)), '--no-cache'],
    { mustPass: true },
  ),
  {
    ...cost,
    name: 'exhaustive-two',
    title: 'every case with two faults against check',
    must: 300,
    stretch: 100,
    measure: async ({ rounds }, onProgress) =>
      ratioOf(await rolloutOrEstimate(TWO_FAULTS, onProgress), plainRollout(), rounds, onProgress),
  },
  {
    name: 'exhaustive-reductions',
    title: 'the enumeration without reductions against the search',
    unit: 'x',
    better: 'higher',
    must: 20,
    stretch: 100,
    async measure(_settings, onProgress) {
      // It loads the engine, which the other goals do not need in this process.
      const { measureReductions } = await import('./exhaustive-reductions.ts')
      return measureReductions(exhaustiveCheck(ONE_FAULT), onProgress)
    },
  },
  {
    ...cost,
    name: 'exhaustive-replicas',
    title: 'every case with one fault on ten times the replicas',
    must: 10,
    stretch: 5,
    measure: async ({ rounds }, onProgress) =>
      ratioOf(await rolloutOrEstimate(MANY_REPLICAS, onProgress), rollout(ONE_FAULT), rounds, onProgress),
  },
  {
    ...cost,
    name: 'exhaustive-gallery',
    title: 'the worst exhaustive search of the gallery against check',
    // The bound for two faults, which is the most that a Check of the gallery has.
    must: 300,
    stretch: 100,
    measure: measureGallery,
  },
]
