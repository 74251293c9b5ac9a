/** The wording for a CEL condition of a Check whose value depends on something that the simulation leaves out. */

import { type CheckProblemText, checkProblemText } from '../../../conditions/problems/problem-text.ts'
import { describeUnknownInput, type UnknownInput } from '../../../conditions/problems/unknown-input.ts'
import { type Limit, limitMessage } from '../../../std/budget.ts'
import { formatDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'

/** A container, probe or hook of the workload needed something that kubefold lacks. `notice` says what. */
export interface ProgramGap {
  readonly type: 'unmodelled-program'
  readonly workload: string
  readonly notice: string
}

/** No image rule states the memory of a stand-in in the workload. `match` is the repository of its image. */
export interface AssumedMemory {
  readonly type: 'assumed-memory'
  readonly workload: string
  readonly match: string
}

/** The stand-in of the container exited. `server` is a workload that serves with the same program, and is absent for a known daemon. */
export interface AssumedExit {
  readonly type: 'assumed-exit'
  readonly workload: string
  readonly container: string
  readonly match: string
  readonly server: string | undefined
}

/** The Pod of a claim started outside the zone or node in which its volume was first used. `from` is the name of that. */
export interface MovedVolume {
  readonly type: 'moved-volume'
  readonly claim: string
  readonly scope: 'zone' | 'node'
  readonly from: string
}

/** A run has failed, and the cause may be that the simulation lacks this field. */
export interface LeftOutCause {
  readonly type: 'left-out-field'
  /** The field with its object, as `leftOutFieldText` gives it. */
  readonly subject: string
}

/** What a run left untried, so that an expectation could not have broken. */
type UnexercisedDependency =
  | AssumedMemory
  | AssumedExit
  | MovedVolume
  | { readonly type: 'duration-ends-before-probe'; readonly workload: string }
  | { readonly type: 'probe-never-ran'; readonly workload: string; readonly wait: Millis }

/** `object` is a title: `Certificate shop/web`. */
export type UnmodelledDependency =
  | { readonly type: 'skipped-mutation'; readonly object: string; readonly webhook: string }
  | { readonly type: 'shared-claim'; readonly claim: string }
  | { readonly type: 'endless-run'; readonly limit: Limit }
  /** `judge` is a policy engine, or the name of a webhook. */
  | { readonly type: 'external-admission'; readonly judge: string }
  | ProgramGap
  | LeftOutCause
  | { readonly type: 'terminating-pods' }
  | { readonly type: 'spared-pod'; readonly workload: string }
  | { readonly type: 'uncovered-state'; readonly omission: string }
  | { readonly type: 'duration-ends-early' | 'met-too-early'; readonly workload: string }
  | { readonly type: 'lasting-old-pods'; readonly workload: string; readonly wait: Millis }
  | UnexercisedDependency
  | TrafficDependency
  | UnknownInput

type TrafficDependency =
  | { readonly type: 'partial-window' | 'empty-window' | 'no-clients' | 'lost-clients'; readonly source: string }
  /** `cpu` is in milliseconds. */
  | { readonly type: 'assumed-request-cpu' | 'assumed-autoscaler-cpu'; readonly workload: string; readonly cpu: number }
  | { readonly type: 'third-party-policy' }
  | { readonly type: 'assumed-node-cpu' | 'served-by-last-pod'; readonly workload: string }
  | { readonly type: 'unmodelled-autoscaler'; readonly workload: string; readonly autoscaler: string }
  | {
      readonly type: 'abandoned-connections'
      readonly workload: string
      readonly open: number
      readonly abandoned: number
      readonly limit: number
    }

/**
 * Returns a message that says why a result cannot be trusted, and a fix. It passes the types that it does not list to
 * `describeUnexercised`.
 */
export function describeUnmodelled(dependency: UnmodelledDependency): CheckProblemText {
  switch (dependency.type) {
    case 'skipped-mutation':
      return checkProblemText(
        `${dependency.object} was admitted without the mutation of webhook "${dependency.webhook}", because the call failed and its failurePolicy is Ignore; what the Pod then lacks is not modelled`,
        'Set `failurePolicy: Fail`, or keep the webhook available with more replicas and a PodDisruptionBudget. If the Pod needs no mutation, exclude it with a selector of the webhook.',
      )
    case 'external-admission':
      return checkProblemText(
        `the simulated API server accepted the step, but ${dependency.judge} might refuse it, and is not simulated`,
        'Try the command with --dry-run=server in a real cluster. If something else must refuse it, leave that admission controller out of the manifests.',
      )
    case 'shared-claim':
      return checkProblemText(
        `two Pods used the ReadWriteOnce claim ${dependency.claim} at once, which worked only because the assumed StorageClass keeps them on one node`,
        'Let one Pod use the claim at a time, as with one replica and `strategy: {type: Recreate}`. Or add your default StorageClass to the manifests. If its volumes are local to a node, `addOns: [local-path-storage]` says so.',
        ['With a cloud disk, a second Pod on another node cannot attach the volume (Multi-Attach error).'],
      )
    case 'unmodelled-program':
      return checkProblemText(
        `a command of ${dependency.workload} could not run, because ${dependency.notice}`,
        'Give its image a rule under "images", so that a stand-in takes the place of the program.',
      )
    case 'left-out-field':
      return checkProblemText(
        `a run failed, but ${dependency.subject} was left out of the simulation, and may prevent that`,
        'Test this in a real cluster, or check a variant of the manifests that does without that field.',
      )
    case 'duration-ends-early':
      return checkProblemText(
        `the "duration" ended while old Pods of ${dependency.workload} were still running, and it was violated before they had all stopped`,
        'Remove "duration", so that the run waits for them and shows the violation.',
      )
    case 'met-too-early':
      return checkProblemText(
        `it was true while old Pods of ${dependency.workload} were still running, and false once they had stopped`,
        'Use "always", so that the run waits for them and shows the failed requests.',
      )
    case 'lasting-old-pods':
      return checkProblemText(
        `old Pods of ${dependency.workload} were still running after the run had waited ${formatDuration(dependency.wait)} for them, so their end was not tested`,
        'Lower terminationGracePeriodSeconds, or let the program exit after SIGTERM.',
      )
    case 'terminating-pods':
      return checkProblemText(
        'it was true only thanks to terminating Pods, which are still Ready although they are about to stop',
        "Leave out the Pods that have a metadata.deletionTimestamp, as a Deployment's status.readyReplicas does.",
      )
    case 'spared-pod':
      return checkProblemText(
        `the autoscaler removed a node, and spared the only Pod of ${dependency.workload} only by chance`,
        'Add a second replica with a PodDisruptionBudget, or the annotation `cluster-autoscaler.kubernetes.io/safe-to-evict: "false"`.',
      )
    case 'uncovered-state':
      return checkProblemText(
        `the condition would be false for ${dependency.omission}, which no run included`,
        'Add a step that brings this about, or leave it out of the condition.',
      )
    case 'endless-run':
      return checkProblemText(
        `a run was ended early, because ${limitMessage(dependency.limit)}`,
        'Let the loops in the commands of the containers sleep for longer, or shorten the Check. To send requests, use "traffic".',
      )
    default:
      return describeUnexercised(dependency)
  }
}

function describeAssumedExit({ workload, container, match, server }: AssumedExit): CheckProblemText {
  const sign = server ? `${server} serves with the same image and command` : `${match} runs until it is stopped`
  const fix = server
    ? 'Give the container the command of its task.'
    : 'Make it a sidecar container, which is an init container with `restartPolicy: Always`.'
  return checkProblemText(
    `container "${container}" of ${workload} was assumed to exit, although ${sign}`,
    `${fix} Or, if it does exit, write \`images: [{match: ${match}, container: ${container}, exitCode: 0}]\` before any other rule for that image.`,
  )
}

function describeUnexercised(dependency: UnexercisedDependency | TrafficDependency | UnknownInput): CheckProblemText {
  switch (dependency.type) {
    case 'assumed-memory':
      return checkProblemText(
        `it depends on the memory that ${dependency.workload} uses, and no image rule states that`,
        `Measure it with \`kubectl top pod\`, and add it to the rule for the image, as in \`images: [{match: ${dependency.match}, memory: 200Mi}]\`.`,
      )
    case 'assumed-exit':
      return describeAssumedExit(dependency)
    case 'moved-volume':
      return checkProblemText(
        `the volume of the claim ${dependency.claim} left the ${dependency.scope} ${dependency.from} with its Pod, which worked only because its StorageClass is assumed`,
        'Add the StorageClass to the manifests, so that its provisioner decides where the volume can be used.',
        [`If the volume is tied to its ${dependency.scope}, as most disks are, the Pod stays Pending.`],
      )
    case 'duration-ends-before-probe':
      return checkProblemText(
        `the "duration" ended before a probe of ${dependency.workload} could act, and it was violated once the container had been killed`,
        'Remove "duration", so that the run waits for the probe and shows the violation.',
      )
    case 'probe-never-ran':
      return checkProblemText(
        `a probe of ${dependency.workload} would not start within the ${formatDuration(dependency.wait)} that a run waits for it`,
        'Lower its initialDelaySeconds, and use a startupProbe for a slow start.',
      )
    default:
      return describeTrafficOrInput(dependency)
  }
}

/**
 * Words a result that rests on a guess about traffic, such as the cost of a request, or on requests that were never sent. Other types are
 * unknown inputs.
 */
function describeTrafficOrInput(dependency: TrafficDependency | UnknownInput): CheckProblemText {
  switch (dependency.type) {
    case 'assumed-request-cpu':
      return checkProblemText(
        `an expectation failed after ${dependency.workload} ran out of CPU, but the cost of a request (${dependency.cpu}ms) is a guess`,
        'Give its image a rule with `request: {cpu: …}`. For a modelled proxy, add replicas or lower the rate.',
      )
    case 'assumed-autoscaler-cpu':
      return checkProblemText(
        `an expectation failed, but ${dependency.workload} is autoscaled on CPU, and the cost of a request (${dependency.cpu}ms) is a guess`,
        'Give its image a rule with `request: {cpu: …}`.',
      )
    case 'third-party-policy':
      return checkProblemText(
        'a NetworkPolicy denied requests, but a policy of Calico or Cilium may allow them, and those are not modelled',
        'Allow the requests in a NetworkPolicy too, or check a variant of the manifests without the one that denies them.',
      )
    case 'assumed-node-cpu':
      return checkProblemText(
        `an expectation failed after ${dependency.workload} used up the CPU of its node, but the size of the nodes is a guess`,
        'Describe the nodes, as in `nodes: [{count: 3, cpu: 4}]`.',
      )
    case 'served-by-last-pod':
      return checkProblemText(
        `for some time only a terminating Pod of ${dependency.workload} served the requests, and a real node may need longer to pull and start the image than that Pod has left`,
        'Keep a Pod ready throughout, as with two replicas, a PodDisruptionBudget and `maxUnavailable: 0`. Or state the time to pull and start the image as `startup` in its rule.',
      )
    case 'unmodelled-autoscaler':
      return checkProblemText(
        `an expectation failed after ${dependency.workload} was overloaded, but a metric of ${dependency.autoscaler} is not modelled`,
        'Use a HorizontalPodAutoscaler with `addOns: [metrics-adapter]`, or steps that run `kubectl scale`.',
      )
    case 'abandoned-connections':
      return checkProblemText(
        `${dependency.workload} has a maxConnections of ${dependency.limit}, but its clients opened ${dependency.open} after a crashed or partitioned node had left ${dependency.abandoned} open; how long the server keeps those is not modelled`,
        `Raise maxConnections to at least ${dependency.open + dependency.abandoned}, or use smaller pools (keepAlive.connections). With the defaults of Linux, TCP keep-alive ends such connections after two hours.`,
      )
    case 'partial-window':
      return checkProblemText(
        `at the deadline, the traffic "${dependency.source}" had been measured for less time than its window`,
        'Use a shorter window, or a later deadline.',
      )
    case 'empty-window':
      return checkProblemText(
        `at the deadline, the traffic "${dependency.source}" had sent no requests in its window`,
        'Keep its rate above 0, and its client Pods running.',
      )
    case 'no-clients':
      return checkProblemText(
        `the traffic "${dependency.source}" sent no requests, because its "from" selected no running Pod`,
        'Correct the selector, or add the client to the manifests.',
      )
    case 'lost-clients':
      return checkProblemText(
        `for some time no client Pod of the traffic "${dependency.source}" ran, and requests that are not sent cannot fail`,
        'Add an expectation on its throughput(), or give the client more replicas.',
      )
    default:
      return describeUnknownInput(dependency)
  }
}
