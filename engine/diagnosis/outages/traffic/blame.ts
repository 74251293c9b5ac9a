/** Finds the object and the field of a cause that the stages of an incident point to, in the world of that moment. */

import { type KubeObject, keyFor } from '../../../api/object.ts'
import { allContainers, containersOf, type FieldPath, podTemplatePathOf } from '../../../api/pod-template.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type { PodSpec, Service } from '../../../api/types.generated.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { getObject, listObjects } from '../../../etcd/store.ts'
import { isPodActive } from '../../../kinds/core/pod/pod-state.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import type { Millis } from '../../../std/time.ts'
import type { TrafficOutageCause } from '../../causes/outages/catalogue.ts'
import { desiredReplicas } from '../../lookup/stored-workload.ts'
import { podsOf } from '../../readiness/readiness.ts'
import { containerForPort } from '../containers.ts'
import { explainOutage, type WorkloadSymptom } from '../explain.ts'
import type { IncidentCause, OutageCause, WorkloadOutage } from '../outage.ts'
import { referenceOfTitle } from '../titles.ts'
import type { SpreadStage } from './stages.ts'

export interface Incident {
  /** Those of the requests in question, and of the workloads on their way, in the order of time. */
  readonly stages: readonly SpreadStage[]
  /** The cluster just before the stage that began at this time. */
  readonly worldBefore: (at: Millis) => World
  readonly images: WorkloadOutage['images']
}

/** The title of a workload or a Service, and when something began to happen to it. Every `WorkloadStage` is one. */
export interface Occurrence {
  readonly at: Millis
  readonly workload: string
}

/** Undefined if the title is not that of a built-in workload that exists then. */
function outageAt({ worldBefore, images }: Incident, { at, workload: title }: Occurrence): WorkloadOutage | undefined {
  const world = worldBefore(at)
  const { resource, kind, namespace = '', name } = referenceOfTitle(title)
  const key = keyFor(namespace, name)
  const template = podTemplatePathOf(kind)
  const object: KubeObject | undefined = template && getObject(storeOf(world), resource, key)
  if (!template || !object) return undefined
  const specPath = [...template, 'spec']
  const spec = jsonAtPath(object, ...specPath) as unknown as PodSpec
  const workload = { resource, kind, namespace, name, key, object, spec, specPath }
  const pods = podsOf(world, object).filter(isPodActive)
  return {
    workload,
    before: { world, pods: pods.filter((pod) => pod.spec.nodeName) },
    after: { world, pods },
    podUids: new Set(pods.map(({ metadata }) => metadata.uid)),
    images,
    declaredReplicas: desiredReplicas(world, workload),
  }
}

/** The first port to which a Service sends the requests for the workload. */
function servedPortOf({ workload, before }: WorkloadOutage): number | undefined {
  const labels = before.pods[0]?.metadata.labels
  const services = listObjects(storeOf(before.world), 'services', workload.namespace) as readonly Service[]
  const service = services.find(({ spec }) => spec.selector && matchesSelector({ matchLabels: spec.selector }, labels))
  const target = service?.spec.ports?.[0]?.targetPort
  if (typeof target !== 'string') return target
  return allContainers(workload)
    .flatMap(({ ports = [] }) => ports)
    .find(({ name }) => name === target)?.containerPort
}

/**
 * Asks the explainer that scenarios and upgrades use.
 * @param symptomOf It gets the port and the container that serve the requests.
 */
export function explainAt(
  incident: Incident,
  occurrence: Occurrence,
  symptomOf: (
    server: { readonly port: number | undefined } & ReturnType<typeof containerForPort>,
  ) => WorkloadSymptom | undefined,
): readonly IncidentCause[] {
  const outage = outageAt(incident, occurrence)
  if (!outage) return []
  const port = servedPortOf(outage)
  const symptom = symptomOf({ port, ...containerForPort(outage, port) })
  const found: OutageCause | undefined = symptom && explainOutage<WorkloadSymptom>(outage, symptom)
  return found ? [{ ...found, subject: occurrence.workload }] : []
}

function fieldInWorkloadOf(outage: WorkloadOutage, cause: TrafficOutageCause): FieldPath {
  const { workload } = outage
  const name = 'container' in cause ? cause.container : undefined
  const { path } =
    containersOf(workload).find(({ container }) => container.name === name) ??
    containerForPort(outage, servedPortOf(outage))
  switch (cause.type) {
    case 'pods-refused':
      return workload.specPath
    case 'preempted':
      return [...workload.specPath, 'priorityClassName']
    case 'image-not-pulled':
      return workload.spec.containers.length === 1 ? [...path, 'image'] : [...workload.specPath, 'containers']
    case 'out-of-memory':
      return [...path, 'resources', 'limits', 'memory']
    case 'cpu-limit':
      return [...path, 'resources', 'limits', 'cpu']
    case 'cpu-request':
      return [...path, 'resources', 'requests', 'cpu']
    case 'probe-calls-dependency':
    case 'probe-waits-for-workers':
      return [...path, `${cause.probe}Probe`]
    case 'scaled-down':
    case 'scaled-up-late':
    case 'warming-up':
    case 'overloaded-dependency':
      return workload.kind === 'DaemonSet' ? [] : ['spec', 'replicas']
    default:
      return []
  }
}

export function blame(incident: Incident, occurrence: Occurrence, cause: TrafficOutageCause): IncidentCause {
  const subject = occurrence.workload
  if ('autoscaler' in cause) {
    const field = cause.type === 'autoscaler-at-maximum' ? 'maxReplicas' : 'metrics'
    return { subject, cause, object: referenceOfTitle(cause.autoscaler), field: ['spec', field] }
  }
  const object = referenceOfTitle(subject)
  if (cause.type === 'local-traffic-policy') return { subject, cause, object, field: ['spec', cause.policy] }
  const outage = outageAt(incident, occurrence)
  return { subject, cause, object, field: outage ? fieldInWorkloadOf(outage, cause) : [] }
}
