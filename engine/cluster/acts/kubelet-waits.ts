/** Lists what the kubelets are waiting for: the next probe or sync, the end of a back-off, or the end of a grace period. */
import type { Container } from '../../api/types.generated.ts'
import { preStopDoesWork, preStopSleepSeconds } from '../../kinds/core/pod/lifecycle.ts'
import { recordsIn } from '../../node/kubelet/compact-pod.ts'
import { containerNamed } from '../../node/kubelet/kuberuntime/container-kind.ts'
import type { PodRecord } from '../../node/kubelet/pod-record.ts'
import { PROBE_KINDS, periodOf, probeKey, probeOf } from '../../node/kubelet/prober/worker.ts'
import { MAX_REFRESH_DELAY } from '../../node/kubelet/volumes/refresh-volumes.ts'
import { mountBackOff } from '../../node/kubelet/volumes/volume-manager.ts'
import { upcoming } from '../../std/agenda.ts'
import { getOwn } from '../../std/own.ts'
import { sortedEntries } from '../../std/sorted.ts'
import { type Millis, seconds } from '../../std/time.ts'
import type { World } from '../world.ts'
import { kubeletOn, subjectOf, type Wait } from './act.ts'
import { failuresOf, failureThresholdOf } from './kubelet-actions.ts'

type PodWait = Pick<Wait, 'reason' | 'since' | 'until'>

/** How long the preStop hook of a container sleeps. Undefined for a hook that does other work, whose end cannot be known. */
function preStopSleepOf({ pod, runtime }: PodRecord, id: string): Millis | undefined {
  const container = containerNamed(pod, runtime.containers.find((one) => one.id === id)?.name ?? '')
  return container && !preStopDoesWork(container) ? seconds(preStopSleepSeconds(container)) : undefined
}

export const stoppingWaits = (record: PodRecord): readonly PodWait[] =>
  Object.entries(record.stopping)
    .filter(([, { stage }]) => stage !== 'waiting')
    .map(([id, { stage, since, deadline }]) => {
      if (stage !== 'hook') return { reason: { type: 'grace-period' }, since, until: deadline }
      const sleep = preStopSleepOf(record, id)
      return sleep && since + sleep < deadline
        ? { reason: { type: 'pre-stop', isSleep: true }, since, until: since + sleep }
        : { reason: { type: 'pre-stop' }, since, until: deadline }
    })

/** A probe matters while it fails, or while the container has yet to pass it. A liveness probe counts as passed at first. */
function probeWaits({ probes, runtime }: PodRecord, container: Container): readonly PodWait[] {
  if (!runtime.containers.some(({ name, state }) => name === container.name && state === 'running')) return []
  return PROBE_KINDS.flatMap((probe) => {
    const worker = probes[probeKey(probe, container.name)]
    if (!worker || worker.dueAt === null || worker.onHold) return []
    const threshold = failureThresholdOf(container, probe)
    // Once a container is not ready, further failures change nothing.
    const failures = probe === 'readiness' && worker.result === 'failure' ? 0 : failuresOf(worker, threshold)
    if (failures === 0 && worker.result === 'success') return []
    const since = worker.dueAt - periodOf(probeOf(container, probe)!)
    return { reason: { type: 'probe', probe, failures, threshold }, since, until: worker.dueAt }
  })
}

function backOffWaits(record: PodRecord, { name, image = '' }: Container): readonly PodWait[] {
  const reason = getOwn(record.failures, name)?.reason
  const pull = getOwn(record.pullBackOff, image)
  if (pull && (reason === 'ErrImagePull' || reason === 'ImagePullBackOff'))
    return [{ reason: { type: 'pull-back-off' }, since: pull.updatedAt, until: pull.updatedAt + pull.delay }]
  const restart = getOwn(record.backOff, name)
  const latest = record.runtime.containers.find((container) => container.name === name)
  if (reason !== 'CrashLoopBackOff' || !restart || latest?.state !== 'exited') return []
  return [{ reason: { type: 'restart-back-off' }, since: latest.finishedAt, until: latest.finishedAt + restart.delay }]
}

/** The first wait for a volume is no retry: it may only be for the volume to be attached. */
function retryWaits({ worker: { step, syncedAt, dueAt }, failures }: PodRecord): readonly PodWait[] {
  if (step?.kind === 'mounting' && step.retries > 0)
    return [{ reason: { type: 'mount-retry' }, since: step.retryAt - mountBackOff(step.retries), until: step.retryAt }]
  const lacksConfig = Object.values(failures).some(({ reason }) => reason === 'CreateContainerConfigError')
  if (!lacksConfig || syncedAt === null || dueAt === null) return []
  return [{ reason: { type: 'config-retry' }, since: syncedAt, until: dueAt }]
}

/** Only the agenda knows when this sync is due. */
function volumeSyncWaits({ agenda }: World, { pod, hasStaleVolumes }: PodRecord): readonly PodWait[] {
  if (!hasStaleVolumes) return []
  const due = upcoming(agenda).find(([, fact]) => fact.type === 'volumes/refreshed' && fact.pod === pod.metadata.uid)
  return due ? [{ reason: { type: 'volume-sync' }, since: due[0] - MAX_REFRESH_DELAY, until: due[0] }] : []
}

function podWaits(world: World, record: PodRecord): readonly PodWait[] {
  const stopping = stoppingWaits(record)
  if (stopping.length > 0 || record.worker.phase !== 'syncing') return stopping
  const { initContainers = [], containers } = record.pod.spec
  const containerWaits = [...initContainers, ...containers].flatMap((container) => [
    ...probeWaits(record, container),
    ...backOffWaits(record, container),
  ])
  return [...containerWaits, ...retryWaits(record), ...volumeSyncWaits(world, record)]
}

export const kubeletWaits = (world: World): readonly Wait[] =>
  sortedEntries(world.machines)
    .filter(([, machine]) => machine.kubelet.running)
    .flatMap(([node, machine]) =>
      recordsIn(machine).flatMap((record) =>
        podWaits(world, record).map((wait) => ({ actor: kubeletOn(node), subject: subjectOf(record.pod), ...wait })),
      ),
    )
