/**
 * Filters out applications that only seem to be removed by a change, because a file is unreadable, a GitOps object now reads their files,
 * or their own GitOps object is not pruned.
 */
import { lazy } from '../../../std/cache.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type ApplicationPair, objectKey, ownManifests } from './pairs.ts'
import { isLeftRunning } from './removed-children.ts'
import { otherSide, type Side } from './unbuilt-sources.ts'
import { areComparable, lacksObjects, missingObjectCausesOf } from './unrendered.ts'

/** Flux cannot build a folder that has such a document, which may be the GitOps object that seems to be gone. */
const hasObjectWithoutKind = ({ manifests }: Application): boolean => manifests.some(({ object }) => !object.kind)

/** The rest of such an application can be compared, as when both revisions name a remote base that was not fetched. */
const lacksTheSameParts = ({ before, after }: ApplicationPair): boolean =>
  lacksObjects(before) && lacksObjects(after) && areComparable(before!, after!)

/**
 * Returns a test of whether an application that the revision `side` lacks is only hidden: its GitOps object may be there all the same,
 * in a file that cannot be read or in a parent that was not built.
 */
export function hiddenFinder(pairs: readonly ApplicationPair[], side: Side): (pair: ApplicationPair) => boolean {
  const knownSide = otherSide(side)
  const unreadable = new Set(
    pairs
      .flatMap((pair) => (pair[side] ? missingObjectCausesOf(pair[side]) : []))
      .flatMap(({ rule, place }) => (rule === 'invalid-yaml' ? place.file : [])),
  )
  const parentApplication = (child: ApplicationPair, gitOpsObject: Manifest): ApplicationPair | undefined => {
    const key = objectKey(gitOpsObject)
    const holders = pairs.filter(
      (one) => one !== child && one[knownSide]?.manifests.some((manifest) => objectKey(manifest) === key),
    )
    return holders.find((one) => one.environment === child.environment) ?? holders[0]
  }
  const isHidden = (pair: ApplicationPair, visited: readonly ApplicationPair[]): boolean => {
    const { deployedBy, manifests } = pair[knownSide]!
    if ((deployedBy ? [deployedBy] : manifests).some(({ place }) => unreadable.has(place.file))) return true
    const parent = deployedBy && parentApplication(pair, deployedBy)
    if (!parent || visited.includes(parent)) return false
    const source = parent[side]
    if (!source) return isHidden(parent, [...visited, parent])
    if (lacksObjects(source)) return !lacksTheSameParts(parent)
    return source.delivery?.tool !== 'Argo CD' && hasObjectWithoutKind(source)
  }
  return (pair) => isHidden(pair, [pair])
}

/** Files that were checked on their own, and that a GitOps object reads now. */
function takeoverFinder(pairs: readonly ApplicationPair[]): (application: Application) => boolean {
  const deployed = pairs.flatMap(({ after }) => (after?.deployedBy ? after : []))
  const files = lazy(() => new Set(deployed.flatMap(({ manifests }) => manifests.map(({ place }) => place.file))))
  return (application) => {
    if (application.deployedBy) return false
    const ownedManifests = ownManifests(application)
    const isRead = ownedManifests.length > 0 && ownedManifests.every(({ place }) => files().has(place.file))
    return isRead || deployed.some(({ path }) => path === application.path)
  }
}

export function withoutFalseRemovals(pairs: readonly ApplicationPair[]): readonly ApplicationPair[] {
  const isHidden = hiddenFinder(pairs, 'after')
  const isTakenOver = takeoverFinder(pairs)
  return pairs.filter(
    (pair) => pair.after || !(isTakenOver(pair.before!) || isHidden(pair) || isLeftRunning(pair, pairs)),
  )
}

/** What the new revision fails to build, or leaves behind, keeps running as in the base, so the other applications still find its objects. */
export function stillRunning(pairs: readonly ApplicationPair[]): readonly Application[] {
  const isHidden = hiddenFinder(pairs, 'after')
  return pairs.flatMap((pair) => {
    const { before, after, environment } = pair
    if (!before) return []
    const keepsRunning = after
      ? lacksObjects(after) && !areComparable(before, after)
      : isHidden(pair) || isLeftRunning(pair, pairs)
    if (!keepsRunning) return []
    const rendered = new Set(after?.manifests.map(objectKey))
    return { ...before, environment, manifests: before.manifests.filter((one) => !rendered.has(objectKey(one))) }
  })
}
