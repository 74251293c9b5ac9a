/** Chooses the folder of the result cache. Its entries decide a check, so neither another user nor a checked repository may supply them. */
import { existsSync, mkdirSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { unlessFailing } from '../../engine/std/unless-failing.ts'
import type { ParsedArgs } from '../arguments/command.ts'
import { cacheFolder } from '../fetch/cache.ts'
import { isInProject } from '../start/cache-folder.ts'

/** The group counts: on macOS, all users share one. */
const WRITABLE_BY_OTHERS = 0o022

/** Follows the links in the part of an absolute path that exists. */
const withLinksResolved = (path: string): string =>
  existsSync(path) ? realpathSync.native(path) : join(withLinksResolved(dirname(path)), basename(path))

function trustedFolder(folder: string, inputs: readonly string[]): string | undefined {
  const target = withLinksResolved(folder)
  if (isInProject(folder, inputs) || isInProject(target, inputs)) return undefined
  mkdirSync(dirname(target), { recursive: true })
  mkdirSync(target, { recursive: true, mode: 0o700 })
  const { uid, mode } = statSync(target)
  // Windows has no user IDs.
  const isOwn = !process.getuid || (uid === process.getuid() && (mode & WRITABLE_BY_OTHERS) === 0)
  return isOwn ? target : undefined
}

/**
 * Creates the folder if necessary. Undefined if the cache is turned off, or if there is no safe folder.
 *
 * A folder is unsafe inside a git work tree, node_modules, the working directory or a checked path, where a commit
 * could plant results, and if another user owns it or can write to it. `KUBEFOLD_NO_CACHE` has no effect on a command
 * that is given `--cache`.
 */
export function resultFolder(args: ParsedArgs, env = process.env): string | undefined {
  const chosen = args.text('cache')
  if (args.isSet('no-cache') || (env.KUBEFOLD_NO_CACHE && chosen === undefined)) return undefined
  const folder = resolve(env.KUBEFOLD_RESULT_CACHE || join(dirname(cacheFolder(chosen, env)), 'results-v1'))
  const inputs = [...args.positionals, ...args.list('allow-path'), args.text('base') ?? '.']
  return unlessFailing(() => trustedFolder(folder, inputs))
}
