import { expect, test } from 'vitest'
import {
  autoscaler,
  binding,
  customResource,
  deployment,
  helmRelease,
  ingress,
  inKubePublic,
  inNamespace,
  labelled,
  named,
  object,
  pod,
  role,
  route,
  service,
  statefulSet,
} from '../../fixtures.ts'
import { inClosedCluster, inEnvironment, inRelease, lint, withUnreadInput } from '../fixtures.ts'
import '../../../../parts/index.ts'

const issuer = (name, kind = 'Issuer') => object('cert-manager.io/v1', kind, name, { spec: { selfSigned: {} } })
const issuedBy = (name, kind) =>
  object('cert-manager.io/v1', 'Certificate', 'shop', { spec: { secretName: 'tls', issuerRef: { name, kind } } })
const issuers = (...names) => names.map((name) => issuer(name))
const account = (name) => object('v1', 'ServiceAccount', name)
const boundTo = (...namespaces) =>
  binding({ subjects: namespaces.map((namespace) => ({ kind: 'ServiceAccount', name: 'agent', namespace })) })
const CA_ISSUER = { ...issuer('ca'), spec: { ca: { secretName: 'root' } } }
const gateway = (name) => object('gateway.networking.k8s.io/v1', 'Gateway', name)
const ROUTE = route({ parentRefs: [{ name: 'edge' }] })
const PEERS = statefulSet({ serviceName: 'peers' })

test.each([
  [
    'a ClusterIssuer of that name',
    [issuedBy('acme'), issuer('acme', 'ClusterIssuer')],
    [
      'Issuer default/acme is not in the manifests',
      'The input has a ClusterIssuer of that name. Correct the kind in the reference.',
    ],
  ],
  [
    'an Issuer of that name',
    [issuedBy('acme', 'ClusterIssuer'), issuer('acme')],
    [
      'ClusterIssuer acme is not in the manifests',
      'The input has an Issuer of that name. Correct the kind in the reference.',
    ],
  ],
  [
    'an Issuer in another namespace of the environment',
    { ...inEnvironment(issuedBy('acme')), neighbours: [inKubePublic(issuer('acme'))] },
    [
      'Issuer default/acme is not in the manifests',
      'The input has it in namespace "kube-public". Correct the namespace of the Issuer or of the reference.',
    ],
  ],
  [
    'a name that lacks a prefix',
    [issuedBy('acme'), issuer('prod-acme')],
    ['Issuer default/acme is not in the manifests', 'Did you mean "prod-acme"?'],
  ],
  [
    'a name with an extra suffix',
    [issuedBy('acme-prod'), issuer('acme')],
    ['Issuer default/acme-prod is not in the manifests', 'Did you mean "acme"?'],
  ],
  [
    'a misspelling beside unread input',
    withUnreadInput(issuedBy('letsencrpyt'), issuer('letsencrypt')),
    ['Issuer default/letsencrpyt is not in the manifests', 'Did you mean "letsencrypt"?'],
  ],
  [
    'a misspelling, despite an unrendered release',
    { objects: [issuedBy('letsencrpyt'), issuer('letsencrypt')], unrendered: [helmRelease('base')] },
    ['Issuer default/letsencrpyt is not in the manifests', 'Did you mean "letsencrypt"?'],
  ],
  [
    'a name of the release',
    inRelease(issuedBy('shop-ca'), pod()),
    [
      'Issuer default/shop-ca is not in the manifests',
      'Its name belongs to this release, and the chart does not render it with these values.',
    ],
  ],
  [
    'a name from the release label',
    inRelease(labelled({ release: 'prod' }, issuedBy('prod-ca')), pod()),
    [
      'Issuer default/prod-ca is not in the manifests',
      'Its name belongs to this release, and the chart does not render it with these values.',
    ],
  ],
  [
    'a closed cluster',
    inClosedCluster(issuedBy('acme')),
    ['Issuer default/acme is not in the manifests', 'It is not in cluster.existing either.'],
  ],
  [
    'an environment with three others',
    inEnvironment(issuedBy('acme'), ...issuers('x', 'y', 'z')),
    ['Issuer default/acme is not in the manifests', 'The environment has only Issuer x, Issuer y, Issuer z.'],
  ],
  [
    'an environment with more',
    inEnvironment(issuedBy('acme'), ...issuers('w', 'x', 'y', 'z')),
    [
      'Issuer default/acme is not in the manifests',
      'The environment has only Issuer w, Issuer x, Issuer y and others.',
    ],
  ],
])('missing-issuer reports %s', (_title, input, expected) => {
  expect(lint('missing-issuer', input)).toEqual(expected)
})

