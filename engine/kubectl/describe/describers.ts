/** The registry of kind-specific describers. Other kinds use the generic describer. */

import type { Describer } from './describer.ts'
import { describeCertificateSigningRequest } from './kinds/certificatesigningrequest.ts'
import { describeConfigMap } from './kinds/configmap.ts'
import { describeCronJob } from './kinds/cronjob.ts'
import { describeDaemonSet } from './kinds/daemonset.ts'
import { describeDeployment } from './kinds/deployment.ts'
import { describeEndpoints } from './kinds/endpoints.ts'
import { describeEndpointSlice } from './kinds/endpointslice.ts'
import { describeHorizontalPodAutoscaler } from './kinds/horizontalpodautoscaler.ts'
import { describeIngress } from './kinds/ingress.ts'
import { describeIngressClass } from './kinds/ingressclass.ts'
import { describeJob } from './kinds/job.ts'
import { describeLimitRange } from './kinds/limitrange.ts'
import { describeNamespace } from './kinds/namespace.ts'
import { describeIPAddress, describeServiceCIDR } from './kinds/networking-addresses.ts'
import { describeNetworkPolicy } from './kinds/networkpolicy.ts'
import { describeNode } from './kinds/node.ts'
import { describePersistentVolume } from './kinds/persistentvolume.ts'
import { describePersistentVolumeClaim } from './kinds/persistentvolumeclaim.ts'
import { describePod } from './kinds/pod.ts'
import { describePodDisruptionBudget } from './kinds/poddisruptionbudget.ts'
import { describePriorityClass } from './kinds/priorityclass.ts'
import { describeReplicaSet } from './kinds/replicaset.ts'
import { describeReplicationController } from './kinds/replicationcontroller.ts'
import { describeResourceQuota } from './kinds/resourcequota.ts'
import { describeRole } from './kinds/role.ts'
import { describeRoleBinding } from './kinds/rolebinding.ts'
import { describeSecret } from './kinds/secret.ts'
import { describeService } from './kinds/service.ts'
import { describeServiceAccount } from './kinds/serviceaccount.ts'
import { describeStatefulSet } from './kinds/statefulset.ts'
import { describeCSINode, describeVolumeAttributesClass } from './kinds/storage.ts'
import { describeStorageClass } from './kinds/storageclass.ts'

/** Keyed by `plural.group`. */
export const DESCRIBERS: Readonly<Record<string, Describer>> = {
  configmaps: describeConfigMap,
  namespaces: describeNamespace,
  nodes: describeNode,
  pods: describePod,
  secrets: describeSecret,
  services: describeService,
  serviceaccounts: describeServiceAccount,
  'daemonsets.apps': describeDaemonSet,
  'deployments.apps': describeDeployment,
  'replicasets.apps': describeReplicaSet,
  'endpointslices.discovery.k8s.io': describeEndpointSlice,
  'jobs.batch': describeJob,
  'horizontalpodautoscalers.autoscaling': describeHorizontalPodAutoscaler,
  'statefulsets.apps': describeStatefulSet,
  'cronjobs.batch': describeCronJob,
  endpoints: describeEndpoints,
  limitranges: describeLimitRange,
  persistentvolumes: describePersistentVolume,
  persistentvolumeclaims: describePersistentVolumeClaim,
  replicationcontrollers: describeReplicationController,
  resourcequotas: describeResourceQuota,
  'ingresses.networking.k8s.io': describeIngress,
  'ingressclasses.networking.k8s.io': describeIngressClass,
  'networkpolicies.networking.k8s.io': describeNetworkPolicy,
  'poddisruptionbudgets.policy': describePodDisruptionBudget,
  'roles.rbac.authorization.k8s.io': describeRole,
  'clusterroles.rbac.authorization.k8s.io': describeRole,
  'rolebindings.rbac.authorization.k8s.io': describeRoleBinding,
  'clusterrolebindings.rbac.authorization.k8s.io': describeRoleBinding,
  'priorityclasses.scheduling.k8s.io': describePriorityClass,
  'storageclasses.storage.k8s.io': describeStorageClass,
  'certificatesigningrequests.certificates.k8s.io': describeCertificateSigningRequest,
  'csinodes.storage.k8s.io': describeCSINode,
  'volumeattributesclasses.storage.k8s.io': describeVolumeAttributesClass,
  'ipaddresses.networking.k8s.io': describeIPAddress,
  'servicecidrs.networking.k8s.io': describeServiceCIDR,
}
