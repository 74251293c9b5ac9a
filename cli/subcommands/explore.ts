/**
 * `kubefold explore`: searches for a run that violates a cluster property. Each run injects random faults and user actions, then repairs
 * the faults and waits for recovery. A counterexample is shrunk and printed so that it can be replayed.
 */

import { EXIT, type ParsedArgs, type Subcommand, UsageError } from '../arguments/command.ts'
import { EXPLORATION_FLAGS, EXPLORE_FLAGS, isExploration, rangeOf } from '../explore/flags.ts'
import { EXPLORE_HELP } from '../explore/help.ts'
import { jobManifest } from '../explore/job.ts'
import { presetTarget } from '../explore/preset.ts'
import { listProperties } from '../explore/properties.ts'
import { printExploration } from '../explore/report.ts'
import { searchRange } from '../explore/search.ts'
import { printShard, rangeOfShard } from '../explore/shards.ts'
import { flagWords, jobsOf, shardOf, timeOf } from '../parallel/flags.ts'
import { withPool } from '../parallel/pool.ts'
import { runWorkerThread, workerThreadData } from '../parallel/worker-thread.ts'

async function run(args: ParsedArgs): Promise<number> {
  if (args.text('image') !== undefined && !args.isSet('emit-job'))
    throw new UsageError('--image is only used with --emit-job')
  const [file] = args.positionals
  if (isExploration(file)) return (await import('../explore/process/command.ts')).exploreFile(file!, args)
  const misplaced = args.given.find((flag) => EXPLORATION_FLAGS.includes(flag))
  if (misplaced)
    throw new UsageError(`--${misplaced} needs a FILE with \`kind: Exploration\`, whose name ends in .yaml`)
  if (file !== undefined) return (await import('../explore/module.ts')).exploreModule(file, args)
  if (args.text('replay') !== undefined) throw new UsageError('--replay needs a FILE, the module that the plan is for')
  if (args.isSet('list')) return listProperties(args)
  if (args.isSet('emit-job')) {
    process.stdout.write(jobManifest(args))
    return EXIT.ok
  }
  const shard = shardOf(args)
  const range = shard ? rangeOfShard(rangeOf(args), shard) : rangeOf(args)
  const data = workerThreadData()
  if (data) {
    await runWorkerThread(data, async (executor) => searchRange(presetTarget(args), range, executor))
    return EXIT.ok
  }
  const options = { argv: ['explore', ...flagWords(explore, args)], jobs: jobsOf(args), time: timeOf(args) }
  const target = presetTarget(args)
  const exploration = withPool(options, (pool) => searchRange(target, range, pool))
  return shard ? printShard(exploration, shard, args) : printExploration(exploration, args, args.isSet('json'))
}

export const explore: Subcommand = {
  name: 'explore',
  usage: '[FILE] [flags]',
  maxPositionals: 1,
  completion: 'file',
  ...EXPLORE_HELP,
  flags: EXPLORE_FLAGS,
  run,
}