test.each([
  ['an environment without issuers', inEnvironment(issuedBy('acme'))],
  ['other issuers outside an environment', [issuedBy('acme'), issuer('x')]],
  ['another kind in another namespace', inRelease(issuedBy('acme', 'ClusterIssuer'), inKubePublic(issuer('acme')))],
  ['a Certificate whose namespace is not settled', [issuedBy('acme'), inKubePublic(issuer('acme'))]],
  ['an Issuer whose namespace is not settled', [inKubePublic(issuedBy('acme')), issuer('acme')]],
  ['a similar Issuer that is in use', [issuedBy('acme'), issuer('prod-acme'), named('other', issuedBy('prod-acme'))]],
  ['a name outside the release', inRelease(issuedBy('shopping'), pod())],
  ['a ClusterIssuer that users supply', inRelease(issuedBy('shop-ca', 'ClusterIssuer'), pod())],
  ['a namespace where the release runs nothing', inRelease(issuedBy('shop-ca'), inKubePublic(pod()))],
  ['a related name outside a release', [issuedBy('shop-ca'), pod()]],
  [
    'kube-system',
    {
      ...inEnvironment(inNamespace('kube-system', issuedBy('acme')), inNamespace('kube-system', issuer('x'))),
      isClosed: true,
    },
  ],
  ['a variable', inClosedCluster(issuedBy('$ISSUER'))],
  ['what unread input may hold', withUnreadInput(issuedBy('acme'), issuer('acme', 'ClusterIssuer'))],
  ['what an operator may create', inClosedCluster(issuedBy('acme'), customResource('acme'))],
  [
    'what an unrendered release may create',
    { objects: [issuedBy('acme'), issuer('acme', 'ClusterIssuer')], unrendered: [helmRelease('base')] },
  ],
])('missing-issuer does not report %s', (_title, input) => {
  expect(lint('missing-issuer', input)).toEqual([])
})

test.each([
  [
    'a wrong namespace, despite an unrendered release',
    { objects: [ROUTE, inKubePublic(gateway('edge'))], unrendered: [helmRelease('base')] },
    [
      'Gateway default/edge is not in the environment',
      'The input has it in namespace "kube-public". Correct the namespace of the Gateway or of the reference.',
    ],
  ],
  [
    'an environment with another Gateway',
    inEnvironment(ROUTE, gateway('internal')),
    ['Gateway default/edge is not in the environment', 'The environment has only Gateway internal.'],
  ],
])('missing-route-parent reports %s', (_title, input, expected) => {
  expect(lint('missing-route-parent', input)).toEqual(expected)
})

test.each([
  [
    'another kind of workload',
    [autoscaler(), statefulSet()],
    [
      'spec.scaleTargetRef.name: Deployment default/web is not in the manifests',
      'The input has a StatefulSet of that name. Correct the kind in the reference.',
    ],
  ],
  [
    'an environment with other Deployments',
    inEnvironment(autoscaler(), deployment({ name: 'queue' })),
    [
      'spec.scaleTargetRef.name: Deployment default/web is not in the manifests',
      'The environment has only Deployment default/queue.',
    ],
  ],
])('missing-scale-target reports %s', (_title, input, expected) => {
  expect(lint('missing-scale-target', input)).toEqual(expected)
})

test.each([
  ['a Service of that name', [autoscaler(), service()]],
  [
    'what missing-object has reported',
    {
      objects: [autoscaler(), statefulSet()],
      findings: [{ rule: 'missing-object', object: 'HorizontalPodAutoscaler default/web' }],
    },
  ],
])('missing-scale-target does not report %s', (_title, input) => {
  expect(lint('missing-scale-target', input)).toEqual([])
})

test.each([
  [
    'a Role of that name',
    [binding({ roleKind: 'ClusterRole' }), role([])],
    [
      'roleRef names ClusterRole "reader", which is neither in the manifests nor a default role',
      'The input has a Role of that name. Correct the kind in the reference.',
    ],
  ],
  [
    'a ClusterRole of that name',
    [binding(), role([], 'ClusterRole')],
    [
      'roleRef names Role "reader", which is neither in the manifests nor a default role',
      'The input has a ClusterRole of that name. Correct the kind in the reference.',
    ],
  ],
  [
    'no other kind if that has its own binding',
    [binding(), role([], 'ClusterRole'), binding({ kind: 'ClusterRoleBinding', roleKind: 'ClusterRole' })],
    ['roleRef names Role "reader", which is neither in the manifests nor a default role'],
  ],
  [
    'a ClusterRole of the release',
    inRelease(binding({ roleKind: 'ClusterRole', roleName: 'web-reader' }), pod(), customResource('queue')),
    [
      'roleRef names ClusterRole "web-reader", which is neither in the manifests nor a default role',
      'Its name belongs to this release, and the chart does not render it with these values.',
    ],
  ],
])('missing-role reports %s', (_title, input, expected) => {
  expect(lint('missing-role', input)).toEqual(expected)
})

