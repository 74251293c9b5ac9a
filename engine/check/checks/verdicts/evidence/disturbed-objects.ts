/**
 * Reads from the record of a step what it has changed, and which nodes and Pods it has hit. For example,
 * `kubectl drain node-1` hits node-1, which it cordons.
 */
import { keyOf } from '../../../../api/object.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import type { LoggedChange } from '../../../../etcd/store.ts'
import { targetTypeOf } from '../../../../search/faults/catalogue.ts'
import { activePodsOf, remainingNodes, workerNodes } from '../../../../search/faults/targets.ts'
import { jsonAtPath, jsonEquals } from '../../../../std/json-value.ts'
import { contentOf, isReleaseRecord, repelsPods, templateOf } from '../../run/logged-changes.ts'
import type { PerformedStep } from '../../run/performed-steps.ts'
import { workloadOfObject, workloadOfPod } from '../../run/pod-workload.ts'

function isChange(write: LoggedChange): boolean {
  const { before, after } = write
  if (isReleaseRecord(write)) return false
  if (!before || !after || before.metadata.deletionTimestamp !== after.metadata.deletionTimestamp) return true
  return !jsonEquals(contentOf(before), contentOf(after))
}

/** The writes that do more than keep the records of kubectl or Helm. */
export const changesMadeBy = ({ writes }: PerformedStep): readonly LoggedChange[] => writes.filter(isChange)

/** Whether the write is to a ConfigMap or a Secret. */
export const isSetting = ({ resource }: LoggedChange): boolean => resource === 'configmaps' || resource === 'secrets'

/** The nodes that a step has given a fault, has cordoned, tainted or deleted, or has logged in to with `ssh`. */
export function nodesHitBy({ step, before, writes }: PerformedStep): readonly string[] {
  const named = (words: readonly string[]): readonly string[] =>
    remainingNodes(before).filter((node) => words.includes(node))
  if ('fault' in step)
    return targetTypeOf(step.fault) === 'set of managed nodes' ? workerNodes(before) : named(step.target.split(' '))
  const closed = writes.filter((write) => write.resource === 'nodes' && repelsPods(write)).map(({ key }) => key)
  return 'run' in step && /\bssh\b/.test(step.run) ? [...closed, ...named(step.run.split(/[^\w.-]+/))] : closed
}

/** The Pods that a step has given a fault, or has deleted or changed. */
export function podsHitBy({ step, before, writes }: PerformedStep): readonly Pod[] {
  if ('fault' in step) return activePodsOf(before).filter((pod) => keyOf(pod) === step.target)
  return writes.flatMap((write) => (write.resource === 'pods' && write.before ? (write.before as Pod) : []))
}

export const changesTemplate = ({ before, after }: LoggedChange): boolean =>
  before !== undefined && after !== undefined && !jsonEquals(templateOf(before), templateOf(after))

export const changesReplicas = ({ before, after }: LoggedChange): boolean =>
  jsonAtPath(before, 'spec', 'replicas') !== jsonAtPath(after, 'spec', 'replicas')

/**
 * Whether a step changes the Pod template or the number of replicas of a workload. Creating or deleting one that has
 * `replicas` counts too.
 */
export const createsPods = ({ writes }: PerformedStep): boolean =>
  writes.some((write) => changesTemplate(write) || changesReplicas(write))

/**
 * Whether a step was aimed at certain Pods, and has disrupted them, as `kubectl scale deployment/worker --replicas=0`
 * does. A step that hits a node is not aimed at any Pod.
 * @param final The end of the run.
 */
export function hasDisruptedItsTarget(performed: PerformedStep, final: World): boolean {
  const { step, before } = performed
  if (nodesHitBy(performed).length > 0) return false
  const hitPods = podsHitBy(performed)
  if ('fault' in step) return hitPods.length > 0

  // A Pod has left its workload if it is gone at the end, or if it was relabelled and no longer has that owner.
  const finalWorkloads = new Map(activePodsOf(final).map((pod) => [pod.metadata.uid, workloadOfPod(final, pod)]))
  const hasLeft = (pod: Pod): boolean => finalWorkloads.get(pod.metadata.uid) !== workloadOfPod(before, pod)
  if (hitPods.some(hasLeft)) return true

  const wordsOfScript = 'run' in step ? step.run.split(/[^\w.-]+/) : []
  const namedWorkloads = changesMadeBy(performed).flatMap(({ before: object }) =>
    object && wordsOfScript.includes(object.metadata.name) ? workloadOfObject(before, object) : [],
  )
  return activePodsOf(before).some((pod) => hasLeft(pod) && namedWorkloads.includes(workloadOfPod(before, pod)))
}
