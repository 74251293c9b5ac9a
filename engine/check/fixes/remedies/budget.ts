/** The remedies that add a PodDisruptionBudget, or relax one that blocks evictions. */

import { APP_VERSION_LABEL, HELM_CHART_LABEL } from '../../../api/well-known-names.ts'
import { scaledIntOrString } from '../../../std/int-or-string.ts'
import { type JsonObject, jsonAtPath, jsonMapAt } from '../../../std/json-value.ts'
import { addObject, setField } from '../../model/applications/remedy.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { budgetsOf } from './related-objects.ts'
import type { Proposal, Target } from './remedy.ts'
import { stateOf } from './single-instance.ts'

/** A copy of these labels would be out of date after the next release. */
const VERSION_LABELS: readonly string[] = [HELM_CHART_LABEL, APP_VERSION_LABEL, 'chart']

function budgetFor({ manifest: { object }, name }: Workload): JsonObject {
  const { namespace } = jsonMapAt(object, 'metadata')
  const labels = Object.entries(jsonMapAt(object, 'metadata', 'labels')).filter(
    ([key]) => !VERSION_LABELS.includes(key),
  )
  return {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: {
      name,
      ...(namespace ? { namespace } : {}),
      ...(labels.length > 0 ? { labels: Object.fromEntries(labels) } : {}),
    },
    spec: { maxUnavailable: 1, selector: jsonMapAt(object, 'spec', 'selector') },
  }
}

function newBudget({ workload, index }: Target): readonly Proposal[] {
  if (index.find('PodDisruptionBudget', workload.namespace, workload.name)) return []
  return [
    {
      remedy: 'budget',
      summary: 'add a PodDisruptionBudget with maxUnavailable: 1',
      changes: [addObject(budgetFor(workload), workload.manifest)],
      parameters: { isNew: true },
      rank: 0,
    },
  ]
}

/** With fewer replicas, a store loses its majority or its only copy when one Pod is evicted. */
const SMALLEST_QUORUM_WITH_SPARE = 3

const QUORUM_CAVEAT =
  'The simulation cannot show that a program that holds data keeps its quorum while one of its Pods is evicted.'

/** The workloads with data of their own whose Pods the budget selects. It may select several workloads. */
const storesProtectedBy = (manifest: Manifest, target: Target): readonly Workload[] =>
  target.index.workloads.filter((workload) => {
    const other = { ...target, workload }
    return workload.spec.containers && budgetsOf(other).some((one) => one.manifest === manifest) && stateOf(other)
  })

/** Whether, with that many replicas, a budget allows an eviction and keeps a Pod running. */
export function hasWorkingBudget(target: Target, replicas: number): boolean {
  return budgetsOf(target).some(({ object: { spec } }) => {
    const pods = scaledIntOrString(spec?.maxUnavailable ?? spec?.minAvailable ?? 0, replicas, true) ?? 0
    return pods > 0 && pods < replicas
  })
}

export function budget(target: Target): readonly Proposal[] {
  if (target.workload.kind === 'DaemonSet') return []
  const [existing, ...others] = budgetsOf(target)
  if (!existing) return newBudget(target)
  if (others.length > 0 || existing.object.spec?.maxUnavailable === 1) return []
  const { manifest, name } = existing
  const stores = storesProtectedBy(manifest, target)
  if (stores.some(({ replicas }) => replicas < SMALLEST_QUORUM_WITH_SPARE)) return []
  const hasMinimum = jsonAtPath(manifest.object, 'spec', 'minAvailable') !== undefined
  return [
    {
      remedy: 'budget',
      summary: `set maxUnavailable: 1 in PodDisruptionBudget "${name}"`,
      changes: [
        setField(manifest, ['spec', 'maxUnavailable'], 1),
        ...(hasMinimum ? [setField(manifest, ['spec', 'minAvailable'], undefined)] : []),
      ],
      parameters: { isNew: false },
      rank: 1,
      ...(stores.length > 0 && { caveat: QUORUM_CAVEAT }),
    },
  ]
}
