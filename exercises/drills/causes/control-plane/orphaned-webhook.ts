/** An uninstalled injector left its admission webhook behind, so the API server rejects new Pods. */

import { NAMESPACE_NAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import { TIERS } from '../../applications/web/application.ts'
import type { Cause } from '../../cause.ts'
import { kubectl } from '../../commands.ts'
import { manifest } from '../../objects.ts'

const GROUP = 'admissionregistration.k8s.io'

export const orphanedWebhook: Cause = {
  id: 'control-plane/orphaned-webhook',
  topic: 'control-plane',
  stage: 'pod-creation',
  lesson: 'security/admission',
  source: {
    title: 'volcano-sh/volcano: k8s cluster totally not work after helm uninstall volcano',
    url: 'https://github.com/volcano-sh/volcano/issues/2191',
  },
  incident: (app, choose) => {
    const { tier, name } = app[choose('tier', TIERS)]
    const product = choose('product', ['tracing', 'profiler', 'log-agent'])
    const injector = `${product}-injector`
    const ref = `mutatingwebhookconfiguration/${injector}`
    const webhook = {
      name: `inject.${product}.example.com`,
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      failurePolicy: 'Fail',
      clientConfig: { service: { namespace: `${product}-trial`, name: injector, path: '/mutate' } },
      namespaceSelector: {
        matchExpressions: [{ key: NAMESPACE_NAME_LABEL, operator: 'NotIn', values: ['kube-system'] }],
      },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
    }
    return {
      tier,
      touches: ['admission'],
      symptom: 'outage',
      after: ({ others }) => {
        others.push(
          manifest(`${GROUP}/v1`, 'MutatingWebhookConfiguration', undefined, injector, { webhooks: [webhook] }),
        )
      },
      restart: [tier],
      present: {
        object: { resource: `mutatingwebhookconfigurations.${GROUP}`, name: injector },
        where: { 'webhooks[0].failurePolicy': 'Fail' },
      },
      diagnosis: [
        {
          command: kubectl(app, 'get events --field-selector reason=FailedCreate'),
          shows: `failed calling webhook "${webhook.name}"`,
        },
        { command: 'kubectl get mutatingwebhookconfigurations', shows: injector },
        { command: `kubectl get namespace ${product}-trial`, shows: 'not found' },
      ],
      fix: [`kubectl delete ${ref}`],
      alternatives: [
        `kubectl patch ${ref} --type=json -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'`,
      ],
      text: {
        en: {
          title: 'An admission webhook without a backend',
          hints: [
            `\`${name}\` has no Pods, not even Pending ones. Read the Events in \`${app.namespace}\`.`,
            `The API server calls the webhook \`${webhook.name}\` for each new Pod. Find its configuration, and check whether its Service still exists.`,
            `The injector was uninstalled, so delete \`${ref}\`. The controller retries with a back-off, and \`kubectl rollout restart\` makes it try at once.`,
          ],
          explanation: `The namespace \`${product}-trial\` was deleted, but the MutatingWebhookConfiguration \`${injector}\` is cluster-scoped and remained. With \`failurePolicy: Fail\`, the API server rejects a request if it cannot call the webhook, so the Pods of \`${name}\` could not be replaced.`,
          prevention:
            'Delete a webhook configuration before its backend. Limit it to the namespaces that need it, and use `failurePolicy: Ignore` for optional features.',
        },
        'zh-cn': {
          title: '准入 Webhook 没有后端',
          hints: [
            `\`${name}\` 没有任何 Pod，连 Pending 的也没有。查看 \`${app.namespace}\` 中的事件。`,
            `每创建一个 Pod，API 服务器都会调用 Webhook \`${webhook.name}\`。找到它的配置，检查它的 Service 是否还存在。`,
            `注入器已被卸载，所以请删除 \`${ref}\`。控制器会按退避（back-off）间隔重试，\`kubectl rollout restart\` 可以让它立即重试。`,
          ],
          explanation: `命名空间 \`${product}-trial\` 已被删除，但 MutatingWebhookConfiguration \`${injector}\` 是集群作用域的对象，因此保留了下来。在 \`failurePolicy: Fail\` 下，API 服务器调用不了 Webhook 就会拒绝请求，所以 \`${name}\` 的 Pod 无法重建。`,
          prevention:
            '先删除 Webhook 配置，再删除它的后端。把它限定在需要的命名空间，并对可选功能使用 `failurePolicy: Ignore`。',
        },
      },
    }
  },
}
