/** The "How it spread" section of a broken Check with traffic. Each of its lines is one stage of the incident. */

import type { IncidentCause } from '../../../diagnosis/outages/outage.ts'
import {
  isOnlyThrottled,
  type RequestStage,
  type SpreadStage,
  type WorkloadLoad,
  type WorkloadStage,
} from '../../../diagnosis/outages/traffic/stages.ts'
import { counted } from '../../../std/plural.ts'
import { capitalize, joinWords } from '../../../std/sentences.ts'
import type { TrafficCause, TrafficPolicyField, TrafficReason } from '../../../traffic/graph.ts'
import { durationText } from '../../model/runs/simulated-time.ts'
import { autoscalerLimitText, creationRejectedText, terminationPhrase } from './missing-pods.ts'
import { amountText, latencyText, requestCountText } from './traffic-results.ts'

export interface Spread {
  readonly stages: readonly SpreadStage[]
  /** How many causes of failed or slow requests, and how many stages in workloads, did not fit into `stages`. */
  readonly omittedCauses: number
  readonly omittedStages: number
  /** What to change so that the requests of the violated expectation succeed, the most likely first. */
  readonly causes: readonly IncidentCause[]
}

const CAUSE_CLAUSES: Readonly<Record<TrafficReason, (cause: TrafficCause) => string>> = {
  'unknown-host': ({ subject }) => `the name ${subject} had no address`,
  'dns-unavailable': ({ subject }) => `no DNS server answered for ${subject}`,
  'no-backend-nodes': ({ subject }) => `the load balancer of ${subject} had no eligible node that could serve it`,
  'no-endpoints': ({ subject }) => `${subject} had no ready endpoint`,
  'no-route': ({ subject }) => `there was no route to a backend for ${subject}`,
  refused: ({ subject }) => `connections to ${subject} were refused`,
  unreachable: ({ subject }) => `an endpoint of ${subject} was unreachable`,
  denied: ({ subject }) => `a NetworkPolicy dropped connections to ${subject}`,
  'proxy-down': ({ subject }) => `the mesh proxy of ${subject} was not running`,
  'call-cycle': ({ subject }) => `the calls of ${subject} led back to itself`,
  status: ({ subject, status }) => `${subject} answered with status ${status}`,
  aborted: ({ subject }) => `a container of ${subject} stopped with requests in flight`,
  'too-many-connections': ({ subject }) => `open connections had used up the maxConnections of ${subject}`,
  hung: ({ subject }) => `a container of ${subject} hung`,
  'cpu-saturated': ({ subject }) => `${subject} was short of CPU`,
  'workers-busy': ({ subject }) => `all workers of ${subject} were busy`,
  'slow-network': ({ subject }) =>
    subject === 'the network' ? 'the network was slow' : `the network of ${subject} was slow`,
  'slow-server': ({ subject }) => `${subject} was slow to answer`,
}

const LOCAL_POLICY_CLAUSES: Readonly<Record<TrafficPolicyField, string>> = {
  internalTrafficPolicy: "no ready endpoint on the client's node",
  externalTrafficPolicy: 'no ready endpoint on the nodes at which connections arrive',
}

export const causeClause = (cause: TrafficCause): string =>
  cause.localPolicy
    ? `${cause.subject} has ${cause.localPolicy}: Local, and had ${LOCAL_POLICY_CLAUSES[cause.localPolicy]}`
    : CAUSE_CLAUSES[cause.reason](cause)

/** These reasons only delay a request, so it fails by a timeout. */
const DELAYING_REASONS: readonly TrafficReason[] = ['hung', 'slow-network', 'slow-server']

function loadSentences(load: WorkloadLoad): readonly string[] {
  const { pods, rate, capacity, backlog, warmingPods, otherPods, otherRate } = load
  const retries = load.hasRetries ? ', retries included,' : ''
  const queued = rate < capacity && backlog >= 1 ? `, with ${amountText(backlog)} still queued` : ''
  const throttled = isOnlyThrottled(load) ? ', but the CPU limit throttled the requests' : ''
  const busy = `${counted(pods, 'Pod')} received ${amountText(rate)} requests a second${retries} and could serve ${amountText(capacity)}${queued}${throttled}.`
  const warming = warmingPods > 0 ? [`${counted(warmingPods, 'Pod')} had not finished warming up.`] : []
  if (otherPods === 0) return [busy, ...warming]
  const reason = load.hasKeepAlive ? ', because open connections stay on their Pods' : ''
  return [
    busy,
    ...warming,
    `${counted(otherPods, 'other Pod')} received ${otherRate > 0 ? amountText(otherRate) : 'none'}${reason}.`,
  ]
}

