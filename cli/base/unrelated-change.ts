/**
 * Decides, without loading anything, that a change touches no input. Discovery never opens a document, a picture or a program, so such a
 * file is an input only if something leads to it: a chart around it, a link, a name or a pattern. Any doubt counts as a yes.
 * `unrelated-change.nightly.test.ts` compares both modes.
 *
 * A script that may deploy is always an input. A new or removed folder leads to its files, and so does a mention in a flag or in the
 * Config. `file-mentions.ts` lists the objects that may read any file. The shortcut is not taken if no file changed, in a sparse checkout,
 * with `--allow-path`, or with the options that `touchesNoInput` in `engine/check/run.ts` excludes.
 */

import { type Dirent, readdirSync } from 'node:fs'
import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import { fileText } from '../../engine/check/load/files/text.ts'
import { fileTypesIn } from '../../engine/check/load/pipeline/file-types.ts'
import { type FileTree, isFile, isFolder } from '../../engine/check/model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../engine/check/model/files/paths.ts'
import { isWithin } from '../../engine/std/paths.ts'
import { UsageError } from '../arguments/command.ts'
import { changedFiles } from './changed-files.ts'
import { mayReferTo } from './file-mentions.ts'

const DOCUMENT = /\.(md|mdx|rst|adoc|pdf|png|jpe?g|gif|svg|webp)$/
const PROGRAM = /\.(go|py|rb|rs|java|kt|cs|c|h|cpp|php|[cm]?[jt]sx?|css|html)$/

/** The files that can name others. */
const CONFIGURATION = /(\.(ya?ml|json|jsonnet|libsonnet|tpl|env)|\/Kustomization)$|\/templates\//i

/** Beyond this, searching the work tree may cost more than loading the checked part of it. */
const MAX_ENTRIES = 50_000

export interface ComparedWorkTree {
  readonly disk: FileTree
  /** The real paths of the links that git wrote as text files. `disk` follows them. */
  readonly textLinks: ReadonlySet<string>
  readonly base: FileTree
  /** A real path. */
  readonly root: string
  readonly commit: string
  /** The paths to check. */
  readonly paths: readonly string[]
}

/** A new folder can be an application of an ApplicationSet, and a new program can turn its folder into test data. */
function isInvisibleToDiscovery({ disk, base }: ComparedWorkTree, path: string): boolean {
  const trees = [disk, base]
  if (toPlatformPath(disk.realPath(path)) !== path) return false
  // The commands in a script give values, namespaces and variables.
  if (fileTypesIn(parentOf(path))(baseName(path))) return false
  if (PROGRAM.test(path)) return trees.every((files) => isFile(files, path))
  return DOCUMENT.test(path) && trees.every((files) => isFolder(files, parentOf(path)) && !isFolder(files, path))
}

/** By path, including ignored files and those of submodules. Undefined if there are too many. */
function workTreeEntries(disk: FileTree, root: string): ReadonlyMap<string, Dirent> | undefined {
  const entries = new Map<string, Dirent>()
  const folders = [root]
  for (const folder of folders) {
    // `--watch` observes the folders that are listed through the tree.
    disk.list(folder)
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      if (entry.name === '.git' || entry.name === 'node_modules') continue
      const path = join(folder, entry.name)
      if (entry.isDirectory()) folders.push(path)
      else entries.set(path, entry)
    }
    if (entries.size > MAX_ENTRIES) return undefined
  }
  return entries
}

function nothingLeadsTo(changed: readonly string[], { disk, textLinks, root, paths }: ComparedWorkTree): boolean {
  const names = [...new Set(changed.map(baseName))]
  const realPaths = changed.map(disk.realPath)
  const checked = paths.map(disk.realPath)
  const holdsChange = (path: string): boolean => realPaths.some((file) => isWithin(file, disk.realPath(path)))
  const textLinkFiles = new Set([...textLinks].map(toPlatformPath))
  // A broken link may have led to a file that the change removes.
  const mayLinkToChange = (link: string): boolean =>
    !disk.stat(link) || holdsChange(link) || !isWithin(disk.realPath(link), root)
  // A path without any manifest may be a usage error, which only loading reports.
  let withoutManifest = checked
  for (const [path, entry] of workTreeEntries(disk, toPlatformPath(root)) ?? []) {
    if ((entry.isSymbolicLink() || textLinkFiles.has(path)) && mayLinkToChange(path)) return false
    if (entry.name === 'Chart.yaml' && holdsChange(parentOf(path))) return false
    // Workflows deploy no files, and often have a filter such as `paths-ignore: ['**.md']`.
    if (!CONFIGURATION.test(path) || parentOf(path).endsWith('/.github/workflows')) continue
    const text = fileText(disk, path)
    if (mayReferTo(text, names)) return false
    if (text.includes('apiVersion'))
      withoutManifest = withoutManifest.filter((one) => !isWithin(disk.realPath(path), one))
  }
  return checked.length > 0 && withoutManifest.length === 0
}

/** @param settings The flags and the Config as text. They can name files too. */
export function isUnrelatedChange(tree: ComparedWorkTree, settings: string): boolean {
  try {
    const changed = changedFiles(tree.disk, tree.root, tree.commit)
    // Programs compare a commit with itself to list its applications and their accepted findings.
    if (!changed?.length) return false
    if (!changed.every((path) => isInvisibleToDiscovery(tree, path) && !settings.includes(baseName(path)))) return false
    return nothingLeadsTo(changed, tree)
  } catch (error) {
    // A file that cannot be read proves nothing. If it is an input, loading reports it.
    if (error instanceof UsageError || (error as NodeJS.ErrnoException).code) return false
    throw error
  }
}
