/**
 * Creates the context in which a machine handles one simulation event, and supplies the kubelet's dependencies: the pod worker, the
 * simulated programs, the host's operating system and the eviction manager.
 */

import { lazyPart } from '../std/part.ts'
import { host } from './host-part.ts'
import type { KubeletDependencies } from './kubelet/dependencies.ts'
import { resumeAfterStopping } from './kubelet/kuberuntime/after-stopping.ts'
import { type PodRecord, withoutSyncInput, withWorker } from './kubelet/pod-record.ts'
import { syncPod } from './kubelet/sync-pod.ts'
import { syncTerminatedPod, syncTerminatingPod } from './kubelet/terminate-pod.ts'
import type { Machine } from './machine-state.ts'
import type { MachineEnvironment, NodeContext } from './node-context.ts'
import { PROGRAM_REGISTRY } from './programs/program-registry.ts'

function runWorker(ctx: NodeContext, record: PodRecord): PodRecord {
  const started = withWorker(withoutSyncInput(record), { dueAt: null, hasPendingUpdate: false })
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

const DEPENDENCIES: KubeletDependencies<NodeContext> = {
  podWorker: { run: runWorker, continueAfterStop: resumeAfterStopping },
  programs: PROGRAM_REGISTRY,
  host,
  evictionManager: lazyPart<typeof import('./kubelet/eviction/manager.ts')>('programs'),
}

export const newNodeContext = (machine: Machine, env: MachineEnvironment): NodeContext => ({
  machine,
  env,
  effects: [],
  deps: DEPENDENCIES,
})