function bottleneckSentences({ awaited, nodeShare }: WorkloadLoad): readonly string[] {
  if (awaited) return [`The workers waited for calls, because ${causeClause(awaited)}.`]
  if (!nodeShare) return []
  return [
    `Other Pods kept ${nodeShare.node} busy, so the Pod there got only ${nodeShare.millicores}m of CPU for requests.`,
  ]
}

function requestStageText({ cause, failed, latency, load, proxyTimeout }: RequestStage): string {
  const path = cause.via?.length ? ` through ${joinWords(cause.via, 'and')}` : ''
  const amount = requestCountText(failed)
  const verb = DELAYING_REASONS.includes(cause.reason) ? 'timed out' : 'failed'
  // `failed` can have a fraction, and `amount` is rounded.
  const failures = `${amount} ${failed < 1.5 ? 'request' : 'requests'}${path} ${verb}`
  const effect = failed > 0 ? failures : `requests${path} took up to ${latencyText(latency)}`
  return [
    `${capitalize(causeClause(cause))}, so ${effect}.`,
    ...(load ? [...loadSentences(load), ...bottleneckSentences(load)] : []),
    ...(proxyTimeout
      ? [`${proxyTimeout.proxy} gave up on requests after its read timeout of ${durationText(proxyTimeout.timeout)}.`]
      : []),
  ].join(' ')
}

const registryOutageClause = (registry: string | undefined): string =>
  registry ? ` because registry ${registry} was down` : ''

const memoryOverloadText = (workload: string, load: WorkloadLoad | undefined): string =>
  load ? `${workload} was overloaded, and its queued requests held memory. ${loadSentences(load).join(' ')} ` : ''

function workloadStageText(stage: WorkloadStage): string {
  const { workload, count } = stage
  const pods = `${counted(count, 'Pod')} of ${workload}`
  const were = count === 1 ? 'was' : 'were'
  switch (stage.type) {
    case 'probe-failed': {
      const reason = stage.cause ? ` because ${causeClause(stage.cause)}` : ''
      const effect = stage.probe === 'readiness' ? 'no longer Ready' : 'restarted'
      return `${pods} failed the ${stage.probe} probe${reason}, and ${were} ${effect}.`
    }
    case 'oom-killed':
      return `${memoryOverloadText(workload, stage.overload)}Container "${stage.container}" ran out of memory (OOMKilled) in ${pods}.`
    case 'container-crashed':
      return `A container crashed in ${pods}.`
    case 'scaled-down':
      return `${workload} was scaled down from ${stage.from} to ${counted(stage.to, 'replica')} by ${stage.actor}.`
    case 'pod-terminated':
      return `${pods} ${were} ${terminationPhrase(stage)}.`
    case 'node-lost': {
      const rest =
        count < stage.total ? `${counted(stage.total - count, 'Pod')} ran elsewhere` : 'It had no Pod elsewhere'
      return `${pods} ${were} on ${joinWords(stage.nodes, 'and')}, which became NotReady. ${rest}.`
    }
    case 'creation-rejected':
      return creationRejectedText(workload, stage)
    case 'autoscaler-at-maximum':
    case 'autoscaler-inactive':
    case 'autoscaler-idle':
      return autoscalerLimitText(workload, stage)
    case 'unschedulable':
      return `${pods} could not be scheduled${stage.aboutNodes ? `: ${stage.aboutNodes}` : '.'}`
    case 'image-pull-failed':
      return `${pods} could not pull an image${registryOutageClause(stage.downRegistry)}.`
    case 'scaled-up': {
      const steps = count > 1 ? ` in ${count} steps` : ''
      const ready =
        stage.readyAt === undefined ? 'They were never all Ready' : `All were Ready at ${durationText(stage.readyAt)}`
      return `${workload} was scaled from ${stage.from} to ${counted(stage.to, 'replica')}${steps}. ${ready}.`
    }
  }
}

export const spreadStageText = (stage: SpreadStage): string =>
  stage.type === 'requests' ? requestStageText(stage) : workloadStageText(stage)

function omissionLines({ omittedCauses, omittedStages }: Spread): readonly string[] {
  const omitted = [
    ...(omittedCauses > 0 ? [counted(omittedCauses, 'smaller cause')] : []),
    ...(omittedStages > 0 ? [counted(omittedStages, 'other stage')] : []),
  ]
  return omitted.length > 0 ? [`Not shown: ${joinWords(omitted, 'and')}.`] : []
}

export function spreadLines(spread: Spread): readonly string[] {
  const { stages } = spread
  if (stages.length === 0) return []
  const width = Math.max(...stages.map(({ at }) => durationText(at).length))
  return [
    'How it spread:',
    ...stages.map((stage) => `+${durationText(stage.at).padEnd(width)}  ${spreadStageText(stage)}`),
    ...omissionLines(spread),
  ]
}
