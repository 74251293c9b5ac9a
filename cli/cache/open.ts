/**
 * Opens the result cache for one `kubefold check`, if its result depends on nothing but files and flags. A run with
 * `--shard` does not use the result cache.
 */

import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'
import type { ResultCache } from '../../engine/check/model/files/query-store.ts'
import type { RevisionTrees } from '../../engine/check/queries/recording.ts'
import { optimizationsEnabled } from '../../engine/std/cache.ts'
import type { ParsedArgs } from '../arguments/command.ts'
import { CHECK_FLAGS } from '../check/flags.ts'
import { NETWORK_FLAGS } from '../fetch/flags.ts'
import { flagWords } from '../parallel/flags.ts'
import { buildIdentity } from './build-identity.ts'
import { type Entries, openEntries } from './entries.ts'
import { digestOf } from './fingerprint.ts'
import { resultFolder } from './folder.ts'

/** With these flags, the result depends on the clock or on the user's code, holds secrets, or is a change of files. */
const UNCACHED_FLAGS = ['time', 'controllers', 'link-secrets', 'fix']

/** These flags change no stored result. What the base holds is recorded like any other input. */
const FLAGS_OUTSIDE_KEY = ['base', 'jobs', 'json', 'report', 'verbose', 'watch', ...Object.keys(NETWORK_FLAGS)]

/** Worker threads follow the decision of the main thread. */
const SETTINGS = 'kubefold-result-cache'

interface CacheSettings {
  readonly folder: string
  readonly scope: string
}

function settingsFor(args: ParsedArgs, { base }: RevisionTrees): CacheSettings | undefined {
  // Standard input and a dump are read outside the recording.
  const isRecordable = !args.positionals.includes('-') && !(base && 'dump' in base)
  const isPure = !UNCACHED_FLAGS.some((flag) => args.given.includes(flag))
  const folder = isRecordable && isPure && optimizationsEnabled() ? resultFolder(args) : undefined
  if (folder === undefined) return undefined
  const flags = flagWords({ flags: CHECK_FLAGS }, args, FLAGS_OUTSIDE_KEY)
  return { folder, scope: digestOf([buildIdentity(), process.cwd(), flags, args.positionals]) }
}

export interface CommandCache extends ResultCache, Entries {}

/**
 * Each key starts with `scope`, which stands for the build and the command line.
 *
 * A result is reused only with the same flags, working directory, Config, version of Node and build of kubefold, and
 * the same answers of a registry or cluster. Files are compared by content and not by time, so a fresh checkout at the
 * same path benefits too.
 */
export const cacheWith = (entries: Entries, scope: string): CommandCache => ({
  digestOf,
  get: (key) => entries.get(scope + key),
  set: (key, value) => entries.set(scope + key, value),
  evict: entries.evict,
})

/** The cache that the main thread has opened. */
export function currentResultCache(): CommandCache | undefined {
  const settings = getEnvironmentData(SETTINGS) as CacheSettings | false | undefined
  return settings ? cacheWith(openEntries(settings.folder), settings.scope) : undefined
}

/** `work` gets undefined if the cache is not used. */
export async function withResultCache<Result>(
  args: ParsedArgs,
  input: RevisionTrees,
  work: (cache: CommandCache | undefined) => Promise<Result>,
): Promise<Result> {
  setEnvironmentData(SETTINGS, settingsFor(args, input) ?? false)
  try {
    return await work(currentResultCache())
  } finally {
    setEnvironmentData(SETTINGS, false)
  }
}
