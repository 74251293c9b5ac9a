/**
 * Reuses the output of a whole check, without loading anything, if all that it read is the same. The output is stored and not the report,
 * because code frames can only be masked while the secrets are known.
 */
import { extname } from 'node:path'
import type { Secrets } from '../../engine/check/model/secrets.ts'
import type { RunOptions } from '../../engine/check/options.ts'
import { type Input, mountCache } from '../check/access.ts'
import { portablePath } from '../check/report/paths.ts'
import { wantsColor } from '../check/report/style.ts'
import type { ParsedArgs } from '../command.ts'
import type { ResultCache } from './executor.ts'
import { fingerprint } from './fingerprint.ts'
import { queryRepeater } from './trace.ts'
import { loadVerified, saveVerified } from './verified-entries.ts'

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

/** `check` must read through the trace of `cache`. */
export async function reusedOrChecked(
  cache: ResultCache | undefined,
  args: ParsedArgs,
  options: RunOptions & Input,
  check: () => Promise<FreshOutput>,
): Promise<CheckOutput> {
  if (!cache) return (await check()).output
  const { store, trace, scope } = cache
  const { config, base, imageFacts, localFiles, writesBaseline } = options
  // The registries answer in any order.
  const images = imageFacts && Object.entries(imageFacts).map(fingerprint).sort()
  const key = fingerprint([scope, presentationOf(args), config, base, images])
  // Locating a remote source mounts it, so the queries of an older run get a tree of their own.
  const ask = queryRepeater({ files: mountCache(localFiles, args), base })
  const stored = loadVerified(store, key, { ask })
  if (stored !== undefined) return stored as CheckOutput
  const { output, secrets } = await check()
  if (trace.isConsistent() && !writesBaseline) saveVerified(store, key, trace.answers, output, secrets)
  store.evict()
  return output
}
