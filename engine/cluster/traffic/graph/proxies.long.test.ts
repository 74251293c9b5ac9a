import { describe, expect, test } from 'vitest'
import { type Cluster, cluster } from '../../../index.ts'
import { callGraphOf } from './call-graph.ts'
import { nextGraphChange } from './changes.ts'
import { app, callChains, NGINX_CLASS, NGINX_CONTAINER } from './fixtures.ts'

function deployed(addOns: string[], ...manifests: object[]) {
  const running = cluster({ nodes: 2, addOns, images: [{ match: 'acme/*', paths: { '/cart': {} } }] })
  running.apply([...app('web', { replicas: 2 }), ...app('next'), ...manifests])
  running.advance('40s')
  return running
}

const graphOf = ({ world }: Cluster, path = '/', from?: string) =>
  callGraphOf(world(), [{ name: 'users', url: `http://shop.example${path}`, rate: 1, from }], [])

/** Without the proxy, with which every chain begins. */
const chainsOf = (running: Cluster, path?: string, from?: string) =>
  Object.fromEntries(
    Object.entries(callChains(graphOf(running, path, from), 'users')).map(([chain, share]) => [
      chain.replace(/^.*? > /, ''),
      share,
    ]),
  )

const assumedProxyOf = (running: Cluster) =>
  Object.values(graphOf(running).servers).find(({ node }) => node === '')?.workload

const timeoutsOf = (running: Cluster, path?: string) =>
  Object.values(graphOf(running, path).handlers).flatMap(({ calls }) => calls.map(({ timeout }) => timeout))

function ingress(ingressClassName: string | undefined, name: string, settings = {}, path = '/') {
  const annotations = Object.fromEntries(
    Object.entries(settings).map(([key, value]) => [`nginx.ingress.kubernetes.io/${key}`, value]),
  )
  const paths = [{ path, pathType: 'ImplementationSpecific', backend: { service: { name, port: { number: 80 } } } }]
  const spec = { ingressClassName, rules: [{ host: 'shop.example', http: { paths } }] }
  return { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { name, annotations }, spec }
}

function deleteWebPod({ list, advance, delete: remove }: Cluster) {
  remove('pod', list('pods', { labelSelector: 'app=web' })[0].metadata.name)
  advance(200)
}

describe.each([
  ['a controller', ['ingress-controller'], undefined],
  ['an assumed proxy', [], 'Ingress default/web'],
])('an Ingress with %s', (_name, addOns, assumed) => {
  test('redirects, rewrites, canaries and timeouts apply', () => {
    const settings = { 'force-ssl-redirect': 'true', 'rewrite-target': '/$1', 'proxy-read-timeout': '7' }
    const canary = ingress('generic', 'next', { canary: 'true', 'canary-weight': '15' }, '/api/(.*)')
    const running = deployed(addOns, ingress('generic', 'web', settings, '/api/(.*)'), canary)
    expect(assumedProxyOf(running)).toBe(assumed)
    expect(chainsOf(running, '/api/cart')).toEqual({ 'web/cart': 0.85, 'next/cart': 0.15 })
    expect(chainsOf(running, '/api/cart', 'app=next')).toEqual({ 'web/cart': 0.85, 'next/cart': 0.15 })
    expect(timeoutsOf(running, '/api/cart')).toEqual([7000])
    expect(chainsOf(running, '/other')).toEqual({ 'no-route': 1 })
  })

  test('a Pod that has exited gets requests until the proxy learns of it', () => {
    const running = deployed(addOns, ingress('generic', 'web'))
    expect(nextGraphChange(running.world())).toBeUndefined()
    deleteWebPod(running)
    running.advance(nextGraphChange(running.world())! - running.now() - 1)
    expect(chainsOf(running).web).toBe(0.5)
    running.advance(1)
    expect(chainsOf(running)).toEqual({ web: 1 })
  })

  test.each([
    ['next.default.svc.cluster.local', 'next'],
    ['absent.default.svc.cluster.local', 'unknown-host'],
    ['bucket.example.com', 'assumed Service default/alias'],
  ])('an ExternalName backend for %s', (target, chain) => {
    const running = deployed(addOns, ingress('generic', 'alias'))
    running.run(`kubectl create service externalname alias --external-name=${target}; sleep 5`)
    expect(chainsOf(running)).toEqual({ [chain]: 1 })
  })

  test('another site that it redirects to is assumed to answer', () => {
    const running = deployed(addOns, ingress('generic', 'web', { 'permanent-redirect': 'https://login.example.com/' }))
    expect(chainsOf(running)).toEqual({ 'assumed login.example.com': 1 })
  })

  test('service-upstream leaves the choice of the endpoint to kube-proxy, except in an earlier session', () => {
    const running = deployed(addOns, ingress('generic', 'web', { 'service-upstream': 'true' }))
    deleteWebPod(running)
    running.advance(700)
    expect(chainsOf(running)).toEqual({ web: 1 })
    const world = running.world()
    const replayed = { ...world, server: { ...world.server, upgradedAt: { 10: world.now } } }
    expect(chainsOf({ ...running, world: () => replayed }).web).toBe(0.5)
  })

  test('proxy-next-upstream hides that Pod', () => {
    const running = deployed(addOns, ingress('generic', 'web', { 'proxy-next-upstream': 'error timeout' }))
    deleteWebPod(running)
    expect(chainsOf(running)).toEqual({ web: 1 })
  })
})

