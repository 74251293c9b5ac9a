/** `node scripts/differential/main.ts`: compares kubefold with a real cluster on generated histories. */
import { basename, join } from 'node:path'
import { parseArgs } from 'node:util'
import pLimit from 'p-limit'
import '../../engine/parts/index.ts'
import { KUBERNETES_VERSION } from '../../engine/std/kubernetes-version.ts'
import { connect } from './clusters/connection.ts'
import { serverVersion, withServerVersion } from './clusters/version.ts'
import { confirmDifferences, isDifferent, type PerformReal } from './confirm.ts'
import { RECORDING_EXTENSION, readRecording, recordingPaths, writeRecording } from './recording.ts'
import { describeTrial, summarize } from './report.ts'
import { shrinkDifferences } from './shrink.ts'
import type { Recording, Suite, Trial } from './suite.ts'
import { SUITES, suiteNamed } from './suites.ts'

const HELP = `usage: node scripts/differential/main.ts --kubeconfig FILE --seed N   generate histories, and compare them
       node scripts/differential/main.ts --kubeconfig FILE PATH...    confirm and shrink the differences of recordings
       node scripts/differential/main.ts PATH...                      replay recordings, without a cluster

The cluster must be on loopback, and empty. The exit code is 1 if a history differs. See scripts/differential/README.md.

  --suite NAME    what --seed generates: ${SUITES.map(({ name }) => name).join(', ')} (default: the first)
  --count N       the number of histories (default 50)
  --parallel N    the number of real runs at a time (default ${SUITES.map(({ name, parallel }) => `${parallel.default} for ${name}`).join(', ')})
  --runs N        the most real runs that a differing history gets (default: as many as the suite allows)
  --out DIR       where the recordings go (default dist/differential); shrunk ones go to DIR/shrunk
  --record-again  replace the real runs of the recordings, as after a move to another version of Kubernetes
  --no-shrink     do not shrink the differences
  --fakelet FILE  the fake kubelet of control-plane (default ../shared/oracle/fakelet.py)
  --verbose       also print the histories that agree`

const OPTIONS = {
  kubeconfig: { type: 'string' },
  suite: { type: 'string' },
  runs: { type: 'string' },
  seed: { type: 'string' },
  count: { type: 'string', default: '50' },
  parallel: { type: 'string' },
  out: { type: 'string', default: 'dist/differential' },
  fakelet: { type: 'string', default: '../shared/oracle/fakelet.py' },
  'record-again': { type: 'boolean' },
  'no-shrink': { type: 'boolean' },
  verbose: { type: 'boolean' },
  help: { type: 'boolean' },
} as const

type Flags = ReturnType<typeof parseArgs<{ options: typeof OPTIONS }>>['values']

/** Each has the name of its file. */
type NamedRecordings = readonly (readonly [name: string, Recording])[]

function integerFlag(name: string, text: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text)
  throw new Error(`--${name} is "${text}". Use a whole number from ${min} to ${max}.`)
}

function readRecordings(paths: readonly string[]): readonly [Suite, NamedRecordings] {
  const found = paths.flatMap(recordingPaths).map((path) => [basename(path), readRecording(path)] as const)
  if (found.length === 0)
    throw new Error(`there is nothing to compare. Pass --seed, or the path of a recording.\n\n${HELP}`)
  const suite = suiteNamed(found[0]![1].suite)
  const other = found.find(([, recording]) => suiteNamed(recording.suite) !== suite)
  if (other)
    throw new Error(`${other[0]} is not of the suite ${suite.name}. Pass the recordings of one suite at a time.`)
  return [suite, found]
}

/** A recording that has yet to run. Before it does, `withServerVersion` replaces its version with that of the real cluster. */
const withoutRuns = (history: unknown): Recording => ({ history, runs: [], kubernetesVersion: KUBERNETES_VERSION })

