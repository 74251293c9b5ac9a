/** Reasons for which the run of an experiment says nothing about the application. */
import { clusterNodes } from '../../../diagnosis/lookup/cluster-state.ts'
import { isLabelSelector, labelMatcher } from '../../../search/faults/target-selector.ts'
import { activePodsOf, isApplicationPod } from '../../../search/faults/targets.ts'
import { kindOf } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import { workloadOfPod } from '../../specs/run/pod-workload.ts'
import type { Experiment } from '../experiment/experiment.ts'
import type { Observed } from './observe.ts'

/** A selector has no namespace, and a fault hits the first Pod that it matches. */
export function missedTarget({ steps, targets }: Experiment, { recorded }: Observed): string | undefined {
  if (!recorded || targets.length === 0) return undefined
  const { world } = recorded.run.initial
  const pods = activePodsOf(world).filter(isApplicationPod)
  for (const { fault, target, all } of steps) {
    if (!fault || all || typeof target !== 'string' || !isLabelSelector(target)) continue
    const matches = labelMatcher(target)
    const [hit, ...others] = pods
      .filter(({ metadata }) => matches(metadata.labels))
      .map((pod) => workloadOfPod(world, pod))
    if (hit && !targets.includes(hit) && others.some((other) => targets.includes(other)))
      return `the fault hit ${hit}, whose Pods have the same labels`
  }
  return undefined
}

export const PINNED_BY_GUESS = 'the manifests do not say whether a volume can follow its Pod to another node'

/** Whether a Pod with a claim waits for a drained node, only because the assumed StorageClass ties its volume to that node. */
export function isPinnedByGuess({ recorded }: Observed, manifests: readonly Manifest[]): boolean {
  if (!recorded || manifests.some((one) => ['PersistentVolume', 'StorageClass'].includes(kindOf(one)))) return false
  const { world } = recorded.run
  const waitsWithClaim = activePodsOf(world).some(
    ({ spec }) => !spec.nodeName && spec.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim),
  )
  return waitsWithClaim && clusterNodes(world).some(({ spec }) => spec?.unschedulable)
}
