/**
 * Finds an expectation that is true only because a stand-in uses next to no memory unless an image rule says otherwise.
 *
 * For example, a stand-in is never OOMKilled under a limit of 16Mi, and a HorizontalPodAutoscaler with a memory target never adds a
 * replica for it. With `images: [{match: acme/web, memory: 200Mi}]`, both can happen.
 */

import { isDeleting, type KubeObject } from '../../../../api/object.ts'
import { allContainers } from '../../../../api/pod-template.ts'
import { AUTOSCALERS, scaleTargetTitle } from '../../../../api/scale-target.ts'
import type { Container, Deployment, HorizontalPodAutoscaler, Pod } from '../../../../api/types.generated.ts'
import { imageSettingsOf } from '../../../../cluster/configure-images.ts'
import { allPods, type World } from '../../../../cluster/world.ts'
import { allWorkloads, type Snapshot } from '../../../../conditions/functions/objects.ts'
import { allNodes, isCallOf, stringLiteral } from '../../../../conditions/functions/syntax.ts'
import { objectsSeenBy } from '../../../../conditions/seen-objects.ts'
import { type Term, termsThroughFiltersOf } from '../../../../conditions/terms.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { withoutTagAndDigest } from '../../../../images/registry/image-reference.ts'
import type { ImageRule } from '../../../../images/registry/image-settings.ts'
import type { Node } from '../../../../lang/cel/parser.ts'
import { standInOf } from '../../../../node/programs/program-registry.ts'
import { isApplicationPod } from '../../../../search/faults/targets.ts'
import type { AssumedMemory } from '../../../findings/checks/unmodelled.ts'
import { conditionsOf, type Expectation } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { snapshotOf } from '../../run/monitors.ts'
import { workloadOfObject, workloadOfPod } from '../../run/pod-workload.ts'
import { requiredConditionOf, type StateExpectation, satisfiesExpectation } from '../../run/satisfaction.ts'
import { withStoredObjects } from '../../run/stored-objects.ts'

/** The reasons and the node condition with which Kubernetes reports a lack of memory. */
const LACK_OF_MEMORY = /\b(?:OOMKill\w*|MemoryPressure|Evicted)\b/

const statesMemory = ({ defined, memoryBytes, request, paths = {} }: ImageRule): boolean =>
  defined !== undefined ||
  memoryBytes !== undefined ||
  [request, ...Object.values(paths)].some((cost) => cost?.memoryBytes !== undefined)

/**
 * Names the first of these containers whose stand-in has no stated memory. Undefined if the memory of each is stated or
 * modelled.
 */
function assumedMemoryIn(world: World, pod: Pod, containers: readonly Container[]): AssumedMemory | undefined {
  const unstated = containers.find((container) => {
    const standIn = standInOf(imageSettingsOf(world), pod, container)
    return standIn && !(standIn.rule && statesMemory(standIn.rule))
  })
  if (!unstated) return undefined
  const match = withoutTagAndDigest(unstated.image ?? '')
  return { type: 'assumed-memory', workload: workloadOfPod(world, pod), match }
}

const podsOfWorkloads = (world: World, workloads: readonly string[]): readonly Pod[] =>
  allPods(world).filter((pod) => workloads.includes(workloadOfPod(world, pod)))

/** The literals, such as `'OOMKilled'`, that name a lack of memory. */
const memoryReasonsIn = (root: Node): readonly Node[] =>
  allNodes(root).filter((node) => LACK_OF_MEMORY.test(stringLiteral(node) ?? ''))

/**
 * Whether a term requires a lack of memory. A term is one operand of the condition's `&&`, `||` and `!`, together with
 * the value that it should have (`conditions/terms.ts`).
 *
 * `reason == 'OOMKilled'` requires it if it should be true, and `reason != 'OOMKilled'` if it should be false. A term
 * that has the reason inside a macro (a node of the kind `walk`), as `pods.filter(p, ...).size() == 1` does, is not
 * known to require it.
 */
const requiresMatch = ({ node, expected }: Term): boolean =>
  isCallOf(node, expected ? '_==_' : '_!=_') &&
  !allNodes(node).some((part) => part.kind === 'walk' && memoryReasonsIn(part).length > 0)

/**
 * Whether the expectation forbids a lack of memory, as "no container is OOMKilled" does.
 *
 * An expectation may instead require one, as the test of a limit does. If that held, the kill has happened, and nothing
 * was assumed. Every other mention of a reason counts as a ban. That includes one which is in no term, as in the filter
 * of `!pods.filter(p, ...).exists(p, ...)`.
 */
function bansLackOfMemory(expectation: StateExpectation): boolean {
  const { source, text } = requiredConditionOf(expectation)
  const expected = expectation.is !== 'never'
  // A condition that is written as a partial object has no syntax tree, so its text is searched.
  if (!('root' in source)) return !expected && LACK_OF_MEMORY.test(text)
  const terms = termsThroughFiltersOf(source.root, expected)
  const reasonsIn = (chosen: readonly Term[]) => chosen.flatMap(({ node }) => memoryReasonsIn(node))
  const required = reasonsIn(terms.filter(requiresMatch))
  // In `a ? b : c`, the test `a` is a term twice, once for each of its values. So one mention can be both required and
  // banned.
  const banned = reasonsIn(terms.filter((term) => !requiresMatch(term)))
  return memoryReasonsIn(source.root).some((reason) => banned.includes(reason) || !required.includes(reason))
}

