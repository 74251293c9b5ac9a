/**
 * `kubefold explore`: the search for a run in which a property of the cluster does not hold. Things break and people change their mind;
 * then all is mended, and the cluster must recover. What is found is made small and printed so that it can be played again.
 */
import { calmIn, deedsIn, sceneOf } from '../engine/check/arbitraries.ts'
import { PROPERTIES } from '../engine/check/cluster-properties.ts'
import { type Property, sentenceOf } from '../engine/check/property.ts'
import { type SearchReport, search } from '../engine/check/search.ts'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from './command.ts'
import { beginning, DEPLOYMENTS, sharedRun } from './explore/beginning.ts'
import { type Exploration, explorationJson, explorationText } from './explore/report.ts'
import { startProgress } from './progress.ts'
import { PAGE_FLAG, presetOf, seedOf, WORLD_FLAGS } from './world-flags.ts'

const MOST_RUNS = 10_000_000

/** So many worlds, by their seed, are runs begun in. */
const WORLDS = 4

/** The properties that are meant; what has only to be seen sometimes is always looked out for. */
function propertiesFor(args: ParsedArgs): readonly Property[] {
  const only = args.text('only')?.toLowerCase()
  if (only === undefined) return PROPERTIES
  const meant = PROPERTIES.filter(
    (property) => !('sometimes' in property) && sentenceOf(property).toLowerCase().includes(only),
  )
  if (meant.length > 0) return [...meant, ...PROPERTIES.filter((property) => 'sometimes' in property)]
  throw new UsageError(`no property's sentence contains "${only}"; --list prints them all`)
}

function list(args: ParsedArgs): number {
  const rows = PROPERTIES.map((property) => ({
    kind: kindOf(property),
    sentence: sentenceOf(property),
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
  const [preset, runs] = [presetOf(args), args.number('runs', { min: 1, max: MOST_RUNS })]
  const begin = (seed: number) => beginning(preset, seed).world
  const scene = sceneOf(begin(0), DEPLOYMENTS)
  const progress = startProgress()
  const report = search({
    begin,
    properties,
    deeds: deedsIn(scene),
    calm: calmIn(scene),
    worlds: WORLDS,
    runs,
    seed: seedOf(args),
    onRun: (done) =>
      progress.update(() =>
        done <= runs ? `${done} of ${runs} runs…` : `a violation is being made smaller: ${done} runs…`,
      ),
  })
  progress.end()
  return report
}

async function run(args: ParsedArgs): Promise<number> {
  if (args.isSet('list')) return list(args)
  const properties = propertiesFor(args)
  const begun = performance.now()
  const report = runSearch(args, properties)
  const exploration: Exploration = {
    report,
    properties,
    seconds: (performance.now() - begun) / 1000,
    preset: presetOf(args),
    seed: seedOf(args),
    runs: args.number('runs', { min: 1, max: MOST_RUNS }),
    only: args.text('only'),
    page: args.text('page')!,
    shared: report.found && sharedRun(presetOf(args), report.found),
  }
  console.log(
    args.isSet('json')
      ? JSON.stringify(await explorationJson(exploration), null, 2)
      : await explorationText(exploration),
  )
  return report.found ? EXIT.failed : EXIT.ok
}

export const explore: Subcommand = {
  name: 'explore',
  usage: '[flags]',
  summary: 'Searches for a run in which a property of the cluster does not hold, and makes what it finds small.',
  details: 'Exit codes: 0 nothing was found; 1 a violation was found; 2 the command line is wrong; 3 kubefold failed.',
  flags: {
    runs: { value: 'N', default: '300', help: 'How many runs, unless something is found before.' },
    only: { value: 'SENTENCE', help: 'Look only at properties whose sentence contains this.' },
    list: { help: 'Print the properties and do nothing.' },
    page: PAGE_FLAG,
    json: { help: 'Print one JSON object.' },
    preset: WORLD_FLAGS.preset,
    seed: { ...WORLD_FLAGS.seed, help: 'The same seed searches the same runs.' },
  },
  run,
}
