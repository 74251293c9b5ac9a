/**
 * Tells from the labels and annotations of a live object (one read from a real cluster) which Helm release, Flux
 * Kustomization or Argo CD Application has deployed it.
 */
import { isList, jsonAtPath } from '../../std/json-value.ts'
import type { ReleaseOwner } from '../delivery/delivery.ts'
import { kindOf, nameOf, namespaceOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { Application } from '../sources/application.ts'

function metadataText({ object }: Manifest, field: string, key: string): string | undefined {
  const value = jsonAtPath(object, 'metadata', field, key)
  return typeof value === 'string' ? value : undefined
}

export const labelOf = (manifest: Manifest, key: string): string | undefined => metadataText(manifest, 'labels', key)

export const annotationOf = (manifest: Manifest, key: string): string | undefined =>
  metadataText(manifest, 'annotations', key)

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'

/** Controllers copy the labels and annotations of an owner to the objects that they create. */
export function hasController({ object }: Manifest): boolean {
  const owners = jsonAtPath(object, 'metadata', 'ownerReferences')
  return isList(owners) && owners.some((owner) => jsonAtPath(owner, 'controller') === true)
}

export function releaseOwning(live: Manifest): ReleaseOwner | undefined {
  const [name, namespace] = ['name', 'namespace'].map((field) => annotationOf(live, `meta.helm.sh/release-${field}`))
  return name === undefined || hasController(live) ? undefined : { name, namespace: namespace ?? namespaceOf(live) }
}

const isOfKustomization = (live: Manifest, gitOpsObject: Manifest): boolean =>
  labelOf(live, 'kustomize.toolkit.fluxcd.io/name') === nameOf(gitOpsObject) &&
  [namespaceOf(gitOpsObject), undefined].includes(labelOf(live, 'kustomize.toolkit.fluxcd.io/namespace'))

/**
 * Argo CD's tracking id includes the kind and name of its object, so a copy on another object does not count. Older versions use an
 * instance label, which Helm charts set too.
 */
function isOfArgoApplication(live: Manifest, gitOpsObject: Manifest): boolean {
  const names: readonly unknown[] = [nameOf(gitOpsObject), `${namespaceOf(gitOpsObject)}_${nameOf(gitOpsObject)}`]
  const id = annotationOf(live, 'argocd.argoproj.io/tracking-id')
  if (id !== undefined)
    return names.includes(id.split(':')[0]) && id.includes(`/${kindOf(live)}:`) && id.endsWith(`/${nameOf(live)}`)
  const isApplied = annotationOf(live, LAST_APPLIED) !== undefined && releaseOwning(live) === undefined
  return (
    isApplied &&
    ['argocd.argoproj.io', 'app.kubernetes.io'].some((at) => names.includes(labelOf(live, `${at}/instance`)))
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
  return kindOf(deployedBy) === 'Kustomization'
    ? isOfKustomization(live, deployedBy)
    : isOfArgoApplication(live, deployedBy)
}
