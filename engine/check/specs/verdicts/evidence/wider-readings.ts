/**
 * Kubernetes often has a second place for the same thing, such as init containers beside containers. This file evaluates a rule again in a
 * copy of the cluster that has those things in the place that the rule reads. If it fails there, the verdict says what it has left out.
 */

import type { KubeObject } from '../../../../api/object.ts'
import { allContainers, podTemplatePathOf } from '../../../../api/pod-template.ts'
import type { Container, HorizontalPodAutoscaler, Pod, PodSpec, Service } from '../../../../api/types.generated.ts'
import {
  allContainerStatuses,
  allWorkloads,
  type Snapshot,
  shortTitle,
  visibleObjects,
} from '../../../../conditions/functions/objects.ts'
import { futurePodsIn, futurePodTitle, isFuturePod } from '../../../../conditions/future-pods.ts'
import { withoutTagAndDigest } from '../../../../images/registry/image-reference.ts'
import { jsonEquals, jsonMapAt } from '../../../../std/json-value.ts'
import { distinctBy } from '../../../../std/lists.ts'
import type { Expectation } from '../../file/check-file.ts'
import { satisfiesExpectation } from '../../run/satisfaction.ts'
import { withStoredObjects } from './stored-objects.ts'

interface WiderReading {
  /** It applies to a condition whose text matches all of these. */
  readonly words: readonly RegExp[]
  /** Objects of the cluster, each with what the condition would have to see in order to cover it. */
  readonly objectsIn: (state: Snapshot) => readonly (readonly [original: KubeObject, widened: KubeObject])[]
  /** Completes "it does not cover …". */
  readonly omission: (title: string) => string
}

const workloadsAndJobsIn = (state: Snapshot): readonly KubeObject[] => [
  ...allWorkloads(state),
  ...['cronjobs.batch', 'jobs.batch'].flatMap((resource) => visibleObjects(state, resource)),
]

function withValueAt(object: object, [key, ...rest]: readonly string[], value: unknown): KubeObject {
  return {
    ...object,
    [key!]: rest.length > 0 ? withValueAt(jsonMapAt(object, key!), rest, value) : value,
  } as unknown as KubeObject
}

const inEachPodSpec =
  (widen: (spec: PodSpec) => readonly PodSpec[]): WiderReading['objectsIn'] =>
  (state) =>
    [...workloadsAndJobsIn(state), ...visibleObjects(state, 'pods')].flatMap((object) => {
      const path = [...podTemplatePathOf(object.kind)!, 'spec']
      const spec = jsonMapAt(object, ...path) as unknown as PodSpec
      return widen(spec)
        .filter((other) => !jsonEquals(other, spec))
        .map((other) => [object, withValueAt(object, path, other)] as const)
    })

const inEachContainer = (widen: (container: Container, spec: PodSpec) => Container): WiderReading['objectsIn'] =>
  inEachPodSpec((spec) => [{ ...spec, containers: spec.containers.map((container) => widen(container, spec)) }])

const atAutoscalerBounds: WiderReading['objectsIn'] = (state) =>
  (visibleObjects(state, 'horizontalpodautoscalers.autoscaling') as readonly HorizontalPodAutoscaler[]).flatMap(
    ({ metadata, spec }) =>
      allWorkloads(state)
        .filter(
          ({ kind, metadata: { name, namespace } }) =>
            kind === spec.scaleTargetRef.kind && name === spec.scaleTargetRef.name && namespace === metadata.namespace,
        )
        .flatMap((workload) =>
          [spec.minReplicas, spec.maxReplicas].map(
            (replicas) => [workload, withValueAt(workload, ['spec', 'replicas'], replicas)] as const,
          ),
        ),
  )

function asDeployment(workload: KubeObject): KubeObject {
  const template = jsonMapAt(workload, ...podTemplatePathOf(workload.kind)!)
  return withValueAt({ ...workload, apiVersion: 'apps/v1', kind: 'Deployment' }, ['spec', 'template'], template)
}

const EXPOSING_TYPES = ['LoadBalancer', 'NodePort']

/** These make sense for every container. A probe does not, in an init container or a Job. */
const OF_ANY_CONTAINER = /securityContext|image|resources|env|volume|host[A-Z]|[sS]erviceAccount/
const WITHOUT_PROBES = /^(?![\s\S]*(Probe|lifecycle))/

