/**
 * Checks Helm's rule that a release may take over an existing object only if its labels and annotations name that release.
 *
 * Upstream: helm.sh/helm/v4/pkg/action/validate.go
 */
import { HELM_RELEASE_NAME_ANNOTATION } from '../../../api/well-known-names.ts'
import { ownershipErrors } from '../../../helm/kube-client.ts'
import type { DeliveryFailure } from '../../model/applications/delivered.ts'
import type { ReleaseOwner } from '../../model/applications/delivery.ts'
import { objectIdOf } from '../../model/objects/identity.ts'
import { writtenAnnotation } from '../../model/objects/metadata.ts'
import { failureAt } from './rejections.ts'
import { type DeliveryRun, getLive, type ManifestWithKind } from './run.ts'

/** Gives only a warning if the existing object is a placeholder, which kubefold made up because the old revision refers to it. */
export function checkAdoption(
  run: DeliveryRun,
  item: ManifestWithKind,
  owner: ReleaseOwner,
): readonly DeliveryFailure[] {
  const { manifest } = item
  const live = getLive(run, item)
  const errors = live ? ownershipErrors(live, owner) : []
  if (errors.length === 0) return []
  const otherRelease = writtenAnnotation(live, HELM_RELEASE_NAME_ANNOTATION)
  const placeholders = run.options.setup?.placeholders ?? []
  const isAssumedToExist = placeholders.some((placeholder) => objectIdOf(placeholder) === objectIdOf(manifest))
  const failure = failureAt('adoption', manifest, ['metadata', 'name'], {
    type: 'not-adopted',
    release: owner,
    otherRelease: otherRelease ? String(otherRelease) : undefined,
    errors,
    isAssumedToExist,
  })
  if (!isAssumedToExist) return [failure]
  run.session.findings.push(failure.finding)
  return []
}
