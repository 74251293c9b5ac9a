/** Finds a Service that has been moved to another port than the one on which its Pods have served. */
import { keyOf } from '../../../../api/object.ts'
import type { Service } from '../../../../api/types.generated.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { getObject } from '../../../../etcd/store.ts'
import type { RunCause } from '../../../model/run-cause.ts'
import { causeFrom, fieldOf } from '../words/causes.ts'
import type { Breach, Past } from '../words/model.ts'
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
