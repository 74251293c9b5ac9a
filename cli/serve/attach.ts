/**
 * The attach stream, for `kubectl attach` and `kubectl run -it`. It relays new output of the container's main process,
 * and forwards stdin if the container has it open.
 *
 * Upstream: pkg/kubelet/server, staging/src/k8s.io/kubelet/pkg/cri/streaming
 */
import { isStatus } from '../../engine/api/status.ts'
import type { Pod } from '../../engine/api/types.generated.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { logText, uidOf } from '../../engine/cluster/kubelet-logs.ts'
import { act } from '../../engine/cluster/run.ts'
import { getObject } from '../../engine/etcd/store.ts'
import { typeIntoContainer } from '../../engine/node/session.ts'
import type { LiveWorld } from '../live-world.ts'
import { CHANNEL, type Channels, endStream, isOn, sendOn, translateNewlines } from './channels.ts'
import { isRunning } from './logs.ts'
import { forwardStdin } from './stdin.ts'

const containerIn = (live: LiveWorld, { namespace, pod, container }: KubeletRequest) =>
  (getObject(live.now().server.store, 'pods', `${namespace}/${pod}`) as Pod | undefined)?.spec?.containers.find(
    ({ name }) => name === container,
  )

function currentLog(live: LiveWorld, request: KubeletRequest): string {
  const text = logText(live.now(), request, {})
  return isStatus(text) ? '' : text
}

export function runAttach(connection: Channels, request: KubeletRequest, live: LiveWorld): void {
  const { node: machine, container: name } = request
  const container = containerIn(live, request)
  const isTerminal = container?.tty === true
  const print = (text: string) => sendOn(connection, CHANNEL.stdout, translateNewlines(text, isTerminal))
  let sentLength = currentLog(live, request).length

  function flush(): void {
    const text = currentLog(live, request)
    print(text.slice(sentLength))
    sentLength = Math.max(sentLength, text.length)
    if (isRunning(live.now(), request)) return
    unsubscribe()
    endStream(connection, 0)
  }
  if (container?.stdin && isOn(request.parameters.stdin))
    forwardStdin(connection, {
      isTerminal,
      endsInput: container.stdinOnce === true,
      type: (text) =>
        live.change((world) => [
          act(world, { ...typeIntoContainer(uidOf(world, request), name, text), machine }),
          undefined,
        ]),
      echo: print,
    })
  const unsubscribe = live.listen(flush)
  connection.onClose(unsubscribe)
  flush()
}
