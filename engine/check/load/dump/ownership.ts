/**
 * Tells from the labels and annotations of a live object (one read from a real cluster) which Helm release, Flux
 * Kustomization or Argo CD Application has deployed it.
 */

import {
  HELM_RELEASE_NAME_ANNOTATION,
  HELM_RELEASE_NAMESPACE_ANNOTATION,
  LAST_APPLIED_ANNOTATION,
} from '../../../api/well-known-names.ts'
import type { Application } from '../../model/applications/application.ts'
import type { ReleaseOwner } from '../../model/applications/delivery.ts'
import { kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText, labelText, ownerReferencesOf } from '../../model/objects/metadata.ts'

/** Controllers copy the labels and annotations of an owner to the objects that they create. */
export const hasController = ({ object }: Manifest): boolean =>
  ownerReferencesOf(object).some(({ controller }) => controller === true)

export function releaseOwning(live: Manifest): ReleaseOwner | undefined {
  const name = annotationText(live.object, HELM_RELEASE_NAME_ANNOTATION)
  const namespace = annotationText(live.object, HELM_RELEASE_NAMESPACE_ANNOTATION)
  return name === undefined || hasController(live) ? undefined : { name, namespace: namespace ?? namespaceOf(live) }
}

const isOfResourceSet = (live: Manifest, resourceSet: Manifest): boolean =>
  labelText(live.object, 'resourceset.fluxcd.controlplane.io/name') === nameOf(resourceSet) &&
  labelText(live.object, 'resourceset.fluxcd.controlplane.io/namespace') === namespaceOf(resourceSet)

const isOfKustomization = (live: Manifest, gitOpsObject: Manifest): boolean =>
  labelText(live.object, 'kustomize.toolkit.fluxcd.io/name') === nameOf(gitOpsObject) &&
  [namespaceOf(gitOpsObject), undefined].includes(labelText(live.object, 'kustomize.toolkit.fluxcd.io/namespace'))

/**
 * Argo CD's tracking id, such as `shop:apps/Deployment:prod/web`, includes the kind and name of its object, so a copy on another object
 * does not count. Older versions use an
 * instance label, which Helm charts set too.
 */
function isOfArgoApplication(live: Manifest, gitOpsObject: Manifest): boolean {
  const names: readonly unknown[] = [nameOf(gitOpsObject), `${namespaceOf(gitOpsObject)}_${nameOf(gitOpsObject)}`]
  const id = annotationText(live.object, 'argocd.argoproj.io/tracking-id')
  if (id !== undefined)
    return names.includes(id.split(':')[0]) && id.includes(`/${kindOf(live)}:`) && id.endsWith(`/${nameOf(live)}`)
  const isApplied =
    annotationText(live.object, LAST_APPLIED_ANNOTATION) !== undefined && releaseOwning(live) === undefined
  return (
    isApplied &&
    ['argocd.argoproj.io', 'app.kubernetes.io'].some((at) => names.includes(labelText(live.object, `${at}/instance`)))
  )
}

/** Whether the tool of the application has deployed this object. `kubectl apply` leaves no such mark. */
export function isManagedBy({ delivery, deployedBy }: Application, live: Manifest): boolean {
  if (hasController(live)) return false
  if (delivery?.release) {
    const owner = releaseOwning(live)
    return owner?.name === delivery.release.name && owner.namespace === delivery.release.namespace
  }
  if (!deployedBy) return false
  if (kindOf(deployedBy) === 'ResourceSet') return isOfResourceSet(live, deployedBy)
  return kindOf(deployedBy) === 'Kustomization'
    ? isOfKustomization(live, deployedBy)
    : isOfArgoApplication(live, deployedBy)
}
