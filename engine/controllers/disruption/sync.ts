/** One sync of a PodDisruptionBudget, which computes its status. */

import { goSelector } from '../../api/go-selector.ts'
import { isDeleting, type Key } from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import type { Pod, PodDisruptionBudget, PodDisruptionBudgetStatus } from '../../api/types.generated.ts'
import type { Command, View } from '../../client/controller.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { withDisruptionAllowedCondition } from '../../kinds/policy/poddisruptionbudget/condition.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { getOwn, hasOwn } from '../../std/own.ts'
import { instantOf, type Millis, minutes } from '../../std/time.ts'
import { listByLabel } from '../replicaset/controller-ref.ts'
import { record, updateStatus } from '../requests.ts'
import { BUDGETS, budgetsFor, MULTIPLE_BUDGETS_PREFIX } from './budgets.ts'
import { getExpectedPodCount } from './expected-pods.ts'

/** An evicted Pod counts as disrupted for this long, even if it is not deleted. */
const DELETION_TIMEOUT = minutes(2)

const podsOf = (view: View, { metadata, spec }: PodDisruptionBudget): readonly Pod[] =>
  spec.selector
    ? listByLabel<Pod>(view, 'pods', metadata.namespace ?? '', spec.selector).filter((pod) =>
        matchesSelector(spec.selector!, pod.metadata.labels),
      )
    : []

interface DisruptedPods {
  readonly pods: Readonly<Record<string, string>>
  readonly commands: readonly Command[]
}

/** The entries of `status.disruptedPods` that have not been deleted and have not timed out. */
function buildDisruptedPodMap(
  { now }: View,
  { metadata, status }: PodDisruptionBudget,
  pods: readonly Pod[],
): DisruptedPods {
  const disrupted: Record<string, string> = {}
  const commands: Command[] = []
  let next: Millis = Number.POSITIVE_INFINITY
  for (const pod of pods) {
    const since = getOwn(status?.disruptedPods, pod.metadata.name)
    if (since === undefined || isDeleting(pod)) continue
    const remaining = instantOf(since)! + DELETION_TIMEOUT - now
    const message = `Pod was expected by PDB ${metadata.namespace}/${metadata.name} to be deleted but it wasn't`
    if (remaining <= 0) commands.push(record(pod, 'Warning', 'NotDeleted', message))
    else disrupted[pod.metadata.name] = since
    if (remaining > 0) next = Math.min(next, remaining)
  }
  const requeue: readonly Command[] = Number.isFinite(next) ? [{ kind: 'requeueAfter', after: next }] : []
  return { pods: disrupted, commands: [...commands, ...requeue] }
}

const isHealthy = (pod: Pod, disrupted: DisruptedPods): boolean =>
  !isDeleting(pod) && !hasOwn(disrupted.pods, pod.metadata.name) && isPodReady(pod)

function updatePdbStatus(
  view: View,
  budget: PodDisruptionBudget,
  counted: PodDisruptionBudgetStatus,
  failure?: string,
) {
  const status = withDisruptionAllowedCondition(counted, view.now, failure)
  return jsonEquals(status, budget.status) ? [] : [updateStatus(BUDGETS, { ...budget, status } as PodDisruptionBudget)]
}

/** If the expected count is unknown, no disruptions are allowed. The sync is not retried: it waits for a change of the budget or of a Pod. */
const failSafe = (view: View, budget: PodDisruptionBudget, reason: string): readonly Command[] => [
  record(
    budget,
    'Warning',
    'CalculateExpectedPodCountFailed',
    `Failed to calculate the number of expected pods: ${reason}`,
  ),
  ...updatePdbStatus(view, budget, { ...budget.status, disruptionsAllowed: 0 }, reason),
]

function recordUnmanagedPods(budget: PodDisruptionBudget): Command {
  const message = `Pods selected by this PodDisruptionBudget (selector: ${goSelector(budget.spec.selector!)}) were found to be unmanaged.`
  const meaning =
    'As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior.'
  const suggestion = 'To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.'
  return record(budget, 'Warning', 'UnmanagedPods', `${message} ${meaning} ${suggestion}`)
}

function syncBudget(view: View, budget: PodDisruptionBudget): readonly Command[] {
  const pods = podsOf(view, budget)
  const noPodsEvent = pods.length === 0 ? [record(budget, 'Normal', 'NoPods', 'No matching pods found')] : []
  const expected = getExpectedPodCount(view, budget, pods)
  if (typeof expected === 'string') return [...noPodsEvent, ...failSafe(view, budget, expected)]
  const disrupted = buildDisruptedPodMap(view, budget, pods)
  const currentHealthy = pods.filter((pod) => isHealthy(pod, disrupted)).length
  const { disruptedPods: _, ...before } = budget.status ?? {}
  const status: PodDisruptionBudgetStatus = {
    ...before,
    ...(Object.keys(disrupted.pods).length > 0 && { disruptedPods: disrupted.pods }),
    observedGeneration: budget.metadata.generation ?? 0,
    disruptionsAllowed: expected.pods > 0 ? Math.max(0, currentHealthy - expected.healthy) : 0,
    currentHealthy,
    desiredHealthy: expected.healthy,
    expectedPods: expected.pods,
  }
  const unmanaged = expected.unmanaged.length > 0 ? [recordUnmanagedPods(budget)] : []
  return [...noPodsEvent, ...unmanaged, ...disrupted.commands, ...updatePdbStatus(view, budget, status)]
}

function warnMultipleBudgets(view: View, key: Key): readonly Command[] {
  const pod = view.get<Pod>('pods', key)
  const [first, second] = pod ? budgetsFor(view, pod) : []
  if (!pod || !first || !second) return []
  const { namespace, name } = pod.metadata
  const message = `Pod "${namespace}"/"${name}" matches multiple PodDisruptionBudgets.  Chose "${first.metadata.name}" arbitrarily.`
  return [record(pod, 'Warning', 'MultiplePodDisruptionBudgets', message)]
}

export function reconcile(view: View, key: Key): readonly Command[] {
  if (key.startsWith(MULTIPLE_BUDGETS_PREFIX))
    return warnMultipleBudgets(view, key.slice(MULTIPLE_BUDGETS_PREFIX.length))
  const budget = view.get<PodDisruptionBudget>(BUDGETS, key)
  return budget ? syncBudget(view, budget) : []
}