const READINGS: readonly WiderReading[] = [
  {
    words: [/containers/, OF_ANY_CONTAINER, WITHOUT_PROBES],
    objectsIn: inEachPodSpec((spec) => [{ ...spec, containers: [...spec.containers, ...(spec.initContainers ?? [])] }]),
    omission: (title) => `the init containers of ${title}`,
  },
  {
    words: [/containerStatuses/, /restartCount|waiting|OOM/],
    objectsIn: (state) =>
      visibleObjects(state, 'pods').map((pod) => [
        pod,
        withValueAt(pod, ['status', 'containerStatuses'], allContainerStatuses(pod as Pod)),
      ]),
    omission: (title) => `the init containers of ${title}`,
  },
  {
    words: [/latest/],
    objectsIn: inEachContainer(({ image = '', ...container }) => ({
      ...container,
      image: withoutTagAndDigest(image) === image ? `${image}:latest` : image,
    })),
    omission: (title) => `an image of ${title} that is "latest" because it has no tag`,
  },
  {
    words: [/securityContext/],
    objectsIn: inEachPodSpec((spec) =>
      allContainers({ spec }).map(({ securityContext }) => ({
        ...spec,
        securityContext: { ...spec.securityContext, ...securityContext },
      })),
    ),
    omission: (title) => `a container of ${title} that overrides the Pod's securityContext`,
  },
  {
    words: [/securityContext/, /runAs|seccomp|seLinux/],
    objectsIn: inEachContainer((container, spec) => ({
      ...container,
      securityContext: { ...spec.securityContext, ...container.securityContext },
    })),
    omission: (title) => `the securityContext that the containers of ${title} inherit from the Pod`,
  },
  {
    words: [/LoadBalancer|NodePort|ClusterIP/, /^never |!/],
    objectsIn: (state) =>
      (visibleObjects(state, 'services') as readonly Service[])
        .filter(({ spec }) => EXPOSING_TYPES.includes(spec.type ?? '') || spec.externalIPs)
        .flatMap((service) =>
          EXPOSING_TYPES.map((type) => [service, withValueAt(service, ['spec', 'type'], type)] as const),
        ),
    omission: (title) => `${title}, which is exposed in another way`,
  },
  {
    words: [/\bdeployments\b|Deployment/, /template/, OF_ANY_CONTAINER, WITHOUT_PROBES],
    objectsIn: (state) =>
      workloadsAndJobsIn(state).flatMap((workload) =>
        workload.kind === 'Deployment' ? [] : [[workload, asDeployment(workload)] as const],
      ),
    omission: (title) => `${title}, which is not a Deployment`,
  },
  {
    words: [/\bpods\b/, OF_ANY_CONTAINER, WITHOUT_PROBES, /^(?![\s\S]*(status|ready|size\(\) [=<]))/],
    objectsIn: (state) => futurePodsIn(state).map((pod) => [pod, pod]),
    omission: (title) => title,
  },
  {
    words: [/spec\W+replicas/],
    objectsIn: atAutoscalerBounds,
    omission: (title) => `the numbers of replicas that an autoscaler may give ${title} under another load`,
  },
]

/** Clauses that can follow "but". */
export function omissionsOf(expectation: Expectation, state: Snapshot): readonly string[] {
  if (expectation.is !== 'always' && expectation.is !== 'never') return []
  const readings = READINGS.filter(({ words }) => words.every((word) => word.test(expectation.text)))
  if (readings.length === 0 || !satisfiesExpectation(expectation, state)) return []
  return readings.flatMap(({ objectsIn, omission }) => {
    const [original] =
      firstViolation(
        objectsIn(state),
        (objects) => !satisfiesExpectation(expectation, withStoredObjects(state, objects)),
      ) ?? []
    return original
      ? `it does not cover ${omission(isFuturePod(original) ? futurePodTitle(original) : shortTitle(original))}, for which it would fail`
      : []
  })
}

type Candidates = ReturnType<WiderReading['objectsIn']>

/** Each evaluation reads all objects, so many are tried at once. Two versions of one object cannot be stored together. */
function firstViolation(
  candidates: Candidates,
  violates: (objects: readonly KubeObject[]) => boolean,
): Candidates[number] | undefined {
  if (candidates.length === 0) return undefined
  const together = distinctBy(candidates, ([{ metadata }]) => metadata.uid)
  if (!violates(together.map(([, widened]) => widened)))
    return firstViolation(
      candidates.filter((one) => !together.includes(one)),
      violates,
    )
  if (together.length === 1) return together[0]
  const middle = Math.floor(together.length / 2)
  return firstViolation(together.slice(0, middle), violates) ?? firstViolation(together.slice(middle), violates)
}
