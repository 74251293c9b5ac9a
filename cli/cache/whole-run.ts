/**
 * Reuses the output of a whole check, without loading anything, if all that it read is the same. The output is stored and not the report,
 * because code frames can only be masked while the secrets are known.
 * What it read is every file, folder listing, missing path and fetched source, and the commit of `--base`. Checks, `--search-values`,
 * and an application that has both an error and a guess are reused only here, and not one by one.
 * A read that bypasses the `FileTree` and the `Base` is not recorded, so the checker must make none. `cache.test.ts`
 * compares the output with that of a check without the cache.
 */

import { extname } from 'node:path'
import type { Secrets } from '../../engine/check/model/objects/secrets.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import { inputsOfRevisions, startRecording } from '../../engine/check/queries/recording.ts'
import { loadStored, saveStored } from '../../engine/check/queries/stored.ts'
import type { ParsedArgs } from '../arguments/command.ts'
import { type Input, mountCache } from '../check/access.ts'
import { wantsColor } from '../check/report/color.ts'
import { portablePath } from '../check/report/paths.ts'
import { fingerprint } from './fingerprint.ts'
import type { CommandCache } from './open.ts'

export interface CheckOutput {
  readonly exit: number
  readonly printed: readonly string[]
  /** The text of each file of `--report`. */
  readonly reports: readonly string[]
}

export interface FreshOutput {
  readonly output: CheckOutput
  readonly secrets: Secrets | undefined
}

const presentationOf = (args: ParsedArgs): readonly unknown[] => [
  args.isSet('json'),
  args.isSet('verbose'),
  args.list('report').flatMap((paths) => paths.split(',').map((path) => extname(path) || path)),
  wantsColor(),
  process.env.GITHUB_ACTIONS,
  portablePath('.'),
]

/** `check` must read through the options that it gets. */
export async function reusedOrChecked<Options extends RunOptions & Input>(
  cache: CommandCache | undefined,
  args: ParsedArgs,
  options: Options,
  check: (options: Options) => Promise<FreshOutput>,
): Promise<CheckOutput> {
  if (!cache) return (await check(options)).output
  const { config, base, imageFacts, snapshot, localFiles, writesBaseline } = options
  // The registries answer in any order.
  const images = imageFacts && Object.entries(imageFacts).map(fingerprint).sort()
  const key = cache.digestOf([
    'output',
    presentationOf(args),
    config,
    base && { ...base, files: undefined },
    images,
    snapshot,
  ])
  // Locating a remote source mounts it, so the questions of an older run get a tree of their own.
  const stored = loadStored<CheckOutput>(cache, key, inputsOfRevisions({ files: mountCache(localFiles, args), base }))
  if (stored) return stored
  const recorded = startRecording(options, cache)
  const { output, secrets } = await check({ ...options, ...recorded })
  const { reads, isConsistent } = recorded.files.queries!.recording!
  if (isConsistent && !writesBaseline) saveStored(cache, key, reads.list, output, secrets)
  cache.evict()
  return output
}
