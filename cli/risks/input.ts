/** Opens the input of `kubefold risks`, and runs the search on it with progress on standard error. */

import { IN_ORDER } from '../../engine/check/model/executor.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import { type AllRisks, findAllRisks, type RiskOptions } from '../../engine/check/risks/find-risks.ts'
import { loadRiskChange } from '../../engine/check/risks/load-change.ts'
import { resolvedOptions } from '../../engine/check/run.ts'
import type { Millis } from '../../engine/std/time.ts'
import { type ParsedArgs, UsageError } from '../arguments/command.ts'
import type { Input } from '../check/access.ts'
import { optionsOf, poolOptions, readsPipe, withDownloads } from '../check/run-options.ts'
import { diskFiles } from '../disk/files.ts'
import { ONE_JOB, timeOf } from '../parallel/flags.ts'
import type { PoolOptions } from '../parallel/pool.ts'
import { printable } from '../process/printable.ts'
import { startProgress } from '../process/progress.ts'
import { deadlineAfter, searchBefore } from './deadline.ts'
import { argvOf, asCheckArgs } from './flags.ts'
import { startPreview } from './preview.ts'

export type Options = RiskOptions & Input & { readonly deadline?: Millis | undefined }

/** A file of traces may lie among the manifests, and is far too large to be tried as one. */
function withoutFiles(files: FileTree, hidden: readonly string[]): FileTree {
  const realPaths = hidden.map((path) => diskFiles.realPath(path))
  if (hidden.length === 0) return files
  return { ...files, stat: (path) => (realPaths.includes(files.realPath(path)) ? undefined : files.stat(path)) }
}

/** Only the main thread of a whole search downloads. */
export async function openRisksInput(args: ParsedArgs, { mayDownload = false } = {}): Promise<Options> {
  if (args.positionals.length === 0)
    throw new UsageError('name the files or folders to examine, for example: kubefold risks .')
  const checkArgs = asCheckArgs(args)
  const opened = await optionsOf(checkArgs)
  const deadline = deadlineAfter(timeOf(args))
  const tracePaths = args.list('traces')
  const traces =
    tracePaths.length > 0 ? await (await import('./traces/read-traces.ts')).readTraces(tracePaths, deadline) : undefined
  const options = mayDownload ? await withDownloads(checkArgs, opened) : opened
  return {
    ...options,
    files: withoutFiles(options.files, tracePaths),
    ...(traces && { traces }),
    deadline,
    hasTimeBudget: deadline !== undefined,
    loadChange: loadRiskChange,
    showsAll: args.isSet('all'),
    applicationName: args.text('application'),
  }
}

export const readsAnyPipe = (args: ParsedArgs): boolean =>
  readsPipe(asCheckArgs(args)) || args.list('traces').some((path) => diskFiles.stat(path)?.isSpecial)

export const risksPoolOptions = (args: ParsedArgs, options: Options): PoolOptions => ({
  ...poolOptions(asCheckArgs(args), options),
  argv: ['risks', ...argvOf(args)],
  ...(readsAnyPipe(args) && { jobs: ONE_JOB }),
})

export const resolved = (options: Options): RiskOptions => ({ ...options, ...resolvedOptions(options.files, options) })

/** Standard error gets the progress, and a preview of the risks. */
export function withProgress<Result extends object>(
  search: (files: FileTree, options: RiskOptions) => Result,
  options: Options,
  poll?: () => void,
): Result {
  const progress = startProgress()
  const { announce: onRisk, add: onRanked, erase } = startPreview(progress.end)
  const onProgress = (text: string): void => {
    poll?.()
    progress.update(() => printable(text))
  }
  try {
    return searchBefore(options.deadline, options.executor ?? IN_ORDER, (executor) =>
      search(options.files, { onRisk, onRanked, ...resolved(options), executor, onProgress }),
    )
  } finally {
    erase()
  }
}

export const searchAll = (options: Options, poll?: () => void): AllRisks => withProgress(findAllRisks, options, poll)
