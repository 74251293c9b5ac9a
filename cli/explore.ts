/**
 * `kubefold explore`: searches for a run that violates a cluster property. Each run injects random faults and user actions, then repairs
 * the faults and waits for recovery. A counterexample is shrunk and printed so that it can be replayed.
 */
import { actionsFor, healAllFaults, sceneOf } from '../engine/check/properties/arbitraries.ts'
import { PROPERTIES } from '../engine/check/properties/cluster.ts'
import { coverageGaps, coverageOf } from '../engine/check/properties/coverage.ts'
import { descriptionOfProperty, type Property } from '../engine/check/properties/property.ts'
import { type SearchReport, search } from '../engine/check/properties/search.ts'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from './command.ts'
import { DEPLOYMENTS, initialHistory, sharedRun } from './explore/history.ts'
import { type Exploration, explorationJson, explorationText } from './explore/report.ts'
import { startProgress } from './progress.ts'
import { PAGE_FLAG, presetOf, seedOf, WORLD_FLAGS } from './world-flags.ts'

const MAX_RUNS = 10_000_000

/** The number of initial worlds, each with its own seed, that runs start from. */
const WORLDS = 4

/** The properties that `--only` selects. The `sometimes` properties measure coverage, and are always included. */
function propertiesFor(args: ParsedArgs): readonly Property[] {
  const only = args.text('only')?.toLowerCase()
  if (only === undefined) return PROPERTIES
  const selected = PROPERTIES.filter(
    (property) => !('sometimes' in property) && descriptionOfProperty(property).toLowerCase().includes(only),
  )
  if (selected.length > 0) return [...selected, ...PROPERTIES.filter((property) => 'sometimes' in property)]
  throw new UsageError(`--only: no property contains "${only}". Use --list to see the properties`)
}

function list(args: ParsedArgs): number {
  const rows = PROPERTIES.map((property) => ({
    kind: kindOf(property),
    sentence: descriptionOfProperty(property),
    because: property.because,
  }))
  if (args.isSet('json')) console.log(JSON.stringify(rows, null, 2))
  else for (const { kind, sentence, because } of rows) console.log(`${kind}: ${sentence}\n    because ${because}`)
  return EXIT.ok
}

const kindOf = (property: Property): string =>
  'always' in property
    ? 'always'
    : 'eachStep' in property
      ? 'each step'
      : 'eventually' in property
        ? 'eventually'
        : 'sometimes'

function runSearch(args: ParsedArgs, properties: readonly Property[]): SearchReport {
  const [preset, runs] = [presetOf(args), args.number('runs', { min: 1, max: MAX_RUNS })]
  const begin = (seed: number) => initialHistory(preset, seed).world
  const scene = sceneOf(begin(0), DEPLOYMENTS)
  const progress = startProgress()
  const report = search({
    begin,
    properties,
    actions: actionsFor(scene),
    recovery: healAllFaults(scene),
    worlds: WORLDS,
    runs,
    seed: seedOf(args),
    onRun: (done) =>
      progress.update(() =>
        done <= runs ? `${done} of ${runs} runs…` : `shrinking the counterexample: ${done} runs…`,
      ),
  })
  progress.end()
  return report
}

async function run(args: ParsedArgs): Promise<number> {
  if (args.isSet('list')) return list(args)
  const properties = propertiesFor(args)
  const startedAt = performance.now()
  const report = runSearch(args, properties)
  const exploration: Exploration = {
    report,
    coverage: coverageOf(properties, report.seen, initialHistory(presetOf(args), 0).world),
    seconds: (performance.now() - startedAt) / 1000,
    preset: presetOf(args),
    seed: seedOf(args),
    runs: args.number('runs', { min: 1, max: MAX_RUNS }),
    only: args.text('only'),
    page: args.text('page')!,
    shared: report.found && sharedRun(presetOf(args), report.found),
  }
  console.log(
    args.isSet('json')
      ? JSON.stringify(await explorationJson(exploration), null, 2)
      : await explorationText(exploration),
  )
  const lacksCoverage = args.isSet('require-coverage') && coverageGaps(exploration.coverage).length > 0
  return report.found || lacksCoverage ? EXIT.failed : EXIT.ok
}

export const explore: Subcommand = {
  name: 'explore',
  usage: '[flags]',
  summary:
    'Injects random faults into a simulated cluster, searches for a violated property, and shrinks the counterexample.',
  details: `Exit codes:
  0  no violation was found
  1  a violation was found, or --require-coverage is not met
  2  the command line is invalid
  3  internal error`,
  flags: {
    runs: { value: 'N', default: '300', help: 'The number of runs. The search stops at the first violation.' },
    only: { value: 'TEXT', help: 'Check only the properties whose description contains this text.' },
    'require-coverage': {
      help: 'Fail if a property had nothing to judge in any run, or a type of fault never had an effect.',
    },
    list: { help: 'List the properties and exit.' },
    page: PAGE_FLAG,
    json: { help: 'Print the result as JSON.' },
    preset: WORLD_FLAGS.preset,
    seed: { ...WORLD_FLAGS.seed, help: 'The random seed. The same seed gives the same runs.' },
  },
  run,
}
