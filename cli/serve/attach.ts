/**
 * The attach stream, for `kubectl attach` and `kubectl run -it`. It relays new output of the container's main process,
 * and forwards stdin if the container has it open.
 *
 * Upstream: pkg/kubelet/server, staging/src/k8s.io/kubelet/pkg/cri/streaming
 */
import type { WebSocket } from 'ws'
import { isStatus } from '../../engine/api/status.ts'
import type { Pod } from '../../engine/api/types.generated.ts'
import type { KubeletQuestion } from '../../engine/apiserver/subresources/kubelet.ts'
import { logText, uidOf } from '../../engine/cluster/kubelet-answers.ts'
import { act } from '../../engine/cluster/run.ts'
import { getObject } from '../../engine/etcd/store.ts'
import { typeIntoContainer } from '../../engine/node/session.ts'
import type { LiveWorld } from '../live-world.ts'
import { CHANNEL, endStream, sendOn, shown } from './channels.ts'
import { isRunning } from './logs.ts'
import { listenToClient } from './typing.ts'

const containerIn = (live: LiveWorld, { namespace, pod, container }: KubeletQuestion) =>
  (getObject(live.now().server.store, 'pods', `${namespace}/${pod}`) as Pod | undefined)?.spec?.containers.find(
    ({ name }) => name === container,
  )

function printedOf(live: LiveWorld, question: KubeletQuestion): string {
  const text = logText(live.now(), question, {})
  return isStatus(text) ? '' : text
}

export function runAttach(connection: WebSocket, question: KubeletQuestion, live: LiveWorld): void {
  const { node: machine, container: name } = question
  const container = containerIn(live, question)
  const isTerminal = container?.tty === true
  const print = (text: string) => sendOn(connection, CHANNEL.stdout, shown(text, isTerminal))
  let told = printedOf(live, question).length

  function tell(): void {
    const text = printedOf(live, question)
    print(text.slice(told))
    told = Math.max(told, text.length)
    if (isRunning(live.now(), question)) return
    leave()
    endStream(connection, 0)
  }
  if (container?.stdin && question.parameters.stdin === 'true')
    listenToClient(connection, {
      isTerminal,
      endsInput: container.stdinOnce === true,
      type: (text) =>
        live.change((world) => [
          act(world, { ...typeIntoContainer(uidOf(world, question), name, text), machine }),
          undefined,
        ]),
      echo: print,
    })
  const leave = live.listen(tell)
  connection.on('error', () => {})
  connection.on('close', leave)
  tell()
}
