/** The flags that spread a search over threads, time and machines. */
import { availableParallelism } from 'node:os'
import { parseDuration } from '../../engine/std/duration.ts'
import { shellWord } from '../../engine/std/shell-word.ts'
import type { Millis } from '../../engine/std/time.ts'
import { type Flag, type ParsedArgs, type Syntax, UsageError } from '../arguments/command.ts'

export const JOBS_FLAG: Flag = {
  value: 'N',
  example: '4',
  help: 'Use N threads. The result is the same with any number. By default, a long search uses all cores.',
}

export const SHARD_FLAG: Flag = {
  value: 'I/N',
  example: '1/4',
  help: 'Divide the work into N parts, called shards, and do only part I. The first part is 1. Save the output of each shard, and combine them with `kubefold merge`.',
}

export const JOB_FLAGS = {
  'emit-job': {
    help: 'Instead of searching, print a Kubernetes Indexed Job that runs this command with one Pod for each shard.',
  },
  shards: {
    value: 'N',
    example: '8',
    help: 'Give the Job of --emit-job N shards instead of 4. Without --emit-job, run the one of N shards that the variable JOB_COMPLETION_INDEX selects, as the Pods of that Job do.',
  },
  image: {
    value: 'IMAGE',
    example: 'registry.example/kubefold:1',
    help: 'Use this image in the Job of --emit-job. It must have kubefold on its PATH.',
  },
} satisfies Readonly<Record<string, Flag>>

export const MAX_JOBS = 256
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

function namedShard(args: ParsedArgs): Shard | undefined {
  const text = args.text('shard')
  if (text === undefined) return undefined
  const [, index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? []
  if (index >= 1 && index <= count && count <= MAX_SHARDS) return { index, count }
  throw new UsageError(
    `--shard must be I/N, such as 1/4, with I from 1 to N and N at most ${MAX_SHARDS}, not "${text}"`,
  )
}

export const shardCountOf = (args: ParsedArgs): number | undefined =>
  args.text('shards') === undefined ? undefined : args.number('shards', { min: 1, max: MAX_SHARDS })

/** From `--shard`, or from `--shards` and the variable that the Job controller sets in each Pod of an Indexed Job. */
export function shardOf(args: ParsedArgs): Shard | undefined {
  const count = shardCountOf(args)
  if (count === undefined) return namedShard(args)
  if (namedShard(args)) throw new UsageError('--shard and --shards both choose a shard. Use one of the two.')
  const index = process.env.JOB_COMPLETION_INDEX
  if (index === undefined)
    throw new UsageError(
      `--shards needs JOB_COMPLETION_INDEX, which an Indexed Job sets. Add --emit-job, or use --shard 1/${count}.`,
    )
  if (/^\d+$/.test(index) && Number(index) < count) return { index: Number(index) + 1, count }
  throw new UsageError(`JOB_COMPLETION_INDEX must be from 0 to ${count - 1} with --shards ${count}, not "${index}"`)
}

/** The flags that differ from their defaults, as arguments in the order of the flag table. */
export function flagWords({ flags }: Syntax, args: ParsedArgs, omitted: readonly string[] = []): readonly string[] {
  return Object.entries(flags).flatMap(([name, flag]) => {
    if (omitted.includes(name)) return []
    if (!flag.value) return args.isSet(name) ? [`--${name}`] : []
    const values = flag.isRepeatable ? args.list(name) : [args.text(name)]
    return values.filter((value) => value !== undefined && value !== flag.default).map((value) => `--${name}=${value}`)
  })
}

/** One of `flagWords`, with its value quoted for a shell. */
export const quotedFlag = (word: string): string => word.replace(/(?<==).*/s, shellWord)
