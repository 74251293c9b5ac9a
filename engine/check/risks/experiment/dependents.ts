/** Says which workloads are worth an experiment: those that run, and that users depend on. */

import type { Pod } from '../../../api/types.generated.ts'
import { podsByWorkload } from '../../../cluster/pod-workloads.ts'
import { memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { isReadyReplica } from '../../deploy/monitor/workload.ts'
import { hasRollouts } from '../../model/objects/workload.ts'
import type { EntryPoint } from '../../model/risks/application-model.ts'
import type { Subject } from './experiment.ts'
import { type SubjectWorkload, workloadsOf } from './targets.ts'

export type RunningWorkload = SubjectWorkload & {
  /** Its Pods before the experiment. */
  readonly pods: readonly Pod[]
}

/** The Deployments, StatefulSets and DaemonSets all of whose Pods are ready. */
export const runningWorkloadsOf = memoize((subject: Subject): readonly RunningWorkload[] => {
  const podsByTitle = podsByWorkload(subject.world)
  return workloadsOf(subject)
    .filter(hasRollouts)
    .map((workload) => ({ ...workload, pods: podsByTitle.get(workload.model.workload) ?? [] }))
    .filter(({ pods }) => pods.length > 0 && pods.every(isReadyReplica))
})

/** Beside an Ingress or a load balancer, a single replica that nothing calls or exposes is taken to be a tool, such as a dashboard. */
function mainEntryPointsOf({ model: { entryPoints, workloads } }: Pick<Subject, 'model'>): readonly EntryPoint[] {
  const isExposed = entryPoints.some(({ type }) => type !== 'service' && type !== 'webhook')
  const replicated = new Set(workloads.filter(({ replicas }) => replicas > 1).map(({ workload }) => workload))
  return entryPoints.filter(({ type, workload }) => type !== 'service' || !isExposed || replicated.has(workload))
}

/** By the title of a workload, the nearest entry point whose requests reach it. A workload that no user depends on has none. */
export const entryPointsByWorkload = memoize((subject: Pick<Subject, 'model'>): ReadonlyMap<string, EntryPoint> => {
  const callsByCaller = groupBy(subject.model.calls, ({ from }) => from)
  const reached = new Map<string, EntryPoint>()
  for (const entry of mainEntryPointsOf(subject)) if (!reached.has(entry.workload)) reached.set(entry.workload, entry)
  // The loop also visits the entries that it adds.
  for (const [workload, entry] of reached)
    for (const { to } of callsByCaller.get(workload) ?? []) if (to && !reached.has(to)) reached.set(to, entry)
  return reached
})

export const isNeeded = (subject: Subject, { model }: SubjectWorkload): boolean =>
  entryPointsByWorkload(subject).has(model.workload)
