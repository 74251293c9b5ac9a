/** The front end's NetworkPolicy selects its client's namespace by a label that the namespace does not have. */
import { CLUSTER_SERVICE_NAME_LABEL, NAMESPACE_NAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import { has, MONITOR } from '../../application.ts'
import type { Cause } from '../../cause.ts'
import { kubectl, patch } from '../../commands.ts'

export const missingNamespaceLabel: Cause = {
  id: 'network-policy/missing-namespace-label',
  topic: 'network-policy',
  stage: 'to-front',
  lesson: 'networking/network-policies',
  source: {
    title: 'prometheus-community/helm-charts: [prometheus-blackbox-exporter] Incorrect NetworkPolicy behavior',
    url: 'https://github.com/prometheus-community/helm-charts/issues/221',
  },
  incident: (app, choose) => {
    const { name } = app.front
    const client = has(app, 'ingress') ? 'kube-system' : MONITOR.namespace
    const key = choose('label', ['name', 'namespace', CLUSTER_SERVICE_NAME_LABEL])
    const replace = (path: string, value: object): string =>
      patch(app, `networkpolicy/${name}`, [{ op: 'replace', path: `/spec/ingress/0/from/0${path}`, value }])
    return {
      tier: 'front',
      touches: ['front.policy'],
      symptom: 'outage',
      after: ({ front }) => {
        front.policy.spec.ingress![0]!.from![0]!.namespaceSelector = { matchLabels: { [key]: client } }
      },
      waitSeconds: 5,
      present: {
        all: [
          {
            object: { resource: 'networkpolicies.networking.k8s.io', namespace: app.namespace, name },
            where: { [`spec.ingress[0].from[0].namespaceSelector.matchLabels["${key}"]`]: client },
          },
          { absent: { resource: 'namespaces', name: client }, where: { [`metadata.labels["${key}"]`]: client } },
        ],
      },
      diagnosis: [
        { command: kubectl(app, `describe networkpolicy ${name}`), shows: `NamespaceSelector: ${key}=${client}` },
        { command: `kubectl get namespace ${client} --show-labels`, shows: `${NAMESPACE_NAME_LABEL}=${client}` },
      ],
      fix: [replace('/namespaceSelector', { matchLabels: { [NAMESPACE_NAME_LABEL]: client } })],
      alternatives: [`kubectl label namespace ${client} ${key}=${client}`],
      shortcuts: [replace('', { namespaceSelector: {} })],
      text: {
        en: {
          title: 'A namespaceSelector that matches no namespace',
          hints: [
            `Requests do not arrive at \`${name}\`, although it has endpoints. Check which clients its NetworkPolicy allows.`,
            `Compare the \`namespaceSelector\` with the labels of the namespace \`${client}\`.`,
            `Select the namespace by \`${NAMESPACE_NAME_LABEL}\`, and keep the \`podSelector\` in the same peer.`,
          ],
          explanation: `The NetworkPolicy \`${name}\` allowed clients in namespaces with the label \`${key}=${client}\`. A selector matches labels and not names, and \`${client}\` had no such label, so the packets were dropped.`,
          prevention: `Select namespaces by \`${NAMESPACE_NAME_LABEL}\`, which the API server sets on every namespace.`,
        },
        'zh-cn': {
          title: 'namespaceSelector 没有匹配任何命名空间',
          hints: [
            `\`${name}\` 有端点，请求却到不了它那里。检查它的 NetworkPolicy 允许哪些客户端。`,
            `把 \`namespaceSelector\` 与命名空间 \`${client}\` 的标签对比一下。`,
            `用 \`${NAMESPACE_NAME_LABEL}\` 选择该命名空间，并把 \`podSelector\` 保留在同一个条目中。`,
          ],
          explanation: `NetworkPolicy \`${name}\` 允许的是带有 \`${key}=${client}\` 标签的命名空间中的客户端。选择算符匹配的是标签而不是名称，而 \`${client}\` 没有这个标签，所以数据包被丢弃了。`,
          prevention: `用 \`${NAMESPACE_NAME_LABEL}\` 选择命名空间，API 服务器会为每个命名空间设置这个标签。`,
        },
      },
    }
  },
}
