/**
 * Writes, finds and validates the result of a shard: one line of JSON, which may be among the other lines of a log. docs/compatibility.md
 * lists the format version.
 *
 * For a version before 6, the merge tries the candidates of `--search-values` again, on one thread. For one before 10,
 * it repeats the runs of a Check that have faults. For shards of `kubefold risks` from another release, it repeats all
 * experiments. It refuses the shards if this release would read different files or plan different runs for the same
 * search. The version is in the field `kubefoldShard`.
 */

import { isObject } from '../../engine/std/json-value.ts'
import { shellWord } from '../../engine/std/shell-word.ts'
import { parseStandardJson } from '../../engine/std/standard-json.ts'
import manifest from '../../package.json' with { type: 'json' }
import { UsageError } from '../arguments/command.ts'
import type { Shard } from '../parallel/flags.ts'
import { jsonText } from '../process/printable.ts'
import { withScenarioGaps } from './format-3.ts'
import { withRulesAndCauses } from './format-5.ts'
import { withDoubtsForFlags } from './format-13.ts'

export const SHARD_FORMAT = 22

/** Format 2 only adds optional fields, so format 1 is migrated in the same way. */
function toFormat3(file: Partial<ShardFile>): Partial<ShardFile> {
  if (file.kubefoldShard !== 1 && file.kubefoldShard !== 2) return file
  return { ...file, kubefoldShard: 3, result: file.command === 'check' ? withScenarioGaps(file.result) : file.result }
}

/** Format 4 only adds optional fields, whose absence means what format 3 meant. */
const toFormat4 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 3 ? { ...file, kubefoldShard: 4 } : file

function toFormat5(file: Partial<ShardFile>): Partial<ShardFile> {
  if (file.kubefoldShard !== 4) return file
  return { ...file, kubefoldShard: 5, result: file.command === 'check' ? withRulesAndCauses(file.result) : file.result }
}

/** Format 6 has other candidates for `--search-values`, and other digests of their failures. */
const toFormat6 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 5 ? { ...file, kubefoldShard: 6, hasOutdatedCandidates: true } : file

/** Format 7 adds optional fields to findings. Without `isAdvice`, the rule decides, as it did in format 6. */
const toFormat7 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 6 ? { ...file, kubefoldShard: 7 } : file

/** Format 8 adds `cause`, `harm` and `logFile` to the failures of an Exploration. Without a cause, they are grouped by symptom. */
const toFormat8 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 7 ? { ...file, kubefoldShard: 8 } : file

/** Format 9 marks the points and failures of an Exploration's shared runs. Format 8 has at most a note about them, which is kept. */
const toFormat9 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 8 ? { ...file, kubefoldShard: 9 } : file

/**
 * Format 10 adds what an application showed behind a missing object, and whether a run's fault hit its target. An application without
 * the first counts as not checked, and a run without the second is made again.
 */
const toFormat10 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 9 ? { ...file, kubefoldShard: 10 } : file

/** Format 11 adds what the traffic of a Check saw in each run. No Check of format 10 has traffic. */
const toFormat11 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 10 ? { ...file, kubefoldShard: 11 } : file

/**
 * Format 12 adds the items of exhaustive searches and of searches for a limit, which no Check of format 11 asks for, and optional
 * fields: the faults and notices of a run, and the coverage of a scenario.
 */
const toFormat12 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 11 ? { ...file, kubefoldShard: 12 } : file

function toFormat13(file: Partial<ShardFile>): Partial<ShardFile> {
  if (file.kubefoldShard !== 12) return file
  return {
    ...file,
    kubefoldShard: 13,
    result: file.command === 'check' ? withDoubtsForFlags(file.result) : file.result,
  }
}

/** Format 14 only adds causes, assumptions and the mark of a fix that was tried. No fix in an earlier shard was. */
const toFormat14 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 13 ? { ...file, kubefoldShard: 14 } : file

/** Format 15 adds the command `risks`, and the number of cases that an item of an exhaustive search has skipped. */
const toFormat15 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 14 ? { ...file, kubefoldShard: 15 } : file

/**
 * Format 16 adds the values of a step with `forEach`, what verdicts saw, and the failures of steps with `mayFail`. A search repeats the earlier
 * runs whose plans or names now have other positions.
 */
const toFormat16 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 15 ? { ...file, kubefoldShard: 16 } : file

/** Format 17 adds `type` and `until` to the timeline of an experiment. An entry without them is told, but not marked on the time axis. */
const toFormat17 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 16 ? { ...file, kubefoldShard: 17 } : file

