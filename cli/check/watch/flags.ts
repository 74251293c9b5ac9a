/** The flags and inputs that cannot go with `--watch`. */
import { type ParsedArgs, UsageError } from '../../arguments/command.ts'
import { jobsOf } from '../../parallel/flags.ts'

const RUNS_ONCE = 'a shard runs once. Remove one of the two'

/** The reason and the fix for each flag. */
const CONFLICTS: Readonly<Record<string, string>> = {
  json: 'it prints only what changed. Use --report FILE.json, which is written after each run',
  'write-baseline': 'each save would accept its own findings. Write the baseline first, and use --baseline',
  time: 'a time budget can change the findings without an edit. Use --runs',
  controllers: 'a module cannot be loaded again after an edit. Remove one of the two',
  each: 'that prints a table instead of findings. Remove one of the two',
  'list-lints': 'that reads no files. Remove one of the two',
  'emit-job': RUNS_ONCE,
  image: RUNS_ONCE,
  shard: RUNS_ONCE,
  shards: RUNS_ONCE,
}

export function requireWatchable(args: ParsedArgs, readsPipe: boolean): void {
  for (const [flag, reason] of Object.entries(CONFLICTS))
    if (args.given.includes(flag)) throw new UsageError(`--watch cannot be combined with --${flag}, because ${reason}`)
  const jobs = jobsOf(args)
  // Other threads would read the files on their own, unobserved and possibly after another save.
  if (jobs.isExplicit && jobs.count > 1) throw new UsageError('--watch runs on one thread. Remove --jobs')
  if (readsPipe || [...args.positionals, args.text('base')].includes('-'))
    throw new UsageError(
      '--watch cannot read standard input or a pipe a second time. Write it to a file, and name that',
    )
}
