/**
 * Rancher's local-path-provisioner. Each volume is a directory on the node selected for its first consumer, created and
 * removed by a helper Pod.
 *
 * Upstream: github.com/rancher/local-path-provisioner
 * Left out: shared file systems, path patterns, multiple configurations, and installation in another namespace.
 */

import { PROVISIONED_BY_ANNOTATION, STORAGE_PROVISIONER_ANNOTATION } from '../../api/well-known-names.ts'
import type { Controller } from '../../client/controller.ts'
import { claimAndVolumeReconciler, keyOfVolume } from '../volume/persistentvolume/controller-base.ts'
import { NAME, NAMESPACE } from './local-path-names.ts'
import { syncClaim, syncVolume } from './local-path-sync.ts'
import { CLAIMS, VOLUMES } from './provisioning.ts'

export const localPathProvisioner: Controller = {
  name: 'local-path-provisioner',
  identity: `system:serviceaccount:${NAMESPACE}:local-path-provisioner-service-account`,
  eventSource: `${NAME}_local-path-provisioner`,
  workers: 4,
  watches: {
    [CLAIMS]: ({ key, after }) => (after?.metadata.annotations?.[STORAGE_PROVISIONER_ANNOTATION] === NAME ? [key] : []),
    [VOLUMES]: ({ key, after }) =>
      after?.metadata.annotations?.[PROVISIONED_BY_ANNOTATION] === NAME ? [keyOfVolume(key)] : [],
  },
  reconcile: claimAndVolumeReconciler(syncClaim, syncVolume),
}
