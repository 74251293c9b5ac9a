/** A cloud load balancer that learns late that a Pod has stopped. The manifests do not say how late, so that is a condition. */

import type { Ingress } from '../../../api/types.generated.ts'
import { preStopDoesWork } from '../../../kinds/core/pod/lifecycle.ts'
import { servicesOf } from '../../fixes/remedies/related-objects.ts'
import { longestSleepOf } from '../../fixes/remedies/shutdown.ts'
import type { EntryPoint } from '../../model/risks/application-model.ts'
import { type RunningWorkload, runningWorkloadsOf } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily, Subject, Suspect } from '../experiment/experiment.ts'
import { policyFixes, remedyTargetOf } from '../experiment/suspects/fixes.ts'
import { sleepFixes } from '../experiment/suspects/shutdown.ts'
import { drainStep, restartStep } from './steps.ts'

/** Several health checks in a row must fail, or the provider's API must remove the target. */
const DELAY_SECONDS = 15

const SLEEP_SECONDS = DELAY_SECONDS + 5

const SUSPECT_TYPE = 'slow-load-balancer'

function shutdownTimeText(workload: RunningWorkload): string {
  if (workload.spec.containers.some(preStopDoesWork))
    return `the preStop hook of ${workload.model.name} may end too soon`
  const seconds = longestSleepOf(workload)
  return `${workload.model.name} stops ${seconds > 0 ? `after ${seconds}s` : 'at once'}`
}

/** The load balancer sends only to the nodes whose health checks say that they have a Pod. */
function localPolicySuspects(subject: Subject, workload: RunningWorkload): readonly Suspect[] {
  const target = remedyTargetOf(subject, workload)
  const service = servicesOf(target).find(
    ({ object: { spec } }) => spec?.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local',
  )
  if (!service) return []
  const field = ['spec', 'externalTrafficPolicy']
  return [
    {
      type: SUSPECT_TYPE,
      manifest: service.manifest,
      field,
      cause: `${shutdownTimeText(workload)}, and with externalTrafficPolicy: Local its node then drops the requests`,
      fixes: [
        ...sleepFixes({ target }, SLEEP_SECONDS),
        ...policyFixes('local-traffic-policy', service.manifest, field),
      ],
    },
  ]
}

/** The annotations with which the load balancer of an Ingress sends to Pods, and not to nodes. */
function sendsToPods(subject: Subject, workload: RunningWorkload): boolean {
  const ingresses = subject.index.allInNamespace<Ingress>('Ingress', workload.namespace)
  return [...ingresses, ...servicesOf(remedyTargetOf(subject, workload))]
    .map(({ object }) => object.metadata?.annotations ?? {})
    .some(
      (annotations) =>
        annotations['alb.ingress.kubernetes.io/target-type'] === 'ip' || 'cloud.google.com/neg' in annotations,
    )
}

function podTargetSuspects(subject: Subject, workload: RunningWorkload): readonly Suspect[] {
  if (!sendsToPods(subject, workload)) return []
  return [
    {
      type: SUSPECT_TYPE,
      manifest: workload.manifest,
      field: [...workload.specPath, 'containers', 0, 'lifecycle'],
      cause: `${shutdownTimeText(workload)}, while the load balancer still sends to its Pod`,
      fixes: sleepFixes({ target: remedyTargetOf(subject, workload) }, SLEEP_SECONDS),
      suggestion: `Let ${workload.model.name} go on serving for ${SLEEP_SECONDS}s after its Pod is deleted.`,
    },
  ]
}

function slowLoadBalancerOf(subject: Subject, { type, source, workload: title }: EntryPoint): readonly Experiment[] {
  const { traffic } = subject.model.setup
  const workload = runningWorkloadsOf(subject).find(({ model }) => model.workload === title)
  const isGuess = traffic.some(({ name, endpointDelay }) => name === source && endpointDelay === undefined)
  if (!workload || source === undefined || !isGuess) return []
  const suspects = type === 'ingress' ? podTargetSuspects(subject, workload) : localPolicySuspects(subject, workload)
  if (suspects.length === 0) return []
  const endpointDelay = `${DELAY_SECONDS}s`
  // A drain leaves the Pods of a DaemonSet alone.
  const isDrained = workload.kind !== 'DaemonSet'
  const { name } = workload.model
  const evidence =
    type === 'ingress'
      ? 'an annotation makes the load balancer send to Pods directly'
      : 'with externalTrafficPolicy: Local, it relies on health checks of the nodes'
  return [
    {
      trigger: isDrained ? `a node of ${name} is drained` : `${name} is rolled out`,
      category: isDrained ? 'a drain' : 'a rollout',
      operation: isDrained ? 'drain' : 'rollout',
      targets: [title],
      condition: { clause: `the load balancer takes ${endpointDelay} to notice a change`, evidence },
      setup: { traffic: traffic.map((one) => (one.name === source ? { ...one, endpointDelay } : one)) },
      otherwise: {},
      steps: [isDrained ? drainStep(workload, '2m') : restartStep([workload])],
      watches: [{ type: 'requests', sources: [source], suspects: () => suspects }],
    },
  ]
}

export const slowLoadBalancers: ExperimentFamily = (subject) =>
  subject.model.entryPoints.flatMap((entry) => slowLoadBalancerOf(subject, entry))
