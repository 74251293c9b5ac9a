import { expect, test } from 'vitest'
import { expectSavedCheckToProve, risksIn } from './fixtures.ts'
import { deployment, filesOf, fixesOfType, object, riskOfType, SERVER, service } from './operations-fixtures.ts'

const webhookConfiguration = (name: string, settings: object): object =>
  object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', name, {
    webhooks: [
      {
        name: `${name}.example.com`,
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        clientConfig: { service: { name: 'policy', namespace: 'policy', port: 80 } },
        rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
        ...settings,
      },
    ],
  })

test('a webhook that must admit its own Pods never returns, unlike one that is ignored while it is down', async () => {
  const files = filesOf(
    object('v1', 'Namespace', 'policy', {}),
    deployment('policy', { namespace: 'policy', container: SERVER }),
    service('policy', {}, 'policy'),
    webhookConfiguration('strict', {}),
    webhookConfiguration('lenient', { failurePolicy: 'Ignore' }),
  )
  const found = await risksIn(files)
  expect(fixesOfType(found, 'webhook-deadlock')).toEqual({
    strict: 'exempt policy and kube-system from the webhook, with a namespaceSelector',
  })
  await expectSavedCheckToProve(files, found, riskOfType(found, 'webhook-deadlock')!)
})

test('a workload that selects one zone, or spot nodes, is lost with them', async () => {
  const found = await risksIn(
    filesOf(
      deployment('zonal', { pod: { nodeSelector: { 'topology.kubernetes.io/zone': 'eu-1a' } } }),
      deployment('cheap', { pod: { nodeSelector: { 'karpenter.sh/capacity-type': 'spot' } } }),
    ),
  )
  expect(fixesOfType(found, 'confined-to-one-zone')).toEqual({ zonal: undefined })
  expect(fixesOfType(found, 'only-on-spot-nodes')).toEqual({ cheap: undefined })
})
