/**
 * In many repositories one application defines the ConfigMaps that others use. A missing ConfigMap is an error, so such a ConfigMap is
 * copied into the applications that need it, unless it belongs to an alternative version of them.
 */
import { groupBy } from '../../std/group-by.ts'
import type { Assumption } from '../manifests/assumption.ts'
import type { Application } from './application.ts'
import { identityOf, needsOf } from './links.ts'
import { segmentsOf, sharedDepth } from './paths.ts'

/** `staging` in `src/web/overlays/staging` makes `platform/overlays/staging` the best match. */
function similarity(one: Application, other: Application): number {
  const segments = segmentsOf(other.path)
  return segmentsOf(one.path).filter((segment) => segments.includes(segment)).length
}

const closeness = (one: Application, other: Application): number =>
  sharedDepth(segmentsOf(one.path), segmentsOf(other.path))

export function withSharedConfigMaps(applications: readonly Application[]): readonly Application[] {
  if (applications.length < 2) return applications
  const entries = applications.flatMap((owner) => owner.manifests.map((manifest) => ({ owner, manifest })))
  const index = groupBy(entries, ({ manifest }) => identityOf(manifest.object) ?? '')
  return applications.map((application) => {
    // What Flux or Argo CD deploys uses the objects of its environment.
    if (application.deployedBy || application.environment) return application
    const objects = application.manifests.map(({ object }) => object)
    const workloads = objects.filter(({ kind }) =>
      /^(Deployment|\w+Set|\w*Job|Pod|ReplicationController)$/.test(String(kind)),
    )
    const versions = [
      ...new Set(workloads.flatMap((one) => index.get(identityOf(one) ?? '') ?? []).map(({ owner }) => owner)),
    ]
    const isAvailable = (owner: Application): boolean =>
      !versions.some((version) => version === owner || closeness(version, owner) > closeness(application, owner))
    const borrowed = [...needsOf(workloads).objects].flatMap((key) => {
      const all = (key.startsWith('ConfigMap ') && index.get(key)) || []
      const candidates = all.some(({ owner }) => owner === application)
        ? []
        : all.filter(({ owner }) => isAvailable(owner))
      const [best] = candidates.sort((a, b) => similarity(application, b.owner) - similarity(application, a.owner))
      return best ? [{ key, ...best }] : []
    })
    const assumptions = borrowed.map(
      ({ key, owner, manifest }): Assumption => ({
        topic: 'objects',
        subject: key,
        message: `comes from ${owner.name}, which is assumed to be deployed to the same cluster`,
        place: manifest.place,
      }),
    )
    const manifests = [...borrowed.map(({ manifest }) => manifest), ...application.manifests]
    return { ...application, manifests, assumptions: [...application.assumptions, ...assumptions] }
  })
}
