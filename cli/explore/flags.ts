/** The flags of `kubefold explore`, and how their values are read. */
import { type Flag, type ParsedArgs, UsageError } from '../command.ts'
import { flagWords, JOBS_FLAG, MAX_SHARDS, SHARD_FLAG, type Shard, shardOf } from '../parallel/flags.ts'
import { PAGE_FLAG, WORLD_FLAGS } from '../world-flags.ts'

const DEFAULT_RUNS = 300
const MAX_RUNS = 10_000_000

export const EXPLORE_FLAGS: Readonly<Record<string, Flag>> = {
  runs: {
    value: 'N',
    help: `The number of runs: ${DEFAULT_RUNS}, or with --time as many as fit. The search stops at the first violation.`,
  },
  'first-run': {
    value: 'N',
    default: '0',
    help: 'The number of the first run. A run depends only on the seed and its number.',
  },
  time: { value: 'TIME', help: 'A budget of real time, such as 10m. No run starts after it.' },
  jobs: JOBS_FLAG,
  shard: SHARD_FLAG,
  'emit-job': { help: 'Print a Kubernetes Indexed Job that runs this search in shards, and exit.' },
  shards: {
    value: 'N',
    help: 'The number of shards of the Job (default 4). Without --emit-job, run the one that JOB_COMPLETION_INDEX names.',
  },
  image: { value: 'IMAGE', help: 'The image of the Job. It must have kubefold on its PATH.' },
  only: { value: 'TEXT', help: 'Check only the properties whose description contains this text.' },
  'require-coverage': {
    help: 'Fail if a property had nothing to judge in any run, or a type of fault never had an effect.',
  },
  replay: { value: 'PLAN', completion: 'file', help: 'With FILE, run only this plan of a failure: JSON, or a file.' },
  list: { help: 'List the properties and exit.' },
  page: PAGE_FLAG,
  json: { help: 'Print the result as JSON.' },
  preset: WORLD_FLAGS.preset,
  seed: { ...WORLD_FLAGS.seed, help: 'The random seed. The same seed gives the same runs.' },
}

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

/** The arguments that determine the search and its verdict, but not who does it. A module has a default seed of its own. */
export function searchWords(args: ParsedArgs): readonly string[] {
  const hasOwnSeed = args.positionals.length > 0 && args.given.includes('seed')
  const omitted = ['jobs', 'shard', 'shards', 'emit-job', 'image', 'json', ...(hasOwnSeed ? ['seed'] : [])]
  return [
    ...args.positionals,
    ...flagWords({ flags: EXPLORE_FLAGS }, args, omitted),
    ...(hasOwnSeed ? [`--seed=${args.text('seed')}`] : []),
  ]
}

export const shardCountOf = (args: ParsedArgs): number | undefined =>
  args.text('shards') === undefined ? undefined : args.number('shards', { min: 1, max: MAX_SHARDS })

/** From `--shard`, or from `--shards` and the variable that the Job controller sets in each Pod of an Indexed Job. */
export function exploreShardOf(args: ParsedArgs): Shard | undefined {
  const count = shardCountOf(args)
  if (count === undefined) return shardOf(args)
  if (shardOf(args)) throw new UsageError('--shard and --shards both choose a shard. Use one of the two.')
  const index = process.env.JOB_COMPLETION_INDEX
  if (index === undefined)
    throw new UsageError(
      `--shards needs JOB_COMPLETION_INDEX, which an Indexed Job sets. Add --emit-job, or use --shard 1/${count}.`,
    )
  if (/^\d+$/.test(index) && Number(index) < count) return { index: Number(index) + 1, count }
  throw new UsageError(`JOB_COMPLETION_INDEX must be from 0 to ${count - 1} with --shards ${count}, not "${index}"`)
}
