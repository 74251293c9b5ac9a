/**
 * Finds every Pod that some Pods may call, so that a verdict never takes a workload for unrelated by mistake.
 *
 * `programs/calls/` also asks what a Pod calls, but it would rather miss a call than invent one. A Check simulates the calls that are found
 * there, so each must be a real address with a port. This file would rather find too many. It is enough that the name of a Service appears
 * as a word, such as in `until nc -z db 5432` or in the configuration of a proxy.
 */
import type { KubeObject } from '../../../api/object.ts'
import { allContainers } from '../../../api/pod-template.ts'
import type { ConfigMap, Container, Pod, Secret, Service } from '../../../api/types.generated.ts'
import { imageSettingsOf } from '../../../cluster/configure-images.ts'
import { type Snapshot, visibleObjects } from '../../../conditions/functions/objects.ts'
import { selectedPods } from '../../../diagnosis/lookup/selected-pods.ts'
import { assumedProgramOf } from '../../../images/stand-in/assumed-programs.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { isList, isObject } from '../../../std/json-value.ts'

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

/**
 * The calls that the run assumes for the Pod, which come from `programs/calls/`. An Ingress may name one in its
 * `auth-url`, for example.
 */
function assumedCallsOf({ world }: Snapshot, pod: Pod): readonly string[] {
  const images = imageSettingsOf(world) ?? {}
  const programs = allContainers(pod).flatMap((container) => assumedProgramOf(images, workloadOf(pod), container) ?? [])
  return stringsIn(programs.map(({ paths, needs }) => [paths, needs]))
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
    pods.map((pod) => assumedCallsOf(state, pod)),
  ]).join('\n')
}

const servicesNamedIn = (state: Snapshot, text: string): readonly Service[] => {
  const words = new Set(text.split(/[^a-z0-9-]+/))
  return (visibleObjects(state, 'services') as readonly Service[]).filter(({ metadata }) => words.has(metadata.name))
}

/** The Pods behind the Services that these Pods name, directly or through a Service of the type ExternalName. */
export function possibleCalleesOf(state: Snapshot, pods: readonly Pod[]): readonly Pod[] {
  if (pods.length === 0) return []
  const named = servicesNamedIn(state, settingsOf(state, pods))
  const aliased = servicesNamedIn(state, named.flatMap(({ spec }) => spec.externalName ?? []).join(' '))
  return [...named, ...aliased].flatMap((service) => selectedPods(state.world, service))
}
