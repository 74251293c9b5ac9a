/** The headless Service is renamed, so the Pods of the StatefulSet lose their DNS names. */
import { POD_NAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import type { DatabaseApplication } from '../../applications/database/application.ts'
import type { DatabaseManifests } from '../../applications/database/manifests.ts'
import { queryPrimaryFromReplica } from '../../applications/database/replication.ts'
import type { Cause } from '../../cause.ts'
import { kubectl, patch } from '../../commands.ts'

export const headlessServiceRenamed: Cause<DatabaseApplication, DatabaseManifests> = {
  id: 'services/headless-service-renamed',
  topic: 'services',
  applications: ['database'],
  stage: 'dns',
  lesson: 'workloads/statefulsets',
  source: {
    title: 'draios/sysdigcloud-kubernetes: Fix statefulset service naming',
    url: 'https://github.com/draios/sysdigcloud-kubernetes/pull/112',
  },
  incident: (app, choose) => {
    const { db, primary, primaryHost } = app
    const renamed = `${db.name}-${choose('suffix', ['headless', 'peers', 'internal'])}`
    return {
      tier: db.tier,
      touches: ['headless.service'],
      symptom: 'stale-data',
      after: ({ headless }) => {
        headless.metadata.name = renamed
      },
      present: { absent: { ...db.service, name: db.name }, where: { 'spec.clusterIP': 'None' } },
      diagnosis: [
        { command: queryPrimaryFromReplica(app), shows: 'Unknown MySQL server host' },
        { command: kubectl(app, `get ${db.ref} -o yaml`), shows: `serviceName: ${db.name}` },
        { command: kubectl(app, 'get services'), shows: renamed },
      ],
      fix: [kubectl(app, `create service clusterip ${db.name} --clusterip=None --tcp=${db.port}`)],
      shortcuts: [patch(app, `service/${app.readService}`, { spec: { selector: { [POD_NAME_LABEL]: primary } } })],
      text: {
        en: {
          title: 'A StatefulSet without its headless Service',
          hints: [
            `From a replica, connect to \`${primaryHost}\` with \`mysql\`.`,
            'The name does not resolve. Compare the `serviceName` of the StatefulSet with the Services that exist.',
            `Create a headless Service named \`${db.name}\` that selects the members. \`serviceName\` cannot be changed.`,
          ],
          explanation: `The headless Service (one with \`clusterIP: None\`) was renamed to \`${renamed}\`. A Pod of a StatefulSet has a DNS name only under the Service that \`serviceName\` names, so the replicas no longer found \`${primaryHost}\`. They stayed ready, and served old data. An ordinary Service of that name also brings the names back here, but Kubernetes promises them only for a headless one.`,
          prevention:
            'Generate `serviceName` and the name of the Service from one value, and monitor replication with a heartbeat.',
        },
        'zh-cn': {
          title: 'StatefulSet 失去了无头 Service',
          hints: [
            `在从库中用 \`mysql\` 连接 \`${primaryHost}\`。`,
            '该名称无法解析。把 StatefulSet 的 `serviceName` 与现有的 Service 对比一下。',
            `创建名为 \`${db.name}\` 的无头（headless）Service，并选中各成员。\`serviceName\` 不可修改。`,
          ],
          explanation: `无头 Service（即设置了 \`clusterIP: None\` 的 Service）被改名为 \`${renamed}\`。StatefulSet 的 Pod 只在 \`serviceName\` 指定的 Service 之下才有 DNS 名称，所以从库再也找不到 \`${primaryHost}\`。它们仍然就绪，返回的却是旧数据。在这里，同名的普通 Service 也能恢复这些名称，但 Kubernetes 只对无头 Service 作此保证。`,
          prevention: '用同一个值生成 `serviceName` 和 Service 的名称，并通过心跳监控复制状态。',
        },
      },
    }
  },
}
