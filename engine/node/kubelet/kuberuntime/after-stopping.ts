/** Resumes the pod worker's pending step once all the containers that it is stopping have exited. */

import type { NodeContext } from '../../node-context.ts'
import type { PodRecord } from '../pod-record.ts'
import { stopSandbox } from '../terminate-pod.ts'
import { restartAll } from './restart-all.ts'
import { failCurrentStart, killAndStart } from './start-containers.ts'
import { signalWaiting } from './stop-container.ts'

const isStopping = (record: PodRecord): boolean => {
  for (const _id in record.stopping) return true
  return false
}

export function resumeAfterStopping(ctx: NodeContext, record: PodRecord): PodRecord {
  const signalled = signalWaiting(ctx, record)
  if (isStopping(signalled)) return signalled
  const { step } = signalled.worker
  if (step?.kind === 'starting' && step.failing) return failCurrentStart(ctx, signalled, step.failing)
  if (step?.kind === 'killingContainers') return killAndStart(ctx, signalled, step.kill ?? [], step.start)
  if (step?.kind === 'restartingAll') return restartAll(ctx, signalled) || signalled
  return step?.kind === 'killingPod' ? stopSandbox(ctx, signalled) : signalled
}
