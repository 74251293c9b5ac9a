/** Finds the Pods that an expectation is about. */
import type { KubeObject } from '../../../api/object.ts'
import { allContainers } from '../../../api/pod-template.ts'
import type { ConfigMap, Container, Pod, Secret, Service } from '../../../api/types.generated.ts'
import { imageSettingsOf } from '../../../cluster/configure-images.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { type Snapshot, visibleObjects } from '../../../conditions/functions/objects.ts'
import { objectsSeenBy } from '../../../conditions/seen-objects.ts'
import { selectedPods } from '../../../diagnosis/lookup/selected-pods.ts'
import { activePodsOf } from '../../../search/faults/targets.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { isList, isObject } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { serverLoads } from '../../../traffic/statistics.ts'
import { conditionsOf, type Expectation, trafficQueriesOf } from '../file/check-file.ts'
import { workloadOfObject, workloadOfPod } from './pod-workload.ts'
import { relatedTo } from './related-objects.ts'

/** The Pods that its conditions name, and those that serve requests if it measures traffic. */
export function podsInvolvedIn(expectation: Expectation, initial: Snapshot, { traffic }: World): readonly Pod[] {
  const pods = allPods(initial.world)
  const involved = conditionsOf(expectation).flatMap((condition) => condition.involvedObjects(initial))
  const isRelated = relatedTo(involved, [...pods, ...visibleObjects(initial, 'replicasets.apps')])
  const loads = traffic && trafficQueriesOf(expectation).length > 0 ? serverLoads(traffic) : []
  const serving = new Set(loads.map(({ workload }) => workload))
  return pods.filter((pod) => isRelated(pod) || serving.has(workloadOfPod(initial.world, pod)))
}

/** All active Pods of the workloads that it is about. `final` is the end of a run. */
export function podsOfWorkloadsIn(expectation: Expectation, state: Snapshot, final: World): readonly Pod[] {
  const { world } = state
  const named = podsInvolvedIn(expectation, state, final)
  const objects = named.length > 0 ? named : conditionsOf(expectation).flatMap((one) => objectsSeenBy(one, state))
  const workloads = new Set(objects.map((object) => workloadOfObject(world, object)))
  return activePodsOf(world).filter((pod) => workloads.has(workloadOfPod(world, pod)))
}

/** The strings in a value, at any depth, without the keys of its objects. */
function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value]
  return isObject(value) || isList(value) ? Object.values(value).flatMap(stringsIn) : []
}

/** The fields of a container that may hold an address. Its image and its own name do not. */
function addressFieldsOf(container: Container): unknown {
  const { command, args, env = [], lifecycle, readinessProbe, livenessProbe, startupProbe } = container
  return [command, args, env.map(({ value }) => value), lifecycle, readinessProbe, livenessProbe, startupProbe]
}

/** The text in which the Pods may name a Service that they call. */
function settingsOf(state: Snapshot, pods: readonly Pod[]): string {
  const containers = pods.flatMap(allContainers)
  const references = stringsIn([
    containers.map(({ env = [], envFrom }) => [env.map(({ valueFrom }) => valueFrom), envFrom]),
    pods.map(({ spec }) => spec.volumes),
  ])
  const isUsed = ({ metadata }: KubeObject): boolean => references.includes(metadata.name)
  const configMaps = (visibleObjects(state, 'configmaps') as readonly ConfigMap[]).filter(isUsed)
  const secrets = (visibleObjects(state, 'secrets') as readonly Secret[]).filter(isUsed)
  return stringsIn([
    containers.map(addressFieldsOf),
    pods.map(({ spec }) => spec.volumes?.map(({ nfs }) => nfs?.server)),
    configMaps.map(({ data }) => data),
    secrets.flatMap(({ data = {} }) => Object.values(data).map(textOfBase64)),
    imageSettingsOf(state.world)?.rules.map(({ match: _match, ...facts }) => facts),
  ]).join('\n')
}

/** The Pods behind the Services that these Pods name, in their own settings or in an image rule. */
function backendsOf(state: Snapshot, pods: readonly Pod[]): readonly Pod[] {
  if (pods.length === 0) return []
  const words = new Set(settingsOf(state, pods).split(/[^a-z0-9-]+/))
  return (visibleObjects(state, 'services') as readonly Service[])
    .filter(({ metadata }) => words.has(metadata.name))
    .flatMap((service) => selectedPods(state.world, service))
}

/** The titles of the workloads that the expectations are about, and of those which these call, directly or not. `final` is the end of a run. */
export function workloadsBehind(
  expectations: readonly Expectation[],
  state: Snapshot,
  final: World,
): ReadonlySet<string> {
  let pods = unique(expectations.flatMap((expectation) => podsOfWorkloadsIn(expectation, state, final)))
  for (let known = 0; pods.length > known; ) {
    known = pods.length
    pods = unique([...pods, ...backendsOf(state, pods)])
  }
  return new Set(pods.map((pod) => workloadOfPod(state.world, pod)))
}
