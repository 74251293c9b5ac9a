/** A Service also selects the Pods of a background worker, which serve no requests. */
import { HOSTNAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import type { Cause } from '../../cause.ts'
import { kubectl, patch } from '../../commands.ts'
import { deployment, podTemplate } from '../../objects.ts'

export const selectorTooBroad: Cause = {
  id: 'services/selector-too-broad',
  topic: 'services',
  stage: 'to-front',
  lesson: 'networking/services',
  source: {
    title: 'zenml-io/zenml: Fix kubernetes service selector',
    url: 'https://github.com/zenml-io/zenml/pull/4567',
  },
  incident: (app, choose) => {
    const { tier, name, port, service } = app[choose('tier', ['front', 'api'])]
    const other = choose('name', ['indexer', 'mailer', 'thumbnailer'])
    const workload = { resource: 'deployments.apps', namespace: app.namespace, name: other }
    return {
      tier,
      touches: [`${tier}.service`, `${tier}.labels`, `${tier}.ports`, 'quota'],
      symptom: 'errors',
      after: (manifests) => {
        // On the first worker, a fault of another node cannot take the Pod out of the Service.
        const nodeSelector = { [HOSTNAME_LABEL]: app.workers[0]! }
        const container = { image: 'busybox:1.37', command: ['sleep', 'infinity'] }
        const template = podTemplate(other, container, { nodeSelector, terminationGracePeriodSeconds: 1 })
        template.metadata.labels.tier = tier
        manifests.others.push(deployment(app.namespace, other, template))
        manifests[tier].service.spec.selector = { tier }
        manifests[tier].service.spec.ports![0]!.targetPort = port
      },
      waitSeconds: 10,
      present: {
        all: [
          { object: service, where: { 'spec.selector.app': 'absent' } },
          { object: workload, where: { 'spec.template.metadata.labels.tier': tier } },
        ],
      },
      diagnosis: [
        { command: kubectl(app, `describe endpointslices -l kubernetes.io/service-name=${name}`), shows: `${other}-` },
        { command: kubectl(app, `get service ${name} -o wide`), shows: `tier=${tier}` },
        { command: kubectl(app, `get pods -l tier=${tier} --show-labels`), shows: `app=${other}` },
      ],
      fix: [patch(app, `service/${name}`, { spec: { selector: { app: name } } })],
      alternatives: [
        patch(app, `deployment/${other}`, { spec: { template: { metadata: { labels: { tier: null } } } } }),
      ],
      shortcuts: [kubectl(app, `scale deployment/${other} --replicas=0`)],
      guards: [
        {
          check: { object: workload, where: { 'spec.replicas': '>=1' } },
          message: {
            en: `The Deployment \`${other}\` must keep running.`,
            'zh-cn': `Deployment \`${other}\` 必须保持运行。`,
          },
        },
      ],
      text: {
        en: {
          title: 'A Service that selects too many Pods',
          hints: [
            'When only some requests fail, compare the endpoints of each Service with the replicas of its workload.',
            `The Service \`${name}\` has one endpoint too many. Find out which Pod it is, and why it is selected.`,
            `Add \`app=${name}\` to the selector of the Service.`,
          ],
          explanation: `The Service \`${name}\` selected only \`tier=${tier}\`, and the new Deployment \`${other}\` has that label too. Its Pod has no readiness probe, so it became a ready endpoint and was sent a share of the requests, which it does not serve.`,
          prevention: 'Give each Service a selector that identifies exactly one workload.',
        },
        'zh-cn': {
          title: 'Service 选中了多余的 Pod',
          hints: [
            '只有部分请求失败时，把每个 Service 的端点与对应工作负载的副本对比一下。',
            `Service \`${name}\` 多了一个端点。查明它是哪个 Pod，以及为什么会被选中。`,
            `在该 Service 的选择算符中加上 \`app=${name}\`。`,
          ],
          explanation: `Service \`${name}\` 只按 \`tier=${tier}\` 选择，而新的 Deployment \`${other}\` 也带有这个标签。它的 Pod 没有就绪探针，于是成了就绪的端点，分到了一部分它并不处理的请求。`,
          prevention: '让每个 Service 的选择算符只对应一个工作负载。',
        },
      },
    }
  },
}
