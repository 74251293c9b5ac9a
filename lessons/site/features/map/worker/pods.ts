/** Adds to the view of a Pod what only the map shows: its symptom, its use of CPU, and whether it serves requests. */
import { milliOf } from '#engine/api/quantity-units.ts'
import type { ContainerStatus, Pod, Probe } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { METRICS_PERIOD, metricsPeriodStart } from '#engine/images/request-period.ts'
import { uidOnMachine } from '#engine/kinds/core/pod/pod-state.ts'
import { recordIn } from '#engine/node/kubelet/compact-pod.ts'
import { cpuUsage } from '#engine/node/runtime/cpu-time.ts'
import { type RunningContainer, runningContainers } from '#engine/node/runtime/usage.ts'
import { sum } from '#engine/std/lists.ts'
import { getSorted } from '#engine/std/sorted.ts'
import { instantOf, type Millis, seconds } from '#engine/std/time.ts'
import { eventsAbout } from '../../../ui/cluster/object-events.ts'
import type { NodeView, PodView } from '../../../ui/cluster/scene.ts'
import type { MapPod, Symptom } from '../model.ts'

/** A healthy Pod also fails a probe or two while it starts. */
const START_TIME = seconds(12)
/** A Pod may wait a moment for its volume before it can be scheduled. */
const SCHEDULING_TIME = seconds(3)

/** Nothing says how long an init container should take, so only a long run is a symptom. */
const INIT_TIME = seconds(60)

/** How long a container has been running, if it has never been restarted. */
function firstRunTime({ now }: World, { state, restartCount }: ContainerStatus): Millis | undefined {
  const startedAt = restartCount === 0 ? instantOf(state?.running?.startedAt ?? '') : undefined
  return startedAt === undefined ? undefined : now - startedAt
}

const timeForAttempts = (probe: Probe | undefined, attempts: number): Millis =>
  probe ? seconds((probe.initialDelaySeconds ?? 0) + attempts * (probe.periodSeconds ?? 10)) : 0

/** A container may be unready after it has completed its work, and for as long as its own probes allow. */
function mayBeUnready(world: World, { spec }: Pod, status: ContainerStatus, failsReadiness: boolean): boolean {
  if (status.state?.terminated?.exitCode === 0) return spec.restartPolicy !== 'Always'
  const containers = [...(spec.initContainers ?? []), ...spec.containers]
  const { startupProbe, readinessProbe } = containers.find(({ name }) => name === status.name) ?? {}
  // The kubelet runs the readiness probe only after the startup probe has passed.
  const startup = failsReadiness ? 0 : timeForAttempts(startupProbe, startupProbe?.failureThreshold ?? 3)
  const allowed = startup + Math.max(START_TIME, timeForAttempts(readinessProbe, 1) + seconds(2))
  return (firstRunTime(world, status) ?? allowed) < allowed
}

function readinessSymptom(world: World, pod: Pod, view: PodView, failsReadiness: boolean): Symptom | undefined {
  const sidecars = (pod.status?.initContainerStatuses ?? []).filter(({ state }) => state?.terminated?.exitCode !== 0)
  const unready = [...sidecars, ...(pod.status?.containerStatuses ?? [])].filter(({ ready }) => !ready)
  if (unready.length > 0 && unready.every((status) => mayBeUnready(world, pod, status, failsReadiness)))
    return undefined
  if (view.status === 'Completed' && pod.spec.restartPolicy === 'Always') return { type: 'keepsExiting' }
  return failsReadiness ? { type: 'readinessFails' } : { type: 'notReady', detail: view.ready }
}

function failureStatus(pod: Pod, { status }: PodView): Symptom {
  const wasKilled = pod.status?.containerStatuses?.some(
    ({ lastState }) => lastState?.terminated?.reason === 'OOMKilled',
  )
  return { type: 'status', detail: wasKilled && status !== 'OOMKilled' ? `${status} (OOMKilled)` : status }
}

