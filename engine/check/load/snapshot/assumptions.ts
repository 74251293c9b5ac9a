/** Lists what a snapshot leaves open about one application, and the guesses that lower its errors. */
import { stringifyJson } from '../../../std/int64.ts'
import { notReadyRule } from '../../findings/cluster/not-ready.ts'
import { WHICH_NODES } from '../../findings/doubts.ts'
import { causeUnder } from '../../findings/rule.ts'
import type { ClusterSnapshot } from '../../model/applications/cluster-snapshot.ts'
import type { Guess } from '../../model/applications/guess.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { isBuiltIn, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { MASK } from '../../model/objects/secrets.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { ChosenNodes } from './nodes.ts'

function needsMoreNodes(finding: Finding): boolean {
  const cause = causeUnder(notReadyRule, finding)
  return cause && 'state' in cause ? cause.dependsOnNodes === true : finding.cause.type === 'unschedulable-pod'
}

/** The real cluster may have more nodes for the Pods than the simulated one. */
export function nodeGuesses({ nodeAutoscaler }: ClusterSnapshot, chosen: ChosenNodes, place: Place): readonly Guess[] {
  const messages = [
    ...(nodeAutoscaler ? [`${nodeAutoscaler} was assumed to add none; describe its pools under "cluster.nodes"`] : []),
    ...(chosen.isCutShort ? [`only ${chosen.nodes.length} of ${chosen.available} were simulated`] : []),
  ]
  return messages.map((message) => ({
    assumption: { topic: 'nodes', subject: 'the nodes of the cluster', message, place },
    answer: { config: WHICH_NODES.config },
    mayCause: needsMoreNodes,
  }))
}

const dependsOnOtherPods = (workload: Workload): boolean =>
  Boolean(
    workload.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ||
      workload.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
  )

const SAMPLED = 'Of the nodes that are alike for the scheduler, only those with the most room were simulated.'
const UNAVAILABLE = 'These nodes are cordoned or not ready, and were left out.'
const PREEMPTED = 'Pods of others with a lower priority were assumed to be preempted, and to take no room.'
const ONLY_REQUESTS =
  'Only the requests and host ports of other Pods in the cluster were counted, and not their labels.'

export function nodeAssumptionsOf(
  snapshot: ClusterSnapshot,
  { nodes, available, mayPreempt }: ChosenNodes,
  workloads: readonly Workload[],
  place: Place,
): readonly Assumption[] {
  const about = (subject: string, message: string): Assumption => ({ topic: 'nodes', subject, message, place })
  return [
    ...(nodes.length < available ? [about(`${nodes.length} of ${available} nodes`, SAMPLED)] : []),
    ...snapshot.nodes.filter(({ acceptsPods }) => !acceptsPods).map(({ name }) => about(`Node ${name}`, UNAVAILABLE)),
    ...(mayPreempt ? [about('the room on the nodes', PREEMPTED)] : []),
    ...workloads.filter(dependsOnOtherPods).map(({ manifest }) => about(titleOf(manifest), ONLY_REQUESTS)),
  ]
}

export const checkedAloneAssumption = (place: Place): Assumption => ({
  topic: 'nodes',
  subject: 'the room on the nodes and in quotas',
  message: 'Each application was given all that is free today, as if the others did not change.',
  place,
})

export const overriddenNodesAssumption = (place: Place): Assumption => ({
  topic: 'nodes',
  subject: 'the nodes of the cluster',
  message: 'They were not used, because --nodes or cluster.nodes describes others.',
  place,
})

export const webhookAssumption = (configuration: Manifest, place: Place): Assumption => ({
  topic: 'add-ons',
  subject: titleOf(configuration),
  message: 'These admission webhooks of the cluster were not called, and were assumed to admit every object unchanged.',
  place,
})

const UNREAD_SECRET =
  'The values of Secrets are not read from the cluster. Those that the manifests set were assumed to be unchanged.'
const UNREAD_CREDENTIALS =
  'These objects have values that look like credentials, which are not read from the cluster and were assumed to be unchanged.'

/** @param next The manifest of the live object. */
export function maskedValueAssumptions(live: Manifest, next: Manifest | undefined): readonly Assumption[] {
  const isSecret = isBuiltIn(live, 'Secret')
  if (!next || !(isSecret || stringifyJson(live.object).includes(MASK))) return []
  const message = isSecret ? UNREAD_SECRET : UNREAD_CREDENTIALS
  return [{ topic: 'objects', subject: titleOf(next), message, place: next.place }]
}
