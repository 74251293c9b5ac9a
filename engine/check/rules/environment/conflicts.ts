/** Finds what two applications of one environment both manage or claim. Each is simulated alone, so no API server sees the conflict. */
import { groupBy } from '../../../std/group-by.ts'
import { jsonEquals, jsonListAt } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import { addressConflictRule } from '../../findings/gitops/address-conflict.ts'
import { sharedObjectRule } from '../../findings/gitops/shared-object.ts'
import { createFinding } from '../../findings/rule.ts'
import { manifestsToApply } from '../../load/flux/manifests-to-apply.ts'
import { hasMadeUpValues, isSameCluster } from '../../load/same-cluster/uncertain-input.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { hookEvents } from '../../model/objects/hooks.ts'
import { locationIn, nameOf, objectIdOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText } from '../../model/objects/metadata.ts'
import { addressClaimsOf, type Claim } from './claims.ts'

export interface ApplicationFinding {
  readonly application: Application
  readonly finding: Finding
}

interface ManagedObject {
  readonly application: Application
  readonly manifest: Manifest
}

/** Leaves out what a tool creates without owning it: hooks, a chart's `crds/` and the Namespace of `CreateNamespace=true`. */
function managedObjectsOf(application: Application): readonly ManagedObject[] {
  const { manifests, delivery } = application
  const ofRelease = delivery?.tool === 'Argo CD' ? undefined : delivery?.release?.contentsOf(manifests).objects
  return (ofRelease ?? manifestsToApply(application))
    .filter(
      (manifest) => nameOf(manifest) && hookEvents(manifest.object).length === 0 && !('isCreatedNamespace' in manifest),
    )
    .map((manifest) => ({ application, manifest }))
}

/** With this annotation, Flux leaves the object or some of its fields to another manager on purpose. */
const isMeantToBeShared = ({ manifest }: ManagedObject): boolean =>
  /^(merge|ifnotpresent|ignore)$/i.test(annotationText(manifest.object, 'kustomize.toolkit.fluxcd.io/ssa') ?? '')

const failsOnSharedResource = ({ deployedBy }: Application): boolean =>
  jsonListAt(deployedBy?.object, 'spec', 'syncPolicy', 'syncOptions').includes('FailOnSharedResource=true')

function sharedObjectFinding({ application, manifest }: ManagedObject, first: ManagedObject): ApplicationFinding {
  const finding = createFinding(sharedObjectRule, locationIn(manifest, ['metadata', 'name']), {
    type: 'managed-twice',
    applications: [first.application.name, application.name],
    otherPlace: first.manifest.place,
    isIdentical: jsonEquals(first.manifest.object, manifest.object),
    failsSync:
      [application, first.application].some(failsOnSharedResource) && isSameCluster(application, first.application),
  })
  return { application, finding }
}

function sharedObjectFindings(objects: readonly ManagedObject[]): readonly ApplicationFinding[] {
  const exclusive = objects.filter((object) => !isMeantToBeShared(object))
  return [...groupBy(exclusive, ({ manifest }) => objectIdOf(manifest)).values()].flatMap((definitions) => {
    const [first, ...others] = distinctBy(definitions, ({ application }) => application.name)
    return others.map((other) => sharedObjectFinding(other, first!))
  })
}

type ObjectClaim = ManagedObject & Claim

/** The same object in two applications is reported as shared. Within one application, the API server or a lint finds the conflict. */
const claimsConflict = (one: ObjectClaim, other: ObjectClaim): boolean =>
  one.application !== other.application &&
  objectIdOf(one.manifest) !== objectIdOf(other.manifest) &&
  (one.sharingKey === undefined || one.sharingKey !== other.sharingKey)

function addressFindings(objects: readonly ManagedObject[]): readonly ApplicationFinding[] {
  // Two variables whose values are not known may have got the same dummy value.
  const claims = objects
    .filter(({ application, manifest }) => !hasMadeUpValues(application, manifest))
    .flatMap((object) => addressClaimsOf(object.manifest).map((claim): ObjectClaim => ({ ...object, ...claim })))
  const conflicts = [...groupBy(claims, ({ key }) => key).values()].flatMap(([first, ...others]) =>
    others.filter((claim) => claimsConflict(claim, first!)).map((claim) => ({ claim, first: first! })),
  )
  return distinctBy(conflicts, ({ claim }) => `${objectIdOf(claim.manifest)} ${claim.address}`).map(
    ({ claim, first }) => ({
      application: claim.application,
      finding: createFinding(addressConflictRule, locationIn(claim.manifest, claim.field), {
        type: claim.type,
        address: claim.address,
        otherObject: titleOf(first.manifest),
        otherApplication: first.application.name,
        isSameCluster: isSameCluster(claim.application, first.application),
      }),
    }),
  )
}

/** A conflict is reported for the application that comes later in `applications`. */
export function conflictFindings(applications: readonly Application[]): readonly ApplicationFinding[] {
  const objects = applications.filter(({ deployedBy }) => deployedBy).flatMap(managedObjectsOf)
  return [...sharedObjectFindings(objects), ...addressFindings(objects)]
}
