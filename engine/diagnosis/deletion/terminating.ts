/** Why an object that has a deletionTimestamp is still there. */

import type { KubeObject, ResourceName } from '../../api/object.ts'
import type { APIService, Namespace, Pod } from '../../api/types.generated.ts'
import { isObserved, storeOf } from '../../cluster/world.ts'
import { ifRead } from '../../etcd/coverage.ts'
import { listObjects } from '../../etcd/store.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { getSorted } from '../../std/sorted.ts'
import { isFault } from '../causes/lookup.ts'
import { CLEANUP_TIME } from '../lookup/leaving-pods.ts'
import { fieldShows, timeSince } from '../lookup/recorded-events.ts'
import { type Chain, followObject, type Inquiry, type Link, rootOf } from '../model/chain.ts'
import { describeShows, getShows } from '../model/evidence.ts'
import { type ObjectReference, referenceTo } from '../model/subject.ts'
import { stoppedComponentChains } from '../nodes/control-plane.ts'
import { machineLinks, nodeReference } from '../nodes/machine.ts'
import { finalizerChains, finalizerLink } from './finalizers.ts'
import { remainingChains, storedObjects } from './remaining.ts'

const API_SERVICES = 'apiservices.apiregistration.k8s.io'

const silentNodeLinks = (inquiry: Inquiry, node: string): readonly Link[] =>
  followObject(inquiry, nodeReference(node))
    .map(rootOf)
    .filter(({ cause }) => cause.type === 'node-stopped-reporting')

/** The kubelet sets the grace period to 0 when the containers have stopped. */
function kubeletChains(inquiry: Inquiry, { metadata, spec }: Pod, object: ObjectReference): readonly Chain[] {
  const { world } = inquiry
  const { nodeName: node = '' } = spec
  const machine = getSorted(world.machines, node)
  if (!(isObserved(world) ? node : machine) || !metadata.deletionGracePeriodSeconds) return []
  const [fault] = machine ? machineLinks(world, machine) : silentNodeLinks(inquiry, node)
  if (fault) {
    const evidence = [getShows(object, ['-o', 'wide'], node)]
    return [[{ cause: { type: 'pod-awaits-kubelet', node }, object, evidence }, fault]]
  }
  // The deletionTimestamp of a Pod is the end of its grace period.
  const secondsLeft = Math.ceil(-timeSince(world, metadata.deletionTimestamp) / 1000)
  if (secondsLeft <= 0) return []
  const evidence = [describeShows(object, 'Termination Grace Period')]
  return [[{ cause: { type: 'pod-in-grace-period', secondsLeft }, object, evidence }]]
}

function apiServiceChain(inquiry: Inquiry, apiService: APIService): Chain {
  const object = referenceTo(API_SERVICES, apiService)
  const link: Link = {
    cause: { type: 'api-service-blocks-deletion' },
    object,
    evidence: [getShows(object, [], 'False')],
  }
  const { name = '', namespace = '' } = apiService.spec!.service!
  const exists = listObjects(storeOf(inquiry.world), 'services', namespace).some(
    ({ metadata }) => metadata.name === name,
  )
  const service = { resource: 'services', kind: 'Service', namespace, name }
  const [reason = []] = exists ? followObject(inquiry, service) : []
  return [link, ...reason]
}

/** The condition names the resources of which objects remain: `pods. has 2 resource instances, widgets.example.com has 1 ...`. */
function unreadContentChains({ world }: Inquiry, namespace: Namespace, object: ObjectReference): readonly Chain[] {
  const { status, reason = '', message = '' } = conditionOf(namespace, 'NamespaceContentRemaining') ?? {}
  const finalizers = conditionOf(namespace, 'NamespaceFinalizersRemaining')
  const isHeld = finalizers?.status === 'True' && timeSince(world, finalizers.lastTransitionTime) >= CLEANUP_TIME
  return [...(status === 'True' ? message : '').matchAll(/ ([a-z0-9.-]+?)\.? has \d+ resource instances/g)]
    .map(([, resource]) => ({ resource: resource!, namespace: object.name }))
    .filter(({ resource }) => !ifRead(() => listObjects(storeOf(world), resource, object.name)))
    .map((lookup): Chain => {
      if (!isHeld) return [{ cause: { type: 'unread', lookup }, evidence: [] }]
      const cause = { type: 'reported', reason, message: `${message}. ${finalizers.message}`, lookup } as const
      return [{ cause, object, evidence: [describeShows(object, reason)] }]
    })
}

function namespaceChains(inquiry: Inquiry, namespace: Namespace, object: ObjectReference): readonly Chain[] {
  const failsDiscovery = conditionOf(namespace, 'NamespaceDeletionDiscoveryFailure')?.status === 'True'
  const apiServices = failsDiscovery ? listObjects(storeOf(inquiry.world), API_SERVICES) : []
  const unavailable = (apiServices as readonly APIService[]).filter(
    (one) => one.spec?.service && conditionOf(one, 'Available')?.status === 'False',
  )
  const isReported = conditionOf(namespace, 'NamespaceContentRemaining')?.status === 'True'
  const evidence = isReported ? [describeShows(object, 'Some resources are remaining')] : []
  const notEmpty: Link = { cause: { type: 'namespace-not-empty' }, object, evidence }
  return [
    ...unavailable.map((apiService) => apiServiceChain(inquiry, apiService)),
    ...remainingChains(inquiry, notEmpty, storedObjects(inquiry.world, object.name)),
    ...unreadContentChains(inquiry, namespace, object),
  ]
}

/** For an object that nothing is known to hold. */
function pendingChain(inquiry: Inquiry, stored: KubeObject, object: ObjectReference): Chain {
  const [stopped] = stoppedComponentChains(inquiry, 'kube-controller-manager')
  if (stopped) return stopped
  if (timeSince(inquiry.world, stored.metadata.deletionTimestamp) < CLEANUP_TIME)
    return [{ cause: { type: 'deletion-in-progress' }, object, evidence: [] }]
  const [finalizer] = stored.metadata.finalizers ?? []
  return [finalizer ? finalizerLink(stored, object, finalizer) : { cause: { type: 'unknown' }, object, evidence: [] }]
}

export function terminatingChains(inquiry: Inquiry, resource: ResourceName, stored: KubeObject): readonly Chain[] {
  const { deletionTimestamp, finalizers = [] } = stored.metadata
  if (!deletionTimestamp) return []
  const object = referenceTo(resource, stored)
  const chains = [
    ...(resource === 'pods' ? kubeletChains(inquiry, stored as Pod, object) : []),
    ...(resource === 'namespaces' ? namespaceChains(inquiry, stored as Namespace, object) : []),
    ...finalizers.flatMap((finalizer) => finalizerChains(inquiry, stored, object, finalizer)),
  ].sort((one, other) => Number(isFault(other)) - Number(isFault(one)))
  const evidence = [fieldShows(object, '.metadata.deletionTimestamp', deletionTimestamp)]
  const symptom: Link = { cause: { type: 'object-terminating' }, object, evidence }
  return (chains.length > 0 ? chains : [pendingChain(inquiry, stored, object)]).map((chain) => [symptom, ...chain])
}
