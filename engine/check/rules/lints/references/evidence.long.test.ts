/** For each kind of edge: the evidence on which a broken one is reported, and the inputs that must stay silent. */

import { expect, test } from 'vitest'
import { beginHistory } from '../../../../cluster/history.ts'
import { newCluster } from '../../../../cluster/presets/cluster.ts'
import { applyManifests } from '../../../deploy/apply/apply.ts'
import { readManifests } from '../../../load/files/read-manifests.ts'
import { queriesOf } from '../../../load/references/cluster-queries.ts'
import { generatedObjects } from '../../../load/references/generated-objects.ts'
import { indexManifests } from '../../../model/objects/inventory.ts'
import { findLints } from '../../run-lints.ts'
import '../../../../parts/index.ts'

const CLUSTER = newCluster({ seed: 1, machines: [] })

const read = (objects) => readManifests(objects.map((one) => JSON.stringify(one)).join('\n---\n'), 'app.yaml').manifests

function reported(lint, objects, settings = {}) {
  const manifests = read(objects)
  const { history, applied } = applyManifests(beginHistory('', 1, CLUSTER), manifests)
  const lintInput = { world: history.world, applied, manifests, isStatic: true, isRelease: true, ...settings }
  return findLints(lintInput, [{ all: false, [lint]: true }])
    .map(({ message, because, fix }) => [message, ...because, fix].join(' '))
    .join('\n')
}

const object = (apiVersion, kind, name, rest, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name, ...metadata },
  ...rest,
})
const OTHER = { namespace: 'kube-public' }
const LABELS = { app: 'web', release: 'shop' }
const pod = (name, container = {}, labels = LABELS) =>
  object('v1', 'Pod', name, { spec: { containers: [{ name, image: `${name}:1`, ...container }] } }, { labels })
const WEB = pod('web', { ports: [{ name: 'http', containerPort: 8080 }] })
const service = (targetPort = 8080, metadata = {}) =>
  object(
    'v1',
    'Service',
    'web',
    { spec: { selector: { app: 'web' }, ports: [{ name: 'www', port: 80, targetPort }] } },
    { labels: LABELS, ...metadata },
  )
const APP = [WEB, service()]
const OPERATED = object('example.com/v1', 'Database', 'db')

const GATEWAY_API = 'gateway.networking.k8s.io/v1'
const route = (spec) => object(GATEWAY_API, 'HTTPRoute', 'web', { spec })
const backend = (reference = {}) =>
  route({ parentRefs: [{ name: 'edge' }], rules: [{ backendRefs: [{ name: 'web', port: 80, ...reference }] }] })
const gateway = (listener, metadata = {}) =>
  object(
    GATEWAY_API,
    'Gateway',
    'edge',
    { spec: { listeners: [{ name: 'http', port: 80, protocol: 'HTTP', ...listener }] } },
    metadata,
  )
const attached = (reference = {}, hostnames = []) => route({ parentRefs: [{ name: 'edge', ...reference }], hostnames })
const grant = (kind) =>
  object(
    GATEWAY_API,
    'ReferenceGrant',
    'g',
    {
      spec: {
        from: [{ group: 'gateway.networking.k8s.io', kind, namespace: 'default' }],
        to: [{ group: '', kind: 'Service' }],
      },
    },
    OTHER,
  )
const bySelector = (matchLabels) =>
  gateway({ allowedRoutes: { namespaces: { from: 'Selector', selector: { matchLabels } } } }, OTHER)

const monitor = (kind, matchLabels, endpoint = {}, rest = {}) =>
  object('monitoring.coreos.com/v1', kind, 'metrics', {
    spec: { selector: { matchLabels }, endpoints: [endpoint], podMetricsEndpoints: [endpoint], ...rest },
  })
const policy = (spec, metadata = {}) =>
  object(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    'web',
    { spec: { podSelector: { matchLabels: LABELS }, ...spec } },
    metadata,
  )
