/**
 * How serious and how certain the cause is that a scenario has found, and on what that rests.
 *
 * A finding is normally an error. It is a warning if the manifests ask for the downtime, as the strategy `Recreate`
 * does, or if the outage depends on chance or on an assumption.
 */

import type { DisruptionCause, EarlyShutdown, SchedulingObstacle } from '../../../diagnosis/outages/causes.ts'
import { IN_ONE_DOMAIN } from '../../../diagnosis/outages/text/redundancy.ts'
import { counted } from '../../../std/plural.ts'
import type { OptionalDoubt } from '../../model/findings/doubt.ts'
import { unseen, WHICH_NODES, withEvidence } from '../doubts.ts'

interface Assessment {
  /** A few words for the table of scenario results. */
  readonly summary: string
  readonly isWarning?: boolean
  readonly doubt?: OptionalDoubt
  readonly evidence?: readonly string[]
}

const ON_INFERRED_NODES = withEvidence(unseen('kubefold inferred the nodes', WHICH_NODES))

const SHUTDOWN_ASSESSMENTS: Readonly<Record<EarlyShutdown['preStop'], Assessment>> = {
  'no-time': { summary: 'grace period too short' },
  none: { summary: 'no preStop hook' },
  sleep: { summary: 'preStop hook ends too early' },
  'runs-in-image': {
    summary: 'preStop hook ends too early',
    doubt: withEvidence(unseen('how long the hook takes depends on the image')),
    evidence: ['How long this hook takes depends on the image, which kubefold does not run.'],
  },
}

const OBSTACLE_SUMMARIES: Readonly<Record<SchedulingObstacle, string>> = {
  'anti-affinity': 'required anti-affinity',
  'host-port': 'hostPort',
  'topology-spread': 'topology spread constraint',
  'volume-affinity': 'volume is not reachable',
  capacity: 'no spare capacity',
  other: 'no other node fits',
}

const ASSESSMENTS: {
  readonly [Type in DisruptionCause['type']]: (cause: DisruptionCause & { readonly type: Type }) => Assessment
} = {
  'early-shutdown': ({ preStop }) => SHUTDOWN_ASSESSMENTS[preStop],
  'ready-too-early': (cause) => ({
    summary: cause.hasReadinessProbe ? 'readinessProbe passes too early' : 'no readinessProbe',
  }),
  'sidecar-exits-first'({ container, isInferred = false }) {
    const guess = `the settings of container "${container}" name the sidecar's port, but its requests may not need it`
    return { summary: 'sidecar exits first', doubt: isInferred && withEvidence(unseen(guess)) }
  },
  'sidecar-starts-late': () => ({ summary: 'sidecar starts too late' }),
  'killed-by-probe': ({ probe }) => ({ summary: `${probe} kills it during start-up` }),
  'undetected-hang': ({ receivesRequests }) => ({ summary: 'no probe detects a hang', isWarning: !receivesRequests }),
  'restart-needs-registry': () => ({ summary: 'a restart needs the registry' }),
  'depends-on-dns': ({ killedContainer }) => ({
    summary: `${killedContainer ? 'restarted' : 'not ready'} without DNS`,
  }),
  'single-replica': ({ acceptsDowntime }) => ({
    summary: 'single replica',
    isWarning: acceptsDowntime,
    evidence: acceptsDowntime ? ['This is a warning because the update strategy already accepts downtime.'] : [],
  }),
  'confined-replicas': ({ domain, acceptsDowntime }) => ({
    summary: `all replicas ${IN_ONE_DOMAIN[domain.type]}`,
    isWarning: acceptsDowntime,
  }),
  'unspread-replicas': ({ domain, prefersSpreading, inferredNodes }) => ({
    summary: `all replicas ${IN_ONE_DOMAIN[domain.type]}`,
    isWarning: prefersSpreading || domain.type === 'zone',
    doubt: inferredNodes !== undefined && ON_INFERRED_NODES,
  }),
  'overlapping-budgets': () => ({ summary: 'more than one PodDisruptionBudget' }),
  'strict-budget': () => ({ summary: 'PodDisruptionBudget allows no eviction' }),
  'missing-budget': () => ({ summary: 'drained faster than it starts' }),
  'recreate-strategy': () => ({ summary: 'strategy Recreate', isWarning: true }),
  'all-may-be-unavailable': (cause) => ({ summary: 'maxUnavailable covers all replicas', isWarning: cause.isExpected }),
  'replicas-reset': ({ from, to }) => ({ summary: `replicas reset from ${from} to ${to}` }),
  'quota-exceeded': ({ surge, refusal }) => ({
    summary: `ResourceQuota has no room for ${surge ? 'the surge' : 'a new Pod'}`,
    evidence: [`FailedCreate: ${refusal}`],
  }),
  'exclusive-volume': ({ accessMode, isRollout, event }) => ({
    summary: `${accessMode} volume ${isRollout ? 'with a rolling update' : 'is still attached'}`,
    evidence: [`${event.reason}: ${event.message}`],
  }),
  'unschedulable-pod': ({ obstacle, schedulerMessage, surge, inferredNodes }) => ({
    summary: `${surge ? 'surge Pod' : 'replacement'} is Pending: ${OBSTACLE_SUMMARIES[obstacle]}`,
    // The size of inferred nodes is a guess.
    doubt: obstacle === 'capacity' && inferredNodes !== undefined && ON_INFERRED_NODES,
    evidence: [`FailedScheduling: ${schedulerMessage}`],
  }),
  'webhook-unavailable': ({ refusal }) => ({ summary: 'admission webhook is unavailable', evidence: [refusal] }),
  'replacements-not-ready': ({ evidence }) => ({ summary: 'new Pods do not become ready', evidence }),
  'unexplained-outage': () => ({ summary: 'no replica stays ready' }),
}

export function assessmentOf(cause: DisruptionCause): Assessment {
  const assess: (cause: never) => Assessment = ASSESSMENTS[cause.type]
  return assess(cause as never)
}

/** The setting of kubefold.yaml on which the result depends, if there is one. */
export function assumptionNoteOf(cause: DisruptionCause): string | undefined {
  if ('inferredNodes' in cause && cause.inferredNodes !== undefined)
    return `This depends on the ${counted(cause.inferredNodes, 'node')} that kubefold inferred. Describe yours with cluster.nodes in kubefold.yaml.`
  if ('startup' in cause && cause.startup) return 'The start-up time comes from images[].startup in kubefold.yaml.'
  const stopsOnSigterm =
    cause.type === 'sidecar-exits-first' || (cause.type === 'early-shutdown' && cause.preStop !== 'no-time')
  if (!stopsOnSigterm || cause.isSigtermKnown) return undefined
  return `This assumes that ${cause.image} stops listening as soon as it receives SIGTERM. If it keeps serving, set images[].onSigterm in kubefold.yaml.`
}
