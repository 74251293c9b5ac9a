/** Loads the inputs of a Check from a file tree: the disk, or the home directory of a simulated terminal. */
import type { Manifest } from '../manifests/manifest.ts'
import { loadManifests, type SourceOptions } from '../sources/discover.ts'
import { type FileTree, requireAllowed, sortedNames } from '../sources/file-tree.ts'
import { join, parentOf } from '../sources/paths.ts'
import { prepare } from '../sources/prepare.ts'
import { decodeText } from '../sources/text.ts'
import { type InputSource, type TextFile, withoutChecks } from './inputs.ts'

/** Limits on what is copied into the cluster for the steps. */
const MAX_FILE_BYTES = 3 * 1024 * 1024
const MAX_DEPTH = 6

function filesBelow(files: FileTree, folder: string, path: string, depth = 0): readonly TextFile[] {
  const info = files.stat(join(folder, path))
  if (!info || info.isSpecial || depth > MAX_DEPTH) return []
  if (info.isFolder)
    return sortedNames(files, join(folder, path))
      .filter((name) => !name.startsWith('.') && name !== 'node_modules')
      .flatMap((name) => filesBelow(files, folder, join(path, name), depth + 1))
  const text = info.size > MAX_FILE_BYTES ? undefined : decodeText(files.read(join(folder, path)))
  return text === undefined ? [] : [{ path, text }]
}

/** Finds the files that the steps of the Check in `checkPath` use. */
export const stepFiles =
  (files: FileTree, checkPath: string): InputSource['find'] =>
  (path) =>
    filesBelow(files, parentOf(checkPath), path)

/** `documents` are those of the file that holds `check`. */
export function inputSource(
  files: FileTree,
  check: Manifest,
  documents: readonly Manifest[],
  options: Omit<SourceOptions, 'paths'> = {},
): InputSource {
  const checkPath = files.normalize(check.place.file)
  const preparation = { namespace: options.namespace, variables: options.config?.variables ?? {} }
  const own = prepare({ manifests: withoutChecks(documents), findings: [], assumptions: [] }, preparation)
  const resolve = (path: string, index: number): string => {
    const resolved = join(parentOf(checkPath), path)
    const { file, line } = check.placeOf(['spec', 'manifests', String(index)])
    const fix = 'The path is relative to the folder of the Check'
    requireAllowed(files, resolved, `${file}:${line}: spec.manifests[${index}]: `)
    if (files.stat(resolved)) return resolved
    return files.reject(`${file}:${line}: spec.manifests[${index}]: there is no file or folder "${resolved}". ${fix}`)
  }
  const load: InputSource['load'] = (paths) => {
    const resolved = paths.map(resolve)
    const isOwnFile = (path: string) => files.realPath(path) === files.realPath(checkPath)
    const others = resolved.filter((path) => !isOwnFile(path))
    const loaded = others.length > 0 ? loadManifests(files, others, options) : { manifests: [], findings: [] }
    return {
      ...loaded,
      manifests: withoutChecks([...(resolved.some(isOwnFile) ? own.manifests : []), ...loaded.manifests]),
    }
  }
  return { own, load, find: stepFiles(files, checkPath) }
}
