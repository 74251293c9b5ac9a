/** Finds requests that go to a port on which the Pods do not listen, or not yet. */
import { controllerOf, keyOf } from '../../../../api/object.ts'
import type { Service } from '../../../../api/types.generated.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { listeningPorts } from '../../../../diagnosis/requests/pods.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { getObject } from '../../../../etcd/store.ts'
import type { RunCause } from '../../../model/run-cause.ts'
import { causeFrom, fieldOf, podField } from '../words/causes.ts'
import type { Breach, Past } from '../words/model.ts'
import { podsOfWorkloads, servingPods } from '../words/pods.ts'
import { kindAndName } from '../words/sentences.ts'

export function changedPortCause({ start }: Past, { objects }: Breach): RunCause | undefined {
  const service = objects.find(({ kind }) => kind === 'Service') as Service | undefined
  if (!service) return undefined
  const before = getObject(storeOf(start), 'services', keyOf(service)) as Service | undefined
  const title = kindAndName(service)
  for (const [index, { port, targetPort }] of (service.spec.ports ?? []).entries()) {
    const old = before?.spec.ports?.find((one) => one.port === port)?.targetPort
    if (old === undefined || old === targetPort) continue
    return causeFrom(
      'target-port-changed',
      fieldOf(service, 'spec', 'ports', index, 'targetPort'),
      [
        `The \`targetPort\` of ${title} changes from ${old} to ${targetPort}, where its running Pods do not listen.`,
        'Keep the port. To move it, first give it a name in the Pods, and use that name as the `targetPort`.',
        `${title}的\`targetPort\`从${old}改成了${targetPort}，而正在运行的Pod没有监听该端口。`,
        '保持端口不变。如需更换，请先在Pod中为端口命名，再用该名称作为`targetPort`。',
      ],
      old,
    )
  }
  return undefined
}

/** A ready Pod has no open port. It is only starting if it, or another Pod of the same template, listens later in the run. */
export function latePortCause({ world, end, workloads }: Past): RunCause | undefined {
  const pod = servingPods(world, workloads).find((one) => listeningPorts(world, one).length === 0)
  if (!pod) return undefined
  const [port] = podsOfWorkloads(end, workloads)
    .filter((one) => (controllerOf(one) ?? one.metadata).uid === (controllerOf(pod) ?? pod.metadata).uid)
    .flatMap((one) => listeningPorts(end, one))
  if (port === undefined) return undefined
  const name = code(pod.metadata.name)
  const hasProbe = pod.spec.containers.some(({ readinessProbe }) => readinessProbe)
  return causeFrom(
    'ready-without-serving',
    podField(world, pod, 'containers', 0, 'readinessProbe'),
    [
      `${name} counts as ready while its server is still starting, because ${hasProbe ? `its \`readinessProbe\` does not test port ${port}` : 'it has no `readinessProbe`'}.`,
      `Use a \`readinessProbe\` on port ${port}, so that the Pod gets requests only once it listens.`,
      `${name}的服务器还在启动，却已被视为就绪，因为${hasProbe ? `它的\`readinessProbe\`没有检测端口${port}` : '它没有`readinessProbe`'}。`,
      `用\`readinessProbe\`检测端口${port}，让Pod在开始监听之后才接收请求。`,
    ],
    { tcpSocket: { port } },
  )
}
