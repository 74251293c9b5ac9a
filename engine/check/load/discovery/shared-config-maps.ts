/**
 * In many repositories one application defines the ConfigMaps that others use. A missing ConfigMap is an error, so such a ConfigMap is
 * copied into the applications that need it, unless it belongs to an alternative version of them.
 */
import { groupBy } from '../../../std/group-by.ts'
import type { Application, SourceLoadResult } from '../../model/applications/application.ts'
import type { DeliveryTool } from '../../model/applications/delivery.ts'
import { segmentsOf, sharedDepth } from '../../model/files/paths.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { objectLinkKey, requiredObjectsOf } from '../files/links.ts'

/** `staging` in `src/web/overlays/staging` makes `platform/overlays/staging` the best match. */
function similarity(one: Application, other: Application): number {
  const segments = segmentsOf(other.path)
  return segmentsOf(one.path).filter((segment) => segments.includes(segment)).length
}

/** How many leading segments their paths share. */
const closeness = (one: Application, other: Application): number =>
  sharedDepth(segmentsOf(one.path), segmentsOf(other.path))

/** The copies are not part of a Helm release, and exist before its hooks run. */
function withCopies(delivery: DeliveryTool, copies: readonly Manifest[]): DeliveryTool {
  const { render, steps, removalSteps, forUpgradeFrom } = delivery
  const keys = new Set(copies.map(({ object }) => objectLinkKey(object)))
  const isCopy = ({ object }: Manifest): boolean => keys.has(objectLinkKey(object))
  const own = (manifests: readonly Manifest[]): readonly Manifest[] => manifests.filter((one) => !isCopy(one))
  // A render without manifests, such as one that failed, stays empty.
  const added = (loaded: SourceLoadResult): SourceLoadResult =>
    loaded.manifests.length > 0 ? { ...loaded, manifests: [...copies, ...loaded.manifests] } : loaded
  const method = { type: 'server-side', manager: 'kubectl', forcesConflicts: true } as const
  return {
    ...delivery,
    ...(render && { render: (...given) => added(render(...given)) }),
    ...(forUpgradeFrom && { forUpgradeFrom: (deployed) => withCopies(forUpgradeFrom(deployed), copies) }),
    steps: (operation, previous, next) => [
      { type: 'apply', manifests: next.filter(isCopy), methodOf: () => method },
      ...steps(operation, own(previous), own(next)),
    ],
    removalSteps: (previous) => removalSteps(own(previous)),
  }
}

/**
 * Whether `owner`, which defines a ConfigMap, may be deployed together with `application`.
 *
 * @param versions The applications that define the same workloads as `application`.
 */
function canShareWith(owner: Application, application: Application, versions: readonly Application[]): boolean {
  // What a chart renders with a values file from its `ci/` folder is never deployed.
  if (owner.ciValues) return false
  // Such a render also replaces the other renders of the same chart, so it cannot use their objects.
  if (application.ciValues && owner.path === application.path) return false
  // `prod/config` belongs to `prod/web`, so `staging/web` does not get its ConfigMaps.
  const ownerBelongsTo = (version: Application): boolean =>
    version === owner || closeness(version, owner) > closeness(application, owner)
  return !versions.some(ownerBelongsTo)
}

export function withSharedConfigMaps(applications: readonly Application[]): readonly Application[] {
  if (applications.length < 2) return applications
  const entries = applications.flatMap((owner) => owner.manifests.map((manifest) => ({ owner, manifest })))
  const index = groupBy(entries, ({ manifest }) => objectLinkKey(manifest.object) ?? '')
  return applications.map((application) => {
    // An application that Flux or Argo CD deploys gets no copies, because it uses the objects of its environment.
    if (application.deployedBy || application.environment) return application
    const objects = application.manifests.map(({ object }) => object)
    const workloads = objects.filter(({ kind }) =>
      /^(Deployment|\w+Set|\w*Job|Pod|ReplicationController)$/.test(String(kind)),
    )
    // The applications that define the same workloads, such as the other overlays of a kustomize base.
    const versions = [
      ...new Set(workloads.flatMap((one) => index.get(objectLinkKey(one) ?? '') ?? []).map(({ owner }) => owner)),
    ]
    const copiedFromOthers = [...requiredObjectsOf(workloads).objects].flatMap((key) => {
      const all = (key.startsWith('ConfigMap ') && index.get(key)) || []
      const candidates = all.some(({ owner }) => owner === application)
        ? []
        : all.filter(({ owner }) => canShareWith(owner, application, versions))
      const [best] = candidates.sort((a, b) => similarity(application, b.owner) - similarity(application, a.owner))
      return best ? [{ key, ...best }] : []
    })
    const assumptions = copiedFromOthers.map(
      ({ key, owner, manifest }): Assumption => ({
        topic: 'objects',
        subject: key,
        message: `comes from ${owner.name}, which is assumed to be deployed to the same cluster`,
        place: manifest.place,
      }),
    )
    const copies = copiedFromOthers.map(({ manifest }) => manifest)
    const { delivery } = application
    return {
      ...application,
      manifests: [...copies, ...application.manifests],
      assumptions: [...application.assumptions, ...assumptions],
      ...(copies.length > 0 && { copiedFromOthers: copies }),
      ...(delivery && copies.length > 0 && { delivery: withCopies(delivery, copies) }),
    }
  })
}
