/** Commands that need a running Pod, one of its containers or a program in it, and commands that wait for an object or evict Pods. */

import { isDeleting } from '../../api/object.ts'
import { allContainers, podTemplatePathOf } from '../../api/pod-template.ts'
import { matchesLabels, matchesSelector } from '../../api/selector.ts'
import { isSelectorError, parseSelector } from '../../api/selector-parser.ts'
import type { Pod } from '../../api/types.generated.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { bestForLogsFirst, mostActiveFirst, sortPods } from '../../kubectl/pod-order.ts'
import { podSelectorText } from '../../kubectl/pods.ts'
import { type JsonObject, jsonAtPath, jsonListAt, jsonTextAt } from '../../std/json-value.ts'
import { programChains } from '../applications/container.ts'
import { isFault } from '../causes/lookup.ts'
import { eventShows, eventsIn } from '../lookup/recorded-events.ts'
import type { Cause } from '../model/cause.ts'
import { type Chain, explainedBy, rootOf, withDistinctRoots } from '../model/chain.ts'
import { describeShows, getShows, inNamespace, kubectlShows } from '../model/evidence.ts'
import { type ObjectReference, referenceTo } from '../model/subject.ts'
import { stateObservations } from '../observations/states.ts'
import { referenceOfKind, servedKindNamed, storedObject } from '../refusals/sender.ts'
import {
  type Attempt,
  chainOf,
  flagText,
  followObject,
  misuseChain,
  OBSTACLE_GONE,
  takesPodName,
  targetOf,
} from './attempt.ts'
import { drainObstaclesIn, failuresIn, hasPassedProgressDeadline, unpulledImageIn } from './messages.ts'
import { substituteFor } from './substitutes.ts'
import { choiceChain } from './typing.ts'

/** The Pod that the command names, or the one that kubectl chooses for the workload or the Service that it names. */
export function podOf(attempt: Attempt): Pod | undefined {
  const target = takesPodName(attempt) ? targetOf(attempt) : undefined
  const object = target && storedObject(attempt.store, target)
  if (!object || target.kind === 'Pod') return object as Pod | undefined
  const text = podSelectorText(object as unknown as JsonObject)
  const selector = text === undefined ? undefined : parseSelector(text)
  if (!selector || isSelectorError(selector)) return undefined
  const pods = listObjects(attempt.store, 'pods', target.namespace).filter(({ metadata }) =>
    matchesLabels(selector, metadata.labels),
  )
  return sortPods(pods, attempt.name === 'kubectl logs' ? bestForLogsFirst : mostActiveFirst)[0]
}

/** For a program that failed in a Pod without a known error: what is wrong with that Pod. */
export function faultyPodChains(attempt: Attempt): readonly Chain[] {
  const pod = podOf(attempt)
  if (!pod) return []
  const object = referenceTo('pods', pod)
  const { inquiry } = attempt
  const ofPrograms = pod.spec.containers.flatMap(({ name }) => programChains(inquiry, pod, name))
  const faults = withDistinctRoots([...inquiry.follow({ type: 'object', object }), ...ofPrograms]).filter(
    (chain) => isFault(chain) && rootOf(chain).cause.type !== 'unknown',
  )
  return explainedBy({ cause: { type: 'command-failed-in-faulty-pod', pod: object.name }, evidence: [] }, faults)
}

export function notRunningChain(attempt: Attempt): Chain | undefined {
  const pod = podOf(attempt)
  if (!pod) return undefined
  const object = referenceTo('pods', pod)
  const names = { command: attempt.name, pod: object.name }
  const phase = pod.status?.phase ?? 'Pending'
  const evidence = [describeShows(object, `Status: ${pod.metadata.deletionTimestamp ? 'Terminating' : phase}`)]
  if (phase === 'Succeeded') return [{ cause: { type: 'command-pod-finished', ...names }, object, evidence }]
  const chain = followObject(
    attempt,
    [{ cause: { type: 'command-needs-running-pod', ...names }, object, evidence }],
    object,
  )
  const isRunning = phase === 'Running' && pod.status?.containerStatuses?.every(({ state }) => state?.running)
  return isRunning && chain.length === 1 ? OBSTACLE_GONE : chain
}

export function noPreviousChain(attempt: Attempt, container: string, name: string): Chain | undefined {
  const pod = podOf(attempt)
  const statuses = [...(pod?.status?.initContainerStatuses ?? []), ...(pod?.status?.containerStatuses ?? [])]
  if (!pod || statuses.some((status) => status.name === container && status.restartCount > 0)) return undefined
  return chainOf(
    { type: 'command-no-previous-container', pod: name, container },
    describeShows(referenceTo('pods', pod), 'Restart Count: 0'),
  )
}

