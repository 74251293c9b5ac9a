/**
 * Reduction: workloads that have nothing to do with each other are searched apart. A link selects Pods whose workloads belong together.
 *
 * If no condition, selector, call, command or lack of room connects two workloads, the run is the product of their
 * separate runs, and a violation is one of either. So the moments of one do not matter for a fault on a Pod of the
 * other, and faults on Pods of both break nothing that those on one do not. Whatever is not understood connects them
 * all.
 */
import { allContainers } from '../../../../api/pod-template.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { podRequests } from '../../../../scheduler/pod-requests.ts'
import { unitsOf } from '../../../../scheduler/resources.ts'
import { isApplicationPod } from '../../../../search/faults/targets.ts'
import { memoize } from '../../../../std/cache.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { sum, unique } from '../../../../std/lists.ts'
import { nodeOf } from '../../../deploy/monitor/workload.ts'
import { type CheckFile, conditionsOf, type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { type Link, linkOfWhole, linksOfExpectation, linksOfObjects } from './links.ts'
import { type PodState, type Trace, worldsBetweenSteps } from './trace.ts'

export interface Independence {
  /** Equal for workloads that may affect each other. */
  readonly groupOf: (workload: string) => string
  /** False if the expectation reads nothing of the workload's group. */
  readonly mayAffect: (workload: string, expectation: Expectation) => boolean
  /** False if nothing opens a connection between nodes, so that a fault of the network has no effect. */
  readonly usesNetwork: boolean
}

const ALL_CONNECTED: Independence = { groupOf: () => '', mayAffect: () => true, usesNetwork: true }

/**
 * A kubectl command that returns at once, whatever state the Pods are in, so that a fault cannot delay the next
 * command.
 */
const IMMEDIATE_COMMAND = /^kubectl (rollout (restart|undo)|set|scale|apply|patch|label|annotate|create) [^;&|$`\n]*$/

export const hasOnlyImmediateCommands = ({ steps }: CheckFile): boolean =>
  steps.every((step) => !('wait' in step) && (!('run' in step) || IMMEDIATE_COMMAND.test(step.run.trim())))

/** These models act on several workloads, and have state outside the API. */
export const hasSharedModels = (check: CheckFile, world: World): boolean =>
  [check.overload, world.traffic, world.controlPlane, world.autoscaler, world.cloud, world.userControllers].some(
    Boolean,
  )

const CONNECTING_RESOURCES = [
  'resourcequotas',
  'horizontalpodautoscalers.autoscaling',
  'mutatingwebhookconfigurations.admissionregistration.k8s.io',
  'validatingwebhookconfigurations.admissionregistration.k8s.io',
]

/** Whether its programs may know the address of a Service or a Pod. */
function mayCall(pod: Pod, services: readonly string[]): boolean {
  const { spec } = pod
  const containers = allContainers(pod)
  const readsFiles = (spec.volumes ?? []).some(({ name, emptyDir }) => !emptyDir && !name.startsWith('kube-api-access'))
  if (readsFiles || containers.some(({ envFrom, env }) => envFrom || env?.some(({ valueFrom }) => valueFrom)))
    return true
  const text = JSON.stringify(containers.map(({ name: _name, image: _image, volumeMounts: _mounts, ...rest }) => rest))
  const words = new Set(text.toLowerCase().split(/[^a-z0-9-]+/))
  return /kubectl|SERVICE_HOST|:\/\/|\d+\.\d+\.\d+\.\d+/.test(text) || services.some((name) => words.has(name))
}

/** An image rule can make a container call others, although its Pod names none. */
const hasCallingImages = ({ initial, images }: CheckRun): boolean =>
  [...initial.images.rules, ...images.rules].some(({ needs, defined }) => needs?.length || defined)

const competesForNodes = ({ spec }: Pod): boolean =>
  Boolean(
    spec.affinity?.podAffinity ?? spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
  ) || spec.containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort))

const requestsOf = memoize((pod: Pod): Readonly<Record<string, number>> => ({ ...podRequests(pod).requests, pods: 1 }))

/** A fault adds one Pod to a node, and the step may add another. */
const SPARE_PODS = 2

/**
 * Whether every node always has room for `SPARE_PODS` more of the largest Pods, so that workloads do not compete for
 * it.
 */
function hasRoom({ instants }: Trace, all: readonly Pod[]): boolean {
  const resources = unique(all.flatMap((pod) => Object.keys(requestsOf(pod))))
  const amountsOf = (pods: readonly Pod[], resource: string) => pods.map((pod) => requestsOf(pod)[resource] ?? 0)
  const spare = resources.map((resource) => SPARE_PODS * Math.max(...amountsOf(all, resource)))
  const withNewPods = instants.filter(({ changes }, index) => index === 0 || changes.some(({ type }) => type === 'pod'))
  return withNewPods.every(({ world, pods }) => {
    const byNode = groupBy(
      [...pods.values()].map(({ pod }) => pod),
      nodeOf,
    )
    return listObjects(storeOf(world), 'nodes').every(({ metadata, status }) =>
      resources.every((resource, index) => {
        const needed = sum(amountsOf(byNode.get(metadata.name) ?? [], resource)) + spare[index]!
        return needed <= unitsOf(resource, status?.allocatable?.[resource] ?? '0')
      }),
    )
  })
}

function groupsOf(states: readonly PodState[], links: readonly Link[]): Independence['groupOf'] {
  const groups = new Map(states.map(({ workload }) => [workload, workload]))
  for (const link of links) {
    const joined = unique(states.filter(({ pod }) => link(pod)).map(({ workload }) => groups.get(workload)!))
    for (const [workload, group] of groups) if (joined.includes(group)) groups.set(workload, joined[0]!)
  }
  return (workload) => groups.get(workload) ?? workload
}

/** With such an expectation, every fault moves the time from which all workloads are judged. */
export const startsAfterLastFault = ({ expect }: CheckFile): boolean =>
  expect.some(({ appliesFrom }) => appliesFrom === START_POINTS.lastFault)

/** The latest state of each Pod of the run. */
export const podsOfTrace = ({ instants }: Trace): readonly PodState[] => [
  ...new Map(unique(instants.map(({ pods }) => pods)).flatMap((pods) => [...pods])).values(),
]

export function independenceOf(trace: Trace): Independence {
  const { check, world: final } = trace.run
  const worlds = worldsBetweenSteps(trace)
  const hasObjects = (resource: string) => worlds.some((world) => listObjects(storeOf(world), resource).length > 0)
  if (hasSharedModels(check, final) || !hasOnlyImmediateCommands(check) || CONNECTING_RESOURCES.some(hasObjects))
    return ALL_CONNECTED
  const states = podsOfTrace(trace).filter(({ pod }) => isApplicationPod(pod))
  const pods = states.map(({ pod }) => pod)
  const services = unique(worlds.flatMap((world) => listObjects(storeOf(world), 'services')))
  const serviceNames = unique(services.map(({ metadata }) => metadata.name))
  if (hasCallingImages(trace.run) || pods.some((pod) => mayCall(pod, serviceNames))) return ALL_CONNECTED
  const usesNetwork = check.expect.flatMap(conditionsOf).some(({ view }) => view !== 'api')
  if (startsAfterLastFault(check) || pods.some(competesForNodes) || !hasRoom(trace, pods))
    return { ...ALL_CONNECTED, usesNetwork }
  const groupOf = groupsOf(states, [
    ...worlds.flatMap((world) => linksOfObjects(world, pods)),
    ...check.expect.flatMap((expectation) => linksOfExpectation(expectation, services)),
  ])
  const groupsReadBy = memoize((expectation: Expectation) => {
    const link = linkOfWhole(expectation, services)
    return new Set(states.filter(({ pod }) => link(pod)).map(({ workload }) => groupOf(workload)))
  })
  return {
    groupOf,
    mayAffect: (workload, expectation) => groupsReadBy(expectation).has(groupOf(workload)),
    usesNetwork,
  }
}
