/** The Service for writes selects the read-only replicas as well as the primary. */
import { POD_INDEX_LABEL, POD_NAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import type { DatabaseApplication } from '../../applications/database/application.ts'
import type { DatabaseManifests } from '../../applications/database/manifests.ts'
import type { Cause } from '../../cause.ts'
import { fromMonitor, kubectl, patch, patchPodSpec } from '../../commands.ts'

/** The symptom needs a ready replica, and another cause may stop the last one. */
const FIRST_REPLICA_NODE = 'node-2'

export const writesReachReplicas: Cause<DatabaseApplication, DatabaseManifests> = {
  id: 'services/writes-reach-replicas',
  topic: 'services',
  applications: ['database'],
  stage: 'to-db',
  lesson: 'workloads/statefulsets',
  source: {
    title: 'OT-CONTAINER-KIT/redis-operator: Request goes to slave instance',
    url: 'https://github.com/OT-CONTAINER-KIT/redis-operator/issues/472',
  },
  incident: (app) => {
    const { db, namespace, primary, writeService } = app
    const select = (selector: object): string => patch(app, `service/${writeService}`, { spec: { selector } })
    const write = `mysql -h ${writeService}.${namespace} ${app.schema} -e "UPDATE heartbeat SET beat=1"`
    const service = { ...db.service, name: writeService }
    return {
      tier: db.tier,
      touches: ['write.service', FIRST_REPLICA_NODE],
      symptom: 'errors',
      after: (manifests) => {
        manifests.write.spec.selector = { app: db.name }
      },
      present: {
        object: service,
        where: { [`spec.selector["${POD_NAME_LABEL}"]`]: 'absent', [`spec.selector["${POD_INDEX_LABEL}"]`]: 'absent' },
      },
      diagnosis: [
        { command: fromMonitor(`sh -c 'for i in $(seq 10); do ${write}; done'`), shows: '--super-read-only' },
        { command: kubectl(app, 'get services -o wide'), shows: `app=${db.name}` },
        { command: kubectl(app, 'get pods --show-labels'), shows: `${POD_NAME_LABEL}=${primary}` },
      ],
      fix: [select({ [POD_NAME_LABEL]: primary })],
      alternatives: [select({ [POD_INDEX_LABEL]: '0' })],
      shortcuts: [
        `${kubectl(app, `label pod ${primary} role=primary`)} && ${select({ role: 'primary' })}`,
        patchPodSpec(app, db, { initContainers: null }),
      ],
      text: {
        en: {
          title: 'Writes that reach read-only replicas',
          hints: [
            'Repeat the write until it fails, and read the error.',
            `Compare the endpoints of \`${writeService}\` with the members that accept writes.`,
            `Add \`${POD_NAME_LABEL}: ${primary}\` to the selector. The StatefulSet controller puts that label on the Pod.`,
          ],
          explanation: `The selector of \`${writeService}\` lost the label that singles out \`${primary}\`. A Service treats its endpoints as equals, so about two of three connections went to a replica, which refused to write.`,
          prevention:
            'Alert when a Service for writes has more than one endpoint. Keep replicas read-only, so that this mistake causes errors instead of diverging data.',
        },
        'zh-cn': {
          title: '写请求到达了只读从库',
          hints: [
            '重复写入直到失败，然后查看错误信息。',
            `把 \`${writeService}\` 的端点与接受写入的成员对比一下。`,
            `在选择算符中加上 \`${POD_NAME_LABEL}: ${primary}\`。StatefulSet 控制器会给 Pod 加上这个标签。`,
          ],
          explanation: `\`${writeService}\` 的选择算符丢掉了用来选出 \`${primary}\` 的标签。Service 同等对待所有端点，所以约三分之二的连接到达了从库，而从库拒绝写入。`,
          prevention:
            '用于写入的 Service 有多个端点时应触发告警。让从库保持只读，这样此类失误只会导致报错，而不会造成数据不一致。',
        },
      },
    }
  },
}
