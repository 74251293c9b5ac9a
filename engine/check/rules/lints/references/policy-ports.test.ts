import { expect, test } from 'vitest'
import {
  customResource,
  deployment,
  ingress,
  labelled,
  monitor,
  named,
  object,
  pod,
  policy,
  route,
  selecting,
  service,
  serving,
  webhook,
} from '../../fixtures.ts'
import { lint, withUnreadInput } from '../fixtures.ts'
import '../../../../parts/index.ts'

const allowing = (...ports) => policy({ ingress: [{ ports }] })
const SERVER = deployment({ main: serving(8080, 'http') })
const SERVICE = labelled({ app: 'web' }, service({ name: 'web', targetPort: 8080 }))
const PUBLISHED = [SERVER, SERVICE, ingress()]
const egressTo = (to, ...ports) =>
  policy({ podSelector: selecting('client'), egress: [{ to, ports: ports.map((port) => ({ port })) }] })
const WEB = { podSelector: selecting('web') }
const admitting = (...from) => policy({ ingress: [{ from }] })
const inNamespace = (name) => ({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } })
const ROUTE = route({
  parentRefs: [{ name: 'edge', namespace: 'infra' }],
  rules: [{ backendRefs: [{ name: 'web', port: 80 }] }],
})
const TWO_PORTS = deployment({ main: { ports: [{ containerPort: 8080 }, { containerPort: 9090 }] } })

test.each([
  [
    'a lower port',
    [allowing({ port: 8079 }), ...PUBLISHED],
    [
      'it sends traffic to port 8080 ("http") of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: http}]} to spec.ingress of the policy (app.yaml:1:139), with the sender in "from".',
    ],
  ],
  [
    'a higher port',
    [allowing({ port: 8081 }), ...PUBLISHED],
    [
      'it sends traffic to port 8080 ("http") of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: http}]} to spec.ingress of the policy (app.yaml:1:139), with the sender in "from".',
    ],
  ],
  [
    'another protocol',
    [allowing({ port: 8080, protocol: 'UDP' }), ...PUBLISHED],
    [
      'it sends traffic to port 8080 ("http") of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: http}]} to spec.ingress of the policy (app.yaml:1:139), with the sender in "from".',
    ],
  ],
  [
    'another name',
    [allowing({ port: 'admin' }), ...PUBLISHED],
    [
      'it sends traffic to port 8080 ("http") of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: http}]} to spec.ingress of the policy (app.yaml:1:139), with the sender in "from".',
    ],
  ],
  [
    'explicit policyTypes',
    [policy({ policyTypes: ['Ingress'] }), ...PUBLISHED],
    [
      'it sends traffic to port 8080 ("http") of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: http}]} to spec.ingress of the policy (app.yaml:1:87), with the sender in "from".',
    ],
  ],
  [
    'the policy that has rules',
    [named('deny', policy()), allowing({ port: 90 }), ...PUBLISHED],
    [
      'it sends traffic to port 8080 ("http") of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: http}]} to spec.ingress of the policy (app.yaml:3:139), with the sender in "from".',
    ],
  ],
  [
    'an undeclared default targetPort',
    [policy(), SERVER, service(), ingress()],
    [
      'it sends traffic to port 80 of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: 80}]} to spec.ingress of the policy (app.yaml:1:87), with the sender in "from".',
    ],
  ],
  [
    'a UDPRoute',
    [
      policy(),
      SERVER,
      service({ protocol: 'UDP', targetPort: 8080 }),
      route({ rules: [{ backendRefs: [{ name: 'web', port: 80 }] }] }, 'UDPRoute'),
    ],
    [
      'it sends traffic to port 8080 of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: 8080, protocol: UDP}]} to spec.ingress of the policy (app.yaml:1:87), with the sender in "from".',
    ],
  ],
  [
    'a ServiceMonitor',
    [policy(), SERVER, SERVICE, monitor('ServiceMonitor', { endpoints: [{ port: 'web' }] })],
    [
      'it sends traffic to port 8080 ("http") of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: http}]} to spec.ingress of the policy (app.yaml:1:87), with the sender in "from".',
    ],
  ],
  [
    'a PodMonitor',
    [policy(), SERVER, monitor('PodMonitor', { podMetricsEndpoints: [{ port: 'http' }] })],
    [
      'it sends traffic to port 8080 ("http") of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: http}]} to spec.ingress of the policy (app.yaml:1:87), with the sender in "from".',
    ],
  ],
  [
    'a webhook',
    [allowing({ port: 90 }), SERVER, SERVICE, webhook()],
    [
      'it sends traffic to port 8080 ("http") of Deployment default/web, which NetworkPolicy default/web does not allow',
      'Add the rule {ports: [{port: http}]} to spec.ingress of the policy (app.yaml:1:139), with the sender in "from".',
    ],
  ],
])('blocked-port reports %s', (_title, input, expected) => {
  expect(lint('blocked-port', input)).toEqual(expected)
})

