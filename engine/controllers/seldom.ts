/** The controllers that late.ts stands in for, by name. */
import type { Controller } from '../client/controller.ts'
import { definitionController } from './apiextensions/controller.ts'
import { availabilityController } from './apiservice/controller.ts'
import { bootstrapSigner, tokenCleaner } from './bootstrap/controller.ts'
import { certificateController } from './certificates/controller.ts'
import { cloudControllerManager } from './cloud/controller.ts'
import { aggregationController } from './clusterroleaggregation/controller.ts'
import { cronJobController } from './cronjob/controller.ts'
import { diskDriver } from './csi/disk-driver.ts'
import { localPathProvisioner } from './csi/local-path.ts'
import { snapshotController } from './csi/snapshots/controller.ts'
import { daemonSetController } from './daemon/controller.ts'
import { disruptionController } from './disruption/controller.ts'
import { flowSchemaController } from './flowcontrol/controller.ts'
import { gatewayController } from './gateway/controller.ts'
import { ingressController } from './ingress/controller.ts'
import { jobController } from './job/controller.ts'
import { namespaceController } from './namespace/controller.ts'
import { horizontalPodAutoscalerController } from './podautoscaler/controller.ts'
import { replicationControllerController } from './replication/controller.ts'
import { resourceClaimController } from './resourceclaim/controller.ts'
import { resourceQuotaController } from './resourcequota/controller.ts'
import { tokensController } from './serviceaccount/tokens-controller.ts'
import { serviceRangeController } from './servicecidrs/controller.ts'
import { statefulSetController } from './statefulset/controller.ts'
import { ttlAfterFinishedController } from './ttlafterfinished/controller.ts'
import { policyStatusController } from './validatingadmissionpolicystatus/controller.ts'
import { attachmentController } from './volume/attachdetach.ts'
import { ephemeralVolumeController } from './volume/ephemeral.ts'
import { expandController } from './volume/expand.ts'
import { volumeBinder } from './volume/persistentvolume/controller.ts'
import {
  attributesProtectionController,
  claimProtectionController,
  volumeProtectionController,
} from './volume/protection.ts'

const controllers: readonly Controller[] = [
  aggregationController,
  attachmentController,
  attributesProtectionController,
  availabilityController,
  bootstrapSigner,
  certificateController,
  claimProtectionController,
  cloudControllerManager,
  cronJobController,
  daemonSetController,
  definitionController,
  diskDriver,
  disruptionController,
  ephemeralVolumeController,
  expandController,
  flowSchemaController,
  gatewayController,
  horizontalPodAutoscalerController,
  ingressController,
  jobController,
  localPathProvisioner,
  namespaceController,
  policyStatusController,
  replicationControllerController,
  resourceClaimController,
  resourceQuotaController,
  serviceRangeController,
  snapshotController,
  statefulSetController,
  tokenCleaner,
  tokensController,
  ttlAfterFinishedController,
  volumeBinder,
  volumeProtectionController,
]

export const SELDOM: ReadonlyMap<string, Controller> = new Map(controllers.map((one) => [one.name, one]))

export { scaleProportionally } from './deployment/proportions.ts'
export { truncate } from './endpoint/truncate.ts'
export { mirror } from './endpointslicemirroring/mirror.ts'
export { misplaced } from './garbagecollector/misplaced-owner.ts'
export { breakCircle } from './garbagecollector/owner-circle.ts'
export { goSilent } from './nodelifecycle/silence.ts'
export { removeAbandoned } from './podgc/abandoned.ts'
export { driveAway } from './tainteviction/driven-pod.ts'
