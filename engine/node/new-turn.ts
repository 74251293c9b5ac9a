/** Creates a turn, and connects it to the Pod worker's steps. */

import { goOnAfterStopping } from './kubelet/after-stopping.ts'
import { endPod, podHasEnded } from './kubelet/end-pod.ts'
import { type PodRecord, withWorker } from './kubelet/pod-record.ts'
import { syncPod } from './kubelet/sync-pod.ts'
import type { Machine } from './slice.ts'
import type { AtMachine, PodWorker, Turn } from './turn.ts'

function run(turn: Turn, record: PodRecord): PodRecord {
  const started = withWorker(record, { dueAt: null, again: false })
  switch (record.worker.phase) {
    case 'syncing':
      return syncPod(turn, started)
    case 'terminating':
      return endPod(turn, started)
    case 'terminated':
      return podHasEnded(turn, started)
    case 'ended':
    case 'rejected':
      return record
  }
}

const podWorker: PodWorker = { run, goOnAfterStopping }

export const newTurn = (machine: Machine, at: AtMachine): Turn => ({ machine, at, orders: [], podWorker })
