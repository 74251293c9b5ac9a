import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { deployedCheckOf, manifest } from '../exhaustive-fixtures.ts'
import { unmodelledAutoscalers } from './autoscalers.ts'
import { alwaysYaml, runTrafficCheck, SHOP_INGRESS, serverYaml, shopTraffic } from './fixtures.ts'
import { hostMistake } from './hosts.ts'
import { routingAssumptions } from './unmodelled-routing.ts'

const manifestsOf = (object: object) => readManifests(JSON.stringify(object), 'a.yaml').manifests
const annotated = (key: string) => ({
  ...manifest('v1', 'Service', 'a'),
  metadata: { name: 'a', annotations: { [key]: 'b' } },
})

test.each([
  [manifest('networking.istio.io/v1', 'VirtualService', 'a'), true],
  [manifest('gateway.networking.k8s.io/v1', 'GRPCRoute', 'a'), true],
  [manifest('gateway.networking.k8s.io/v1', 'HTTPRoute', 'a'), false],
  [manifest('cert-manager.io/v1', 'Certificate', 'a'), false],
  [annotated('service.beta.kubernetes.io/aws-load-balancer-type'), true],
  [annotated('alb.ingress.kubernetes.io/target-type'), true],
  [annotated('alb.ingress.kubernetes.io/actions.redirect'), false],
  [annotated('nginx.ingress.kubernetes.io/server-snippet'), true],
  [annotated('nginx.ingress.kubernetes.io/affinity'), true],
  [annotated('nginx.ingress.kubernetes.io/rewrite-target'), false],
  [annotated('example.com/owner'), false],
])('%j may route requests in a way that is not modelled: %s', (object, expected) => {
  expect(routingAssumptions(manifestsOf(object))).toHaveLength(Number(expected))
})

const autoscaler = (metric: object) =>
  manifest('autoscaling/v2', 'HorizontalPodAutoscaler', 'a', {
    spec: { scaleTargetRef: { kind: 'StatefulSet', name: 'web' }, metrics: [metric] },
  })
const SCALED_OBJECT = manifest('keda.sh/v1alpha1', 'ScaledObject', 'a', { spec: { scaleTargetRef: { name: 'web' } } })

test.each([
  [autoscaler({ resource: {} }), [], []],
  [autoscaler({ external: {} }), [], ['StatefulSet default/web']],
  [autoscaler({ pods: {} }), ['metrics-adapter'], []],
  [SCALED_OBJECT, ['metrics-adapter'], ['Deployment default/web']],
])('%j with the add-ons %j scales %j by a metric that is not modelled', (object, addOns, expected) => {
  expect(unmodelledAutoscalers(manifestsOf(object), addOns).map(({ workload }) => workload)).toEqual(expected)
})

test('a URL needs a host and a port that its client can reach', () => {
  const service = (name: string, spec: object, namespace = 'default') => ({
    ...manifest('v1', 'Service', name, { spec }),
    metadata: { name, namespace },
  })
  const { world } = deployedCheckOf({ cluster: 'one-node' }, [
    manifest('v1', 'Namespace', 'shop'),
    service('web', { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] }),
    service('peers', { clusterIP: 'None' }),
    service('alias', { type: 'ExternalName', externalName: 'example.com' }),
    service('cart', { ports: [{ port: 80 }] }, 'shop'),
  ]).initial
  const mistakeOf = (url: string, namespace?: string) => {
    const mistake = hostMistake(world, url, namespace)
    return [mistake?.type, mistake?.suggestion].filter(Boolean).join(' ')
  }
  const valid = ['web:80', 'web:30080', 'peers:81', 'alias:81', 'cart.shop:80', '10.0.0.1:80']
  expect(valid.filter((url) => mistakeOf(url))).toEqual([])
  expect([
    mistakeOf('cart:80', 'shop'),
    mistakeOf('example.com:443', 'shop'),
    mistakeOf('localhost:80', 'shop'),
  ]).toEqual(['', '', ''])
  expect([mistakeOf('web:81'), mistakeOf('cart:81', 'shop')]).toEqual(['unknown-port', 'unknown-port'])
  expect([
    mistakeOf('cart.store.svc:80'),
    mistakeOf('web:80', 'shop'),
    mistakeOf('crat:80', 'shop'),
    mistakeOf('example.com:443'),
  ]).toEqual(['unknown-host cart.shop', 'unknown-host web.default', 'unknown-host cart', 'unknown-host'])
})

const EXTERNAL_SERVICES = `---
{apiVersion: v1, kind: Service, metadata: {name: alias}, spec: {type: ExternalName, externalName: example.com}}
---
{apiVersion: v1, kind: Service, metadata: {name: manual}, spec: {ports: [{port: 80}]}}
`
const PROBES = 'readinessProbe: {httpGet: {path: /ready, port: 80}}, livenessProbe: {httpGet: {path: /live, port: 80}}'
const CALLS = [
  'https://kubernetes.default.svc/api',
  'alias:80',
  'manual:80',
  '192.0.2.1:80',
  'https://example.com/',
  'http://shop.example/own',
  'localhost:81',
  'cart:80',
]

const ASSUMING_CHECKS = {
  'calls and probes': {
    images: `[{match: acme/web, paths: {/: {calls: ${JSON.stringify(CALLS.map((url) => ({ url, timeout: '1s' })))}}, /own: {}, /live: {calls: ['cart:80']}}}]`,
    traffic: shopTraffic('1/s'),
  },
  'given numbers': {
    nodes: '[{count: 1}]',
    images: '[{match: acme/web, request: {cpu: 1ms, latency: 1ms}, concurrency: 9, queue: 9, paths: {/*: {}}}]',
    traffic: shopTraffic('1/s', 'timeout: 1s, endpointDelay: 1s', 'http://shop.example/'),
  },
  'a proxy without a delay': {
    cluster: 'one-node',
    traffic: shopTraffic('1/s', 'timeout: 1s', 'http://shop.example/'),
  },
  'a delay without a proxy': { cluster: 'one-node', traffic: shopTraffic('1/s', 'timeout: 1s, endpointDelay: 1s') },
  'a client Pod': {
    cluster: 'one-node',
    traffic: shopTraffic('1/s', 'timeout: 1s, from: app=web', 'https://example.com/'),
  },
  'a server without traffic': { images: '[{match: acme/web, queue: 9}]' },
}

test('the assumptions about traffic list what was used and not given', async () => {
  const manifests =
    serverYaml('web', { replicas: 1, container: PROBES }) +
    serverYaml('cart', { replicas: 1 }) +
    SHOP_INGRESS +
    EXTERNAL_SERVICES
  const lines = Object.entries(ASSUMING_CHECKS).flatMap(([title, fields]) => {
    const { assumptions, runs, text } = runTrafficCheck(
      { duration: '1s', expect: alwaysYaml('true'), ...fields },
      manifests,
    )
    expect(runs, text).toBe(1)
    return [
      title,
      ...assumptions
        .filter(({ topic }) => topic === 'traffic')
        .map(({ subject, message }) => `  ${subject}: ${message}`),
    ]
  })
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('testdata/assumptions.txt')
})
