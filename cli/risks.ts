/** The command `kubefold risks`. It finds the outages of an application that no Check describes, and prints the worst. */

import { printable, withoutWorkflowCommand } from './check/report/printable.ts'
import type { ParsedArgs, Subcommand } from './command.ts'
import { shardOf } from './parallel/flags.ts'
import { withPool } from './parallel/pool.ts'
import { workerThreadData } from './parallel/worker-thread.ts'
import { fixRisks } from './risks/fix.ts'
import { RISKS_FLAGS, requireCompatible, thresholdOf } from './risks/flags.ts'
import { RISKS_HELP } from './risks/help.ts'
import { openRisksInput, readsAnyPipe, risksPoolOptions, searchWithProgress } from './risks/input.ts'
import { printRisks, reportFilesOf } from './risks/output.ts'
import { saveChecks } from './risks/save.ts'
import { runAsWorkerThread, runShard } from './risks/shards.ts'

/** With `--json`, standard output has only the report. */
function printParagraph(lines: readonly string[], args: ParsedArgs): void {
  const print = args.isSet('json') ? console.error : console.log
  print(['', ...lines.map((line) => withoutWorkflowCommand(printable(line)))].join('\n'))
}

async function run(args: ParsedArgs): Promise<number> {
  const threadData = workerThreadData()
  if (threadData) return runAsWorkerThread(args, threadData)
  // A wrong flag fails before the search, which may take minutes.
  requireCompatible(args, readsAnyPipe(args))
  thresholdOf(args)
  reportFilesOf(args)
  const shard = shardOf(args)
  if (shard) return runShard(args, shard)
  const options = await openRisksInput(args, { mayDownload: true })
  const found = withPool(risksPoolOptions(args, options), (pool) =>
    searchWithProgress({ ...options, executor: pool }, pool.poll),
  )
  const exit = await printRisks(found.report, args, args)
  const folder = args.text('save')
  if (args.isSet('fix')) printParagraph(await fixRisks(found, options, args), args)
  if (folder !== undefined) printParagraph(saveChecks(found, options, folder), args)
  return exit
}

export const risks: Subcommand = {
  name: 'risks',
  usage: 'PATH… [flags]',
  ...RISKS_HELP,
  flags: RISKS_FLAGS,
  maxPositionals: Number.POSITIVE_INFINITY,
  completion: 'file',
  run,
}
