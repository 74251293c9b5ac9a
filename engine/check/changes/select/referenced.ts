/**
 * Detects folders that gain or lose their last reference from an overlay or a GitOps object (a Flux or Argo CD object).
 * An unreferenced folder is checked as a separate application, so it would otherwise seem to be removed or added.
 */
import { lazy } from '../../../std/cache.ts'
import { referenceFinder } from '../../load/files/kustomize-references.ts'
import { kustomizationFile } from '../../load/files/source-folders.ts'
import type { Revision } from '../../load/revision.ts'
import type { Application } from '../../model/applications/application.ts'
import { isFolder } from '../../model/files/file-tree.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { objectKey, ownManifests } from './pairs.ts'

const folderOf = (file: string): string => file.replace(/\/[^/]*$/, '')

type RevisionFiles = Pick<Revision, 'files' | 'applications'>

/** The files and folders that the GitOps objects and overlays of a revision read. An overlay does not reference itself. */
function referencedPaths({ files, applications }: RevisionFiles): ReadonlySet<string> {
  const referencesOf = referenceFinder(files)
  const paths = new Set<string>()
  const follow = (folder: string): void => {
    if (!isFolder(files, folder) || !kustomizationFile(files, folder)) return
    for (const { path, state } of referencesOf(folder))
      if (state === 'present' && !paths.has(path)) {
        paths.add(path)
        follow(path)
      }
  }
  for (const { path, type, deployedBy, manifests } of applications) {
    // An application that was not rendered has the file of its GitOps object as its path.
    if (deployedBy && path !== deployedBy.place.file) paths.add(path)
    // Flux also builds the kustomizations below a folder that has none.
    for (const { place } of deployedBy ? manifests : []) paths.add(place.file).add(folderOf(place.file))
    if (deployedBy || type === 'kustomize') follow(path)
  }
  return paths
}

function referenceTest(side: RevisionFiles): (application: Application) => boolean {
  const paths = lazy(() => referencedPaths(side))
  return (application) => {
    const { path, type } = application
    const own = ownManifests(application)
    if (type === 'manifests') return own.length > 0 && own.every(({ place }) => paths().has(place.file))
    return paths().has(path) || (type === 'helm' && own.some(({ place }) => paths().has(place.file)))
  }
}

/**
 * `own` and `other` are the two revisions. Returns a test of whether an application of `own` is only a part of another application in
 * `other`, or is deployed by a GitOps object in such a part.
 */
export function inclusionTest(own: RevisionFiles, other: RevisionFiles): (application: Application) => boolean {
  const isReferencedInOwn = referenceTest(own)
  const isReferencedInOther = referenceTest(other)
  const isPart = (application: Application, visited: readonly Application[]): boolean => {
    const { deployedBy } = application
    if (!deployedBy) return isReferencedInOther(application) && !isReferencedInOwn(application)
    const isDefinition = (one: Manifest): boolean =>
      one.place.file === deployedBy.place.file && objectKey(one) === objectKey(deployedBy)
    const holders = own.applications.filter((one) => !visited.includes(one) && one.manifests.some(isDefinition))
    return holders.length > 0 && holders.every((holder) => isPart(holder, [...visited, holder]))
  }
  return (application) => isPart(application, [application])
}
