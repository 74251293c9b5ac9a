/**
 * The attach stream, for `kubectl attach`, `kubectl run -it` and `kubectl debug -it`. It relays new output of the container's main process,
 * and forwards stdin if the container has it open.
 *
 * Upstream: pkg/kubelet/server, staging/src/k8s.io/kubelet/pkg/cri/streaming
 */

import type { Pod } from '../../engine/api/types.generated.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { isOn, uidOf } from '../../engine/cluster/kubelet-logs.ts'
import { act } from '../../engine/cluster/run.ts'
import { machineOf } from '../../engine/cluster/world.ts'
import { getObject } from '../../engine/etcd/store.ts'
import { containerNamed } from '../../engine/node/kubelet/kuberuntime/container-kind.ts'
import { PROGRAM_REGISTRY } from '../../engine/node/programs/program-registry.ts'
import { containerState, runningContainer, writeToContainer } from '../../engine/node/session.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { type Channels, endStream } from './channels.ts'
import { relayOutput } from './relay-output.ts'
import { forwardStdin } from './stdin.ts'

export function runAttach(connection: Channels, request: KubeletRequest, live: LiveWorld): void {
  const { node: machine, container: name } = request
  const start = live.now()
  const pod = getObject(start.server.store, 'pods', `${request.namespace}/${request.pod}`) as Pod | undefined
  const uid = uidOf(start, request)
  const id = runningContainer(machineOf(start, machine), uid, name)
  const container = pod && containerNamed(pod, name)
  if (!container || id === undefined) return endStream(connection, 0)
  const isTerminal = container.tty === true
  const relay = relayOutput(connection, live, {
    request,
    isTerminal,
    read: (found) => containerState(PROGRAM_REGISTRY, found, uid, id),
    skipped: containerState(PROGRAM_REGISTRY, machineOf(start, machine), uid, id),
    onExit: () => endStream(connection, 0),
  })
  if (container.stdin && isOn(request.parameters.stdin))
    forwardStdin(connection, {
      isTerminal,
      endsInput: container.stdinOnce === true,
      type: (text) =>
        live.change((world) => [act(world, { ...writeToContainer(uid, name, text), machine }), undefined]),
      echo: relay.echo,
    })
  relay.flush()
}
