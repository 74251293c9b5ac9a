/** The flags of `kubefold explore`, and how their values are read. */
import { type Flag, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { PAGE_FLAG, WORLD_FLAGS } from '../arguments/world-flags.ts'
import { readTextFile } from '../disk/text-file.ts'
import { flagWords, JOB_FLAGS, JOBS_FLAG, SHARD_FLAG } from '../parallel/flags.ts'

const DEFAULT_RUNS = 300
const MAX_RUNS = 10_000_000

export const EXPLORE_FLAGS: Readonly<Record<string, Flag>> = {
  runs: {
    value: 'N',
    example: '2000',
    help: `Do N runs with random faults. The search stops at the first violation. Without a FILE, the default is ${DEFAULT_RUNS} runs, or with --time as many as fit.`,
  },
  'first-run': {
    value: 'N',
    default: '0',
    example: '2000',
    help: 'Start with the run that has this number. A run depends only on the seed and its number, so you can continue or repeat a search.',
  },
  time: { value: 'TIME', example: '10m', help: 'Start no further run after this long, in real time.' },
  jobs: JOBS_FLAG,
  shard: SHARD_FLAG,
  ...JOB_FLAGS,
  only: {
    value: 'TEXT',
    example: 'Service',
    help: 'Check only the properties whose description contains this text. --list prints the descriptions.',
  },
  'require-coverage': {
    help: 'Fail if the search left something untested. That is the case if a property had nothing to judge in any run, or if a type of fault never had an effect.',
  },
  replay: {
    value: 'PLAN',
    completion: 'file',
    example: 'failure.json',
    help: 'Repeat one failure, to debug it or test a fix. PLAN is the JSON that the report of the failure shows, or a file that holds it. This flag needs a FILE.',
  },
  'no-faults': { help: 'Do only the runs without faults. Use it to test the setup of an Exploration.' },
  loopback: {
    help: "Cut off an Exploration's program from the network. The program can then reach only loopback addresses. This needs Linux.",
  },
  logs: {
    value: 'DIR',
    completion: 'file',
    example: 'logs',
    help: 'Keep the log of every run of an Exploration in this folder. By default, only the logs of failures are kept.',
  },
  report: {
    value: 'FILES',
    isRepeatable: true,
    isList: true,
    completion: 'file',
    example: 'explore.xml',
    help: 'Also write the report of an Exploration to these files. The extension selects the format: .xml (JUnit) or .json. Separate the files with commas.',
  },
  list: { help: 'List the properties that the search checks, and exit.' },
  page: PAGE_FLAG,
  json: { help: 'Print the result as JSON instead of text.' },
  preset: WORLD_FLAGS.preset,
  seed: { ...WORLD_FLAGS.seed, help: 'Use this seed to generate the runs. The same seed gives the same runs.' },
}

/** The flags that only an Exploration accepts. */
export const EXPLORATION_FLAGS: readonly string[] = ['no-faults', 'loopback', 'logs', 'report']

export function requireSupportedFlags({ given }: ParsedArgs, supported: readonly string[], subject: string): void {
  const flag = given.find((name) => !supported.includes(name))
  if (flag)
    throw new UsageError(`--${flag} cannot be used with ${subject}. These flags can: --${supported.join(', --')}`)
}

/** The value of `--replay` is JSON, or a file that holds it. */
export const replayText = (value: string, subject: string): string =>
  value.trimStart().startsWith('{') ? value : readTextFile(value, subject)

/**
 * Whether FILE is an Exploration: a YAML or JSON document that names a real program to test. Any other FILE is a
 * module.
 */
export const isExploration = (file: string | undefined): boolean => /\.(ya?ml|json)$/i.test(file ?? '')

/** Consecutive runs. */
export interface RunRange {
  readonly first: number
  readonly runs: number
}

export function rangeOf(args: ParsedArgs): RunRange {
  const fallback = args.text('time') === undefined ? DEFAULT_RUNS : MAX_RUNS
  return {
    first: args.number('first-run', { min: 0, max: 100 * MAX_RUNS }),
    runs: args.text('runs') === undefined ? fallback : args.number('runs', { min: 1, max: MAX_RUNS }),
  }
}

/**
 * The command line that a shard, a worker thread or a Pod of `--emit-job` needs to repeat this search. It leaves out
 * the flags that divide the work or direct the output. `--report` needs no entry, because it is rejected together with
 * shards.
 */
export function searchArguments(args: ParsedArgs): readonly string[] {
  // `flagWords` drops a flag that has its default value. A module may have another default seed, so a `--seed` that the
  // user gave is taken out of that list and always written.
  const overridesSeedOfFile = args.positionals.length > 0 && args.given.includes('seed')
  const omitted = [
    'jobs',
    'shard',
    'shards',
    'emit-job',
    'image',
    'json',
    'logs',
    ...(overridesSeedOfFile ? ['seed'] : []),
  ]
  return [
    ...args.positionals,
    ...flagWords({ flags: EXPLORE_FLAGS }, args, omitted),
    ...(overridesSeedOfFile ? [`--seed=${args.text('seed')}`] : []),
  ]
}
