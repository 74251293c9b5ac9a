/** A key has the objects of manifests, but not their places. A stored result therefore depends on the files that it names. */
import { distinctBy } from '../../std/lists.ts'
import { type FileTree, isFile, type ReadPurpose } from '../model/files/file-tree.ts'
import type { QueryInputs } from '../model/files/query-store.ts'
import type { SourceBase } from '../model/results/base.ts'

/** The end of a place that a message cites, such as `apps/web.yaml:12` or `apps/Kustomization:3:1`. */
const LINE_NUMBER = /(?<=\.(?:ya?ml|json|tpl)):\d+|:\d+:\d+/g

const START_OF_WORD = /(?<=^|[\s("])[^\s("]/g

const MAX_PATH_LENGTH = 1024
const MAX_WORDS_IN_PATH = 6

/** A path may contain spaces, so any of the last words of the text may start it. The shortest comes first. */
function possiblePathsAtEnd(text: string): readonly string[] {
  const end = text.slice(-MAX_PATH_LENGTH)
  const paths = [...end.matchAll(START_OF_WORD)].map(({ index }) => end.slice(index))
  return paths.slice(-MAX_WORDS_IN_PATH).toReversed()
}

/** For each file that the value names, the paths that it may have. */
function namedFilesOf(value: unknown): readonly (readonly string[])[] {
  if (typeof value === 'string')
    return [...value.matchAll(LINE_NUMBER)].map(({ index }) => possiblePathsAtEnd(value.slice(0, index)))
  if (typeof value !== 'object' || value === null) return []
  const own = 'file' in value && typeof value.file === 'string' ? [[value.file]] : []
  return [...own, ...Object.values(value).flatMap(namedFilesOf)]
}

function readIfFile(inputs: QueryInputs, name: string, purpose: ReadPurpose | undefined): boolean {
  const inBase = (inputs.base as SourceBase | undefined)?.pathOf(name)
  const files = (inBase === undefined ? inputs.files : inputs.baseFiles) as FileTree
  const exists = isFile(files, inBase ?? name)
  if (exists) files.read(inBase ?? name, purpose)
  return exists
}

/** A word that is no file only costs a question. */
export function readNamedFiles(inputs: QueryInputs, result: unknown, purpose?: ReadPurpose): void {
  for (const paths of distinctBy(namedFilesOf(result), (paths) => paths.join('\0')))
    paths.some((path) => readIfFile(inputs, path, purpose))
}
