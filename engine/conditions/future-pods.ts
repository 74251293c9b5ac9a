/**
 * A ban on what the spec of a Pod may contain also covers the workloads that have no Pod yet, such as a suspended CronJob or a Deployment
 * that is scaled to zero. This file makes those Pods.
 */

import type { KubeObject, ResourceName } from '../api/object.ts'
import type { Pod, StatefulSet } from '../api/types.generated.ts'
import { MASTERS } from '../apiserver/rbac.ts'
import { answerHttpWithWebhooks } from '../cluster/api-endpoint.ts'
import { allPods, isObserved, type World } from '../cluster/world.ts'
import { topWorkloadOf, WORKLOAD_RESOURCES } from '../diagnosis/model/pod-owner.ts'
import { workloadsIn } from '../diagnosis/requests/pods.ts'
import { nextPodOf } from '../diagnosis/requests/policies/in-cluster.ts'
import { stringifyJson } from '../std/int64.ts'
import { jsonAtPath } from '../std/json-value.ts'
import { parseStandardJson } from '../std/standard-json.ts'
import { isVisible, type Snapshot, shortTitle } from './functions/objects.ts'

const isIdle = (workload: KubeObject): boolean =>
  workload.kind === 'CronJob' ||
  jsonAtPath(workload, 'spec', 'replicas') === 0 ||
  jsonAtPath(workload, 'spec', 'suspend') === true ||
  (jsonAtPath(workload, 'status', 'desiredNumberScheduled') === 0 &&
    jsonAtPath(workload, 'status', 'observedGeneration') !== undefined)

const CREATOR = { name: 'system:kube-controller-manager', groups: [MASTERS, 'system:authenticated'] }

/** Admission may add defaults to the Pod, or refuse it. The new world is discarded. */
function admittedPodOf(world: World, workload: KubeObject): Pod | undefined {
  const {
    apiVersion,
    kind,
    metadata: { name, namespace, uid },
  } = workload
  const { metadata, spec } = nextPodOf(workload)
  const claims = ((workload as StatefulSet).spec?.volumeClaimTemplates ?? []).map((claim) => claim.metadata?.name)
  const volumes = [
    ...(spec.volumes ?? []),
    ...claims.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } })),
  ]
  const ownerReferences = [{ apiVersion, kind, name, uid, controller: true }]
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, name: `${name}-next`, ownerReferences },
    spec: { ...spec, volumes },
  }
  const request = {
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/pods?dryRun=All`,
    headers: { 'content-type': 'application/json' },
    body: stringifyJson(pod),
  }
  const [, { code, body }] = answerHttpWithWebhooks(world, { type: 'http/arrived', request, user: CREATOR })
  if (code >= 400) return undefined
  const admitted = (typeof body === 'string' ? parseStandardJson(body) : body) as Pod
  return { ...admitted, metadata: { ...admitted.metadata, uid: `${FUTURE_UID}${uid}` } }
}

const FUTURE_UID = 'future-'

export const isFuturePod = ({ metadata }: KubeObject): boolean => metadata.uid?.startsWith(FUTURE_UID)

/** What `futurePodsIn` reads, including what admission does. */
export const READ_FOR_FUTURE_PODS: readonly ResourceName[] = [
  ...WORKLOAD_RESOURCES.values(),
  ...['namespaces', 'serviceaccounts', 'limitranges', 'resourcequotas'],
  ...['validating', 'mutating'].flatMap((type) =>
    ['policies', 'policybindings'].map((kind) => `${type}admission${kind}.admissionregistration.k8s.io`),
  ),
]

/** A workload that had Pods at the start was stopped on purpose, and its Pods have been judged. */
export function futurePodsIn(snapshot: Snapshot): readonly Pod[] {
  const { world, start = world } = snapshot
  // What the admission of a real cluster would make of a Pod is not known.
  if (isObserved(world)) return []
  const idle = workloadsIn(world).filter((workload) => isIdle(workload) && isVisible(snapshot, workload))
  if (idle.length === 0) return []
  const withPods = new Set(
    [start, world].flatMap((state) => allPods(state).map((pod) => topWorkloadOf(state, pod).metadata.uid)),
  )
  return idle
    .filter(({ metadata }) => !withPods.has(metadata.uid))
    .flatMap((workload) => admittedPodOf(world, workload) ?? [])
}

export function futurePodTitle(pod: KubeObject): string {
  const { kind, name } = pod.metadata.ownerReferences![0]!
  return `a future Pod of ${shortTitle({ ...pod, kind, metadata: { ...pod.metadata, name } })}`
}
