/**
 * Finds and reads the manifest files of `kubefold check --each`, which runs the Checks against each file in turn.
 * Nothing is built or rendered.
 */

import { YAML_LIMIT } from '../../std/yaml.ts'
import { decodeText } from '../load/files/text.ts'
import { type FileTree, isFolder, sortedNames } from '../model/files/file-tree.ts'
import { join } from '../model/files/paths.ts'

const ENDINGS = ['.yaml', '.yml', '.json']

/** The names that are skipped in a folder, because they hold no manifests, although their files end like manifests. */
const PASSED_OVER = ['node_modules', 'kustomization.yaml', 'kustomization.yml', 'package.json', 'package-lock.json']

export interface ManifestFile {
  readonly path: string
  readonly text: string
}

const MEBIBYTE = 1024 * 1024

function filesIn(files: FileTree, folder: string): readonly string[] {
  return sortedNames(files, folder)
    .filter((name) => !name.startsWith('.') && !PASSED_OVER.includes(name))
    .flatMap((name) => {
      const path = join(folder, name)
      const isLink = files.realPath(path) !== join(files.realPath(folder), name)
      if (isFolder(files, path)) return isLink ? [] : filesIn(files, path)
      return ENDINGS.some((ending) => name.endsWith(ending)) ? [path] : []
    })
}

function readFile(files: FileTree, path: string): ManifestFile {
  const size = files.stat(path)?.size ?? 0
  if (size > YAML_LIMIT)
    files.reject(
      `"${path}" has ${Math.ceil(size / MEBIBYTE)} MiB; more than ${YAML_LIMIT / MEBIBYTE} MiB is not read. Split it, or leave it out`,
    )
  return { path, text: decodeText(files.read(path)) ?? files.reject(`"${path}" is not a text file`) }
}

export function manifestFiles(files: FileTree, names: readonly string[]): readonly ManifestFile[] {
  const paths = names.map(files.normalize).flatMap((name) => (isFolder(files, name) ? filesIn(files, name) : [name]))
  if (paths.length === 0)
    files.reject(`there are no manifests in ${names.join(', ')}: no file ends with ${ENDINGS.join(', ')}`)
  return [...new Set(paths)].map((path) => readFile(files, path))
}