function selectRecordings(flags: Flags, paths: readonly string[]): readonly [Suite, NamedRecordings] {
  const { seed, count, kubeconfig } = flags
  if (flags['record-again'] && !kubeconfig) throw new Error('--record-again needs --kubeconfig.')
  if (seed === undefined) {
    const [suite, recordings] = readRecordings(paths)
    const histories = recordings.map(([name, { history }]) => [name, withoutRuns(history)] as const)
    return [suite, flags['record-again'] ? histories : recordings]
  }
  if (!kubeconfig || paths.length > 0) throw new Error('--seed needs --kubeconfig, and takes no recordings.')
  const suite = suiteNamed(flags.suite)
  const histories = suite.generate(integerFlag('seed', seed, 0, 2 ** 31 - 1), integerFlag('count', count, 1, 2000))
  return [
    suite,
    histories.map((history, index) => [`seed-${seed}-${index + 1}${RECORDING_EXTENSION}`, withoutRuns(history)]),
  ]
}

function withRunLimit(suite: Suite, runs: string | undefined): Suite {
  if (runs === undefined) return suite
  const limit = integerFlag('runs', runs, 1, 20)
  return { ...suite, rounds: [...suite.rounds.filter((count) => count < limit), limit] }
}

async function compareWithCluster(
  suite: Suite,
  recordings: NamedRecordings,
  perform: PerformReal,
  flags: Flags,
): Promise<readonly Trial[]> {
  const save = (folder: string, index: number, { recording }: Trial): void =>
    writeRecording(join(folder, recordings[index]![0]), { ...recording, suite: suite.name })
  const saved = new WeakSet<Trial>()
  const trials = await confirmDifferences(
    suite,
    recordings.map(([, recording]) => recording),
    perform,
    (results, runCount) => {
      for (const [index, trial] of results.entries()) {
        if (!saved.has(trial)) save(flags.out, index, trial)
        saved.add(trial)
      }
      console.error(`With up to ${runCount} real runs each, ${summarize(suite, results)}`)
    },
  )
  if (flags['no-shrink']) return trials
  const shrunk = [...(await shrinkDifferences(suite, trials.filter(isDifferent), perform))]
  return trials.map((trial, index) => {
    if (!isDifferent(trial)) return trial
    const smaller = shrunk.shift()!
    save(join(flags.out, 'shrunk'), index, smaller)
    return smaller
  })
}

async function compare(suite: Suite, recordings: NamedRecordings, flags: Flags): Promise<readonly Trial[]> {
  if (!flags.kubeconfig)
    return pLimit(1).map(recordings, async ([, recording]) => ({ recording, verdict: await suite.judge(recording) }))
  const parallel = integerFlag('parallel', flags.parallel ?? String(suite.parallel.default), 1, suite.parallel.max)
  const { kubeconfig, fakelet } = flags
  const connection = connect(kubeconfig)
  const version = await serverVersion(connection)
  const versioned = recordings.map(([name, recording]) => [name, withServerVersion(name, recording, version)] as const)
  const cluster = await suite.open({ connection, kubeconfig, parallel, fakelet })
  const limit = pLimit(parallel)
  const perform: PerformReal = (history) => limit(() => cluster.perform(history))
  const comparison = compareWithCluster(withRunLimit(suite, flags.runs), versioned, perform, flags)
  const trials = await Promise.race([comparison, cluster.failure ?? comparison])
  await cluster.close?.()
  return trials
}

async function main(): Promise<number> {
  const { values: flags, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true })
  if (flags.help) {
    console.log(HELP)
    return 0
  }
  const [suite, recordings] = selectRecordings(flags, positionals)
  const trials = await compare(suite, recordings, flags)
  for (const [index, trial] of trials.entries())
    if (flags.verbose || isDifferent(trial)) console.log(`${describeTrial(suite, recordings[index]![0], trial)}\n`)
  console.log(summarize(suite, trials))
  return trials.some(isDifferent) ? 1 : 0
}

const exitCode = await main().catch((error: Error) => {
  console.error(`differential: ${error.message}`)
  return 2
})
// The watches are still open.
process.stdout.write('', () => process.exit(exitCode))
