/** Lists the workloads whose running Pods a change replaces, with the reason. */
import { groupBy } from '../../../std/group-by.ts'
import type { AppliedChange } from '../../model/applications/applied-change.ts'
import { controllerSpecOf } from '../../model/objects/controller-spec.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { Restart } from '../../model/results/change-result.ts'
import { changeContextOf } from '../../rules/effects/change.ts'
import { changedData, configKeyUsesOf } from '../../rules/effects/config-data.ts'
import { isRestartedOnChange } from '../../rules/effects/reloaders.ts'
import { rollsOut } from '../../rules/effects/rollouts.ts'
import type { PlannedObjectChange } from './objects.ts'
import { longRunningWorkloadsOf, podCountOf } from './requests.ts'
import { type DesiredState, plannedObjectKey } from './revision.ts'

const partitionOf = ({ object }: Workload): number =>
  controllerSpecOf(object).updateStrategy?.rollingUpdate?.partition ?? 0

/** Why a workload's Pods are replaced. */
interface RestartReason {
  readonly workload: Workload
  readonly reason: string
}

function templateReason({ fields }: PlannedObjectChange): string | undefined {
  const changed = fields.filter(({ path }) => path.startsWith('spec.template.'))
  if (changed.length === 0) return undefined
  if (changed.every(({ isVersionLabel }) => isVersionLabel)) return 'the version labels of its Pod template change'
  return changed.every(({ path }) => path.endsWith(' (order)'))
    ? 'a list in its Pod template is reordered'
    : 'its Pod template changes'
}

function reasonFor(workload: Workload, change: PlannedObjectChange | undefined): string | undefined {
  if (change?.isRejected || change?.isSkipped) return undefined
  if (change?.action === 'replace') return 'it is deleted and created again'
  if (workload.object.kind === 'Pod')
    return change?.fields.some(({ path }) => /^spec\.containers\[.*\]\.image$/.test(path))
      ? 'its image changes'
      : undefined
  return rollsOut(workload) ? change && templateReason(change) : undefined
}

/** A workload of another application may use the application's ConfigMaps and Secrets too. */
function reloads(appliedChange: AppliedChange, objects: readonly PlannedObjectChange[]): readonly RestartReason[] {
  if (!objects.some(({ manifest }) => /^(?:ConfigMap|Secret)$/.test(kindOf(manifest)))) return []
  const change = changeContextOf(appliedChange)
  const changed = changedData(change)
  return [...change.newObjects.workloads, ...change.otherObjects.workloads].filter(rollsOut).flatMap((workload) => {
    const data = changed.find(
      (candidate) =>
        configKeyUsesOf(workload, candidate).length > 0 && isRestartedOnChange(change, workload, candidate.entry),
    )
    if (!data) return []
    return [{ workload, reason: `its annotations ask for a restart when ${titleOf(data.entry.manifest)} changes` }]
  })
}

export function plannedRestarts(
  appliedChange: AppliedChange,
  objects: readonly PlannedObjectChange[],
  before: DesiredState,
  after: DesiredState,
): readonly Restart[] {
  const changes = new Map(objects.map((change) => [plannedObjectKey(change.manifest), change]))
  const earlier = new Map(
    longRunningWorkloadsOf(before).map((workload) => [plannedObjectKey(workload.manifest), workload]),
  )
  const own = new Set(after.applicationObjects.map(plannedObjectKey))
  const replaced = longRunningWorkloadsOf(after).flatMap((workload) => {
    const reason = reasonFor(workload, changes.get(plannedObjectKey(workload.manifest)))
    return reason ? [{ workload, reason }] : []
  })
  const causes = groupBy([...replaced, ...reloads(appliedChange, objects)], ({ workload }) =>
    plannedObjectKey(workload.manifest),
  )
  return [...causes].flatMap(([key, [cause]]) => {
    const { workload, reason } = cause!
    // A new workload has no Pods to restart. That of another application runs as it is declared.
    const running = own.has(key) ? earlier.get(key) : workload
    // A rolling update leaves the Pods below the partition of a StatefulSet alone.
    const kept = changes.get(key)?.action === 'replace' ? 0 : partitionOf(workload)
    const pods = running ? Math.min(podCountOf(running, before), podCountOf(workload, after)) - kept : 0
    return pods > 0 ? [{ workload: titleOf(workload.manifest), pods, reason }] : []
  })
}