export function missingContainerChain(attempt: Attempt, typed: string): Chain | undefined {
  const target = targetOf(attempt)
  const template = target && podTemplatePathOf(target.kind)
  const object = target && storedObject(attempt.store, target)
  if (!object || !template) return undefined
  const names = ['containers', 'initContainers']
    .flatMap((list) => jsonListAt(object, ...template, 'spec', list))
    .map((container) => jsonTextAt(container, 'name'))
  const path = `jsonpath={.${[...template, 'spec'].join('.')}.containers[*].name}`
  return choiceChain(
    'container',
    typed,
    `${target.kind.toLowerCase()}/${target.name}`,
    names,
    getShows(target, ['-o', path], names[0] ?? ''),
  )
}

export function missingServicePortChain({ store, namespace }: Attempt, name: string, typed: string): Chain | undefined {
  const service = getObject(store, 'services', `${namespace}/${name}`)
  const ports = service?.spec.ports?.map(({ port }) => String(port)) ?? []
  if (!service || !ports[0]) return undefined
  const cause = { type: 'command-unknown-choice', what: 'service-port', typed, owner: name, choices: ports } as const
  return chainOf(cause, getShows(referenceTo('services', service), [], ports[0]))
}

export function notInImageChain(attempt: Attempt, program: string): Chain | undefined {
  const { subject, store, words } = attempt
  const isTypedInPod = subject.from?.kind === 'Pod' && words[0] === program
  const isSentToPod = attempt.kubectl?.afterDashes.some((word) => word.includes(program))
  if (!isTypedInPod && !isSentToPod) return undefined
  const pod = isTypedInPod ? (storedObject(store, subject.from) as Pod | undefined) : podOf(attempt)
  const wanted = flagText(attempt, 'container')
  const containers = pod ? allContainers(pod).filter(({ name }) => wanted === '' || name === wanted) : []
  const own = containers.length === 1 && attempt.name !== 'kubectl debug' ? containers[0]?.image : undefined
  const image = flagText(attempt, 'image') || own
  const substitute = pod && own && substituteFor(program, attempt.inquiry.world, pod, containers[0]!.name)
  const place = pod && [pod.metadata.name, ...inNamespace(pod.metadata.namespace)].join(' ')
  return chainOf(
    {
      type: 'command-program-not-in-image',
      program,
      ...(image && { image }),
      ...(place && { pod: place }),
      ...(substitute && { substitute }),
    },
    ...(pod && own ? [describeShows(referenceTo('pods', pod), `Image: ${own}`)] : []),
  )
}

/** The conditions that the controller of a kind sets, for the kinds that are commonly waited for. */
const CONDITIONS: ReadonlyMap<string, readonly string[]> = new Map([
  ['Deployment', ['Available', 'Progressing', 'ReplicaFailure']],
  ['Job', ['Complete', 'Failed', 'Suspended', 'SuccessCriteriaMet', 'FailureTarget']],
  ['Pod', ['Ready', 'ContainersReady', 'Initialized', 'PodScheduled', 'PodReadyToStartContainers', 'DisruptionTarget']],
])

function unknownConditionChain({ kubectl, store }: Attempt, object: ObjectReference): Chain | undefined {
  const given = kubectl?.flags.assignments
    .map((flag) => /^--for=condition=([^=]+)/i.exec(flag)?.[1])
    .find((found) => found)
  const known = CONDITIONS.get(object.kind)
  const stored = storedObject(store, object)
  const present = jsonListAt(stored, 'status', 'conditions').map((condition) => jsonTextAt(condition, 'type'))
  const hasOwnConditions = jsonListAt(stored, 'spec', 'readinessGates').length > 0
  if (!given || !known || hasOwnConditions) return undefined
  if ([...known, ...present].some((type) => type.toLowerCase() === given.toLowerCase())) return undefined
  return choiceChain('condition', given, object.kind, known, ...(present[0] ? [describeShows(object, present[0])] : []))
}

/** With `--rm` the Pod has been deleted since, which is not why it failed. Its Events remain. */
function failedRunChain(attempt: Attempt): Chain | undefined {
  const pod = podOf(attempt)
  if (pod && !isDeleting(pod)) return notRunningChain(attempt)
  const image = flagText(attempt, 'image')
  const event = eventsIn(attempt.inquiry.world, attempt.namespace).findLast(
    ({ involvedObject, message = '' }) =>
      involvedObject.name === attempt.kubectl?.args[0] && unpulledImageIn(message) === image,
  )
  const cause = { type: 'command-misuse', misuse: 'run-image-not-pulled', command: attempt.name, value: image } as const
  return event && chainOf(cause, eventShows(event))
}

/** `kubectl run` says only that the container did not start. The reason is in an Event. */
export function startErrorChain({ inquiry, namespace, kubectl }: Attempt): Chain | undefined {
  const [program = ''] = kubectl?.afterDashes ?? []
  const event = eventsIn(inquiry.world, namespace).findLast(
    ({ involvedObject, message = '' }) =>
      involvedObject.name === kubectl?.args[0] &&
      failuresIn(message).some(({ type, values }) => type === 'not-in-image' && values[0] === program),
  )
  if (!event || !kubectl) return undefined
  if (program.includes(' ')) return misuseChain('kubectl run', 'exec-quoted-command', program.split(' ')[0])
  return chainOf(
    { type: 'command-program-not-in-image', program, image: kubectl.flags.text('image') },
    eventShows(event),
  )
}