test('missing-role does not report a release without workloads', () => {
  const input = inRelease(binding({ roleKind: 'ClusterRole', roleName: 'web-reader' }), customResource('queue'))
  expect(lint('missing-role', input)).toEqual([])
})

test('missing-subject reports a wrong namespace', () => {
  const input = [boundTo('shop'), inKubePublic(account('agent'))]
  expect(lint('missing-subject', input)).toEqual([
    'subject ServiceAccount shop/agent is not in the manifests',
    'The input has it in namespace "kube-public". Correct the namespace of the ServiceAccount or of the reference.',
  ])
})

test.each([
  ['a namesake that is bound too', [boundTo('shop', 'kube-public'), inKubePublic(account('agent'))]],
  [
    'a namesake in another application',
    { ...inEnvironment(boundTo('shop')), neighbours: [inKubePublic(account('agent'))] },
  ],
  ['an environment with other accounts', inEnvironment(boundTo('default'), account('queue'))],
  ['a workload of that name', [boundTo('default'), deployment({ name: 'agent' })]],
  [
    'the account of a workload',
    inClosedCluster(boundTo('default'), deployment({ podSpec: { serviceAccountName: 'agent' } })),
  ],
  ['a variable namespace', inClosedCluster(boundTo('$NAMESPACE'))],
  ['the default account', inClosedCluster(binding({ subjects: [{ kind: 'ServiceAccount', name: 'default' }] }))],
])('missing-subject does not report %s', (_title, input) => {
  expect(lint('missing-subject', input)).toEqual([])
})

test('missing-credentials reports a generated Secret with a longer name', () => {
  const input = [CA_ISSUER, { ...issuedBy('ca'), spec: { secretName: 'root-tls' } }]
  expect(lint('missing-credentials', input)).toEqual([
    'spec.ca.secretName: Secret default/root is not in the manifests',
    'Did you mean "root-tls"?',
  ])
})

test.each([
  ['a generated Secret', inClosedCluster(CA_ISSUER, { ...issuedBy('ca'), spec: { secretName: 'root' } })],
  [
    'a Secret that a workload may create',
    inClosedCluster(CA_ISSUER, pod(), role([{ apiGroups: [''], resources: ['secrets'], verbs: ['create'] }])),
  ],
])('missing-credentials does not report %s', (_title, input) => {
  expect(lint('missing-credentials', input)).toEqual([])
})

test.each([
  [
    'the headless Service of its Pods',
    [PEERS, service({}, { clusterIP: 'None' })],
    ['spec.serviceName names Service "peers", which is not in the manifests', 'Did you mean "web"?'],
  ],
  [
    'no suggestion for a Service with a cluster IP',
    [PEERS, service()],
    ['spec.serviceName names Service "peers", which is not in the manifests'],
  ],
  [
    'no suggestion for a Service of other Pods',
    [PEERS, deployment({ name: 'db' }), service({}, { clusterIP: 'None', selector: { app: 'db' } })],
    ['spec.serviceName names Service "peers", which is not in the manifests'],
  ],
])('missing-service reports %s', (_title, input, expected) => {
  expect(lint('missing-service', input)).toEqual(expected)
})

test('missing-ingress-backend reports a Service that an unrendered release is unrelated to', () => {
  const input = { objects: [ingress({ backend: 'web-api' }), deployment()], unrendered: [helmRelease('base')] }
  expect(lint('missing-ingress-backend', input)).toEqual(['backend Service "web-api" is not in the manifests'])
})

test('missing-ingress-backend does not report the Service of the API server', () => {
  const input = [ingress({ backend: 'kubernetes', port: 443 }), pod()]
  expect(lint('missing-ingress-backend', input)).toEqual([])
})

test.each([
  ['it is named after a custom resource', customResource('llm-gpu'), false],
  ['that resource is in another namespace', inKubePublic(customResource('llm-gpu')), true],
  ['both Services are named after the resource', customResource('llm'), true],
  ['it is named after a built-in object', account('llm-gpu'), true],
])('whether a backend is a misspelling of a similar Service if %s', (_title, owner, isReported) => {
  const similar = { ...service(), metadata: { name: 'llm-cpu-predictor' } }
  const referrer = route({ rules: [{ backendRefs: [{ name: 'llm-gpu-predictor', port: 80 }] }] })
  const problem = [
    'backend Service default/llm-gpu-predictor is not in the manifests',
    'Did you mean "llm-cpu-predictor"?',
  ]
  expect(lint('missing-route-backend', inEnvironment(referrer, similar, owner))).toEqual(isReported ? problem : [])
})
