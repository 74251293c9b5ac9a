/**
 * `kubefold merge` combines the results of shards into one report and one exit code. A shard is a process that did one
 * part of the work of `kubefold check`, `kubefold risks` or `kubefold explore`, selected with `--shard`.
 *
 * The merged report is the one that a single machine would print, except for a real operator, whose timing varies.
 * Shards whose flags, input files or version of kubefold differ are refused, but the modules that a user's JavaScript
 * file imports are not compared.
 *
 * A shard of `check` or `explore` exits with 1 if its own part fails. Its output may quote manifests, and needs the
 * same protection as a report. `--report` is given to `merge`, and not to the shards.
 */
import { compareVersions, parseSemver } from '../../engine/helm/chart/semver.ts'
import manifest from '../../package.json' with { type: 'json' }
import { type ParsedArgs, type Subcommand, UsageError } from '../arguments/command.ts'
import { readStandardInput } from '../disk/files.ts'
import { decodeInput, readTextFile } from '../disk/text-file.ts'
import { completeSet, type ShardLog, shardsIn } from '../merge/shard-file.ts'

function readLog(path: string): ShardLog {
  const name = path === '-' ? 'standard input' : path
  const log = shardsIn(path === '-' ? decodeInput(readStandardInput()!, name) : readTextFile(path, 'the file'), name)
  if (log.shards.length > 0) return log
  throw new UsageError(
    `${name} contains no result of a shard. It should be the output of \`kubefold check\`, \`kubefold risks\` or \`kubefold explore\` with --shard, after the command has ended.`,
  )
}

/** The results of earlier versions are migrated. A later version may have searched in a way that this one does not know. */
function canMerge(version: string): boolean {
  const writer = parseSemver(String(version))
  return writer !== undefined && compareVersions(writer, parseSemver(manifest.version)!) <= 0
}

async function run(args: ParsedArgs): Promise<number> {
  if (args.positionals.length === 0)
    throw new UsageError(
      'name the results of the shards, or - for standard input, for example: kubefold merge shard-*.json',
    )
  const shards = completeSet(args.positionals.map(readLog))
  const { command, kubefold, source } = shards[0]!
  if (!canMerge(kubefold))
    throw new UsageError(
      `${source} was written by kubefold ${kubefold}, and this is ${manifest.version}. Merge it with that version.`,
    )
  if (command === 'check') return (await import('./check.ts')).mergeCheck(shards, args)
  if (command === 'risks') return (await import('../risks/shards.ts')).mergeRisks(shards, args)
  return (await import('../explore/shards.ts')).mergeExplore(shards, args)
}

export const merge: Subcommand = {
  name: 'merge',
  usage: 'FILE… [flags]',
  summary:
    'Combines the results of check, risks or explore with --shard into one report, as if one machine had done all the work.',
  details: [
    'Each FILE holds the output of one or more shards, and `-` reads standard input. Other lines are ignored, so a FILE can be a log. A log may repeat a result or have a cut-off copy of it, because a Job can run a shard more than once.',
    'For shards of `kubefold check` and `kubefold risks`, run this command in a folder with the same manifests that the shards read.',
    'The exit code is that of the whole search. It is 2 if a shard is missing, is given twice, or belongs to another search.',
  ],
  examples: [
    ['Combine the files to which the shards wrote their output.', 'kubefold merge shard-*.json'],
    [
      'Combine the logs of the Job that --emit-job printed.',
      'kubectl logs -l job-name=kubefold-explore --tail=-1 --ignore-errors |\n  kubefold merge -',
    ],
  ],
  pages: ['ci.md'],
  flags: {
    json: { help: 'Print the report as JSON instead of text.' },
    report: {
      value: 'FILES',
      isRepeatable: true,
      isList: true,
      completion: 'file',
      example: 'report.html,report.sarif',
      help: 'Also write the report to files, such as report.html. The formats are those of --report in the command that the shards ran. Separate the files with commas.',
    },
    verbose: {
      help: 'Print everything in full. This applies only to the shards of `kubefold check` and `kubefold risks`.',
    },
  },
  maxPositionals: Number.POSITIVE_INFINITY,
  completion: 'file',
  run,
}