/** If the expectation forbids a lack of memory, names a container that it is about and whose memory nothing states. */
function assumptionBehindOomBan(expectation: Expectation, state: Snapshot): AssumedMemory | undefined {
  if (expectation.is === 'converges' || expectation.is === 'steady' || expectation.is === 'refused') return undefined
  const { world } = state
  const ban = requiredConditionOf(expectation)
  if (!bansLackOfMemory(expectation)) return undefined
  const workloads = objectsSeenBy(ban, state).map((object) => workloadOfObject(world, object))
  const named = podsOfWorkloads(world, workloads)
  // A condition on nodes or Events is about all Pods.
  const pods = named.length > 0 ? named : allPods(world).filter(isApplicationPod)
  const containersOf = (pod: Pod) => (/initContainer/.test(ban.text) ? allContainers(pod) : pod.spec.containers)
  return pods.flatMap((pod) => assumedMemoryIn(world, pod, containersOf(pod)) ?? [])[0]
}

/** Enough copies of a Pod to exceed any bound that a Check is likely to state. */
const MAX_COPIES = 1000

/** The autoscaler, its target and further Pods, as they would be at `maxReplicas`. */
function objectsAtMaximum(autoscaler: HorizontalPodAutoscaler, target: Deployment, pods: readonly Pod[]): KubeObject[] {
  const replicas = autoscaler.spec.maxReplicas
  const counts = { replicas, readyReplicas: replicas, availableReplicas: replicas, updatedReplicas: replicas }
  const pod = pods[0]!
  const { name, uid } = pod.metadata
  const copies = Array.from({ length: Math.min(MAX_COPIES, replicas - pods.length) }, (_, index) => ({
    ...pod,
    metadata: { ...pod.metadata, name: `${name}-${index}`, uid: `${uid}-${index}` },
  }))
  return [
    { ...autoscaler, status: { ...autoscaler.status, currentReplicas: replicas, desiredReplicas: replicas } },
    { ...target, spec: { ...target.spec, replicas }, status: { ...target.status, ...counts } },
    ...copies,
  ] as KubeObject[]
}

/**
 * Whether the expectation would fail at `maxReplicas`. One that holds there too, such as "at least two Pods are ready",
 * does not depend on the memory.
 */
function dependsOnScale(expectation: Expectation, state: Snapshot, atMaximum: readonly KubeObject[]): boolean {
  if (!('condition' in expectation)) return false
  const scaled = withStoredObjects(state, atMaximum)
  if (expectation.is === 'steady')
    return expectation.condition.evaluate(state).count !== expectation.condition.evaluate(scaled).count
  return satisfiesExpectation(expectation, state) && !satisfiesExpectation(expectation, scaled)
}

/**
 * If the autoscaler measures memory that nothing states, and the expectation would fail with more replicas, names that
 * workload and its image.
 */
function assumptionBehindReplicas(
  expectation: Expectation,
  state: Snapshot,
  autoscaler: HorizontalPodAutoscaler,
): AssumedMemory | undefined {
  const { world } = state
  const metrics = (autoscaler.spec.metrics ?? []).filter(
    ({ resource, containerResource }) => (resource ?? containerResource)?.name === 'memory',
  )
  const title = scaleTargetTitle(autoscaler)
  const target = allWorkloads(state).find((workload) => workloadOfObject(world, workload) === title)
  const pods = podsOfWorkloads(world, [title]).filter((pod) => !isDeleting(pod))
  const [pod] = pods
  if (!target || !pod) return undefined
  const measured = pod.spec.containers.filter(({ name }) =>
    metrics.some(({ containerResource }) => (containerResource?.container ?? name) === name),
  )
  const assumed = assumedMemoryIn(world, pod, measured)
  if (!assumed) return undefined
  return dependsOnScale(expectation, state, objectsAtMaximum(autoscaler, target as Deployment, pods))
    ? assumed
    : undefined
}

/**
 * Returns the workload and the image whose unstated memory the expectation rests on, either because it forbids a lack
 * of memory, or because it counts replicas that an autoscaler would add. Undefined if there is none.
 */
export function assumedMemoryOf(run: CheckRun, expectation: Expectation): AssumedMemory | undefined {
  if (expectation.is === 'sometimes') return undefined
  const state = snapshotOf(run)
  const autoscalers = conditionsOf(expectation).some(({ readsCounts }) => readsCounts)
    ? (listObjects(run.world.server.store, AUTOSCALERS) as readonly HorizontalPodAutoscaler[])
    : []
  return (
    assumptionBehindOomBan(expectation, state) ??
    autoscalers.flatMap((autoscaler) => assumptionBehindReplicas(expectation, state, autoscaler) ?? [])[0]
  )
}
