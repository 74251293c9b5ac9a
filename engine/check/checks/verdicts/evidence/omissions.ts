/**
 * Finds what a condition overlooks because Kubernetes has a second place for the same thing.
 *
 * For example, "no container is privileged" may read only `spec.containers`, and so hold despite a privileged init
 * container. To notice that, the condition is evaluated again on a copy of each object in which the init containers are
 * among the containers. Such a copy is called widened here. If the condition fails on it, the verdict says "it does not
 * cover the init containers of Deployment web".
 *
 * `OMISSION_RULES` has one entry for each such second place.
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
import { type JsonValue, jsonEquals, jsonMapAt, withJsonAtPath } from '../../../../std/json-value.ts'
import { distinctBy } from '../../../../std/lists.ts'
import { appliesThroughout, type Expectation } from '../../file/check-file.ts'
import { satisfiesExpectation } from '../../run/satisfaction.ts'
import { withStoredObjects } from '../../run/stored-objects.ts'

interface OmissionRule {
  /** The rule applies to an expectation whose text passes all of these tests. */
  readonly words: readonly Pick<RegExp, 'test'>[]
  /** Returns objects of the cluster, each with a copy that has the overlooked thing where the condition reads. */
  readonly objectsIn: (
    state: Snapshot,
    violates: (objects: readonly KubeObject[]) => boolean,
  ) => readonly (readonly [original: KubeObject, widened: KubeObject])[]
  /** Completes "it does not cover …". */
  readonly omission: (title: string) => string
  /**
   * Returns true if the condition, as it is written, would see these objects, but no run reached a state that has them.
   * The verdict is then inconclusive, instead of getting a remark.
   */
  readonly isUntested?: (statesLoad: boolean) => boolean
}

const workloadsAndJobsIn = (state: Snapshot): readonly KubeObject[] => [
  ...allWorkloads(state),
  ...['cronjobs.batch', 'jobs.batch'].flatMap((resource) => visibleObjects(state, resource)),
]

const withField = (object: KubeObject, path: readonly string[], value: unknown): KubeObject =>
  withJsonAtPath(jsonMapAt(object), path, value as JsonValue) as unknown as KubeObject

/**
 * Builds an `objectsIn` that applies `widen` to the Pod spec of each workload and Pod, and keeps the copies that
 * differ.
 */
const inEachPodSpec =
  (widen: (spec: PodSpec) => readonly PodSpec[]): OmissionRule['objectsIn'] =>
  (state) =>
    [...workloadsAndJobsIn(state), ...visibleObjects(state, 'pods')].flatMap((object) => {
      const path = [...podTemplatePathOf(object.kind)!, 'spec']
      const spec = jsonMapAt(object, ...path) as unknown as PodSpec
      return widen(spec)
        .filter((other) => !jsonEquals(other, spec))
        .map((other) => [object, withField(object, path, other)] as const)
    })

const inEachContainer = (widen: (container: Container, spec: PodSpec) => Container): OmissionRule['objectsIn'] =>
  inEachPodSpec((spec) => [{ ...spec, containers: spec.containers.map((container) => widen(container, spec)) }])

/** Copies each autoscaled workload twice: with the `minReplicas` of its autoscaler, and with the `maxReplicas`. */
const atAutoscalerBounds: OmissionRule['objectsIn'] = (state) =>
  (visibleObjects(state, 'horizontalpodautoscalers.autoscaling') as readonly HorizontalPodAutoscaler[]).flatMap(
    ({ metadata, spec }) =>
      allWorkloads(state)
        .filter(
          ({ kind, metadata: { name, namespace } }) =>
            kind === spec.scaleTargetRef.kind && name === spec.scaleTargetRef.name && namespace === metadata.namespace,
        )
        .flatMap((workload) =>
          [spec.minReplicas, spec.maxReplicas].map(
            (replicas) => [workload, withField(workload, ['spec', 'replicas'], replicas)] as const,
          ),
        ),
  )

function asDeployment(workload: KubeObject): KubeObject {
  const template = jsonMapAt(workload, ...podTemplatePathOf(workload.kind)!)
  return withField({ ...workload, apiVersion: 'apps/v1', kind: 'Deployment' }, ['spec', 'template'], template)
}

/** A test that passes if the text does not match. */
const without = (word: RegExp): Pick<RegExp, 'test'> => ({ test: (text) => !word.test(text) })

const EXPOSING_TYPES = ['LoadBalancer', 'NodePort']

/**
 * Matches the fields that a rule would mean for every container. Probes and hooks are not among them, because a rule
 * about those makes no sense for an init container or a Job.
 */
const OF_ANY_CONTAINER = /securityContext|image|resources|env|volume|host[A-Z]|[sS]erviceAccount/
const WITHOUT_PROBES = without(/Probe|lifecycle/)

