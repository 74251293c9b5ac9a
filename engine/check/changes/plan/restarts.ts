/** The workloads whose running Pods a change replaces, and why. */
import { jsonAtPath } from '../../../std/json-value.ts'
import { titleOf } from '../../manifests/identity.ts'
import type { Workload } from '../../manifests/inventory.ts'
import type { Restart } from '../result.ts'
import type { Planned } from './objects.ts'
import { podCountOf, steadyWorkloadsOf } from './requests.ts'
import { keyOf, type State } from './revision.ts'

const rollsOut = ({ object }: Workload): boolean =>
  ['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind) &&
  jsonAtPath(object, 'spec', 'paused') !== true &&
  jsonAtPath(object, 'spec', 'updateStrategy', 'type') !== 'OnDelete'

function templateReason({ fields }: Planned): string | undefined {
  const changed = fields.filter(({ path }) => path.startsWith('spec.template.'))
  if (changed.length === 0) return undefined
  if (changed.every(({ isVersionLabel }) => isVersionLabel)) return 'the version labels of its Pod template change'
  return changed.every(({ path }) => path.endsWith(' (order)'))
    ? 'a list in its Pod template is reordered'
    : 'its Pod template changes'
}

function reasonFor(workload: Workload, change: Planned | undefined): string | undefined {
  if (change?.isRejected) return undefined
  if (change?.action === 'replace') return 'it is deleted and created again'
  if (workload.object.kind === 'Pod')
    return change?.fields.some(({ path }) => /^spec\.containers\[.*\]\.image$/.test(path))
      ? 'its image changes'
      : undefined
  return rollsOut(workload) ? change && templateReason(change) : undefined
}

export function restartsOf(objects: readonly Planned[], before: State, after: State): readonly Restart[] {
  const changes = new Map(objects.map((one) => [keyOf(one.manifest), one]))
  const running = new Map(
    steadyWorkloadsOf(before).map((workload) => [keyOf(workload.manifest), podCountOf(workload, before)]),
  )
  return steadyWorkloadsOf(after).flatMap((workload) => {
    const key = keyOf(workload.manifest)
    const change = changes.get(key)
    const partition =
      change?.action === 'replace'
        ? 0
        : jsonAtPath(workload.object, 'spec', 'updateStrategy', 'rollingUpdate', 'partition')
    const pods = Math.min(running.get(key) ?? 0, podCountOf(workload, after)) - Number(partition ?? 0)
    const reason = pods > 0 ? reasonFor(workload, change) : undefined
    return reason ? [{ workload: titleOf(workload.manifest), pods, reason }] : []
  })
}