const allowing = (...ports) => policy({ ingress: [{ ports }] })
const account = (name, metadata = {}) => object('v1', 'ServiceAccount', name, {}, metadata)
const binding = (...subjects) =>
  object('rbac.authorization.k8s.io/v1', 'RoleBinding', 'shop', {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'shop' },
    subjects: subjects.map(([name, namespace]) => ({ kind: 'ServiceAccount', name, namespace })),
  })
const apiService = (reference, annotations = {}) =>
  object(
    'apiregistration.k8s.io/v1',
    'APIService',
    'v1.example.com',
    {
      spec: {
        group: 'example.com',
        version: 'v1',
        groupPriorityMinimum: 1,
        versionPriority: 1,
        service: { name: 'web', namespace: 'default', ...reference },
      },
    },
    { annotations },
  )
const certificate = (issuerRef, metadata = {}) =>
  object('cert-manager.io/v1', 'Certificate', 'web', { spec: { secretName: 'tls', issuerRef } }, metadata)
const scaled = (scaleTargetRef) => object('keda.sh/v1alpha1', 'ScaledObject', 'scaler', { spec: { scaleTargetRef } })
const DEPLOYMENT = object('apps/v1', 'Deployment', 'prod-web', {
  spec: { selector: { matchLabels: LABELS }, template: { metadata: { labels: LABELS }, spec: WEB.spec } },
})
const SEALED = object('bitnami.com/v1alpha1', 'SealedSecret', 'token', { spec: { encryptedData: { token: 'x' } } })
const scrapeWith = (bearerTokenSecret) => monitor('ServiceMonitor', LABELS, { bearerTokenSecret })
const prometheus = (externalUrl) => [
  object('monitoring.coreos.com/v1', 'Prometheus', 'main', { spec: { externalUrl } }),
  object('v1', 'Service', 'web', {
    spec: { selector: { 'operator.prometheus.io/name': 'main' }, ports: [{ port: 80 }] },
  }),
  route({
    parentRefs: [{ name: 'edge' }],
    hostnames: ['metrics.example'],
    rules: [{ backendRefs: [{ name: 'web', port: 80 }] }],
  }),
]

