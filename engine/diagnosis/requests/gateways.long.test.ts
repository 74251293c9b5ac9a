import {
  about,
  forkWith,
  fromWorkstation,
  NOTHING,
  service,
  testAnswers,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'
import { manifest } from '../../../tests/diagnosis/reports.ts'

const HTTP = { name: 'http', port: 8080, protocol: 'HTTP' }
const secure = (certificate, listener = {}) => ({
  name: 'https',
  port: 8443,
  protocol: 'HTTPS',
  tls: { certificateRefs: [certificate] },
  ...listener,
})
const API = 'gateway.networking.k8s.io/v1'
const gateway = (listeners, gatewayClassName = 'generic') =>
  manifest(API, 'Gateway', 'public', { spec: { gatewayClassName, listeners } })
const route = (parent = {}, backend = {}, rest = {}) =>
  manifest(API, 'HTTPRoute', 'web', {
    spec: {
      parentRefs: [{ name: 'public', ...parent }],
      hostnames: ['api.example'],
      rules: [{ backendRefs: [{ name: 'web', port: 80, ...backend }], ...rest }],
    },
  })
const inShop = (object) => ({ ...object, metadata: { ...object.metadata, namespace: 'shop' } })
const ROUTE = about('httproute/web')
const GATEWAY = about('gateway/public')
const visit = (path = '/') => fromWorkstation(`http://api.example:8080${path}`)
const SECURE_VISIT = fromWorkstation('https://api.example:8443/')
const scaleDown = (name) => [`kubectl scale deployment ${name} --replicas=0`, 10]

testAnswers(forkWith(webCluster(), gateway([HTTP]), 15), [
  ['a healthy Gateway', [], GATEWAY, NOTHING],
  ['a healthy route', [route(), 3], ROUTE, NOTHING],
  ['a request along it', [route(), 3], visit(), NOTHING],
  [
    'a misspelt class',
    [gateway([HTTP], 'genric')],
    GATEWAY,
    { type: 'route-class-unknown', edits: ['spec.gatewayClassName="generic"'] },
  ],
  [
    'a misspelt parent',
    [route({ name: 'pubilc' })],
    ROUTE,
    { type: 'route-parent-missing', edits: ['spec.parentRefs[0].name="public"'] },
  ],
  [
    'a parent in another namespace',
    [route({ namespace: 'shop' })],
    ROUTE,
    { edits: ['spec.parentRefs[0].namespace="default"'] },
  ],
  [
    'an unrelated parent is not replaced',
    [route({ name: 'internal' })],
    ROUTE,
    { type: 'route-parent-missing', edits: [] },
  ],
  ['a parent of another kind is not judged', [route({ kind: 'Service', group: '', name: 'web' })], ROUTE, NOTHING],
  [
    'an unknown listener',
    [route({ sectionName: 'https' }), 3],
    ROUTE,
    { type: 'route-listener-unknown', listeners: ['http:8080'], shows: ['reason: NoMatchingParent'] },
  ],
  [
    'a hostname that no listener has',
    [gateway([{ ...HTTP, hostname: 'shop.example' }]), route(), 3],
    ROUTE,
    { type: 'route-hostname-not-allowed', hostnames: ['shop.example'] },
  ],
  [
    'a route from another namespace',
    [
      service('web', { selector: undefined, type: 'ExternalName', externalName: 'example.com' }, { namespace: 'shop' }),
      inShop(route({ namespace: 'default' })),
      3,
    ],
    about('httproute/web -n shop'),
    { type: 'route-namespace-not-allowed', at: 'Gateway/public spec.listeners' },
  ],
  [
    'a backend in another namespace needs a grant',
    [route({}, { name: 'kube-dns', namespace: 'kube-system', port: 53 }), 3],
    visit(),
    { type: 'route-reference-not-granted', targetKind: 'Service' },
  ],
  ['a missing backend', [route({}, { name: 'wbe' }), 3], ROUTE, 'route-backend-missing'],
  ['a wrong port', [route({}, { port: 81 }), 3], ROUTE, { edits: ['spec.rules[0].backendRefs[0].port=80'] }],
  [
    'a prefix that the backend does not serve',
    [route({}, {}, { matches: [{ path: { value: '/app' } }] }), 3],
    visit('/app'),
    { type: 'route-path-not-served', at: 'HTTPRoute/web spec.rules[0].filters' },
  ],
  [
    'a misspelt host',
    [route(), 3],
    fromWorkstation('http://aip.example:8080/'),
    { type: 'route-host-unknown', at: 'HTTPRoute/web spec.hostnames' },
  ],
  [
    'a missing certificate',
    [gateway([HTTP, secure({ name: 'absent' })]), 3],
    GATEWAY,
    { type: 'route-certificate-missing', at: 'Gateway/public spec.listeners[1].tls.certificateRefs[0]' },
  ],
  [
    'it explains a request over TLS',
    [gateway([HTTP, secure({ name: 'absent' })]), route(), 3],
    SECURE_VISIT,
    'route-certificate-missing',
  ],
  ['it does not concern a plain request', [gateway([HTTP, secure({ name: 'absent' })]), route(), 3], visit(), NOTHING],
  [
    'a certificate in another namespace needs a grant',
    [gateway([HTTP, secure({ name: 'tls', namespace: 'shop' })]), 3],
    GATEWAY,
    { type: 'route-reference-not-granted', targetKind: 'Secret' },
  ],
  [
    'a certificate of another kind is reported as its condition',
    [gateway([HTTP, secure({ name: 'tls', kind: 'ConfigMap' })]), 3],
    GATEWAY,
    'route-condition-false',
  ],
  [
    'an unsupported protocol',
    [gateway([HTTP, { name: 'raw', port: 9000, protocol: 'example.com/raw' }]), 3],
    GATEWAY,
    { type: 'route-condition-false', reason: 'UnsupportedProtocol' },
  ],
  [
    'a controller without Pods does not stop a proxy that runs',
    scaleDown('gateway-controller -n kube-system'),
    GATEWAY,
    NOTHING,
  ],
  [
    'it leaves a new Gateway without a proxy',
    [...scaleDown('gateway-controller -n kube-system'), inShop(gateway([HTTP]))],
    about('gateway/public -n shop'),
    { type: 'route-controller-down', at: 'Deployment/gateway-controller' },
  ],
  [
    'a route reports a proxy without Pods',
    [route(), ...scaleDown('gateway-controller -n kube-system'), ...scaleDown('public-generic')],
    ROUTE,
    { type: 'route-controller-down', at: 'Deployment/public-generic' },
  ],
  [
    'a controller that is gone',
    ['kubectl delete deployment gateway-controller -n kube-system', 10, inShop(gateway([HTTP]))],
    about('gateway/public -n shop'),
    'route-controller-missing',
  ],
])
