/**
 * Replays Pod lifecycles recorded from real kubelets, comparing the sequence of Pod statuses, the Events and the
 * container logs.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  eventsDiffer,
  hasJitteredDelays,
  lifecycleDifference,
  normalizeOutput,
  normalizeText,
  Symbols,
} from './node/compare.ts'
import { runScenario } from './node/play.ts'
import { expandVersions, type Run, type Scenario } from './node/recording.ts'
import type { Replay, ReplayedItem } from './replay.ts'

/** Upstream builds the environment from a map, so the output order of `env` varies between runs. */
const hasUnorderedLogs = (scenario: Scenario, container: string): boolean =>
  JSON.stringify(scenario.scenario).includes(`"name":"${container}","image":"busybox:1.36","command":["env"]`)

const sortLines = (text: string): string => text.split('\n').sort().join('\n')

/** The options in resolv.conf also come from a map. */
const optionsSorted = (text: string): string =>
  text.replace(/^options (.*)$/gm, (_line, options: string) => `options ${options.split(' ').sort().join(' ')}`)

function logsDiffer(
  scenario: Scenario,
  run: Run,
  actual: Readonly<Record<string, string>>,
  symbols: Symbols,
): string | undefined {
  const expected = run.logs ?? {}
  for (const key of new Set([...Object.keys(expected), ...Object.keys(actual)])) {
    const normalize = (text: string) =>
      normalizeOutput(optionsSorted(hasUnorderedLogs(scenario, key.split(' ')[1]!) ? sortLines(text) : text))
    const a = normalize(actual[key] ?? '')
    const b = normalize(expected[key] ?? '')
    if (!symbols.agree(a, b) || a.replace(/<\w+-\d+>/g, '') !== b.replace(/<\w+-\d+>/g, ''))
      return `log ${key}: ${JSON.stringify(a)} should be ${JSON.stringify(b)}`
  }
  return undefined
}

/** Scenarios with jittered delays are tried with several seeds. */
const SEEDS = [7, 8, 9, 10]

function runDiffers(scenario: Scenario, run: Run): string | undefined {
  const isJittered = Object.values(run.pods).some((versions) => hasJitteredDelays(expandVersions(versions)))
  let first: string | undefined
  for (const seed of isJittered ? SEEDS : SEEDS.slice(0, 1)) {
    const difference = differenceWithSeed(scenario, run, seed)
    if (difference === undefined) return undefined
    first ??= difference
  }
  return first
}

function differenceWithSeed(scenario: Scenario, run: Run, seed: number): string | undefined {
  const result = runScenario(scenario, run, seed)
  if (result.undriven) return `unsupported step: ${result.undriven}`
  const symbols = new Symbols()
  for (const [name, versions] of Object.entries(run.pods)) {
    const difference = lifecycleDifference(result.pods.get(name) ?? [], expandVersions(versions), symbols)
    if (difference) return `${name} ${difference}`
  }
  const events = eventsDiffer(
    result.events,
    run.events,
    scenario.runs.map((other) => other.events),
  )
  return events ?? result.stepDifference ?? logsDiffer(scenario, run, result.logs, new Symbols())
}

/** A scenario passes if it fully matches any one of its recorded runs, each replayed from its own initial state. */
function replayScenario(scenario: Scenario): ReplayedItem {
  const differences: string[] = []
  for (const run of scenario.runs) {
    const difference = runDiffers(scenario, run)
    if (difference === undefined) return { id: scenario.id, area: 'lifecycle', agrees: true }
    differences.push(difference)
  }
  return { id: scenario.id, area: 'lifecycle', agrees: false, difference: normalizeText(differences.join(' | ')) }
}

export const replayNode: Replay = function* (directory) {
  const folder = join(directory, 'lifecycle')
  for (const name of readdirSync(folder).sort())
    if (name.endsWith('.json')) yield replayScenario(JSON.parse(readFileSync(join(folder, name), 'utf8')) as Scenario)
}
