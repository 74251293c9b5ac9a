import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { alwaysYaml, serverYaml, shopTraffic } from '../traffic/fixtures.ts'
import { AUTH, check, HOST, ingress, NGINX, NO_FAILURE, router, service, yaml } from './fixtures.ts'

const httpRoute = (...rules: readonly object[]): string =>
  yaml('gateway.networking.k8s.io/v1', 'HTTPRoute', 'shop', {
    spec: {
      parentRefs: [{ name: 'edge' }],
      hostnames: ['shop.example'],
      rules: rules.map((rule) => ({ backendRefs: [{ name: 'web', port: 80 }], ...rule })),
    },
  })

const istio = (kind: string, spec: object): string => yaml('networking.istio.io/v1', kind, 'mesh', { spec })

const EXTENSION = { filters: [{ type: 'ExtensionRef', extensionRef: { group: 'a.example', kind: 'Auth', name: 'a' } }] }
const ADMIN = { matches: [{ path: { type: 'PathPrefix', value: '/admin' } }] }
const TO_WEB = 'location / { proxy_pass http://web; }'
const TO_FRONT = 'location / { proxy_pass http://front; }'
const PROXY_PROTOCOL = { 'service.beta.kubernetes.io/aws-load-balancer-proxy-protocol': '*' }
const attachedTo = (name: string): string =>
  yaml('acme.example/v1', 'RateLimit', 'a', { spec: { targetRefs: [{ kind: 'Gateway', name }] } })

test.each([
  [`annotation "${NGINX}/auth-url" of Ingress default/shop`, HOST, ingress('shop', AUTH)],
  [
    'server-snippet" of Ingress default/b',
    HOST,
    ingress('a', {}) + ingress('b', { [`${NGINX}/server-snippet`]: 'a' }, '/b'),
  ],
  ['"spec.rules[0].filters[type=ExtensionRef]" of HTTPRoute', HOST, httpRoute(EXTENSION, {})],
  ['RateLimit a may apply', HOST, httpRoute({}) + attachedTo('edge')],
  ['"spec.sessionAffinity" of Service default/front', 'http://front/', service({ sessionAffinity: 'ClientIP' })],
  ['proxy-protocol" of Service default/front', 'http://front/', service({ type: 'LoadBalancer' }, PROXY_PROTOCOL)],
  [
    'keeps the addresses that it has resolved for Service default/front',
    'http://router/',
    service({ clusterIP: 'None' }) +
      router('resolver 10.96.0.10; set $u front.default.svc.cluster.local; location / { proxy_pass http://$u; }'),
  ],
  ['"proxy_read_timeout" of Deployment default/router', 'http://router/', router(`proxy_read_timeout 1s; ${TO_WEB}`)],
  [
    '"server … max_conns"',
    'http://router/',
    router('location / { proxy_pass http://pool; }', 'upstream pool { server web max_conns=1; }'),
  ],
  [
    'DestinationRule mesh may apply',
    'http://web/',
    istio('DestinationRule', { host: 'web.default.svc.cluster.local' }),
  ],
  ['Sidecar mesh may apply', 'http://web/', istio('Sidecar', {})],
])('the verdict is undecided, and says: %s', (reason, url, manifests) => {
  const { expectations, text } = check(url, manifests)
  expect(expectations, text).toMatchObject([{ verdict: 'undecided', reason: expect.stringContaining(reason) }])
  expect(text).toContain('ignore.kubefold/check-inconclusive')
  expect(text).not.toContain('secret-path')
})

test.each([
  [
    'another path and another host',
    HOST,
    ingress('a', {}) + ingress('b', AUTH, '/admin') + ingress('c', AUTH, '/', 'b.example'),
  ],
  ['an Ingress that the requests bypass', 'http://web/', ingress('shop', AUTH)],
  ['another rule and another Gateway', HOST, httpRoute({ ...EXTENSION, ...ADMIN }, {}) + attachedTo('other')],
  [
    'a Service that is not called',
    'http://router/',
    service({ clusterIP: 'None' }) +
      router(
        `gzip on; proxy_read_timeout 5m; ${TO_WEB} location /b { proxy_read_timeout 1s; proxy_pass http://front; }`,
      ),
  ],
  [
    'a load balancer that a Pod bypasses',
    'http://router/',
    service({ type: 'LoadBalancer' }, PROXY_PROTOCOL) + router(TO_FRONT),
  ],
  [
    'other hosts and Pods of a mesh',
    'http://web/',
    istio('DestinationRule', { host: 'cart' }) + istio('Sidecar', { workloadSelector: { labels: { app: 'cart' } } }),
  ],
])('the settings of %s leave a Check held', (_title, url, manifests) => {
  const { verdicts, text } = check(url, manifests)
  expect(verdicts, text).toEqual(['held'])
})