/** The migration to a format that cannot use the earlier results of `kubefold risks`, so that a merge runs its experiments again. */
const withOtherExperiments =
  (format: number) =>
  (file: Partial<ShardFile>): Partial<ShardFile> =>
    file.kubefoldShard === format - 1
      ? { ...file, kubefoldShard: format, ...(file.command === 'risks' && { hasOutdatedExperiments: true }) }
      : file

/** Format 18 has other experiments of `kubefold risks`, and a batch of them for each application and its base. */
const toFormat18 = withOtherExperiments(18)

/** Format 19 adds what the steps of an experiment did, which the trial of a fix needs, and why an invariant of `explore` cannot fail. */
const toFormat19 = withOtherExperiments(19)

/** Format 20 adds the root cause of a finding, and has other causes in the experiments of `kubefold risks`. */
const toFormat20 = withOtherExperiments(20)

/** Format 21 tells a workload that survived an experiment from one that it could not have harmed. */
const toFormat21 = withOtherExperiments(21)

/** Format 22 marks a finding that another value of a guess would remove. Without the mark, the Config's severity applies, as in format 21. */
const toFormat22 = (file: Partial<ShardFile>): Partial<ShardFile> =>
  file.kubefoldShard === 21 ? { ...file, kubefoldShard: 22 } : file

const MIGRATIONS = [
  toFormat3,
  toFormat4,
  toFormat5,
  toFormat6,
  toFormat7,
  toFormat8,
  toFormat9,
  toFormat10,
  toFormat11,
  toFormat12,
  toFormat13,
  toFormat14,
  toFormat15,
  toFormat16,
  toFormat17,
  toFormat18,
  toFormat19,
  toFormat20,
  toFormat21,
  toFormat22,
]

export const SHARD_START = '{"kubefoldShard":'

export interface ShardFile<Result = unknown> {
  readonly kubefoldShard: number
  /** The version of kubefold. All shards of a search must have the same, because another may simulate a run differently. */
  readonly kubefold: string
  readonly command: 'check' | 'risks' | 'explore'
  /** The arguments that determine the search. */
  readonly arguments: readonly string[]
  /** The SHA-256 of each file that was read, by path. */
  readonly inputs: Readonly<Record<string, string>>
  readonly shard: Shard
  readonly result: Result
  /** Set by a migration: the results of `--search-values` do not belong to the candidates of this version. */
  readonly hasOutdatedCandidates?: boolean
  /** Set by a migration: the merge must repeat the experiments of `kubefold risks`. */
  readonly hasOutdatedExperiments?: boolean
}

export const shardLine = <Result>(file: Omit<ShardFile<Result>, 'kubefoldShard' | 'kubefold'>): string =>
  jsonText({ kubefoldShard: SHARD_FORMAT, kubefold: manifest.version, ...file }, 0)

export interface FoundShard<Result = unknown> extends ShardFile<Result> {
  /** `FILE:LINE` */
  readonly source: string
}

function isComplete({ command, arguments: words, inputs, shard, result }: Partial<ShardFile>): boolean {
  const { index = 0, count = 0 } = shard ?? {}
  const hasPosition = Number.isInteger(index) && Number.isInteger(count) && index >= 1 && index <= count
  const hasArguments = Array.isArray(words) && words.every((word) => typeof word === 'string')
  return (
    ['check', 'risks', 'explore'].includes(command ?? '') &&
    hasPosition &&
    hasArguments &&
    [inputs, result].every(isObject)
  )
}

function parse(json: string): Partial<ShardFile> | undefined {
  try {
    return parseStandardJson(json) as Partial<ShardFile>
  } catch {
    return undefined
  }
}

export const damaged = (source: string): UsageError =>
  new UsageError(`${source}: the result of the shard is cut off or damaged. Fetch it again, or repeat the shard.`)

function readShard(parsed: Partial<ShardFile>, source: string): FoundShard {
  const file = MIGRATIONS.reduce((older, migrate) => migrate(older), parsed)
  if (file.kubefoldShard !== SHARD_FORMAT)
    throw new UsageError(
      `${source}: the shard has format ${file.kubefoldShard}, and this kubefold reads formats up to ${SHARD_FORMAT}. Merge it with kubefold ${file.kubefold}.`,
    )
  if (!isComplete(file)) throw damaged(source)
  return { ...(file as ShardFile), source }
}

/** A log that was cut off lacks its last newline, so `kubectl logs` continues that line with the log of the next Pod. */
const resultIn = (line: string): Partial<ShardFile> | undefined =>
  parse(line.slice(line.indexOf(SHARD_START))) ?? parse(line.slice(line.lastIndexOf(SHARD_START)))

