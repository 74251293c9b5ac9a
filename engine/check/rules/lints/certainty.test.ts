/** The lints whose findings are only advice, or unconfirmed, for some inputs. */
import { manifests, testRule } from '../../../../tests/helpers/rule-cases.ts'
import { base64OfText } from '../../../std/base64.ts'
import { certificateText } from '../../../std/certificate.ts'
import {
  autoscaler,
  claim,
  configMap,
  deployment,
  ingress,
  named,
  object,
  pod,
  policy,
  service,
  webhook,
} from '../fixtures.ts'

const CLAIM = { name: 'data', persistentVolumeClaim: { claimName: 'data' } }
const SETTINGS = { name: 'settings', configMap: { name: 'settings' } }

testRule('unmounted-volume', [
  [
    'a claim and a ConfigMap',
    manifests(pod({}, { volumes: [CLAIM, SETTINGS] }), claim(), configMap()),
    'warning at data',
    'unconfirmed warning at settings',
  ],
  [
    'the Pod template of a custom resource',
    manifests({
      ...deployment({ podSpec: { volumes: [CLAIM] } }),
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Rollout',
    }),
  ],
])

testRule('replicas-and-autoscaler', [
  [
    'more replicas than the minimum',
    manifests(deployment({ replicas: 3 }), autoscaler({ minReplicas: 2 })),
    'warning at replicas',
  ],
  [
    'the minimum',
    manifests(deployment({ replicas: 2 }), autoscaler({ minReplicas: 2 })),
    'unconfirmed warning at replicas',
  ],
])

const isolated = (fields) => manifests(pod(), service(), policy(), webhook(fields))

testRule('blocked-webhook', [
  ['a webhook that fails closed', isolated(), 'warning at check.example.com'],
  ['a webhook that fails open', isolated({ failurePolicy: 'Ignore' }), 'advice warning at check.example.com'],
])

/** A workload of the release `shop` calls the host. */
function calling(host, ...others) {
  const client = deployment({ name: 'client', main: { env: [{ name: 'API_URL', value: `http://${host}` }] } })
  client.spec.template.metadata.labels.release = 'shop'
  return manifests(client, ...others)
}

testRule('unknown-service-address', [
  ['a misspelt Service', calling('paymnets', deployment(), named('payments', service())), 'error failed-call at value'],
  [
    'a name of the release that resembles no Service',
    calling('shop-cache'),
    'unconfirmed warning failed-call at value',
  ],
  ['a port that the Service lacks', calling('web:81', deployment(), service()), 'error failed-call at value'],
])

function withCertificate(fields) {
  const text = certificateText({
    commonName: 'shop',
    names: [],
    from: 0,
    days: 90,
    key: [1, 2, 3, 4, 5, 6, 7, 8],
    ...fields,
  })
  const secret = object('v1', 'Secret', 'tls', { data: { 'tls.crt': base64OfText(text) } })
  return manifests(ingress({ tls: [{ hosts: ['shop.example'], secretName: 'tls' }] }), secret)
}

testRule('wrong-certificate', [
  ['the host', withCertificate({ names: ['shop.example'] })],
  ['another host', withCertificate({ names: ['blog.example'] }), 'warning at shop.example'],
  ['a self-signed certificate without names', withCertificate(), 'advice warning at shop.example'],
])
