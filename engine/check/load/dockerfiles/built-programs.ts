/** Collects what the Dockerfiles of a repository state about the programs that a Check deploys. */
import { allContainers } from '../../../api/pod-template.ts'
import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { BuiltProgram } from '../../model/applications/built-program.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { dockerfileFinder } from './find-dockerfile.ts'
import { neverGetsSigterm } from './stop-signal.ts'

/** Returns a function that gives one entry for each image with a Dockerfile. It searches the repository that has `path`. */
export function builtProgramFinder(
  files: FileTree,
  path: string,
): (manifests: readonly Manifest[]) => readonly BuiltProgram[] {
  const findDockerfiles = dockerfileFinder(files)
  return (manifests) => {
    const { workloads } = indexManifests(manifests)
    const dockerfileOf = findDockerfiles(path, workloads)
    const uses = workloads.flatMap(({ spec }) => allContainers({ spec }).map((container) => ({ spec, container })))
    return [...groupBy(uses, ({ container }) => withoutTagAndDigest(container.image ?? ''))].flatMap(
      ([image, ofImage]) => {
        const found = dockerfileOf(image)
        if (!found) return []
        const ignoresSigterm = ofImage.every(({ spec, container }) => neverGetsSigterm(found.stage, spec, container))
        return { image, file: found.file, ...(ignoresSigterm && { onSigterm: 'ignore' as const }) }
      },
    )
  }
}
