/** Checks whose requests reach Pods with NetworkPolicies through an assumed proxy. */
import { expect, test } from 'vitest'
import { alwaysYaml, runTrafficCheck, serverYaml, shopTraffic } from '../traffic/fixtures.ts'
import { HOST, ingress, NGINX, NO_FAILURE, yaml } from './fixtures.ts'
import '../../../parts/index.ts'

const INGRESS = ingress('shop', {})
const GATEWAY_API = 'gateway.networking.k8s.io/v1'
const ROUTE = yaml(GATEWAY_API, 'HTTPRoute', 'shop', {
  spec: {
    parentRefs: [{ name: 'edge', namespace: 'infra' }],
    hostnames: ['shop.example'],
    rules: [{ backendRefs: [{ name: 'web', port: 80 }] }],
  },
})

const policy = (rule: object) =>
  yaml('networking.k8s.io/v1', 'NetworkPolicy', 'web', { spec: { podSelector: {}, ingress: [rule] } })
const from = (name: string) => ({
  from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } }],
})

function run(manifests: string) {
  const fields = {
    duration: '40s',
    traffic: shopTraffic('5/s', 'timeout: 1s', HOST),
    expect: JSON.stringify([{ always: NO_FAILURE }, { always: `answers('${HOST}')` }, { never: `answers('${HOST}')` }]),
  }
  return runTrafficCheck(fields, serverYaml('web', { replicas: 1 }) + manifests)
}

const ADMITTED = ['held', 'held', 'broken']
const DROPPED = ['broken', 'broken', 'held']

test.each([
  ['the usual controller', INGRESS + policy(from('ingress-nginx')), ADMITTED],
  [
    'one that sends to the cluster IP',
    ingress('shop', { [`${NGINX}/service-upstream`]: 'true' }) + policy(from('ingress-nginx')),
    ADMITTED,
  ],
  ['the namespace of the Gateway', ROUTE + policy(from('infra')), ADMITTED],
  ['only its own namespace', INGRESS + policy({ from: [{ podSelector: {} }] }), DROPPED],
  ['another port', ROUTE + policy({ ports: [{ port: 9090 }] }), DROPPED],
])('a policy that admits %s decides the verdicts', (_title, manifests, verdicts) => {
  expect(run(manifests).verdicts).toEqual(verdicts)
})

test('a policy that admits only an unusual controller leaves them undecided, and says what they depend on', () => {
  const { verdicts, text } = run(INGRESS + policy(from('monitoring')))
  expect(verdicts).toEqual(['undecided', 'undecided', 'undecided'])
  expect(text).toContain('only if it runs in a namespace with kubernetes.io/metadata.name=monitoring')
})

test.each([NO_FAILURE, `answers('${HOST}')`])('the policy is the cause if %s is broken', (condition) => {
  const fields = { duration: '40s', traffic: shopTraffic('5/s', 'timeout: 1s', HOST), expect: alwaysYaml(condition) }
  const manifests = serverYaml('web', { replicas: 1 }) + INGRESS + policy({ from: [{ podSelector: {} }] })
  expect(runTrafficCheck(fields, manifests).text).toContain('so the controller of Ingress `shop` cannot connect')
})

test('requests that a policy of Cilium may allow break nothing', () => {
  const cilium = yaml('cilium.io/v2', 'CiliumNetworkPolicy', 'web', { spec: { endpointSelector: {} } })
  const [ofTraffic] = run(INGRESS + policy({ from: [{ podSelector: {} }] }) + cilium).expectations
  expect(ofTraffic).toMatchObject({ verdict: 'undecided', reason: expect.stringContaining('Calico or Cilium') })
})
