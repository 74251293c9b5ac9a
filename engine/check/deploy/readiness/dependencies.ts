/** Finds the objects that fail only because another one does, so that reports name just the root cause. */

import { containersOf } from '../../../api/pod-template.ts'
import type { PersistentVolume, Service } from '../../../api/types.generated.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { storageClassNameOf } from '../../../kinds/core/persistentvolume/storage-class.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import { targetTitle } from '../../load/references/edge.ts'
import { referencesByNameOf } from '../../load/references/edges.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { claimsOf, referencesOf } from '../../model/objects/references.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'
import { backendsOf } from '../setup/selectors.ts'

/** For the title of each object, the titles of those that it cannot become ready without. */
export type Dependencies = ReadonlyMap<string, readonly string[]>

/** The Services that `needs` names in the image rules of a workload. */
function neededServices(workload: Workload, images: ImageSettings): readonly string[] {
  if (!images.rules.some(({ needs }) => needs)) return []
  return containersOf(workload).flatMap(({ container }) => {
    const image = classifyImage(container.image ?? '', images, container)
    return (image.type === 'described' ? (image.rule.needs ?? []) : []).map((address) => {
      // `db`, `db:5432` or `db.shop.svc:5432`
      const [name, namespace = workload.namespace] = address.split(':')[0]!.split('.')
      return `Service ${namespace}/${name}`
    })
  })
}

export function readinessDependencies(setup: ClusterSetup, images: ImageSettings): Dependencies {
  const { input } = setup
  const dependencies = new Map<string, string[]>()
  const add = (title: string, others: readonly string[]): void =>
    void dependencies.set(title, [...(dependencies.get(title) ?? []), ...others])
  // An Ingress that no controller serves is left unjudged instead of failing, so its class is no dependency.
  for (const reference of referencesOf(input))
    if (!reference.podsStartWithoutIt && reference.kind !== 'IngressClass')
      add(titleOf(reference.from), [targetTitle(reference)])
  const volumes = input.all<PersistentVolume>('PersistentVolume')
  for (const { owner, spec, className = '' } of claimsOf(input)) {
    const mayBind = ({ name, object }: DecodedManifest<PersistentVolume>): boolean =>
      spec.volumeName ? name === spec.volumeName : (storageClassNameOf(object) ?? '') === className
    add(
      titleOf(owner.manifest),
      volumes.filter(mayBind).map(({ manifest }) => titleOf(manifest)),
    )
  }
  for (const service of input.all<Service>('Service'))
    add(
      titleOf(service.manifest),
      backendsOf(setup, service).map(({ manifest }) => titleOf(manifest)),
    )
  for (const { manifest } of input.all('HorizontalPodAutoscaler'))
    add(
      titleOf(manifest),
      referencesByNameOf(manifest, 'scale-target').map(({ target }) => targetTitle(target)),
    )
  for (const workload of input.workloads) add(titleOf(workload.manifest), neededServices(workload, images))
  return dependencies
}

/** The objects that depend, directly or not, on one of `failed`. */
export function dependentsOf(dependencies: Dependencies, failed: ReadonlySet<string>): ReadonlySet<string> {
  const dependents = new Set<string>()
  const isAffected = (title: string): boolean => failed.has(title) || dependents.has(title)
  if (failed.size === 0) return dependents
  let sizeBefore: number
  do {
    sizeBefore = dependents.size
    for (const [title, needed] of dependencies) if (needed.some(isAffected)) dependents.add(title)
  } while (dependents.size > sizeBefore)
  return dependents
}