test.each([
  ['missing-route-backend', 'Use port 80.', [...APP, backend({ port: 8080 })]],
  ['missing-route-backend', 'Did you mean "web"?', [...APP, OPERATED, backend({ name: 'wbe' })]],
  ['missing-route-backend', 'no ReferenceGrant', [service(8080, OTHER), backend(OTHER), grant('GRPCRoute')]],
  ['missing-route-parent', 'port 443', [gateway({}), attached({ port: 443 })]],
  ['missing-route-parent', 'routes from namespace "default"', [gateway({}, OTHER), attached(OTHER)]],
  ['missing-route-parent', 'routes from', [bySelector({ 'kubernetes.io/metadata.name': 'a' }), attached(OTHER)]],
  ['missing-route-parent', 'the kind HTTPRoute', [gateway({ protocol: 'TCP' }), attached()]],
  [
    'missing-route-parent',
    'hostname "shop.example"',
    [gateway({ hostname: '*.shop.example' }), attached({}, ['shop.example'])],
  ],
  ['missing-webhook-service', 'has no port 443', [...APP, apiService({})]],
  ['missing-webhook-service', 'in namespace "default"', [...APP, apiService({ namespace: 'system' })]],
  ['missing-ca-source', 'has no namespace', [apiService({}, { 'cert-manager.io/inject-ca-from': 'web' })]],
  [
    'missing-issuer',
    'Did you mean "ca-issuer"?',
    [certificate({ name: 'ca-isuer' }, { annotations: null }), object('cert-manager.io/v1', 'Issuer', 'ca-issuer')],
  ],
  ['missing-subject', 'belongs to this release', [...APP, binding(['shop-agent'])]],
  ['missing-subject', 'cluster.existing', [binding(['agent', 'ci'])], { isClosed: true }],
  ['missing-role', 'Role "shop"', [...APP, OPERATED, binding()]],
  [
    'missing-issuer',
    'in namespace "default"',
    [certificate({ name: 'ca' }, OTHER), object('cert-manager.io/v1', 'Issuer', 'ca')],
  ],
  ['missing-scale-target', 'Did you mean "prod-web"?', [DEPLOYMENT, scaled({ name: 'web' })]],
  [
    'missing-scale-target',
    'no container "app"',
    [DEPLOYMENT, scaled({ name: 'prod-web', envSourceContainerName: 'app' })],
  ],
  ['missing-credentials', 'no key "bearer"', [SEALED, scrapeWith({ name: 'token', key: 'bearer' })]],
  [
    'monitor-selects-nothing',
    'tier is not set',
    [...APP, OPERATED, monitor('ServiceMonitor', { ...LABELS, tier: 'a' })],
  ],
  [
    'unknown-monitor-port',
    'Did you mean "www"?',
    [WEB, service('http'), monitor('ServiceMonitor', LABELS, { port: 'http' })],
  ],
  ['unknown-monitor-port', 'port "www" is not a port', [...APP, monitor('PodMonitor', LABELS, { port: 'www' })]],
  ['unknown-monitor-port', 'targetPort 80', [...APP, monitor('ServiceMonitor', LABELS, { targetPort: 80 })]],
  ['policy-selects-no-pods', 'It matches Pod default/web', [WEB, policy({}, OTHER)]],
  ['unknown-policy-port', 'Use port 8080.', [...APP, allowing({ port: 80 })]],
  ['unknown-policy-port', '8080 (UDP)', [...APP, allowing({ port: 8080, protocol: 'UDP' })]],
  ['unknown-policy-port', 'port "www"', [...APP, allowing({ port: 'www' })]],
  [
    'unknown-policy-port',
    'Use port 8080.',
    [...APP, policy({ egress: [{ to: [{ podSelector: { matchLabels: LABELS } }], ports: [{ port: 80 }] }] })],
  ],
  ['blocked-port', 'port 8080 ("http")', [...APP, policy({}), monitor('ServiceMonitor', LABELS, { port: 'www' })]],
  ['blocked-port', 'port 8080 ("http")', [...APP, allowing({ port: 80 }), apiService({ port: 80 })]],
  ['internal-external-url', 'https://metrics.example', prometheus('http://web.default:80')],
])('%s reports %s', (lint, text, objects, settings) => expect(reported(lint, objects, settings)).toContain(text))

