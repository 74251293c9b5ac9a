/** Explains why a workload does not get its new Pods: they are refused, have no node or volume, or never become ready. */

import { isDeleting } from '../../api/object.ts'
import type { FieldPath } from '../../api/pod-template.ts'
import type { Pod } from '../../api/types.generated.ts'
import { explainPodScheduling } from '../../cluster/scheduling-explanation.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { conditionOf, isPodReady } from '../../kinds/core/pod/pod-state.ts'
import type { StallCause } from '../causes/outages/catalogue.ts'
import type {
  ExclusiveVolume,
  QuotaExceeded,
  SchedulingObstacle,
  WebhookUnavailable,
} from '../causes/outages/replacements.ts'
import type { MaxUnavailable } from '../causes/outages/strategies.ts'
import { clusterNodes, eventsAbout, isExclusive, mountedClaimsOf } from '../lookup/cluster-state.ts'
import { desiredReplicas, storedWorkloadOf } from '../lookup/stored-workload.ts'
import { configuredWebhooks } from '../refusals/webhooks.ts'
import { isFailureEvent } from '../reports/event-messages.ts'
import {
  parseAttachFailure,
  parsePodRefusal,
  parseSchedulerMessage,
  parseWebhookFailure,
  type Symptom,
} from '../reports/symptoms.ts'
import { filterLinks } from '../scheduling/filters.ts'
import { probeKillCause } from './containers.ts'
import { atPodSpec, atWorkload, type OutageCause, type WorkloadOutage } from './outage.ts'
import { maxUnavailableOf } from './rollout.ts'

interface MissingPod {
  /** It is the surge of a rolling update, as opposed to the replacement of a Pod that is gone. */
  readonly isRollout?: boolean
}

interface ReportedObstacle extends MissingPod {
  /** What the API server or the scheduler said about the Pod. */
  readonly message: string
}

/** If the missing Pod is the surge of a Deployment's rolling update, the setting that keeps the old Pods running. */
const surgeSettingOf = ({ workload, after }: WorkloadOutage, { isRollout }: MissingPod): MaxUnavailable | undefined =>
  isRollout && workload.kind === 'Deployment' ? maxUnavailableOf(after.world, workload) : undefined

const waitingPods = ({ after }: WorkloadOutage): readonly Pod[] =>
  after.pods.filter((pod) => !isPodReady(pod) && !isDeleting(pod))

/** Undefined unless `refusal`, a message of the API server, says that it could not call a webhook. */
export function webhookCause(
  { workload, after }: WorkloadOutage,
  request: WebhookUnavailable['request'],
  refusal = '',
): OutageCause<WebhookUnavailable> | undefined {
  const failure = parseWebhookFailure(refusal)
  if (!failure) return undefined
  const cause = { type: 'webhook-unavailable', request, webhook: failure.webhook, refusal: failure.text } as const
  const found = configuredWebhooks(storeOf(after.world)).find(({ webhook }) => webhook.name === failure.webhook)
  if (!found) return { cause, ...atWorkload(workload) }
  return { cause, object: found.configuration, field: ['webhooks', found.index, 'failurePolicy'] }
}

function quotaCause(outage: WorkloadOutage, refusal: ReportedObstacle): OutageCause<QuotaExceeded> | undefined {
  const exceeded = parsePodRefusal(refusal.message).exceededQuota
  if (!exceeded) return undefined
  const { name, text, resource } = exceeded
  return {
    cause: { type: 'quota-exceeded', quota: name, refusal: text, surge: surgeSettingOf(outage, refusal) },
    object: { resource: 'resourcequotas', kind: 'ResourceQuota', namespace: outage.workload.namespace, name },
    field: ['spec', 'hard', resource],
  }
}

/** Undefined if neither a webhook nor a quota is responsible. */
export function refusalCause(outage: WorkloadOutage, refusal: ReportedObstacle): OutageCause | undefined {
  return webhookCause(outage, 'creation', refusal.message) ?? quotaCause(outage, refusal)
}

/** Why the API server refuses to create the workload's Pods, if it does. */
export function creationRefusalOf({ workload, after: { world, pods } }: WorkloadOutage): string | undefined {
  const { metadata, spec, status } = storedWorkloadOf(world, workload)
  const condition = status?.conditions?.find(({ type }) => type === 'ReplicaFailure')
  if (condition) return condition.message
  // A StatefulSet and a DaemonSet have no such condition, only an Event. That outlasts its cause, so it counts only while Pods are missing.
  const hasAllPods = pods.filter((pod) => !isDeleting(pod)).length >= desiredReplicas(world, workload)
  const maySurge = Number.parseInt(String(spec.updateStrategy?.rollingUpdate?.maxSurge), 10) > 0
  if (hasAllPods && !maySurge) return undefined
  const events = eventsAbout(world, workload.namespace, new Set([metadata.uid]))
  return events.findLast(({ reason }) => reason === 'FailedCreate')?.message
}