test.each([
  ['what blocked-webhook covers', [policy(), SERVER, SERVICE, webhook()]],
  ['the end of a range', [allowing({ port: 8000, endPort: 8080 }), ...PUBLISHED]],
  ['the name of the port', [allowing({ port: 90 }, { port: 'http' }), ...PUBLISHED]],
  ['all TCP ports', [allowing({ protocol: 'TCP' }), ...PUBLISHED]],
  ['a rule without ports', [allowing(), ...PUBLISHED]],
  ['an egress policy', [policy({ policyTypes: ['Egress'] }), ...PUBLISHED]],
  ['a policy for other Pods', [policy({ podSelector: selecting('db') }), ...PUBLISHED]],
  ['the host network', [policy(), pod({}, { hostNetwork: true }), SERVICE, ingress()]],
  ['an unknown port name', [policy(), SERVER, service({ targetPort: 'admin' }), ingress()]],
  ['a port that the Service lacks', [policy(), SERVER, SERVICE, ingress({ port: 90 })]],
  ['a UDP port behind an Ingress', [policy(), SERVER, service({ protocol: 'UDP' }), ingress()]],
  ['what unread input may allow', withUnreadInput(policy(), ...PUBLISHED)],
  ['what a Cilium policy may allow', [policy(), object('cilium.io/v2', 'CiliumNetworkPolicy', 'web'), ...PUBLISHED]],
  ['a policy that may be in another cluster', { objects: PUBLISHED, neighbours: [policy()] }],
])('blocked-port does not report %s', (_title, input) => {
  expect(lint('blocked-port', input)).toEqual([])
})

test.each([
  [
    'the port of the Service',
    [allowing({ port: 80 }), SERVER, SERVICE],
    [
      'a rule allows port 80 (TCP), which no Pod of Deployment default/web has',
      'The Pods declare 8080 ("http").',
      'Use port 8080. 80 is the port of the Service, and a policy sees that of the Pod.',
    ],
  ],
  [
    'an unrelated port',
    [allowing({ port: 90 }), SERVER, SERVICE],
    ['a rule allows port 90 (TCP), which no Pod of Deployment default/web has', 'The Pods declare 8080 ("http").'],
  ],
  [
    'a specific selector beside an operator',
    [allowing({ port: 90 }), SERVER, customResource('queue')],
    ['a rule allows port 90 (TCP), which no Pod of Deployment default/web has', 'The Pods declare 8080 ("http").'],
  ],
  [
    'a policy for all Pods',
    [policy({ podSelector: {}, ingress: [{ ports: [{ port: 90 }] }] }), SERVER],
    ['a rule allows port 90 (TCP), which no Pod of Deployment default/web has', 'The Pods declare 8080 ("http").'],
  ],
  [
    'an egress rule',
    [egressTo([WEB], 90), SERVER],
    ['a rule allows port 90 (TCP), which no Pod of Deployment default/web has', 'The Pods declare 8080 ("http").'],
  ],
  [
    'the target of an unrelated Service',
    [allowing({ port: 90 }), SERVER, service({ port: 90 }, { selector: { app: 'db' } })],
    ['a rule allows port 90 (TCP), which no Pod of Deployment default/web has', 'The Pods declare 8080 ("http").'],
  ],
  [
    'a name while a declared port is closed',
    [allowing({ port: 8080 }, { port: 'admin' }), TWO_PORTS, SERVICE],
    ['a rule allows port "admin" (TCP), which no Pod of Deployment default/web has', 'The Pods declare 8080 and 9090.'],
  ],
])('unknown-policy-port reports %s', (_title, input, expected) => {
  expect(lint('unknown-policy-port', input)).toEqual(expected)
})

