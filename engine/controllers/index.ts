/**
 * Every controller of the cluster. Each has its own identity, its own view and its own queue; they meet only through
 * the API.
 *
 * Upstream: cmd/kube-controller-manager
 */
import { EXISTENCE, PHASE, READINESS, SPEC } from '../client/aspects.ts'
import { type Controller, CUSTOM } from '../client/controller.ts'
import { bringsTemplates } from '../kinds/core/persistentvolumeclaim/claim-name.ts'
import { alike } from '../std/alike.ts'
import { deploymentController } from './deployment/controller.ts'
import { endpointsController } from './endpoint/controller.ts'
import { endpointSliceController } from './endpointslice/controller.ts'
import { endpointSliceMirroringController } from './endpointslicemirroring/mirroring.ts'
import { garbageCollector } from './garbagecollector/controller.ts'
import { claimsDevices, IN_CLOUD, late } from './late.ts'
import { nodeIpamController } from './nodeipam/controller.ts'
import { nodeLifecycleController } from './nodelifecycle/controller.ts'
import { podGarbageCollector } from './podgc/controller.ts'
import { NUMBERS, replicaSetController } from './replicaset/controller.ts'
import { COUNTED, GIVING_BACK } from './resourcequota/counted.ts'
import { rootCaPublisher, serviceAccountController } from './serviceaccount/controller.ts'
import { taintEvictionController } from './tainteviction/controller.ts'
import { ttlController } from './ttl/controller.ts'

const CLAIMS = 'persistentvolumeclaims'
const VOLUMES = 'persistentvolumes'

export const controllers: readonly Controller[] = alike<Controller>([
  deploymentController,
  replicaSetController,
  late('daemon-set-controller', 2, 'daemonsets.apps', {
    owner: 'DaemonSet',
    owned: ['pods'],
    any: ['nodes'],
  }),
  late('statefulset-controller', 5, 'statefulsets.apps', { owner: 'StatefulSet', owned: ['pods'] }),
  late('disruption-controller', 1, 'poddisruptionbudgets.policy', { any: ['pods'] }),
  late('job-controller', 5, 'jobs.batch', { owner: 'Job', owned: ['pods'] }),
  late('certificate-controller', 5, 'certificatesigningrequests.certificates.k8s.io'),
  late('validatingadmissionpolicy-status-controller', 5, 'validatingadmissionpolicies.admissionregistration.k8s.io'),
  late('ttl-after-finished-controller', 5, 'jobs.batch'),
  late('horizontal-pod-autoscaler', 5, 'horizontalpodautoscalers.autoscaling', { asksBeyond: true }),
  late('cronjob-controller', 5, 'cronjobs.batch', { owner: 'CronJob', owned: ['jobs.batch'] }),
  late('replication-controller', 5, 'replicationcontrollers', {
    owner: 'ReplicationController',
    owned: ['pods'],
    goesBy: { pods: NUMBERS },
  }),
  late('persistent-volume-binder', 2, CLAIMS, { always: [VOLUMES] }),
  late('expand-controller', 10, CLAIMS),
  late('attachdetach-controller', 10, VOLUMES, {
    any: ['pods', 'nodes', CLAIMS, 'volumeattachments.storage.k8s.io'],
    goesBy: { pods: EXISTENCE | SPEC | PHASE },
  }),
  late('local-path-provisioner', 4, CLAIMS, {
    always: [VOLUMES],
  }),
  late('disk-driver', 4, 'csidrivers.storage.k8s.io', {
    any: ['pods', CLAIMS, VOLUMES, 'volumeattachments.storage.k8s.io'],
    goesBy: { pods: EXISTENCE | SPEC | PHASE | READINESS },
  }),
  late('snapshot-controller', 10, 'customresourcedefinitions.apiextensions.k8s.io', { any: [CUSTOM, CLAIMS] }),
  late('ephemeral-volume-controller', 10, 'pods', {
    only: bringsTemplates,
    always: [CLAIMS],
    goesBy: { pods: EXISTENCE },
  }),
  late('resource-claim-controller', 50, 'pods', {
    only: claimsDevices,
    always: ['resourceclaims.resource.k8s.io'],
  }),
  endpointSliceController,
  endpointsController,
  endpointSliceMirroringController,
  nodeIpamController,
  nodeLifecycleController,
  taintEvictionController,
  ttlController,
  podGarbageCollector,
  late('namespace-controller', 10, 'namespaces', { deleted: true, readsLive: true }),
  serviceAccountController,
  rootCaPublisher,
  late('pvc-protection-controller', 1, CLAIMS, { deleted: true, any: ['pods'], goesBy: { pods: EXISTENCE } }),
  late('pv-protection-controller', 1, VOLUMES, { deleted: true }),
  late('volumeattributesclass-protection-controller', 1, 'volumeattributesclasses.storage.k8s.io', {
    deleted: true,
    any: [VOLUMES, CLAIMS],
  }),
  late('availability-controller', 5, 'apiservices.apiregistration.k8s.io', {
    any: ['services', 'endpointslices.discovery.k8s.io'],
    asksBeyond: true,
  }),
  late('definition-controller', 1, 'customresourcedefinitions.apiextensions.k8s.io'),
  late('flow-schema-controller', 1, 'flowschemas.flowcontrol.apiserver.k8s.io', {
    always: ['prioritylevelconfigurations.flowcontrol.apiserver.k8s.io'],
  }),
  late('resourcequota-controller', 5, 'resourcequotas', { any: COUNTED, goesBy: GIVING_BACK }),
  late('serviceaccount-token-controller', 5, 'secrets', {
    any: ['serviceaccounts'],
  }),
  late('bootstrap-signer', 1, 'secrets', { any: ['configmaps'] }),
  late('token-cleaner', 1, 'secrets'),
  late('service-cidrs-controller', 5, 'servicecidrs.networking.k8s.io', { any: ['ipaddresses.networking.k8s.io'] }),
  late('clusterrole-aggregation-controller', 5, 'clusterroles.rbac.authorization.k8s.io'),
  late('cloud-controller-manager', 4, 'nodes', { ...IN_CLOUD, always: ['services'] }),
  late('ingress-controller', 1, 'ingresses.networking.k8s.io', { any: ['services'] }),
  late('gateway-controller', 1, 'customresourcedefinitions.apiextensions.k8s.io', {
    any: [CUSTOM, 'services', 'secrets', 'namespaces', 'deployments.apps'],
  }),
  garbageCollector,
])
