import { expect, test } from 'vitest'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { apiObject, core, deployment, inventoryOf, networkPolicy, selecting } from '../fixtures.ts'
import { certainDenials } from './policies.ts'
import '../../../parts/index.ts'

const allowing = (peer) => networkPolicy('allow', 'Ingress', [{ from: [peer] }])
const DENY = networkPolicy('deny', 'Ingress')

function deniedDirections(...objects) {
  const inventory = inventoryOf(...objects)
  const [from, to] = inventory.workloads
  return certainDenials(from, to, { port: 80, protocol: 'TCP' }, [inventory]).map(({ direction }) => direction)
}

test.each([
  [{ podSelector: selecting('web') }, []],
  [{ podSelector: selecting('api') }, ['Ingress']],
  [{ podSelector: { matchLabels: { 'job-name': 'a' } } }, []],
  [{ podSelector: { matchExpressions: [{ key: 'security.istio.io/tlsMode', operator: 'Exists' }] } }, []],
  [{ namespaceSelector: selecting('shop') }, []],
  [{ namespaceSelector: { matchLabels: { [NAMESPACE_NAME_LABEL]: 'shop' } } }, ['Ingress']],
  [{ ipBlock: { cidr: '192.168.0.0/16' } }, []],
  [{ ipBlock: { cidr: '203.0.113.0/24' } }, ['Ingress']],
])('a policy that allows %j certainly denies %j', (peer, expected) => {
  expect(deniedDirections(deployment('web'), deployment('db'), allowing(peer))).toEqual(expected)
})

test.each([
  [
    'a Namespace without the label',
    [allowing({ namespaceSelector: selecting('shop') }), core('Namespace', 'default')],
    ['Ingress'],
  ],
  ['Cilium in the namespace', [apiObject('cilium.io/v2', 'CiliumNetworkPolicy', 'a')], []],
  ['Cilium elsewhere', [apiObject('cilium.io/v2', 'CiliumNetworkPolicy', 'a.shop')], ['Ingress']],
  ['a global policy', [apiObject('projectcalico.org/v3', 'GlobalNetworkPolicy', 'a.shop')], []],
])('default deny with %s', (_title, objects, expected) => {
  expect(deniedDirections(deployment('web'), deployment('db'), DENY, ...objects)).toEqual(expected)
})

test('a policy for other Pods denies nothing', () => {
  expect(
    deniedDirections(deployment('web'), deployment('db'), networkPolicy('deny', 'Ingress', [], selecting('api'))),
  ).toEqual([])
})

test('a connection from or to the host network is never denied', () => {
  const agent = deployment('agent', { pod: { hostNetwork: true } })
  expect(deniedDirections(agent, deployment('db'), DENY)).toEqual([])
  expect(deniedDirections(deployment('web'), agent, networkPolicy('deny', 'Egress'))).toEqual([])
})
