/** Keeps the values of Secrets out of the table of `kubefold check --each`, which quotes the expectations. */
import { readManifests } from '../load/files/read-manifests.ts'
import { fileText } from '../load/files/text.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { secretsOfCheck } from './inputs/check-secrets.ts'

export interface EachTable {
  readonly text: string
  readonly exit: number
}

/**
 * Calls `run` while recording which files it reads, and masks the values of all Secrets in those files in its table.
 * `run` does not read the Check's own manifests, because the files of `--each` replace them.
 */
export function withMaskedTable(files: FileTree, run: (files: FileTree) => EachTable): EachTable {
  const readPaths = new Set<string>()
  const { text, exit } = run({
    ...files,
    read(path) {
      const bytes = files.read(path)
      readPaths.add(path)
      return bytes
    },
  })
  const manifests = [...readPaths].flatMap((path) => readManifests(fileText(files, path), path).manifests)
  return { text: secretsOfCheck(manifests, undefined, [], undefined).secrets.mask(text), exit }
}
