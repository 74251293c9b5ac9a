/** Says what a kubelet did to a Pod, and why. */
import { isDeleting } from '../../api/object.ts'
import type { Container } from '../../api/types.generated.ts'
import type { PodRecord } from '../../node/kubelet/pod-record.ts'
import { type ProbeKind, type ProbeWorker, probeKey, probeOf } from '../../node/kubelet/prober/worker.ts'
import type { ContainerRecord } from '../../node/runtime/cri.ts'
import { getOwn } from '../../std/own.ts'
import type { Millis } from '../../std/time.ts'
import type { FatalProbe, NodeAction } from './act.ts'
import { type ContainerChange, containerChanges, type ProbeChange, probeChanges, stateIn } from './container-changes.ts'

const DEFAULT_FAILURE_THRESHOLD = 3

export const failureThresholdOf = (container: Container, probe: ProbeKind): number =>
  probeOf(container, probe)?.failureThreshold ?? DEFAULT_FAILURE_THRESHOLD

/** How often in a row a probe has failed. A liveness or startup probe resets its count when it reaches the threshold. */
export function failuresOf({ lastSucceeded, onHold, resultRun }: ProbeWorker, threshold: number): number {
  if (lastSucceeded !== false) return 0
  return onHold ? threshold : resultRun
}

/** Failures are acts only for as long as they count towards the threshold. */
function probeActions(before: PodRecord, after: PodRecord, change: ProbeChange): readonly NodeAction[] {
  const { container, probe, hasPassed } = change
  if (hasPassed) return [{ type: 'probe-pass', probe }]
  const key = probeKey(probe, container)
  const threshold = failureThresholdOf(after.pod.spec.containers.find(({ name }) => name === container)!, probe)
  const failures = failuresOf(after.probes[key]!, threshold)
  if (probe === 'readiness' && before.probes[key]!.result !== 'success')
    return failures === 1 ? [{ type: 'find-unready' }] : []
  return [{ type: 'probe-fail', probe, failures, threshold }]
}

/** The probe's worker keeps its result until it sees the next container. */
const fatalProbeOf = ({ probes }: PodRecord, container: string): FatalProbe | undefined =>
  (['liveness', 'startup'] as const).find((probe) => {
    const worker = probes[probeKey(probe, container)]
    return worker?.onHold && worker.result === 'failure'
  })

const initMarkOf = ({ kind }: ContainerRecord): { readonly isInit?: true } => (kind === 'init' ? { isInit: true } : {})

const isOneOfSeveral = ({ pod }: PodRecord, { kind }: ContainerRecord): boolean =>
  kind === 'regular' && pod.spec.containers.length > 1

/** The kubelet stops a container whose image has changed in the spec. */
const hasOldImage = ({ pod: { spec } }: PodRecord, { name, image }: ContainerRecord): boolean =>
  [...(spec.initContainers ?? []), ...spec.containers].some((one) => one.name === name && one.image !== image)

function containerActions(record: PodRecord, { type, container }: ContainerChange): readonly NodeAction[] {
  const { name, attempt } = container
  const probe = fatalProbeOf(record, name)
  if (type === 'exit') return []
  if (type === 'sigterm') return [{ type, cause: isDeleting(record.pod) ? 'deletion' : probe }]
  if (type !== 'start') return [{ type }]
  if (attempt === 0) return [{ type, container: name, ...initMarkOf(container) }]
  const previous = record.runtime.containers.find((one) => one.name === name && one.attempt === attempt - 1)
  const cause = previous && hasOldImage(record, previous) ? 'image' : (probe ?? previous?.reason)
  return [{ type: 'restart', container: name, cause }]
}

/** The kubelet learns of an exit at its next look at the runtime. It is no news if the kubelet has asked for it. */
function noticedExits(before: PodRecord, after: PodRecord): readonly NodeAction[] {
  if (after.worker.phase !== 'syncing') return []
  return after.observed.containers
    .filter(({ id, state }) => state === 'exited' && stateIn(before.observed, id) !== 'exited')
    .filter((container) => !fatalProbeOf(after, container.name) && !hasOldImage(after, container))
    .map((container) => ({
      type: 'notice-exit',
      reason: container.reason,
      ...(isOneOfSeveral(after, container) ? { container: container.name } : initMarkOf(container)),
    }))
}

/** A back-off is a wait, and not another failure. */
const failedStarts = (before: PodRecord, after: PodRecord): readonly NodeAction[] =>
  Object.entries(after.failures)
    .filter(([name, { reason }]) => !reason.endsWith('BackOff') && getOwn(before.failures, name)?.reason !== reason)
    .map(([, { reason }]) => ({ type: 'fail-to-start', reason }))

const volumeRefreshes = (before: PodRecord, after: PodRecord): readonly NodeAction[] =>
  before.hasStaleVolumes && !after.hasStaleVolumes ? [{ type: 'refresh-volume' }] : []

export const kubeletActions = (before: PodRecord, after: PodRecord, now: Millis): readonly NodeAction[] => [
  ...noticedExits(before, after),
  ...probeChanges(before, after).flatMap((change) => probeActions(before, after, change)),
  ...containerChanges(before, after, now).flatMap((change) => containerActions(after, change)),
  ...failedStarts(before, after),
  ...volumeRefreshes(before, after),
]
