/** Collects the scheduler's filter results and scores for one Pod. */
import type { Pod } from '#engine/api/types.generated.ts'
import { explainPodScheduling, type SchedulingExplanation } from '#engine/cluster/scheduling-explanation.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'
import { activePods, findPod, keyOf, labelOf, shortNameOf } from '../pod-choice.ts'

export interface SchedulerMatrix extends SchedulingExplanation {
  readonly pod: string
  /** The feasible nodes with the highest total. */
  readonly best: readonly string[]
  readonly boundTo: string | undefined
  readonly nominated: string | undefined
  readonly gates: readonly string[]
  /** The Pod's `schedulerName`, if no scheduler has that name. */
  readonly unknownScheduler: string | undefined
}

const NO_RESULT: SchedulingExplanation = { rejection: undefined, filters: [], scorers: [], nodes: [] }
const MAX_CHOICES = 60

const createdAt = ({ metadata }: Pod): string => metadata.creationTimestamp ?? ''

/** Unscheduled Pods first, then the newest. */
const byInterest = (a: Pod, b: Pod): number =>
  Number(!!a.spec.nodeName) - Number(!!b.spec.nodeName) || createdAt(b).localeCompare(createdAt(a))

export const pictureData: PictureData<SchedulerMatrix> = (world, _history, { subject, namespace, system }) => {
  const pods = activePods(world, system).toSorted(byInterest)
  const pod = findPod(pods, subject, namespace) ?? pods[0]
  if (!pod) return { data: undefined }
  const explanation = explainPodScheduling(world, pod)
  const feasible = explanation?.nodes.filter(({ rejection }) => !rejection) ?? []
  const highest = Math.max(...feasible.map(({ total }) => total))
  return {
    subject: keyOf(pod),
    subjects: pods
      .filter((one, index) => index < MAX_CHOICES || one === pod)
      .map((one) => ({ value: keyOf(one), label: labelOf(one) + (one.spec.nodeName ? '' : ' (Pending)') })),
    data: {
      ...(explanation ?? NO_RESULT),
      pod: shortNameOf(pod),
      best: feasible.filter(({ total }) => total === highest).map(({ name }) => name),
      boundTo: pod.spec.nodeName,
      nominated: pod.status?.nominatedNodeName,
      gates: (pod.spec.schedulingGates ?? []).map(({ name }) => name),
      unknownScheduler: explanation ? undefined : pod.spec.schedulerName,
    },
  }
}

export const inFigure: PictureInFigure<SchedulerMatrix> = {
  measures: ({ nodes, boundTo }) => {
    const [highest = 0, second = 0] = nodes.map(({ total }) => total).sort((a, b) => b - a)
    return {
      feasible: nodes.filter(({ rejection }) => !rejection).length,
      bound: boundTo ?? '',
      lead: highest - second,
    }
  },
}
