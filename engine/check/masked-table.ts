/** Keeps the values of Secrets out of what `kubefold check --each` prints in the terminal. */
import type { CommandResult } from '../../shell/command.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { fileText } from '../load/files/text.ts'
import type { FileTree } from '../model/file-tree.ts'
import { secretsOfCheck } from '../specs/inputs/check-secrets.ts'

/** A Secret in any file that the command has read counts, whichever argument, Check or step named that file. */
export function withMaskedOutput(files: FileTree, run: (files: FileTree) => CommandResult): CommandResult {
  const readPaths = new Set<string>()
  const result = run({
    ...files,
    read(path) {
      const bytes = files.read(path)
      readPaths.add(path)
      return bytes
    },
  })
  const manifests = [...readPaths].flatMap((path) => readManifests(fileText(files, path), path).manifests)
  const { secrets } = secretsOfCheck(manifests, undefined, [], undefined)
  return result.out === undefined ? result : { ...result, out: secrets.mask(result.out) }
}
