/** The ResourceQuota fits the running Pods exactly, so a rolling update cannot create its extra Pod. */
import { RESTARTED_AT_ANNOTATION } from '../../../../engine/api/well-known-names.ts'
import { minutes } from '../../../../engine/std/time.ts'
import type { Component } from '../../application.ts'
import { TIERS, type WebApplication } from '../../applications/web/application.ts'
import type { Cause, Guard } from '../../cause.ts'
import { applyDifference } from '../../cluster-writes.ts'
import { kubectl, patch } from '../../commands.ts'
import { checkHealth, runUntilRolledOut } from '../../health.ts'
import { manifest } from '../../objects.ts'

/** A rollback ends this rollout, but the next one would be stuck again. */
const canRollOut = (app: WebApplication, { name }: Component): Guard => ({
  check: {
    evaluate: (world) => {
      const session = { world, problems: [] }
      const workload = manifest('apps/v1', 'Deployment', app.namespace, name, {})
      const spec = { template: { metadata: { annotations: { [RESTARTED_AT_ANNOTATION]: 'now' } } } }
      applyDifference(session, [workload], [{ ...workload, spec }])
      return checkHealth(runUntilRolledOut(session.world, app, minutes(6)), app)
    },
  },
  message: {
    en: `In a copy of the cluster, a rolling restart of \`${name}\` did not finish. The next rollout must work too.`,
    'zh-cn': `在集群的副本中，\`${name}\` 的滚动重启没有完成。下一次上线也必须能够成功。`,
  },
})

export const quotaBlocksSurge: Cause = {
  id: 'workloads/quota-blocks-surge',
  topic: 'workloads',
  stage: 'pod-creation',
  requires: ['quota'],
  lesson: 'scheduling/quotas',
  source: {
    title: 'kubernetes/kubernetes: Failed to execute rolling update if resource quota is full.',
    url: 'https://github.com/kubernetes/kubernetes/issues/89209',
  },
  incident: (app, choose) => {
    const part = app[choose('tier', ['front', 'api'])]
    const { tier, name, ref } = part
    const { front, api, db, namespace } = app
    const [resource, used, roomy] = choose('resource', [
      ['pods', `${front.replicas + api.replicas + db.replicas}`, '20'],
      ['requests.cpu', `${50 * front.replicas + 100 * api.replicas + 200 * db.replicas}m`, '3'],
    ])
    const restart = kubectl(app, `rollout restart ${ref}`)
    const inPlace = { spec: { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } } }
    return {
      tier,
      touches: ['quota', `${tier}.strategy`, ...TIERS.flatMap((one) => [`${one}.resources`, `${one}.replicas`])],
      symptom: 'stuck-rollout',
      after: ({ quota }) => {
        quota!.spec.hard![resource] = used
      },
      commands: [`sleep 2 && ${restart}`],
      waitSeconds: 10,
      present: {
        all: [
          {
            object: { resource: 'resourcequotas', namespace, name: 'compute' },
            where: { [`spec.hard["${resource}"]`]: used },
          },
          { object: part.workload, where: { 'spec.strategy.rollingUpdate.maxUnavailable': '25%' } },
        ],
      },
      diagnosis: [
        {
          command: kubectl(app, `describe replicasets -l app=${name} --show-events`),
          shows: 'exceeded quota: compute',
        },
        { command: kubectl(app, 'get resourcequota'), shows: `/${used}` },
      ],
      fix: [`${patch(app, 'resourcequota/compute', { spec: { hard: { [resource]: roomy } } })} && ${restart}`],
      alternatives: [`${patch(app, ref, inPlace)} && ${restart}`],
      shortcuts: [kubectl(app, 'delete resourcequota compute'), kubectl(app, `rollout undo ${ref}`)],
      guards: [canRollOut(app, part)],
      text: {
        en: {
          title: 'A quota without room for a rolling update',
          hints: [
            `The new ReplicaSet of \`${name}\` has no Pods. Read its Events.`,
            'Admission rejects the new Pod. Compare what the namespace uses with its ResourceQuota.',
            `Raise \`${resource}\` in the ResourceQuota \`compute\`. The ReplicaSet retries with a growing delay, so restart the rollout.`,
          ],
          explanation: `The quota for \`${resource}\` was lowered to ${used}, exactly what the running Pods use. With so few replicas, the default strategy creates a new Pod before it removes an old one, and the quota rejected that Pod. \`maxSurge: 0\` with \`maxUnavailable: 1\` also works, at the cost of one replica during each rollout.`,
          prevention:
            'Size a quota for the replicas plus `maxSurge`, and alert when its usage comes close to the limit.',
        },
        'zh-cn': {
          title: '配额没有为滚动更新留出余量',
          hints: [
            `\`${name}\` 的新 ReplicaSet 没有任何 Pod。查看它的事件。`,
            '准入控制拒绝了新 Pod。把命名空间的用量与它的资源配额（ResourceQuota）对比一下。',
            `提高 ResourceQuota \`compute\` 中的 \`${resource}\`。ReplicaSet 的重试间隔会越来越长，所以请重新触发上线。`,
          ],
          explanation: `\`${resource}\` 的配额被降到了 ${used}，正好等于现有 Pod 的用量。副本数这么少时，默认策略会先创建新 Pod 再删除旧 Pod，而配额拒绝了这个新 Pod。设置 \`maxSurge: 0\` 和 \`maxUnavailable: 1\` 也可以，代价是每次上线期间少一个副本。`,
          prevention: '按副本数加上 `maxSurge` 来规划配额，并在用量接近上限时告警。',
        },
      },
    }
  },
}
