/** The benchmark goals of `kubefold risks`, on the Tea Shop and on copies of a shop that has the shape of Online Boutique. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { PREVIEW_HEADING } from '../../cli/risks/preview.ts'
import { type Command, compare, installedCommand, manifestFile, timedRun } from './check.ts'
import type { Goal, Measured, OnProgress, Settings } from './goal.ts'

const kubefold = (command: 'check' | 'risks', copies: number): Command => ({
  name: `${command} on ${copies * 12} workloads`,
  argv: [process.execPath, installedCommand(), command, manifestFile(copies), '--jobs', '1'],
})

const TEA_SHOP = join(import.meta.dirname, '../../docs/examples/tea-shop')

interface SearchCost {
  readonly seconds: number
  readonly experiments: number
}

/** The time is that of the whole command, with its deployments and its trials of fixes. */
function teaShopCost(clone?: string): SearchCost {
  const argv = [process.execPath, installedCommand(clone), 'risks', 'deploy', '--jobs=1', '--json']
  const { seconds, status, stdout, stderr } = timedRun(argv, TEA_SHOP, {})
  if (status !== 0) throw new Error(`risks exited with ${status}: ${stderr}`)
  return { seconds, experiments: (JSON.parse(stdout) as { experiments: readonly unknown[] }).experiments.length }
}

async function experimentCost({ before, rounds }: Settings, onProgress: OnProgress): Promise<Measured> {
  if (!before) return { value: undefined, details: 'not measured: give --before DIR' }
  const pairs = Array.from({ length: rounds }, (_item, round) => {
    onProgress(`round ${round + 1} of ${rounds}`)
    return { now: teaShopCost(), earlier: teaShopCost(before) }
  })
  const best = (side: 'now' | 'earlier'): SearchCost =>
    pairs.map((pair) => pair[side]).sort((one, other) => one.seconds - other.seconds)[0]!
  const perExperiment = ({ seconds, experiments }: SearchCost): number => seconds / experiments
  const textOf = ({ seconds, experiments }: SearchCost): string =>
    `${experiments} experiments in ${seconds.toFixed(2)} s`
  return {
    value: perExperiment(best('now')) / perExperiment(best('earlier')),
    details: `now ${textOf(best('now'))}, before ${textOf(best('earlier'))}`,
  }
}

/** Lets the command take its standard error for a terminal, so that it shows the risks before it tries their fixes. */
const AS_TERMINAL = 'data:text/javascript,process.stderr.isTTY=true'

/** The real seconds until the ranked risks are shown, and until the command has ended. */
interface Waits {
  readonly risks: number
  readonly everything: number
}

/** A version without the preview shows the risks only in its report. */
async function waitsFor(input: string, clone?: string): Promise<Waits> {
  const argv = ['--import', AS_TERMINAL, installedCommand(clone), 'risks', input]
  const began = performance.now()
  const elapsed = (): number => (performance.now() - began) / 1000
  const child = spawn(process.execPath, argv, {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, TERM: 'xterm' },
  })
  let risks: number | undefined
  child.stderr.on('data', (text: Buffer) => {
    if (text.includes(PREVIEW_HEADING)) risks ??= elapsed()
  })
  const [status] = await once(child, 'close')
  if (status !== 0) throw new Error(`risks exited with ${status}`)
  return { risks: risks ?? elapsed(), everything: elapsed() }
}

const waitAgainstBefore =
  (wait: keyof Waits): Goal['measure'] =>
  async ({ before, rounds, repository = manifestFile(1) }, onProgress) => {
    if (!before) return { value: undefined, details: 'not measured: give --before DIR' }
    let now = Infinity
    let earlier = Infinity
    for (let round = 1; round <= rounds; round++) {
      onProgress(`round ${round} of ${rounds}`)
      now = Math.min(now, (await waitsFor(repository))[wait])
      earlier = Math.min(earlier, (await waitsFor(repository, before))[wait])
    }
    return { value: now / earlier, details: `now ${now.toFixed(1)} s, before ${earlier.toFixed(1)} s of real time` }
  }

const ratio = { unit: 'x', better: 'lower' } as const

export const RISK_GOALS: readonly Goal[] = [
  {
    ...ratio,
    name: 'risks',
    title: 'risks against a plain check',
    must: 30,
    stretch: 15,
    measure: async ({ rounds }, onProgress) => compare(kubefold('risks', 1), kubefold('check', 1), rounds, onProgress),
  },
  {
    ...ratio,
    name: 'risks-growth',
    title: 'risks on ten times the workloads',
    must: 15,
    stretch: 10,
    measure: async ({ rounds }, onProgress) => compare(kubefold('risks', 10), kubefold('risks', 1), rounds, onProgress),
  },
  {
    ...ratio,
    name: 'risks-experiment',
    title: 'an experiment of risks on the Tea Shop against --before',
    must: 0.65,
    stretch: 0.5,
    measure: experimentCost,
  },
  {
    ...ratio,
    name: 'risks-shown',
    title: 'the real time until a terminal shows the risks, against --before',
    must: 0.5,
    stretch: 0.4,
    measure: waitAgainstBefore('risks'),
  },
  {
    ...ratio,
    name: 'risks-fixed',
    title: 'the real time of risks on all cores, against --before',
    must: 0.7,
    stretch: 0.5,
    measure: waitAgainstBefore('everything'),
  },
]
