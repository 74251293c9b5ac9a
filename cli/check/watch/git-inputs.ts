/** Observes what a run with `--base REF` learns from git instead of from the disk: the refs, and which files differ. */
import { dirname, resolve } from 'node:path'
import { toPlatformPath, workTreeOf } from '../../../engine/check/load/files/read-gate.ts'
import type { ParsedArgs } from '../../arguments/command.ts'
import { gitAnswer } from '../../base/git.ts'
import { diskFiles } from '../../disk/files.ts'
import type { Inputs } from './inputs.ts'

/** Where git looks for a short name. See gitrevisions(7). */
const REF_PREFIXES = ['', 'refs/', 'refs/tags/', 'refs/heads/', 'refs/remotes/']

function refFiles(root: string, base: string): readonly string[] {
  const ref = base.replace(/[~^].*/, '')
  const targets = ['HEAD', ref].flatMap(
    (name) => gitAnswer(root, ['rev-parse', '--verify', '--quiet', '--symbolic-full-name', name]) || [],
  )
  const candidates = REF_PREFIXES.map((prefix) => prefix + ref)
  const names = ['HEAD', 'packed-refs', 'shallow', 'reftable/tables.list', ...targets, ...candidates]
  return gitAnswer(root, ['rev-parse', ...names.flatMap((name) => ['--git-path', name])])?.split('\n') ?? []
}

export function observeGit(args: ParsedArgs, inputs: Inputs): void {
  const base = args.text('base')
  if (base === undefined || base.startsWith('-') || diskFiles.stat(base)) return
  const root = workTreeOf(diskFiles, diskFiles.realPath(args.positionals[0] ?? '.'))
  if (root === undefined) return
  const absolute = (path: string): string => resolve(toPlatformPath(root), path)
  const listing = gitAnswer(root, ['ls-files', '-z', '--cached', '--others', '--exclude-standard']) ?? ''
  const files = listing.split('\0').filter(Boolean).map(absolute)
  for (const file of [...files, ...refFiles(root, base).map(absolute)]) inputs.observe(file)
  const tree = inputs.fileSystem.files
  for (const folder of new Set(files.map((file) => dirname(file)))) if (tree.stat(folder)?.isFolder) tree.list(folder)
}