const withoutDurations = ({ source: _source, ...file }: FoundShard): string =>
  JSON.stringify(file, (key, value: unknown) => (key === 'seconds' && typeof value === 'number' ? 0 : value))

/** A Job may run an index twice. Copies that differ in more than their durations are kept, and `completeSet` refuses them. */
const withoutRepetitions = (shards: readonly FoundShard[]): readonly FoundShard[] => [
  ...new Map(shards.map((shard) => [withoutDurations(shard), shard])).values(),
]

export interface ShardLog {
  readonly shards: readonly FoundShard[]
  /** The `FILE:LINE` of the first cut-off result, which a Pod leaves if it is killed while it prints. */
  readonly cutOff?: string | undefined
}

/** Ignores other lines, and what `kubectl logs --prefix --timestamps` puts before a line. Also reads one shard that was reformatted. */
export function shardsIn(text: string, name: string): ShardLog {
  const shards: FoundShard[] = []
  let cutOff: string | undefined
  for (const [index, line] of text.split('\n').entries()) {
    if (!line.includes(SHARD_START)) continue
    const file = resultIn(line)
    const source = `${name}:${index + 1}`
    if (file) shards.push(readShard(file, source))
    else cutOff ??= source
  }
  if (shards.length > 0) return { shards: withoutRepetitions(shards), cutOff }
  if (cutOff) throw damaged(cutOff)
  const whole = parse(text)
  return { shards: whole?.kubefoldShard === undefined ? [] : [readShard(whole, name)] }
}

const commandOf = ({ command, arguments: words }: ShardFile): string => ['kubefold', command, ...words].join(' ')

function difference(one: FoundShard, other: FoundShard): string | undefined {
  if (one.kubefold !== other.kubefold) return `they were written by kubefold ${one.kubefold} and ${other.kubefold}`
  if (commandOf(one) !== commandOf(other)) return `they ran \`${commandOf(one)}\` and \`${commandOf(other)}\``
  if (one.shard.count !== other.shard.count)
    return `they are parts of ${one.shard.count} and of ${other.shard.count} shards`
  const changed = Object.keys({ ...one.inputs, ...other.inputs }).find(
    (path) => one.inputs[path] !== other.inputs[path],
  )
  return changed && `they read different versions of ${changed}`
}

const MAX_LISTED = 10

function missingMessage(
  missing: readonly number[],
  { command, arguments: words, shard: { count } }: ShardFile,
): string {
  const listed = missing.slice(0, MAX_LISTED).map((index) => `${index}/${count}`)
  const more = missing.length > MAX_LISTED ? ` and ${missing.length - MAX_LISTED} more` : ''
  const subject = missing.length === 1 ? `shard ${listed[0]} is` : `shards ${listed.join(', ')}${more} are`
  const repetition = ['kubefold', command, '--shard', listed[0]!, ...words].map(shellWord).join(' ')
  return `${subject} missing. Name the result of every shard. In a Job, shard ${listed[0]} has the completion index ${missing[0]! - 1}. If its Pod or its log is gone, run it again and merge that output too: ${repetition}`
}

function givenTwice(earlier: FoundShard, later: FoundShard): UsageError {
  const fix =
    withoutDurations(earlier) === withoutDurations(later)
      ? 'Remove one of them.'
      : 'Their results differ. If only one has a violation, keep that one and remove the other.'
  const { index, count } = later.shard
  return new UsageError(`shard ${index}/${count} is given twice, in ${earlier.source} and ${later.source}. ${fix}`)
}

/** The shards in order. Throws unless they are exactly the parts of one search. A cut-off result matters only if a shard is missing. */
export function completeSet(logs: readonly ShardLog[]): readonly FoundShard[] {
  const shards = logs.flatMap((log) => log.shards)
  const first = shards[0]!
  const byIndex = new Map<number, FoundShard>()
  for (const one of shards) {
    const reason = difference(first, one)
    if (reason) throw new UsageError(`${first.source} and ${one.source} are not shards of the same search: ${reason}`)
    const earlier = byIndex.get(one.shard.index)
    if (earlier) throw givenTwice(earlier, one)
    byIndex.set(one.shard.index, one)
  }
  const indexes = Array.from({ length: first.shard.count }, (_none, index) => index + 1)
  const missing = indexes.filter((index) => !byIndex.has(index))
  if (missing.length === 0) return indexes.map((index) => byIndex.get(index)!)
  const cutOff = logs.find((log) => log.cutOff)?.cutOff
  const cause = cutOff ? `${cutOff}: the result of the shard is cut off or damaged, and ` : ''
  throw new UsageError(cause + missingMessage(missing, first))
}