test.each(['ingress-controller', 'gateway-controller'])('the add-on %s has no setting that is doubted', (addOn) => {
  const gateway = yaml('gateway.networking.k8s.io/v1', 'Gateway', 'edge', {
    spec: { gatewayClassName: 'generic', listeners: [{ name: 'http', port: 80, protocol: 'HTTP' }] },
  })
  const manifests = addOn === 'ingress-controller' ? ingress('shop', {}) : gateway + httpRoute({})
  const { verdicts, text } = check(HOST, manifests, { addOns: `[${addOn}]` })
  expect(verdicts, text).toEqual(['held'])
})

const meshedNamespace = (labels: object): string =>
  `---\n${JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default', labels } })}\n`

const podWith = (annotations: object): string =>
  serverYaml('cart', { replicas: 1 }).replace('{labels:', `{annotations: ${JSON.stringify(annotations)}, labels:`)

const ISTIO = meshedNamespace({ 'istio-injection': 'enabled' })
const NO_SIDECAR = podWith({ 'sidecar.istio.io/inject': 'false' })

test.each([
  [
    'annotation "linkerd.io/inject" of the Pods of Deployment default/cart',
    podWith({ 'linkerd.io/inject': 'enabled' }),
  ],
  ['label "istio-injection" of Namespace default', ISTIO + podWith({})],
  ['"istio-injection"', ISTIO + podWith({ 'sidecar.istio.io/rewriteAppHTTPProbers': 'false' })],
  ['"istio-injection"', ISTIO + podWith({ 'linkerd.io/inject': 'disabled' })],
  ['"istio-injection"', ISTIO + podWith({ 'istio-injection': 'disabled' })],
  ['"istio.io/dataplane-mode"', meshedNamespace({ 'istio.io/dataplane-mode': 'ambient' }) + NO_SIDECAR],
  ['"mesh.acme.example/enabled"', podWith({ 'mesh.acme.example/enabled': 'true' })],
  ['"injector.acme.example/request"', podWith({ 'injector.acme.example/request': 'envoy' })],
])('an injected proxy leaves the requests to its Pods undecided: %s (%#)', (reason, manifests) => {
  const expectations = alwaysYaml(NO_FAILURE, "answers('cart:80')", "answers('web:80')", 'ready')
  const result = check('http://cart/', manifests, { expect: expectations })
  const ofOtherPod = manifests.includes('Namespace') ? 'undecided' : 'held'
  expect(result.verdicts, result.text).toEqual(['undecided', 'undecided', ofOtherPod, 'held'])
  expect(result.text).toContain(reason)
})

test.each([
  podWith({ 'proxy.istio.io/config': 'holdApplicationUntilProxyStarts' }),
  ISTIO + podWith({ 'sidecar.istio.io/inject': 'false', 'sidecar.istio.io/proxyCPU': '1' }),
  meshedNamespace({ 'istio-injection': 'disabled', team: 'mesh', sidecar: 'true' }) + podWith({}),
  podWith({
    'checksum/sidecar-injector': 'a',
    'prometheus.io/scrape': 'true',
    'acme.example/tier': 'proxy',
    'acme.example/proxy-version': '2',
    'service.istio.io/canonical-name': 'cart',
    'vault.hashicorp.com/agent-inject': 'true',
    'instrumentation.opentelemetry.io/inject-java': 'true',
  }),
])('labels and annotations that add no proxy leave a Check held (%#)', (manifests) => {
  const { verdicts, text } = check('http://cart/', manifests)
  expect(verdicts, text).toEqual(['held'])
})

test('nginx keeps the address of a Pod behind a headless Service', () => {
  const manifests = service({ clusterIP: 'None' }) + router(TO_FRONT)
  expect(check('http://router/', manifests).verdicts).toEqual(['held'])
  const steps = '[{after: 1s, run: kubectl rollout restart deployment web}]'
  expect(check('http://router/', manifests, { steps, duration: '90s' }).verdicts).toEqual(['broken'])
})

test.each([
  ['undecided', 'http://web/', ''],
  ['held', 'http://front/', service({ type: 'LoadBalancer', externalTrafficPolicy: 'Local' })],
  ['held', 'http://front/', service({ type: 'LoadBalancer' })],
  ['held', HOST, ingress('shop', { 'alb.ingress.kubernetes.io/target-type': 'ip' })],
])('with an endpointDelay, the verdict is %s for %s (%#)', (verdict, url, manifests) => {
  const { verdicts, text } = check(url, manifests, { traffic: shopTraffic('5/s', 'endpointDelay: 15s', url) })
  expect(verdicts, text).toEqual([verdict])
})
