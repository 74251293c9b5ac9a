/**
 * The admission chain, in order.
 *
 * Upstream: pkg/kubeapiserver/options/plugins.go
 * Left out: most plugins that are disabled by default.
 */

import type { KubeObject, ResourceName } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { type Collection, collectionOf } from '../../etcd/store.ts'
import { remembered } from '../../std/remembered.ts'
import { sortedValues } from '../../std/sorted.ts'
import type { Stage } from '../exchange.ts'
import type { Admission } from './admission.ts'
import { checkApproval, checkSigning, checkSubject } from './certificates.ts'
import { checkResize } from './claim-resize.ts'
import { takeDefaultClass } from './default-classes.ts'
import { defaultTolerationSeconds } from './default-toleration-seconds.ts'
import * as limits from './limits.ts'
import { namespaceLifecycle } from './namespace-lifecycle.ts'
import { checkPodResize } from './pod-resize.ts'
import { secure } from './pod-security/pod-security.ts'
import { podTopologyLabels } from './pod-topology-labels.ts'
import { look } from './policies/policies.ts'
import { defaultPriorityClass, keptPriority, podPriority, systemPriorityClass } from './priority.ts'
import { takeRuntimeClass } from './runtime-class.ts'
import { serviceAccount } from './service-account.ts'
import { storageObjectInUseProtection } from './storage-object-in-use-protection.ts'
import { taintNodesByCondition } from './taint-nodes-by-condition.ts'

export type { Admission, AdmissionOperation } from './admission.ts'

/** A stage for namespaces that have objects of a kind. */
const where =
  (resource: ResourceName, stage: Stage): Stage =>
  (exchange, server, at) =>
    collectionOf(exchange.store, resource).objects.size === 0 ? exchange : stage(exchange, server, at)

const checkLimits = where('limitranges', limits.checkLimits)

const limitRanger: Admission = {
  name: 'LimitRanger',
  operations: ['create'],
  resources: ['pods'],
  mutate: where('limitranges', limits.fillInLimits),
  validate: checkLimits,
}

const claimLimitRanger: Admission = {
  name: 'LimitRanger',
  operations: ['create', 'update'],
  resources: ['persistentvolumeclaims'],
  validate: checkLimits,
}

/** Built-in controllers never resize PVCs. */
const claimResize: Admission = {
  name: 'PersistentVolumeClaimResize',
  operations: ['update'],
  resources: ['persistentvolumeclaims'],
  validate: (exchange, server, at) => (exchange.request.trusted ? exchange : checkResize(exchange, server, at)),
}

const podResize: Admission = {
  name: 'PodResizeValidator',
  operations: ['update'],
  resources: ['pods'],
  subresources: ['resize'],
  validate: (exchange, server, at) => checkPodResize(exchange, server, at),
}

const runtimeClass: Admission = {
  name: 'RuntimeClass',
  operations: ['create'],
  resources: ['pods'],
  mutate(exchange, server, at) {
    const { runtimeClassName, overhead } = (exchange.object as Pod).spec ?? {}
    return runtimeClassName || overhead ? takeRuntimeClass(exchange, server, at) : exchange
  },
}

/** Skipped when the cluster has no classes. */
const defaultClass = (name: string, classes: ResourceName, resource: ResourceName): Admission => ({
  name,
  operations: ['create'],
  resources: [resource],
  mutate: (exchange, server, at) =>
    collectionOf(exchange.store, classes).objects.size === 0 ? exchange : takeDefaultClass(exchange, server, at),
})

const certificates = (name: string, subresource: string, check: Stage): Admission => ({
  name,
  operations: ['update'],
  resources: ['certificatesigningrequests.certificates.k8s.io'],
  subresources: [subresource],
  validate: (exchange, server, at) => (exchange.request.trusted ? exchange : check(exchange, server, at)),
})

const certificateSubject: Admission = {
  name: 'CertificateSubjectRestriction',
  operations: ['create'],
  resources: ['certificatesigningrequests.certificates.k8s.io'],
  validate: (exchange, server, at) => checkSubject(exchange, server, at),
}

const isSecured = ({ metadata }: KubeObject): boolean =>
  Object.keys(metadata.labels ?? {}).some((label) => label.startsWith('pod-security.'))

const someSecured = remembered(({ objects }: Collection): boolean => sortedValues(objects).some(isSecured))

/** Skipped while no namespace has a pod-security label. */
const podSecurity: Admission = {
  name: 'PodSecurity',
  operations: ['create', 'update'],
  validate: (exchange, server, at) =>
    (
      exchange.resource.name === 'namespaces'
        ? isSecured(exchange.object!)
        : someSecured(collectionOf(exchange.store, 'namespaces'))
    )
      ? secure(exchange, server, at)
      : exchange,
}

/** Validating policies and webhooks. The mutating ones run after the built-in mutating plugins. */
const usersPolicies: Admission = {
  name: 'ValidatingAdmissionPolicy',
  operations: ['create', 'update'],
  subresources: 'any',
  validate: (exchange, server, at) => (server.isGuarded ? look(exchange, at) : exchange),
}

const resourceQuota: Admission = {
  name: 'ResourceQuota',
  operations: ['create', 'update'],
  validate: where('resourcequotas', limits.chargeQuotas),
}

export const PLUGINS: readonly Admission[] = [
  namespaceLifecycle,
  limitRanger,
  claimLimitRanger,
  serviceAccount,
  taintNodesByCondition,
  podSecurity,
  { ...podSecurity, subresources: ['ephemeralcontainers'] },
  podPriority,
  keptPriority,
  defaultPriorityClass,
  systemPriorityClass,
  defaultTolerationSeconds,
  defaultClass('DefaultStorageClass', 'storageclasses.storage.k8s.io', 'persistentvolumeclaims'),
  storageObjectInUseProtection,
  claimResize,
  runtimeClass,
  certificates('CertificateApproval', 'approval', checkApproval),
  certificates('CertificateSigning', 'status', checkSigning),
  certificateSubject,
  defaultClass('DefaultIngressClass', 'ingressclasses.networking.k8s.io', 'ingresses.networking.k8s.io'),
  podTopologyLabels,
  podResize,
  usersPolicies,
  resourceQuota,
]