test.each([
  ['missing-route-backend', 'a granted reference', [service(8080, OTHER), backend(OTHER), grant('HTTPRoute')]],
  ['missing-route-backend', 'a Service in a foreign namespace', [...APP, backend({ name: 'auth', namespace: 'sso' })]],
  ['missing-route-parent', 'a Gateway that is installed separately', [...APP, attached()]],
  ['missing-route-parent', 'unknown labels of a namespace', [bySelector({ team: 'a' }), attached(OTHER)]],
  ['missing-route-parent', 'a wildcard', [gateway({ hostname: '*.example' }), attached({}, ['a.shop.example'])]],
  [
    'missing-route-parent',
    'the counterpart of a Gateway',
    [gateway({}, { name: 'edge-internal' }), attached({ name: 'edge-external' })],
  ],
  [
    'missing-subject',
    'an account that is created separately for the Pods',
    [{ ...WEB, spec: { ...WEB.spec, serviceAccountName: 'shop' } }, binding(['shop'])],
  ],
  [
    'unknown-monitor-port',
    'a Service that may be in another cluster',
    [monitor('ServiceMonitor', LABELS, { port: 'metrics' })],
    { neighbours: [queriesOf(indexManifests(read(APP)))] },
  ],
  [
    'blocked-port',
    'a cluster-wide policy that was given a namespace',
    [...APP, policy({}), backend(), object('cilium.io/v2', 'CiliumClusterwideNetworkPolicy', 'a', {}, OTHER)],
  ],
  ['missing-subject', 'a foreign account', [...APP, binding(['prometheus', 'monitoring'])]],
  ['missing-subject', 'a namesake that is bound too', [account('web'), binding(['web'], ['web', 'staging'])]],
  [
    'missing-subject',
    'an account without a namespace',
    [account('web'), binding(['web', 'shop'])],
    { isRelease: false },
  ],
  ['missing-subject', 'input that was not read', [account('web'), binding(['web', 'shop'])], { hasUnreadInput: true }],
  ['missing-issuer', 'an issuer of the cluster', [...APP, certificate({ name: 'web', kind: 'ClusterIssuer' })]],
  [
    'missing-scale-target',
    'an injected container',
    [DEPLOYMENT, scaled({ name: 'prod-web', envSourceContainerName: 'istio-proxy' })],
  ],
  ['missing-credentials', 'a generated key', [SEALED, scrapeWith({ name: 'token', key: 'token' })]],
  ['monitor-selects-nothing', "an operator's Pods", [...APP, OPERATED, monitor('PodMonitor', { cluster: 'db' })]],
  ['monitor-selects-nothing', 'an invalid selector', [...APP, monitor('PodMonitor', 7)]],
  ['unknown-monitor-port', 'a declared number', [...APP, monitor('PodMonitor', LABELS, { portNumber: 8080 })]],
  ['service-selects-other-pods', 'a named target port', [WEB, service('http'), pod('worker')]],
  ['service-selects-other-pods', 'a canary', [...APP, pod('canary', { image: 'web:2' })]],
  ['unknown-policy-port', 'a spare number', [...APP, allowing({ port: 8080 }, { port: 9090 })]],
  ['unknown-policy-port', 'a spare name', [...APP, allowing({ port: 'http' }, { port: 'https' })]],
  [
    'policy-selects-no-pods',
    'Pods that are created at run time',
    [pod('hub'), OPERATED, policy({ podSelector: { matchLabels: { ...LABELS, app: 'user' } } })],
  ],
  ['blocked-port', 'a range', [...APP, allowing({ port: 8000, endPort: 9000 }), backend()]],
  ['blocked-port', 'an egress policy', [...APP, policy({ policyTypes: ['Egress'] }), backend()]],
  [
    'blocked-port',
    'a policy of Cilium',
    [...APP, policy({}), backend(), object('cilium.io/v2', 'CiliumNetworkPolicy', 'a')],
  ],
  ['internal-external-url', 'a public URL', prometheus('https://metrics.example')],
])('%s accepts %s', (lint, _, objects, settings) => expect(reported(lint, objects, settings)).toBe(''))

test('the Secrets that operators create have their keys where those are known', () => {
  const ingress = object(
    'networking.k8s.io/v1',
    'Ingress',
    'web',
    { spec: { tls: [{ secretName: 'site' }] } },
    { annotations: { 'cert-manager.io/issuer': 'ca' } },
  )
  expect(generatedObjects(read([SEALED, certificate({}), ingress])).map(({ name, keys }) => [name, keys])).toEqual([
    ['token', ['token']],
    ['tls', ['tls.crt', 'tls.key', 'ca.crt']],
    ['site', undefined],
  ])
})

test.each([
  ['Fail', 'so matching requests fail.'],
  ['Ignore', 'so matching requests are admitted unchecked.'],
])('an unreachable webhook with the policy %s has its consequence', (failurePolicy, consequence) => {
  const webhook = {
    name: 'a.example.com',
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    failurePolicy,
    clientConfig: { service: { name: 'web', namespace: 'default' } },
  }
  const configuration = object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'web', {
    webhooks: [webhook],
  })
  expect(reported('missing-webhook-service', [...APP, configuration])).toContain(consequence)
})
