/** The flags that spread a search over threads, time and machines. */
import { availableParallelism } from 'node:os'
import { parseDuration } from '../../engine/std/duration.ts'
import type { Millis } from '../../engine/std/time.ts'
import { type Flag, type ParsedArgs, type Syntax, UsageError } from '../command.ts'

export const JOBS_FLAG: Flag = {
  value: 'N',
  help: 'The number of threads. It does not change the result. By default, a long search uses all cores.',
}

export const SHARD_FLAG: Flag = {
  value: 'I/N',
  help: 'Do only part I of N (from 1), and print a result for `kubefold merge`.',
}

const MAX_JOBS = 256
export const MAX_SHARDS = 10_000

export interface Jobs {
  readonly count: number
  /** The user chose the number, so threads start at once. Otherwise they start when enough work remains. */
  readonly isExplicit: boolean
}

export const ONE_JOB: Jobs = { count: 1, isExplicit: true }

export const jobsOf = (args: ParsedArgs): Jobs =>
  args.text('jobs') === undefined
    ? { count: availableParallelism(), isExplicit: false }
    : { count: args.number('jobs', { min: 1, max: MAX_JOBS }), isExplicit: true }

export function timeOf(args: ParsedArgs): Millis | undefined {
  const text = args.text('time')
  if (text === undefined) return undefined
  const time = parseDuration(text)
  if (typeof time === 'number' && time > 0) return time
  throw new UsageError(`--time must be a duration such as 30s, 10m or 1h, not "${text}"`)
}

export interface Shard {
  /** From 1. */
  readonly index: number
  readonly count: number
}

export function shardOf(args: ParsedArgs): Shard | undefined {
  const text = args.text('shard')
  if (text === undefined) return undefined
  const [, index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? []
  if (index >= 1 && index <= count && count <= MAX_SHARDS) return { index, count }
  throw new UsageError(
    `--shard must be I/N, such as 1/4, with I from 1 to N and N at most ${MAX_SHARDS}, not "${text}"`,
  )
}

/** The flags that differ from their defaults, as arguments in the order of `--help`. */
export function flagWords({ flags }: Syntax, args: ParsedArgs, omitted: readonly string[] = []): readonly string[] {
  return Object.entries(flags).flatMap(([name, flag]) => {
    if (omitted.includes(name)) return []
    if (!flag.value) return args.isSet(name) ? [`--${name}`] : []
    const values = flag.isRepeatable ? args.list(name) : [args.text(name)]
    return values.filter((value) => value !== undefined && value !== flag.default).map((value) => `--${name}=${value}`)
  })
}
