import { expect, test } from 'vitest'
import { controllerAccess } from './controller-access.ts'

const NAME = 'kubernetes.io/metadata.name'
const namespace = (name: string, key = NAME) => ({ namespaceSelector: { matchLabels: { [key]: name } } })
const pods = (name: string, key = 'app.kubernetes.io/name') => ({ podSelector: { matchLabels: { [key]: name } } })
const ANY_NAMESPACE = { namespaceSelector: {} }
const OWN_NAMESPACE = { podSelector: {} }

function admits(controller, peer, { namespaces = [], templates = [] } = {}) {
  const cluster = { namespaces: [{ [NAME]: 'shop' }, ...namespaces], templates }
  return controllerAccess([[peer]], 'shop', controller, cluster).admits
}

test.each([
  ['nginx', namespace('ingress-nginx'), 'usual'],
  ['nginx', namespace('ingress-nginx', 'name'), 'usual'],
  ['nginx', namespace('edge'), 'usual'],
  ['nginx', namespace('true', 'allow-ingress'), 'usual'],
  ['nginx', { ...namespace('ingress-nginx'), ...pods('ingress-nginx') }, 'usual'],
  ['nginx', { ...namespace('kube-system'), ...pods('rke2-ingress-nginx') }, 'usual'],
  ['nginx', { ...ANY_NAMESPACE, ...pods('ingress-nginx') }, 'usual'],
  ['nginx', ANY_NAMESPACE, 'usual'],
  ['nginx', { ipBlock: { cidr: '10.0.0.0/8' } }, 'usual'],
  ['nginx', { ipBlock: { cidr: '0.0.0.0/0' } }, 'all'],
  ['', namespace('traefik'), 'usual'],
  ['traefik', namespace('kube-system'), 'usual'],
  ['gce', { ipBlock: { cidr: '130.211.0.0/22' } }, 'usual'],
  ['nginx', namespace('monitoring'), 'unusual'],
  ['nginx', namespace('ingress-ngnix'), 'unusual'],
  ['nginx', namespace('traefik'), 'unusual'],
  ['nginx', namespace('kube-system'), 'unusual'],
  ['nginx', { ...namespace('ingress-nginx'), ...pods('prometheus') }, 'unusual'],
  ['nginx', { ...ANY_NAMESPACE, ...pods('api', 'app') }, 'unusual'],
  ['nginx', pods('ingress-nginx'), 'unusual'],
  ['nginx', { ipBlock: { cidr: '203.0.113.0/24' } }, 'unusual'],
  ['alb', ANY_NAMESPACE, 'unusual'],
  ['nginx', OWN_NAMESPACE, 'none'],
  ['nginx', namespace('shop'), 'none'],
  ['nginx', pods('frontend', 'app'), 'none'],
])('for the class %j, the peer %j admits: %s', (name, peer, expected) => {
  expect(admits({ name }, peer)).toBe(expected)
})

test.each([
  ['istio', 'infra', namespace('infra'), 'usual'],
  ['istio', 'shop', OWN_NAMESPACE, 'usual'],
  ['', 'shop', pods('main', 'gateway.networking.k8s.io/gateway-name'), 'usual'],
  ['eg', 'shop', namespace('envoy-gateway-system'), 'usual'],
  ['eg', 'shop', OWN_NAMESPACE, 'unusual'],
  ['istio', 'infra', OWN_NAMESPACE, 'none'],
])('for a Gateway of the class %j in %s, the peer %j admits: %s', (name, gatewayNamespace, peer, expected) => {
  expect(admits({ name, gatewayNamespace }, peer)).toBe(expected)
})

test('the labels of a known Namespace decide', () => {
  const namespaces = [{ [NAME]: 'ingress-nginx', team: 'infra' }]
  expect(admits({ name: 'nginx' }, namespace('infra', 'team'), { namespaces })).toBe('usual')
  expect(admits({ name: 'nginx' }, namespace('ingress-nginx', 'name'), { namespaces })).toBe('unusual')
})

test('a controller in the manifests decides', () => {
  const templates = [{ namespace: 'platform', labels: {}, spec: { containers: [{ image: 'traefik:v3' }] } }]
  expect(admits({ name: 'traefik' }, namespace('platform'), { templates })).toBe('usual')
  expect(admits({ name: 'traefik' }, namespace('traefik'), { templates })).toBe('unusual')
})