test.each([
  ['a spare number while the served port is open', [allowing({ port: 8080 }, { port: 90 }), TWO_PORTS, SERVICE]],
  ['a rule without a number', [allowing({ protocol: 'UDP' }), SERVER]],
  ['the port of an injected sidecar', [allowing({ port: 15090 }), SERVER]],
  ['Pods that declare no ports', [allowing({ port: 90 }), pod(), SERVICE]],
  ['a port in an argument', [allowing({ port: 90 }), pod({ ...serving(8080), args: ['--admin=:90'] })]],
  ['the target of a second Service', [allowing({ port: 90 }), SERVER, SERVICE, named('admin', service({ port: 90 }))]],
  [
    'all Pods beside an operator',
    [policy({ podSelector: {}, ingress: [{ ports: [{ port: 90 }] }] }), SERVER, customResource('queue')],
  ],
  ['egress with one used port', [egressTo([WEB], 90, 8080), SERVER]],
  ['egress to other namespaces', [egressTo([{ ...WEB, namespaceSelector: {} }], 90), SERVER]],
  ['egress to all Pods', [egressTo([{ podSelector: {} }], 90), SERVER]],
  ['egress that includes unknown Pods', [egressTo([WEB, { podSelector: selecting('db') }], 90), SERVER]],
])('unknown-policy-port does not report %s', (_title, input) => {
  expect(lint('unknown-policy-port', input)).toEqual([])
})

test.each([
  [
    'by name, if the policy has its number',
    [allowing({ port: 8080 }), SERVER, service({ targetPort: 'http' }), ingress()],
  ],
  [
    'for UDP',
    [
      allowing({ port: 80, protocol: 'UDP' }),
      SERVER,
      service({ protocol: 'UDP' }),
      route({ rules: [{ backendRefs: [{ name: 'web', port: 80 }] }] }, 'UDPRoute'),
    ],
  ],
])('blocked-port resolves the target port %s', (_title, input) => {
  expect(lint('blocked-port', input)).toEqual([])
})

test.each([
  [
    [admitting(inNamespace('monitoring')), ...PUBLISHED],
    'runs in a namespace with kubernetes.io/metadata.name=monitoring',
  ],
  [[admitting({ podSelector: {} }), SERVER, SERVICE, ROUTE], 'runs in the namespace "default"'],
])('blocked-ingress-controller says what the controller must do (row %#)', (input, condition) => {
  expect(lint('blocked-ingress-controller', input)[0]).toBe(
    `NetworkPolicy default/web lets its controller reach Deployment default/web only if the controller ${condition}`,
  )
})

test.each([
  ['the usual controller', [admitting(inNamespace('monitoring'), inNamespace('ingress-nginx')), ...PUBLISHED]],
  ['the namespace of the Gateway', [admitting(inNamespace('infra')), SERVER, SERVICE, ROUTE]],
  ['a port that is blocked for all', [allowing({ port: 1 }), ...PUBLISHED]],
])('blocked-ingress-controller does not report %s', (_title, input) => {
  expect(lint('blocked-ingress-controller', input)).toEqual([])
})
