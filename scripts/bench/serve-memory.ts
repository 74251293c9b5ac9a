/** The benchmark goal for the memory of `kubefold serve` while a client creates and deletes namespaces. */
import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Goal, Measured, OnProgress } from './goal.ts'

const CHURN = fileURLToPath(new URL('../../tests/bench/serve-churn.ts', import.meta.url))

/** The first hour fills the watch history and the caches, and the second one is measured. */
const OPTIONS = ['--minutes=120', '--every=60', '--rate=10']

interface Sample {
  readonly minute: number
  readonly namespaces: number
  readonly heapMb: number
  readonly externalMb: number
  readonly residentMb: number
}

const retainedMb = ({ heapMb, externalMb }: Sample): number => heapMb + externalMb

async function measureGrowth(onProgress: OnProgress): Promise<Measured> {
  const speed = process.env.CHURN_SPEED ?? '100'
  onProgress(`two simulated hours at ${speed} times real speed`)
  const { stdout } = await promisify(execFile)(process.execPath, ['--expose-gc', CHURN, ...OPTIONS, `--speed=${speed}`])
  const samples = stdout.split('\n').flatMap((line): Sample[] => (line.startsWith('{') ? [JSON.parse(line)] : []))
  const early = samples.at(-2)!
  const late = samples.at(-1)!
  const describe = (sample: Sample): string =>
    `${retainedMb(sample).toFixed(1)} MB (${Math.round(sample.residentMb)} MB resident) after ${sample.namespaces} namespaces`
  return { value: retainedMb(late) / retainedMb(early), details: `${describe(early)}, ${describe(late)}` }
}

/** The environment variable CHURN_SPEED sets the simulated seconds per real second. */
export const SERVE_MEMORY_GOAL: Goal = {
  name: 'serve-memory',
  title: 'memory of serve after two hours of namespace churn against one',
  unit: 'x',
  must: 1.1,
  stretch: 1.03,
  better: 'lower',
  measure: (_sizes, onProgress) => measureGrowth(onProgress),
}
