/**
 * Splits `kubefold explore` into shards (parts that run separately), and merges their results. Each shard does consecutive simulation runs
 * and stops at its first violation, so the shards up to the first that found one cover the runs of an unsplit search.
 */
import type { Coverage, CoverageCount } from '../../engine/properties/coverage.ts'
import { EXIT, type ParsedArgs, parseFlags, UsageError } from '../arguments/command.ts'
import { damaged, type FoundShard, shardLine } from '../merge/shard-file.ts'
import type { Shard } from '../parallel/flags.ts'
import { EXPLORE_FLAGS, isExploration, type RunRange, searchArguments } from './flags.ts'
import { printExploration } from './report.ts'
import type { Exploration } from './search.ts'

export function rangeOfShard({ first, runs }: RunRange, { index, count }: Shard): RunRange {
  const start = Math.ceil((runs * (index - 1)) / count)
  const end = Math.ceil((runs * index) / count)
  return { first: first + start, runs: end - start }
}

/** Returns the exit code. */
export function printShard(result: Exploration, shard: Shard, args: ParsedArgs): number {
  console.log(shardLine({ command: 'explore', arguments: searchArguments(args), inputs: {}, shard, result }))
  return result.found ? EXIT.failed : EXIT.ok
}

function addCounts(one: readonly CoverageCount[], other: readonly CoverageCount[]): readonly CoverageCount[] {
  const sums = new Map(one.map((count) => [count.name, count]))
  for (const { name, runs, applicable } of other) {
    const sum = sums.get(name)
    sums.set(name, { name, runs: runs + (sum?.runs ?? 0), applicable: applicable || sum?.applicable === true })
  }
  return [...sums.values()]
}

const addCoverage = (one: Coverage, other: Coverage): Coverage => ({
  properties: addCounts(one.properties, other.properties),
  situations: addCounts(one.situations, other.situations),
  faults: addCounts(one.faults, other.faults),
})

function appendRange(ranges: readonly RunRange[], next: RunRange): readonly RunRange[] {
  const last = ranges.at(-1)
  if (next.runs === 0) return ranges
  return last && last.first + last.runs === next.first
    ? ranges.with(-1, { ...last, runs: last.runs + next.runs })
    : [...ranges, next]
}

/** The earlier counterexample wins. Shards run at the same time, so the duration is that of the slowest. */
const addExplorations = (one: Exploration, later: Exploration): Exploration => ({
  ...later,
  ...one,
  ranges: later.ranges.reduce(appendRange, one.ranges),
  facts: one.facts + later.facts,
  coverage: addCoverage(one.coverage, later.coverage),
  seconds: Math.max(one.seconds, later.seconds),
})

function resultOf({ result, source }: FoundShard): Exploration {
  const { ranges, coverage, facts } = result as Partial<Exploration>
  const lists = [ranges, coverage?.properties, coverage?.situations, coverage?.faults]
  if (typeof facts !== 'number' || !lists.every(Array.isArray)) throw damaged(source)
  return result as Exploration
}

/** `kubefold merge` for shards of this command. It needs nothing but the shards. */
export async function mergeExplore(shards: readonly FoundShard[], output: ParsedArgs): Promise<number> {
  const args = parseFlags({ flags: EXPLORE_FLAGS, maxPositionals: 1 }, shards[0]!.arguments)
  if (isExploration(args.positionals[0]))
    return (await import('./process/command.ts')).mergeExploration(shards, args, output)
  if (output.list('report').length > 0)
    throw new UsageError(
      '--report is for shards of `kubefold check` or of an Exploration. For these shards, use --json.',
    )
  if (args.positionals.length > 0) return (await import('./module.ts')).mergeModule(shards, args, output.isSet('json'))
  const results = shards.map(resultOf)
  const failed = results.findIndex(({ found }) => found)
  const counted = failed < 0 || args.text('time') !== undefined ? results : results.slice(0, failed + 1)
  return printExploration(counted.reduce(addExplorations), args, output.isSet('json'))
}
