/**
 * Finds claims that block a sync: Argo CD waits until a claim is bound, and a WaitForFirstConsumer claim waits for a Pod of a later wave.
 *
 * Upstream: github.com/argoproj/argo-cd/gitops-engine/pkg/health/health_pvc.go
 * Left out: a claim that no workload of its Application mounts. Something else may.
 */

import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../api/types.generated.ts'
import { BETA_STORAGE_CLASS_ANNOTATION, SELECTED_NODE_ANNOTATION } from '../../../api/well-known-names.ts'
import { isDefaultStorageClass } from '../../../kinds/storage/storageclass/default-class.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { syncBlockedRule } from '../../findings/gitops/sync-blocked.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import { isBuiltIn, locationIn, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { isCustomResource } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText } from '../../model/objects/metadata.ts'
import { referencesOf } from '../../model/objects/references.ts'
import type { RenderScope } from '../gitops/tool.ts'
import { argoSetting } from './settings.ts'
import { runsAfter, syncTasksOf } from './sync-order.ts'

const CLAIM = 'PersistentVolumeClaim'

const hasCustomHealthCheck = (scope: RenderScope): boolean =>
  argoSetting(scope, `resource.customizations.health.${CLAIM}`).text !== '' ||
  argoSetting(scope, 'resource.customizations').text.includes(CLAIM)

/** Undefined if the input does not have the StorageClass. */
function waitsForConsumer(scope: RenderScope, claim: Manifest): boolean | undefined {
  const { spec } = asWritten<PersistentVolumeClaim>(claim.object)
  const className = annotationText(claim.object, BETA_STORAGE_CLASS_ANNOTATION) ?? spec?.storageClassName
  const isReserved = scope.deployed
    .ofKind('PersistentVolume')
    .some(({ object }) => asWritten<PersistentVolume>(object).spec?.claimRef?.name === nameOf(claim))
  const hasNode = annotationText(claim.object, SELECTED_NODE_ANNOTATION) !== undefined
  if (spec?.volumeName || className === '' || isReserved || hasNode) return false
  const classes = scope.deployed
    .ofKind('StorageClass')
    .filter((storageClass) =>
      className ? nameOf(storageClass) === className : isDefaultStorageClass(storageClass.object),
    )
  if (classes.length === 0) return undefined
  return classes.every(({ object }) => asWritten<StorageClass>(object).volumeBindingMode === 'WaitForFirstConsumer')
}

export function pendingClaimFindings(scope: RenderScope, manifests: readonly Manifest[]): readonly Finding[] {
  const tasks = syncTasksOf(manifests)
  const awaited = tasks.filter(
    (task) => isBuiltIn(task.manifest, CLAIM) && tasks.some((other) => runsAfter(other, task)),
  )
  if (awaited.length === 0 || hasCustomHealthCheck(scope)) return []
  const mounts = referencesOf(indexManifests(manifests)).filter(({ kind }) => kind === CLAIM)
  return awaited.flatMap((task) => {
    const claim = task.manifest
    const users = mounts
      .filter(({ name, namespace }) => name === nameOf(claim) && namespace === namespaceOf(claim))
      .map(({ from }) => from)
    const consumer = tasks.find(({ manifest }) => users.includes(manifest))
    if (!consumer || !runsAfter(consumer, task)) return []
    // An operator may start a Pod for a custom resource that names the claim.
    const mayBeMountedInTime = tasks
      .filter((other) => isCustomResource(other.manifest) && !runsAfter(other, task))
      .some(({ manifest }) => stringifyJson(manifest.object.spec ?? null).includes(`"${nameOf(claim)}"`))
    const waits = waitsForConsumer(scope, claim)
    if (mayBeMountedInTime || waits === false) return []
    return createFinding(syncBlockedRule, locationIn(claim, ['metadata']), {
      type: 'claim-before-consumer',
      consumer: titleOf(consumer.manifest),
      isBindingModeKnown: waits === true,
    })
  })
}