function startSymptom(world: World, pod: Pod, view: PodView): Symptom | undefined {
  const age = world.now - view.created
  const warnings = eventsAbout(world.server.store, pod).filter(({ type }) => type === 'Warning')
  const hasWarning = (pattern: RegExp): boolean =>
    warnings.some(({ reason, message }) => pattern.test(`${reason} ${message}`))
  if (view.health === 'waiting') {
    if (hasWarning(/^FailedScheduling/)) return age < SCHEDULING_TIME ? undefined : { type: 'unschedulable' }
    return age < START_TIME ? undefined : { type: 'notScheduled' }
  }
  if (view.restarts > 0 && hasWarning(/^Unhealthy (Liveness|Startup)/)) return { type: 'probeRestarts' }
  if (age < START_TIME) return undefined
  if (view.containers.length === 0) return { type: 'notStarted' }
  if (pod.status?.phase === 'Running') return readinessSymptom(world, pod, view, hasWarning(/^Unhealthy Readiness/))
  if (/^Failed(Mount|AttachVolume)/.test(view.progress)) return { type: 'mountFails' }
  if (/^(FailedCreatePodSandBox|NetworkNotReady)/.test(view.progress)) return { type: 'sandboxFails' }
  const init = pod.status?.initContainerStatuses?.findLast(({ state }) => state?.running)
  if (init)
    return (firstRunTime(world, init) ?? INIT_TIME) < INIT_TIME ? undefined : { type: 'initWaits', detail: view.status }
  return view.isUnhealthy ? { type: 'status', detail: view.progress || view.status } : undefined
}

function symptomOf(world: World, pod: Pod, view: PodView, node: NodeView | undefined): Symptom | undefined {
  if (view.health === 'done') return undefined
  const isLost = node !== undefined && !(node.ready && node.powered)
  if (isLost && pod.status?.phase !== 'Failed') return { type: 'nodeLost', detail: node.name }
  if (view.health === 'ready') return undefined
  if (view.health === 'leaving') return view.isUnhealthy ? { type: 'stuckTerminating' } : undefined
  if (view.health !== 'failing') return startSymptom(world, pod, view)
  const started = view.restarts > 0 ? startSymptom(world, pod, view) : undefined
  return started?.type === 'probeRestarts' ? started : failureStatus(pod, view)
}

/** Probes count as requests too, but come less often. */
const MIN_REQUESTS_PER_PERIOD = 20

const servesManyRequests = ({ processes }: RunningContainer, since: Millis): boolean =>
  processes.some(
    ({ requestCounts: counts }) =>
      counts !== undefined &&
      counts.since >= since &&
      Math.max(counts.current, counts.previous) >= MIN_REQUESTS_PER_PERIOD,
  )

export function mapPodOf(world: World, pod: Pod, view: PodView, node: NodeView | undefined): MapPod {
  const machine = node?.powered ? getSorted(world.machines, node.name) : undefined
  const record = machine && recordIn(machine, uidOnMachine(pod))
  const running = record ? runningContainers(record) : []
  const since = metricsPeriodStart(world.now) - METRICS_PERIOD
  const milliCpu = Math.round(sum(running.map((container) => cpuUsage(machine!, container, since))))
  const total = (field: 'requests' | 'limits'): number =>
    sum(pod.spec.containers.map(({ resources }) => milliOf(resources?.[field]?.cpu)))
  const hasTraffic = ({ container }: RunningContainer): boolean =>
    (machine?.traffic?.[container.id]?.usage.at(-1)?.rate ?? 0) > 0
  return {
    ...view,
    symptom: symptomOf(world, pod, view, node),
    milliCpu,
    cpuShare: milliCpu / (total('limits') || total('requests') || 1000),
    isServing: running.some((container) => hasTraffic(container) || servesManyRequests(container, since)),
  }
}