test('ingress-nginx serves its own class with its defaults', () => {
  const service = { type: 'LoadBalancer' }
  const args = [...NGINX_CONTAINER.args, '--controller-class=k8s.io/internal']
  const running = deployed(
    [],
    NGINX_CLASS,
    ...app('admin', { container: { ...NGINX_CONTAINER, args }, service }),
    ...app('edge', { container: NGINX_CONTAINER, service }),
    ingress('public', 'web'),
  )
  deleteWebPod(running)
  expect(callChains(graphOf(running), 'users')).toEqual({ 'edge > web': 1 })
  expect(timeoutsOf(running)).toEqual([60_000])
})

test('a canary whose weights are too large to be numbers gets no requests', () => {
  const huge = '9'.repeat(400)
  const canary = ingress('generic', 'next', { canary: 'true', 'canary-weight': huge, 'canary-weight-total': huge })
  expect(chainsOf(deployed([], ingress('generic', 'web'), canary))).toEqual({ web: 1 })
})

test('a controller without Pods is an outage', () => {
  const running = deployed(['ingress-controller'], ingress('generic', 'web'))
  running.run('kubectl -n kube-system scale deployment ingress-controller --replicas=0; sleep 40')
  expect(chainsOf(running)).toEqual({ 'no-endpoints': 1 })
})

test.each([
  ['nginx', '/', 1],
  ['alb', '/*', 0.5],
  ['traefik', '/', 0.5],
  [undefined, '/', 0.5],
])('the class %s needs no controller, and only nginx retries by default', (className, path, served) => {
  const running = deployed([], ingress(className, 'web', {}, path))
  expect(chainsOf(running, '/cart')).toEqual({ 'web/cart': 1 })
  deleteWebPod(running)
  expect(chainsOf(running).web).toBe(served)
})

test.each([
  [
    '{"Type":"forward","ForwardConfig":{"TargetGroups":[{"ServiceName":"web","ServicePort":"80","Weight":3},{"serviceName":"next","servicePort":80,"weight":1}]}}',
    { web: 0.75, next: 0.25 },
  ],
  ['{"type":"forward","targetGroupARN":"arn"}', { 'assumed action split of Ingress default/shop': 1 }],
  ['{', { 'assumed action split of Ingress default/shop': 1 }],
])('the ALB action %s', (action, chains) => {
  const metadata = { name: 'shop', annotations: { 'alb.ingress.kubernetes.io/actions.split': action } }
  const spec = { defaultBackend: { service: { name: 'split', port: { name: 'use-annotation' } } } }
  expect(chainsOf(deployed([], { ...ingress('alb', 'shop'), metadata, spec }))).toEqual(chains)
})

describe('an HTTPRoute', () => {
  const object = (kind: string, name: string, spec: object) => ({
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind,
    metadata: { name },
    spec,
  })
  const route = (name: string, sectionName: string, rule: object) =>
    object('HTTPRoute', name, {
      parentRefs: [{ name: 'edge', sectionName }],
      hostnames: ['shop.example'],
      rules: [rule],
    })
  const split = {
    filters: [{ type: 'URLRewrite', urlRewrite: { path: { type: 'ReplaceFullPath', replaceFullPath: '/cart' } } }],
    timeouts: { request: '3s' },
    backendRefs: Object.entries({ web: 7, next: 2, absent: 1 }).map(([name, weight]) => ({ name, weight, port: 80 })),
  }
  const toHttps = route('redirect', 'http', {
    filters: [{ type: 'RequestRedirect', requestRedirect: { scheme: 'https' } }],
  })
  const http = { name: 'http', port: 80, protocol: 'HTTP' }
  const https = { name: 'https', port: 443, protocol: 'HTTPS', tls: { certificateRefs: [{ name: 'issued-later' }] } }
  const gateway = (gatewayClassName: string, ...listeners: object[]) =>
    object('Gateway', 'edge', { gatewayClassName, listeners })

  test('a backend of a custom kind is assumed to answer', () => {
    const backendRefs = [{ group: 'gateway.envoyproxy.io', kind: 'Backend', name: 'api' }]
    expect(chainsOf(deployed(['gateway-api'], route('shop', 'http', { backendRefs })))).toEqual({
      'assumed Backend default/api': 1,
    })
  })

  test.each([
    ['a controller', 'gateway-controller', [gateway('generic', http), route('shop', 'http', split)]],
    ['no controller', 'gateway-api', [gateway('istio', http, https), toHttps, route('shop', 'https', split)]],
    ['no Gateway', 'gateway-api', [toHttps, route('shop', 'https', split)]],
  ])('splits by weight with %s', (_name, addOn, manifests) => {
    const running = deployed([addOn], ...manifests)
    expect(assumedProxyOf(running) === undefined).toBe(addOn === 'gateway-controller')
    expect(chainsOf(running)).toEqual({ 'web/cart': 0.7, 'next/cart': 0.2, 'no-route': 0.1 })
    expect(timeoutsOf(running)).toEqual([3000])
  })
})