function exclusiveVolumeCause(
  { workload, after }: WorkloadOutage,
  pod: Pod | undefined,
  symptom: Pick<ExclusiveVolume, 'isMultiAttach' | 'isRollout' | 'event'>,
): OutageCause<ExclusiveVolume> {
  const mount = pod && mountedClaimsOf(after.world, pod).find(isExclusive)
  const index = (workload.spec.volumes ?? []).findIndex(({ name }) => name === mount?.name)
  const accessMode = mount?.claim.spec?.accessModes?.[0]
  return {
    cause: { type: 'exclusive-volume', claim: mount?.claim.metadata.name, accessMode, ...symptom },
    ...atPodSpec(workload, 'volumes', ...(index < 0 ? [] : [index])),
  }
}

interface Obstacle {
  readonly obstacle: SchedulingObstacle
  readonly symptoms: readonly Symptom[]
  /** In the Pod spec. */
  readonly field: FieldPath
}

/** The most specific first. Taints and cordons are not among them, because they are how a node is lost or drained. */
const OBSTACLES: readonly Obstacle[] = [
  {
    obstacle: 'anti-affinity',
    symptoms: ['pod-anti-affinity', 'anti-affinity-of-other-pods'],
    field: ['affinity', 'podAntiAffinity'],
  },
  { obstacle: 'host-port', symptoms: ['host-port'], field: ['containers'] },
  { obstacle: 'topology-spread', symptoms: ['topology-spread'], field: ['topologySpreadConstraints'] },
  { obstacle: 'volume-affinity', symptoms: ['volume-node-affinity'], field: ['volumes'] },
  {
    obstacle: 'capacity',
    symptoms: ['insufficient-resources', 'too-many-pods'],
    field: ['containers', 0, 'resources'],
  },
]

const OTHER_OBSTACLE: Obstacle = { obstacle: 'other', symptoms: [], field: ['nodeSelector'] }

/** The `resources` of the container that the diagnosis of the unscheduled Pod blames. */
function largestResourcesOf(world: World, pod: Pod | undefined): FieldPath | undefined {
  if (!pod || pod.spec.nodeName) return undefined
  const nodes = clusterNodes(world)
  const results = explainPodScheduling(world, pod)?.nodes ?? []
  const links = filterLinks({ world, pod, nodes, candidates: nodes, results })
  const field = links.find(({ cause }) => cause.type === 'request-does-not-fit')?.field
  return field?.includes('resources') ? field.slice(0, field.indexOf('resources') + 1) : undefined
}

export function schedulingCause(outage: WorkloadOutage, refusal: ReportedObstacle): OutageCause<StallCause> {
  const { workload, after, inferredNodes } = outage
  const pod = waitingPods(outage).find((waiting) => conditionOf(waiting, 'PodScheduled')?.status !== 'True')
  const { aboutNodes, nodeSymptoms } = parseSchedulerMessage(refusal.message)
  if (nodeSymptoms.has('read-write-once-pod')) {
    const event = { reason: 'FailedScheduling', message: aboutNodes }
    return exclusiveVolumeCause(outage, pod, { isMultiAttach: false, isRollout: refusal.isRollout === true, event })
  }
  const found = OBSTACLES.find(({ symptoms }) => symptoms.some((one) => nodeSymptoms.has(one))) ?? OTHER_OBSTACLE
  const surge = surgeSettingOf(outage, refusal)
  const diagnosed = found.obstacle === 'capacity' ? largestResourcesOf(after.world, pod) : undefined
  return {
    cause: { type: 'unschedulable-pod', obstacle: found.obstacle, schedulerMessage: aboutNodes, surge, inferredNodes },
    ...(diagnosed ? atWorkload(workload, ...diagnosed) : atPodSpec(workload, ...found.field)),
  }
}

export function stallCause(outage: WorkloadOutage, { isRollout = false }: MissingPod): OutageCause<StallCause> {
  const { workload, after } = outage
  const refusal = creationRefusalOf(outage)
  const webhook =
    webhookCause(outage, 'creation', refusal) ??
    after.pods.map((pod) => webhookCause(outage, 'binding', conditionOf(pod, 'PodScheduled')?.message)).find(Boolean)
  if (webhook) return webhook

  const waiting = waitingPods(outage)
  const events = eventsAbout(after.world, workload.namespace, new Set(waiting.map(({ metadata }) => metadata.uid)))
  const unattached = events.find(({ message = '' }) => parseAttachFailure(message).isMultiAttach)
  if (unattached) {
    const event = { reason: unattached.reason, message: unattached.message }
    const pod = waiting.find(({ metadata }) => metadata.uid === unattached.involvedObject.uid)
    return exclusiveVolumeCause(outage, pod, { isMultiAttach: true, isRollout, event })
  }
  const unscheduled = waiting.map((pod) => conditionOf(pod, 'PodScheduled')).find((one) => one?.status === 'False')
  if (unscheduled) return schedulingCause(outage, { message: unscheduled.message ?? 'unschedulable', isRollout })

  const failure = events.find(isFailureEvent)
  const evidence = [refusal, failure && `${failure.reason}: ${failure.message}`].filter((line) => line !== undefined)
  return (
    quotaCause(outage, { message: refusal ?? '', isRollout }) ??
    probeKillCause(outage) ?? { cause: { type: 'replacements-not-ready', evidence }, ...atPodSpec(workload) }
  )
}
