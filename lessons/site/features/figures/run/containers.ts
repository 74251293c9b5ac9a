/** The containers that a figure draws inside a Pod, each with its state and the last line of its log. */
import type { Container, Pod } from '#engine/api/types.generated.ts'
import type { World } from '#engine/cluster/world.ts'
import { readLog } from '#engine/node/log.ts'
import { podView } from '../../../ui/cluster/scene.ts'
import type { FrameContainer, PodState } from '../protocol.ts'
import { recordOf } from './kubelet-details.ts'

/** A container that runs is drawn the same whether or not it is ready, because an init container never is. */
function stateOf(pod: Pod, name: string): Pick<FrameContainer, 'state' | 'status' | 'restarts'> {
  const {
    health = 'waiting',
    status = '',
    restarts = 0,
  } = podView(pod).containers.find((one) => one.name === name) ?? {}
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])]
  if (statuses.some((one) => one.name === name && one.state?.running)) return { state: 'ready', status, restarts }
  const state: PodState = health === 'done' || health === 'failing' ? health : 'waiting'
  return { state, status, restarts }
}

function lastLogLine(world: World, pod: Pod, container: string): string {
  const record = recordOf(world, pod)
  const log = record && readLog(record, container, { tailLines: 1 })
  return log && 'text' in log ? log.text.trim() : ''
}

/** In the order in which the kubelet starts them. */
export function frameContainers(world: World, pod: Pod): readonly FrameContainer[] {
  const describe = ({ name }: Container, kind: FrameContainer['kind']): FrameContainer => ({
    name,
    kind,
    ...stateOf(pod, name),
    log: lastLogLine(world, pod, name),
  })
  return [
    ...(pod.spec.initContainers ?? []).map((one) => describe(one, one.restartPolicy === 'Always' ? 'sidecar' : 'init')),
    ...pod.spec.containers.map((one) => describe(one, 'app')),
  ]
}
