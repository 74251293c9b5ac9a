/** Continues starting or stopping a container when its lifecycle hook has finished. */
import type { HookName } from '../../fact.ts'
import type { NodeContext } from '../../node-context.ts'
import type { ContainerRecord } from '../../runtime/cri.ts'
import { onPostStartFinished, postStartFailed } from '../kuberuntime/start-containers.ts'
import { onPreStopFinished, recordPreStopFailure } from '../kuberuntime/stop-container.ts'
import type { PodRecord } from '../pod-record.ts'

export function onHookFinished(
  ctx: NodeContext,
  record: PodRecord,
  container: ContainerRecord,
  hook: HookName,
  error: string | undefined,
): PodRecord {
  if (hook === 'preStop') {
    if (error !== undefined) recordPreStopFailure(ctx, record, container)
    return onPreStopFinished(ctx, record, container)
  }
  const { step } = record.worker
  // A kubelet that has restarted no longer waits for this hook.
  if (step?.kind !== 'starting' || step.queue[0] !== container.name) return record
  if (error !== undefined) return postStartFailed(ctx, record, container, error)
  return onPostStartFinished(ctx, record)
}
