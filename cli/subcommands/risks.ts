/** The command `kubefold risks`. It finds the outages of an application that no Check describes, and prints the worst. */

import { EXIT, type ParsedArgs, type Subcommand } from '../arguments/command.ts'
import { baselineWriter } from '../check/write-baseline.ts'
import { requireWritable } from '../disk/write-output.ts'
import { shardOf } from '../parallel/flags.ts'
import { withPool } from '../parallel/pool.ts'
import { workerThreadData } from '../parallel/worker-thread.ts'
import { printable, withoutWorkflowCommand } from '../process/printable.ts'
import { fixEach, saveEach } from '../risks/each-application.ts'
import { RISKS_FLAGS, requireCompatible, thresholdOf } from '../risks/flags.ts'
import { RISKS_HELP } from '../risks/help.ts'
import { openRisksInput, readsAnyPipe, risksPoolOptions, searchAll } from '../risks/input.ts'
import { printRisks, reportFilesOf } from '../risks/output.ts'
import { runAsWorkerThread, runShard } from '../risks/shards.ts'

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
  const folder = args.text('save')
  if (folder !== undefined) requireWritable(folder, 'folder', '--save: ')
  const writeBaseline = baselineWriter(args.text('write-baseline'), 'risks')
  const options = await openRisksInput(args, { mayDownload: true })
  const found = withPool(risksPoolOptions(args, options), (pool) =>
    searchAll({ ...options, executor: pool }, pool.poll),
  )
  const exit = await printRisks({ ...found, run: writeBaseline(found.run) }, args, args)
  const fixed = args.isSet('fix') ? await fixEach(found.searches, options, args) : undefined
  if (fixed) printParagraph(fixed.lines, args)
  if (folder !== undefined) printParagraph(saveEach(found.searches, options, folder), args)
  return fixed?.hasWriteFailed ? EXIT.usage : exit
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