/** `kubectl logs` prints nothing for a Pod without a node, and succeeds. */
export const readsLogOfUnscheduledPod = (attempt: Attempt): boolean =>
  attempt.name === 'kubectl logs' && attempt.subject.output.trim() === '' && podOf(attempt)?.status?.phase === 'Pending'

/** These are no faults, but a wait for such an object does not end. */
const HOLDING_STATES: readonly Cause['type'][] = [
  'observed-paused',
  'observed-suspended',
  'observed-update-held',
  'observed-claim-awaits-pod',
  'observed-completed',
]

/** Why a wait for an object without a fault ran out of time. It is empty if that is not known. */
function delayChain({ inquiry, store, subject, name }: Attempt, object: ObjectReference): Chain {
  const stored = storedObject(store, object)
  if (!stored || isDeleting(stored)) return []
  const state = stateObservations(inquiry.world, stored, object).find(({ cause }) =>
    HOLDING_STATES.includes(cause.type),
  )
  if (state) return [state]
  if (hasPassedProgressDeadline(subject.output)) return misuseChain(name, 'progress-deadline')
  const count = (...path: readonly string[]): number => Number(jsonAtPath(stored, ...path) ?? 0)
  const isHeld =
    count('spec', 'minReadySeconds') > 0 && count('status', 'readyReplicas') > count('status', 'availableReplicas')
  return isHeld ? misuseChain(name, 'min-ready-seconds', String(count('spec', 'minReadySeconds'))) : []
}

export function timedOutChain(attempt: Attempt, resource?: string, name?: string): Chain | undefined {
  if (attempt.name === 'kubectl run') return failedRunChain(attempt)
  if (takesPodName(attempt)) return notRunningChain(attempt)
  if (!['kubectl wait', 'kubectl rollout status', 'kubectl delete'].includes(attempt.name)) return undefined
  const served = resource === undefined ? undefined : servedKindNamed(attempt.store, resource)
  const object = served && name ? referenceOfKind(served, attempt.namespace, name) : targetOf(attempt)
  if (!object) return undefined
  const cause = { type: 'command-wait-failed', command: attempt.name, kind: object.kind, name: object.name } as const
  const evidence = storedObject(attempt.store, object) ? [getShows(object, [], object.name)] : []
  const chain = unknownConditionChain(attempt, object) ?? followObject(attempt, [{ cause, object, evidence }], object)
  const isUnexplained = rootOf(chain).cause === cause || !isFault(chain)
  return isUnexplained ? [...chain, ...delayChain(attempt, object)] : chain
}

export function drainChain({ subject }: Attempt, node: string): Chain | undefined {
  const found = drainObstaclesIn(subject.output)
  const pods = found.flatMap((obstacle) => obstacle.pods)
  if (!pods[0]) return undefined
  return chainOf(
    { type: 'command-drain-refused', node, obstacles: found.map(({ obstacle }) => obstacle), pods },
    kubectlShows(['get', 'pods', '-A', '--field-selector', `spec.nodeName=${node}`], pods[0].replace('/', ' ')),
  )
}

export function budgetChain(attempt: Attempt, name: string, namespace: string): Chain | undefined {
  const pod = getObject(attempt.store, 'pods', `${namespace}/${name}`)
  const budget = listObjects(attempt.store, 'poddisruptionbudgets.policy', namespace).find(
    ({ spec }) => pod && matchesSelector(spec?.selector, pod.metadata.labels),
  )
  if (!budget) return undefined
  if (budget.status?.disruptionsAllowed) return OBSTACLE_GONE
  const object = referenceTo('poddisruptionbudgets.policy', budget)
  const cause = { type: 'command-eviction-refused', pod: name, budget: object.name } as const
  return followObject(attempt, [{ cause, object, evidence: [describeShows(object, 'Allowed disruptions: 0')] }], object)
}

export function metricsChain(attempt: Attempt): Chain {
  const api = getObject(attempt.store, 'apiservices.apiregistration.k8s.io', 'v1beta1.metrics.k8s.io')
  const args = ['get', 'apiservice', 'v1beta1.metrics.k8s.io']
  if (!api) return chainOf({ type: 'command-no-metrics', state: 'not-installed' }, kubectlShows(args, 'not found'))
  const symptom = chainOf({ type: 'command-no-metrics', state: 'unavailable' }, kubectlShows(args, 'metrics.k8s.io'))
  const service = ['namespace', 'name'].map((field) => jsonTextAt(api, 'spec', 'service', field))
  return followObject(attempt, symptom, {
    resource: 'services',
    kind: 'Service',
    namespace: service[0]!,
    name: service[1]!,
  })
}
