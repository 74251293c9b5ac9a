/** What the kubelet is doing to a Pod, which the API does not show. The words are those of Kubernetes in every language. */
import type { Pod } from '#engine/api/types.generated.ts'
import { failuresOf, failureThresholdOf } from '#engine/cluster/acts/kubelet-actions.ts'
import { stoppingWaits } from '#engine/cluster/acts/kubelet-waits.ts'
import { programsPart } from '#engine/cluster/traffic/graph/listeners.ts'
import type { World } from '#engine/cluster/world.ts'
import { uidOnMachine } from '#engine/kinds/core/pod/pod-state.ts'
import { recordIn } from '#engine/node/kubelet/compact-pod.ts'
import type { PodRecord } from '#engine/node/kubelet/pod-record.ts'
import { PROBE_KINDS, probeKey } from '#engine/node/kubelet/prober/worker.ts'
import { unique } from '#engine/std/lists.ts'
import { getSorted } from '#engine/std/sorted.ts'
import type { Loading } from '../protocol.ts'

export function recordOf(world: World, pod: Pod): PodRecord | undefined {
  const machine = getSorted(world.machines, pod.spec.nodeName ?? '')
  return machine && recordIn(machine, uidOnMachine(pod))
}

/** The reason for which a container has just failed, such as `Error`, if none of that name runs again. */
export function unreportedCrashOf(world: World, pod: Pod): string | undefined {
  const containers = recordOf(world, pod)?.runtime.containers ?? []
  const latest = pod.spec.containers.map(({ name }) => containers.find((container) => container.name === name))
  return latest.find((container) => container?.state === 'exited' && container.exitCode !== 0)?.reason
}

/** The first container's probe that fails, as `liveness ✗ 2/3`, or else one that passes, as `readiness ✓`. */
export function probeText(world: World, pod: Pod): string {
  const container = pod.spec.containers[0]!
  const workers = recordOf(world, pod)?.probes
  let passing = ''
  for (const kind of PROBE_KINDS) {
    const worker = workers?.[probeKey(kind, container.name)]
    if (!worker || worker.lastSucceeded === null) continue
    const threshold = failureThresholdOf(container, kind)
    const failures = failuresOf(worker, threshold)
    if (worker.lastSucceeded) passing = `${kind} ✓`
    else if (kind === 'readiness') return `${kind} ✗`
    else return failures === 0 ? '' : `${kind} ✗ ${failures}/${threshold}`
  }
  return passing
}

/** `preStop`, or `SIGTERM · 12 s` with the time until SIGKILL. Empty unless a container is being stopped. */
export function shutdownText(world: World, pod: Pod): string {
  const record = recordOf(world, pod)
  const wait = record && stoppingWaits(record)[0]
  if (!wait) return ''
  return wait.reason.type === 'pre-stop' ? 'preStop' : `SIGTERM · ${Math.ceil((wait.until - world.now) / 1000)} s`
}

/** The ports on which the processes of a Pod listen. */
const listeningPortsOf = (world: World, pod: Pod): readonly number[] =>
  unique(
    (recordOf(world, pod)?.processes ?? []).flatMap(({ ports, exitCode }) => (exitCode === undefined ? ports : [])),
  )

/** The ports on which a Pod listens, or else how far its first container has come with its start-up. */
export function portsDetail(world: World, pod: Pod): string | Loading {
  const ports = listeningPortsOf(world, pod).join(', ')
  const spec = pod.spec.containers[0]!
  const container = recordOf(world, pod)?.runtime.containers.find(({ name }) => name === spec.name)
  if (ports !== '' || container?.state !== 'running') return ports
  const rule = container.standIn?.rule
  const startup = rule ? programsPart().startupTime(rule, spec) : 0
  const elapsed = world.now - container.startedAt
  return elapsed < startup ? { elapsed, startup } : ports
}
