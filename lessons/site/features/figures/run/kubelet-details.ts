/** What the kubelet is doing to a Pod, which the API does not show. The words are those of Kubernetes in every language. */
import type { Pod } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { uidOnMachine } from '#engine/kinds/core/pod/pod-state.ts'
import { recordIn } from '#engine/node/kubelet/compact-pod.ts'
import type { PodRecord } from '#engine/node/kubelet/pod-record.ts'
import { probeKey, probeOf } from '#engine/node/kubelet/prober/worker.ts'
import { getSorted } from '#engine/std/sorted.ts'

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
  for (const kind of ['startup', 'liveness', 'readiness'] as const) {
    const worker = workers?.[probeKey(kind, container.name)]
    if (!worker || worker.lastSucceeded === null) continue
    const threshold = probeOf(container, kind)?.failureThreshold
    if (worker.lastSucceeded) passing = `${kind} ✓`
    else if (kind === 'readiness') return `${kind} ✗`
    else if (worker.resultRun === 0 && !worker.onHold) return ''
    else return `${kind} ✗ ${worker.onHold ? threshold : worker.resultRun}/${threshold}`
  }
  return passing
}

/** `preStop`, or `SIGTERM · 12 s` with the time until SIGKILL. Empty unless a container is being stopped. */
export function shutdownText(world: World, pod: Pod): string {
  const [stopping] = Object.values(recordOf(world, pod)?.stopping ?? {})
  if (!stopping || stopping.stage === 'waiting') return ''
  if (stopping.stage === 'hook') return 'preStop'
  return `SIGTERM · ${Math.ceil((stopping.deadline - world.now) / 1000)} s`
}
