/** Doubts a build that lacks a file which another program may add before Flux reads the source. */

import type { FileTree } from '../../model/files/file-tree.ts'
import { baseName } from '../../model/files/paths.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { referenceFinder } from '../files/kustomize-references.ts'
import { startOf } from '../files/positions.ts'
import type { GitOpsObject } from '../gitops/tool.ts'
import { referenceAt } from './objects.ts'

const WRITTEN_BY_BOOTSTRAP: readonly string[] = ['gotk-components.yaml', 'gotk-sync.yaml']

/** Flux reads a GitRepository as it is committed. Any other artifact is built by a pipeline, which may generate files for it. */
export function suppliedFileDoubts(files: FileTree, kustomization: GitOpsObject, folder: string): readonly Doubt[] {
  if (isRemotePath(folder)) return []
  const isBuilt = referenceAt(kustomization, ['spec', 'sourceRef']).kind === 'OCIRepository'
  const missing = referenceFinder(files)(folder).filter(({ state, source }) => state === 'missing' && !source)
  return missing.flatMap(({ path, file }): readonly Doubt[] => {
    const isFromBootstrap = WRITTEN_BY_BOOTSTRAP.includes(baseName(path))
    if (!isFromBootstrap && !isBuilt) return []
    const supplier = isFromBootstrap ? 'flux bootstrap' : `what builds the artifact of ${titleOf(kustomization)}`
    return [{ about: 'content', reason: `${supplier} may add ${path}`, place: startOf(file) }]
  })
}
