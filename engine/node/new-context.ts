/** Creates a turn, and connects it to the Pod worker's steps. */

import { resumeAfterStopping } from './kubelet/kuberuntime/after-stopping.ts'
import { type PodRecord, withWorker } from './kubelet/pod-record.ts'
import { syncPod } from './kubelet/sync-pod.ts'
import { syncTerminatedPod, syncTerminatingPod } from './kubelet/terminate-pod.ts'
import type { Machine } from './machine-state.ts'
import type { MachineEnvironment, NodeContext, PodWorker } from './node-context.ts'

function runWorker(ctx: NodeContext, record: PodRecord): PodRecord {
  const started = withWorker(record, { dueAt: null, hasPendingUpdate: false })
  switch (record.worker.phase) {
    case 'syncing':
      return syncPod(ctx, started)
    case 'terminating':
      return syncTerminatingPod(ctx, started)
    case 'terminated':
      return syncTerminatedPod(ctx, started)
    case 'finished':
    case 'rejected':
      return record
  }
}

const podWorker: PodWorker = { run: runWorker, continueAfterStop: resumeAfterStopping }

export const newNodeContext = (machine: Machine, at: MachineEnvironment): NodeContext => ({
  machine,
  at,
  effects: [],
  podWorker,
})
