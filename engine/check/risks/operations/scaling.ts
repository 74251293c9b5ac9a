/** A change in the number of replicas, and an apply that undoes the work of a HorizontalPodAutoscaler. */

import { jsonAtPath } from '../../../std/json-value.ts'
import { autoscalerOf } from '../../fixes/remedies/related-objects.ts'
import { whyNoMoreReplicas } from '../../fixes/remedies/single-instance.ts'
import type { RunningWorkload } from '../experiment/dependents.ts'
import type { Experiment, ExperimentFamily, Subject } from '../experiment/experiment.ts'
import { remedyTargetOf } from '../experiment/suspects/fixes.ts'
import { requestWatches } from '../experiment/suspects/general-watches.ts'
import { blameOf, suspectOf } from '../experiment/suspects/of-cause.ts'
import { kubectlTarget } from '../experiment/targets.ts'
import { movableWorkloadsOf, titlesOf } from './steps.ts'

const scaleCommand = (workload: RunningWorkload, replicas: number | string): string =>
  `kubectl scale ${kubectlTarget(workload)} --replicas=${replicas}`

/** A shell word for one more than it has. A fix may add a replica, so the number is not named. */
const oneMoreReplica = (workload: RunningWorkload): string =>
  `$(($(kubectl get ${kubectlTarget(workload)} -o 'jsonpath={.spec.replicas}') + 1))`

export function whyNotScaled(subject: Subject, workload: RunningWorkload): string | undefined {
  if (workload.kind === 'DaemonSet') return 'a DaemonSet has one Pod on each node'
  const mustStaySingle = workload.maxReplicas === 1 && whyNoMoreReplicas(remedyTargetOf(subject, workload))
  return mustStaySingle ? 'it has one replica, and may not be able to run two' : undefined
}

/** Each workload loses a replica and gets it back. One with a single replica gets the second first. */
export const scalings: ExperimentFamily = (subject) => {
  const workloads = movableWorkloadsOf(subject).filter((workload) => !whyNotScaled(subject, workload))
  const scaleTo = (replicasFor: (workload: RunningWorkload) => number | string): string =>
    workloads.map((workload) => scaleCommand(workload, replicasFor(workload))).join('\n')
  return [
    {
      trigger: 'a replica is added or removed',
      category: 'a scale-down',
      operation: 'scaling',
      targets: titlesOf(workloads),
      steps: [
        { run: scaleTo((one) => (one.pods.length > 1 ? one.pods.length - 1 : oneMoreReplica(one))) },
        { after: '1m', run: scaleTo(({ pods }) => pods.length) },
      ],
      watches: requestWatches(subject),
    },
  ]
}

/** The step scales in the autoscaler's place, and applies the configuration that kubectl has stored, so that it names no file. */
function reApplyOf(subject: Subject, workload: RunningWorkload): readonly Experiment[] {
  const { manifest, kind, name, namespace, model, maxReplicas, pods } = workload
  const autoscaler = autoscalerOf(remedyTargetOf(subject, workload))?.name
  const declared = jsonAtPath(manifest.object, 'spec', 'replicas')
  const replicas = Math.min(maxReplicas, 3 * pods.length)
  if (!autoscaler || typeof declared !== 'number' || declared >= replicas) return []
  const apply = `kubectl apply view-last-applied ${kubectlTarget(workload)} | kubectl apply -f -`
  const reset = { type: 'replicas-reset', autoscaler, from: replicas, to: declared, declared } as const
  return [
    {
      trigger: `the manifest of ${model.name} is applied again under load`,
      category: 'applying the manifests again',
      operation: 'scaling',
      targets: [model.workload],
      // With traffic, the number of replicas would depend on the guessed cost of a request.
      setup: { traffic: [] },
      steps: [{ name: 'apply', run: `${scaleCommand(workload, replicas)}\n${apply}` }],
      watches: [
        {
          type: 'minor',
          expect: {
            eventually: { kind, metadata: { name, namespace }, spec: { replicas } },
            after: 'apply',
            within: '1s',
          },
          effect: `${model.name} drops from ${replicas} replicas to ${declared}`,
          suspects: () => [suspectOf(blameOf(subject, workload, ['spec', 'replicas']), reset)],
        },
      ],
    },
  ]
}

export const reApplies: ExperimentFamily = (subject) =>
  movableWorkloadsOf(subject).flatMap((workload) => reApplyOf(subject, workload))
