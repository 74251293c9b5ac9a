/** The API's Service selects a label that its Pods do not have. */
import { APP_NAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import type { Cause } from '../../cause.ts'
import { kubectl, patch } from '../../commands.ts'

export const selectorMismatch: Cause = {
  id: 'services/selector-mismatch',
  topic: 'services',
  stage: 'to-api',
  lesson: 'networking/services',
  source: {
    title: 'helm/charts: nginx-ingress service selector doesn’t match ingress controller labels',
    url: 'https://github.com/helm/charts/issues/21508',
  },
  incident: (app, choose) => {
    const { name, service, pods } = app.api
    const [key, value] = choose('label', [
      [APP_NAME_LABEL, name],
      ['component', 'api'],
      ['track', 'stable'],
    ])
    return {
      tier: 'api',
      touches: ['api.service', 'api.labels'],
      symptom: 'outage',
      after: ({ api }) => {
        api.service.spec.selector = { app: name, [key]: value }
      },
      present: {
        all: [
          { object: service, where: { [`spec.selector["${key}"]`]: value } },
          { absent: { ...pods, labels: { app: name, [key]: value } } },
        ],
      },
      diagnosis: [
        { command: kubectl(app, `get endpointslices -l kubernetes.io/service-name=${name}`), shows: '<unset>' },
        { command: kubectl(app, `get service ${name} -o wide`), shows: `${key}=${value}` },
        { command: kubectl(app, 'get pods --show-labels'), shows: `app=${name},pod-template-hash` },
      ],
      fix: [patch(app, `service/${name}`, { spec: { selector: { [key]: null } } })],
      alternatives: [patch(app, app.api.ref, { spec: { template: { metadata: { labels: { [key]: value } } } } })],
      shortcuts: [kubectl(app, `label pods -l app=${name} ${key}=${value}`)],
      text: {
        en: {
          title: 'A Service that selects no Pods',
          hints: [
            'Follow the request from Service to Service, and look at the endpoints of each.',
            `The Service \`${name}\` has no endpoints. Compare its selector with the labels of the Pods.`,
            `Remove \`${key}\` from the selector, or add that label to the Pod template.`,
          ],
          explanation: `The selector of the Service \`${name}\` gained \`${key}=${value}\`, but the Pods did not. A Pod must match every label of a selector, so the Service had no endpoints and nginx could not connect.`,
          prevention:
            'Generate the selector and the Pod labels from one definition, and alert on Services without endpoints.',
        },
        'zh-cn': {
          title: 'Service 没有选中任何 Pod',
          hints: [
            '沿着请求路径逐个检查 Service，看看各自的端点。',
            `Service \`${name}\` 没有端点。把它的选择算符与 Pod 的标签对比一下。`,
            `从选择算符中删除 \`${key}\`，或者把该标签加到 Pod 模板中。`,
          ],
          explanation: `Service \`${name}\` 的选择算符多了 \`${key}=${value}\`，而 Pod 没有这个标签。Pod 必须匹配选择算符中的每个标签，所以该 Service 没有端点，nginx 无法连接。`,
          prevention: '用同一份定义生成选择算符和 Pod 标签，并对没有端点的 Service 设置告警。',
        },
      },
    }
  },
}