const OMISSION_RULES: readonly OmissionRule[] = [
  {
    words: [/containers/, OF_ANY_CONTAINER, WITHOUT_PROBES, without(/containers\.size|image ==/)],
    objectsIn: inEachPodSpec((spec) => [{ ...spec, containers: [...spec.containers, ...(spec.initContainers ?? [])] }]),
    omission: (title) => `the init containers of ${title}`,
  },
  {
    words: [/containerStatuses/, /restartCount|waiting|OOM/],
    objectsIn: (state) =>
      visibleObjects(state, 'pods').map((pod) => [
        pod,
        withField(pod, ['status', 'containerStatuses'], allContainerStatuses(pod as Pod)),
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
    words: [/LoadBalancer|NodePort|ClusterIP/],
    objectsIn: (state, violates) =>
      (visibleObjects(state, 'services') as readonly Service[])
        .filter(({ spec }) => EXPOSING_TYPES.includes(spec.type ?? '') || spec.externalIPs)
        // The condition may instead require that this Service is exposed. It then fails with ClusterIP, and the Service
        // is skipped.
        .filter((service) => !violates([withField(service, ['spec', 'type'], 'ClusterIP')]))
        .flatMap((service) =>
          EXPOSING_TYPES.map((type) => [service, withField(service, ['spec', 'type'], type)] as const),
        ),
    omission: (title) => `${title}, which is exposed in another way`,
  },
  {
    words: [
      /\bdeployments\b|Deployment/,
      /template/,
      OF_ANY_CONTAINER,
      WITHOUT_PROBES,
      without(/strategy|replicas|image ==/),
    ],
    objectsIn: (state) =>
      workloadsAndJobsIn(state).flatMap((workload) =>
        workload.kind === 'Deployment' ? [] : [[workload, asDeployment(workload)] as const],
      ),
    omission: (title) => `${title}, which is not a Deployment`,
  },
  {
    // A condition on the specs of Pods does not see those that no run has created, such as the Pods of a CronJob that
    // was not due.
    words: [/\bpods\b/, OF_ANY_CONTAINER, WITHOUT_PROBES, without(/status|ready|size\(\) [=<]/)],
    objectsIn: (state) => futurePodsIn(state).map((pod) => [pod, pod]),
    omission: (title) => title,
    isUntested: () => true,
  },
  {
    words: [/spec\W+replicas/],
    objectsIn: atAutoscalerBounds,
    omission: (title) => `the numbers of replicas that an autoscaler may give ${title} under another load`,
    isUntested: (statesLoad) => !statesLoad,
  },
]

export interface Omission {
  /** What the expectation would fail for, such as `the init containers of Deployment web`. */
  readonly text: string
  /** The condition would see it, but no run reached a state that has it. */
  readonly isUntested: boolean
}

/**
 * Lists what an `always` or a `never` overlooks in this state, with at most one example for each of `OMISSION_RULES`.
 * @param statesLoad The Check says which load it is about, so another number of replicas only gets a remark.
 */
export function omissionsOf(expectation: Expectation, state: Snapshot, statesLoad: boolean): readonly Omission[] {
  if (!appliesThroughout(expectation)) return []
  const rules = OMISSION_RULES.filter(({ words }) => words.every((word) => word.test(expectation.text)))
  if (rules.length === 0 || !satisfiesExpectation(expectation, state)) return []
  const violates = (objects: readonly KubeObject[]): boolean =>
    !satisfiesExpectation(expectation, withStoredObjects(state, objects))
  return rules.flatMap(({ objectsIn, omission, isUntested }) => {
    const [original] = firstViolation(objectsIn(state, violates), violates) ?? []
    if (!original) return []
    const title = isFuturePod(original) ? futurePodTitle(original) : shortTitle(original)
    return { text: omission(title), isUntested: isUntested?.(statesLoad) ?? false }
  })
}

type Candidates = ReturnType<OmissionRule['objectsIn']>

/**
 * Finds the first candidate whose widened copy violates the condition. Each evaluation reads all objects, so many
 * candidates are stored at once, and a batch that fails is halved. Two copies of one object cannot be stored together,
 * so those wait for a later batch.
 */
function firstViolation(
  candidates: Candidates,
  violates: (objects: readonly KubeObject[]) => boolean,
): Candidates[number] | undefined {
  if (candidates.length === 0) return undefined
  const batch = distinctBy(candidates, ([{ metadata }]) => metadata.uid)
  if (!violates(batch.map(([, widened]) => widened)))
    return firstViolation(
      candidates.filter((candidate) => !batch.includes(candidate)),
      violates,
    )
  if (batch.length === 1) return batch[0]
  const middle = Math.floor(batch.length / 2)
  return firstViolation(batch.slice(0, middle), violates) ?? firstViolation(batch.slice(middle), violates)
}
