/**
 * Says what a kubelet did to a Pod, by comparing its own record of the Pod before and after a fact. Events would not do: they arrive
 * late, are rate-limited, and are lost while the node is cut off.
 */
import type { Container } from '../../api/types.generated.ts'
import type { PodRecord } from '../../node/kubelet/pod-record.ts'
import { PROBE_KINDS, type ProbeKind, type ProbeWorker, probeKey, probeOf } from '../../node/kubelet/prober/worker.ts'
import type { ContainerRecord } from '../../node/runtime/cri.ts'
import { getOwn } from '../../std/own.ts'
import type { Millis } from '../../std/time.ts'
import type { NodeAction } from './act.ts'

/** The exit code of a process that got SIGKILL. */
const KILLED = 137

const DEFAULT_FAILURE_THRESHOLD = 3

export const failureThresholdOf = (container: Container, probe: ProbeKind): number =>
  probeOf(container, probe)?.failureThreshold ?? DEFAULT_FAILURE_THRESHOLD

/** How often in a row a probe has failed. A liveness or startup probe resets its count when it reaches the threshold. */
export function failuresOf({ lastSucceeded, onHold, resultRun }: ProbeWorker, threshold: number): number {
  if (lastSucceeded !== false) return 0
  return onHold ? threshold : resultRun
}

/** The engine skips a probe that would pass again, so only the first success in a row is an act. Failures count up to the threshold. */
function probeActions(before: PodRecord, after: PodRecord, container: Container): readonly NodeAction[] {
  return PROBE_KINDS.flatMap((probe): NodeAction | readonly [] => {
    const earlier = before.probes[probeKey(probe, container.name)]
    const later = after.probes[probeKey(probe, container.name)]
    if (!earlier || !later) return []
    if (later.lastSucceeded) return earlier.lastSucceeded ? [] : { type: 'probe-pass', probe }
    const threshold = failureThresholdOf(container, probe)
    const failures = failuresOf(later, threshold)
    const isNewFailure = failures > failuresOf(earlier, threshold) && failures <= threshold
    return isNewFailure ? { type: 'probe-fail', probe, failures, threshold } : []
  })
}

const stateIn = ({ containers }: PodRecord['runtime'], id: string): ContainerRecord['state'] =>
  containers.find((container) => container.id === id)?.state ?? 'created'

function containerActions(
  before: PodRecord,
  after: PodRecord,
  { id, name, state, attempt, exitCode }: ContainerRecord,
  now: Millis,
): readonly NodeAction[] {
  const actions: NodeAction[] = []
  const earlierState = stateIn(before.runtime, id)
  if (earlierState === 'created' && state !== 'created')
    actions.push({ type: attempt > 0 ? 'restart' : 'start', container: name })

  const stopping = before.stopping[id]
  const stage = after.stopping[id]?.stage
  if (stage !== stopping?.stage && stage === 'hook') actions.push({ type: 'pre-stop' })
  if (stage !== stopping?.stage && stage === 'signalled') actions.push({ type: 'sigterm' })

  const wasKilled = earlierState === 'running' && state === 'exited' && exitCode === KILLED
  if (wasKilled && stopping && stopping.deadline <= now) actions.push({ type: 'sigkill' })
  return actions
}

/** The kubelet learns of an exit at its next look at the runtime. It is no news if the kubelet has asked for it. */
function noticedExits(before: PodRecord, after: PodRecord): readonly NodeAction[] {
  if (after.worker.phase !== 'syncing') return []
  const wasStoppedByProbe = (name: string): boolean =>
    PROBE_KINDS.some((probe) => {
      const worker = after.probes[probeKey(probe, name)]
      return worker?.onHold && worker.result === 'failure'
    })
  return after.observed.containers
    .filter(({ id, state }) => state === 'exited' && stateIn(before.observed, id) !== 'exited')
    .filter(({ name }) => !wasStoppedByProbe(name))
    .map(({ reason }) => ({ type: 'notice-exit', reason }))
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
  ...after.pod.spec.containers.flatMap((container) => probeActions(before, after, container)),
  ...after.runtime.containers.flatMap((container) => containerActions(before, after, container, now)),
  ...failedStarts(before, after),
  ...volumeRefreshes(before, after),
]
