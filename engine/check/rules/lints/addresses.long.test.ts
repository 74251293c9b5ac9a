import { expect, test } from 'vitest'
import {
  configMap,
  customResource,
  deployment,
  helmRelease,
  ingress,
  inNamespace,
  named,
  policy,
  role,
  selecting,
  service,
  serving,
} from '../fixtures.ts'
import { inEnvironment, lint, running, withUnreadInput } from './fixtures.ts'
import '../../../parts/index.ts'

const client = (address) =>
  deployment({ name: 'client', main: { env: [{ name: 'API_URL', value: `http://${address}` }] } })
const SERVER = [deployment({ main: serving(80) }), service()]
const CONNECTED = [client('web'), ...SERVER]
const egress = (...rules) => policy({ podSelector: selecting('client'), policyTypes: ['Egress'], egress: rules })
const HTTP_ONLY = egress({ ports: [{ port: 80 }] })
const messagesOf = (name, input) => lint(name, input).slice(0, 1)

test.each([
  [{ command: ['restic'], args: ['backup', '--host', 'web:81'] }, 0],
  [{ image: 'restic/restic:0.18.0', args: ['backup', '--host=web:81'] }, 0],
  [{ command: ['sh', '-c', 'restic backup --host web:81 /data'] }, 0],
  [{ command: ['restic', 'backup', '--stdin-from-command', '--', 'dump', '--host', 'web:81'] }, 1],
  [{ command: ['dump', '--host', 'web:81'] }, 1],
  [{ command: ['sh', '-c', 'pg_dump -U restic --host web:81 > /tmp/dump'] }, 1],
  [{ command: ['sh', '-c', 'pg_dump -f /backup/restic --host web:81'] }, 1],
  [{ command: ['sh', '-c', 'pg_dump -U \\\n  restic --host web:81'] }, 1],
  [{ command: ['sh', '-c', 'if true; then TZ=UTC nice -n 19 restic backup --host web:81 /data; fi'] }, 0],
  [{ command: ['sh', '-c', 'out=$(restic snapshots --host web:81 --json)'] }, 0],
  [{ command: ['zabbix_sender', '--host', 'web:81'] }, 0],
])('--host in %j gives %i findings, because restic only records it', (main, count) => {
  expect(messagesOf('unknown-service-address', [deployment({ name: 'client', main }), ...SERVER])).toHaveLength(count)
})

test.each([
  [
    'a port that the Service lacks',
    [client('web:81'), ...SERVER],
    ['variable API_URL of container "main" names "web:81", but Service default/web has no port 81, only 80'],
  ],
  [
    'a wrong port in a running cluster',
    running(client('web:81'), ...SERVER),
    ['variable API_URL of container "main" names "web:81", but Service default/web has no port 81, only 80'],
  ],
  [
    'a malformed name of an existing Service',
    [client('web.default.cluster.local'), ...SERVER],
    ['variable API_URL of container "main" names "web.default.cluster.local", which does not resolve'],
  ],
  [
    'a missing Service in an environment',
    inEnvironment(client('payments.default.svc')),
    [
      'variable API_URL of container "main" names "payments.default.svc", which does not resolve: there is no Service default/payments',
    ],
  ],
  [
    'a misspelt Service',
    [client('paymnets'), deployment(), named('payments', service())],
    [
      'variable API_URL of container "main" names "paymnets", which does not resolve: there is no Service default/paymnets',
    ],
  ],
  [
    'a port that another application of the environment lacks',
    { ...inEnvironment(client('web:81')), neighbours: SERVER },
    ['variable API_URL of container "main" names "web:81", but Service default/web has no port 81, only 80'],
  ],
  ['a port of a Service that may be in another cluster', { objects: [client('web:81')], neighbours: SERVER }, []],
  ['a missing Service outside an environment', [client('payments.default.svc')], []],
  ['a namespace without known workloads', inEnvironment(client('payments.billing.svc')), []],
  [
    'a similar name that another application has',
    { objects: [client('paymnets'), named('payments', service())], neighbours: [named('paymnets', service())] },
    [],
  ],
  ['the host of an Ingress', inEnvironment(client('shop.default'), ingress({ host: 'shop.default' })), []],
  [
    'a host that only resembles that of an Ingress',
    inEnvironment(client('shop.default'), ingress({ host: 'blog.default' })),
    [
      'variable API_URL of container "main" names "shop.default", which does not resolve: there is no Service default/shop',
    ],
  ],
  [
    'a workload without a Service',
    [client('web'), deployment()],
    ['variable API_URL of container "main" names "web", which does not resolve: there is no Service default/web'],
  ],
  ['a workload whose Service an operator may create', [client('web'), deployment(), customResource('web')], []],
  [
    'a workload without a Service, beside an unrelated operator',
    [client('web'), deployment(), customResource('queue')],
    ['variable API_URL of container "main" names "web", which does not resolve: there is no Service default/web'],
  ],
  ...[role([{ apiGroups: [''], resources: ['services'], verbs: ['create'] }]), customResource('backups')].map(
    (creator) => [
      `a host without the prefix of its Service, beside an unrelated ${creator.kind}`,
      [client('queue'), deployment(), named('shop-queue', service()), creator],
      ['variable API_URL of container "main" names "queue", which does not resolve: there is no Service default/queue'],
    ],
  ),
  [
    'a namespace that is deployed with the cluster',
    inEnvironment(client('metrics.kube-system.svc'), inNamespace('kube-system', deployment())),
    [],
  ],
  [
    'a Service that unread input may hold',
    { ...inEnvironment(client('payments.default.svc')), hasUnreadInput: true },
    [],
  ],
  ['an external host', inEnvironment(client('api.example.com')), []],
  ['a blocked connection', [...CONNECTED, policy()], []],
])('unknown-service-address judges %s', (_title, input, expected) => {
  expect(messagesOf('unknown-service-address', input)).toEqual(expected)
})

test.each([
  [
    'an isolated server',
    [...CONNECTED, policy()],
    [
      'variable API_URL of container "main" names "web", but NetworkPolicy default/web allows no ingress from this workload',
    ],
  ],
  [
    'DNS that another application blocks',
    { ...inEnvironment(...CONNECTED), neighbours: [HTTP_ONLY] },
    [
      'variable API_URL of container "main" names "web", but NetworkPolicy default/web allows no egress to DNS (port 53)',
    ],
  ],
  [
    'DNS that a default deny policy blocks',
    { ...inEnvironment(...CONNECTED, named('deny', egress())), neighbours: [HTTP_ONLY] },
    [
      'variable API_URL of container "main" names "web", but NetworkPolicy default/deny and NetworkPolicy default/web allow no egress to DNS (port 53)',
    ],
  ],
  ['DNS that blocked-dns covers', [...CONNECTED, HTTP_ONLY], []],
  ['a DNS policy that may be in another cluster', { objects: CONNECTED, neighbours: [HTTP_ONLY] }, []],
  [
    'DNS that an unrendered release may allow',
    { objects: CONNECTED, neighbours: [HTTP_ONLY], unrendered: [helmRelease('base')] },
    [],
  ],
  ['traffic that unread input may allow', withUnreadInput(...CONNECTED, policy()), []],
  [
    'traffic that another application may allow',
    { objects: [...CONNECTED, egress()], neighbours: [named('all', egress({}))] },
    [],
  ],
])('blocked-connection judges %s', (_title, input, expected) => {
  expect(messagesOf('blocked-connection', input)).toEqual(expected)
})

const calling = (main) => ({
  ...inEnvironment(deployment({ name: 'client', main }), configMap({ API_URL: 'http://web' }), ...SERVER),
  neighbours: [HTTP_ONLY],
})

test.each([
  [
    'a Service rather than an external host',
    {
      env: [
        { name: 'CDN_URL', value: 'http://cdn.example.com' },
        { name: 'API_URL', value: 'http://web' },
      ],
    },
  ],
  ['an address from envFrom if there is no other', { envFrom: [{ configMapRef: { name: 'settings' } }] }],
])('a blocked DNS lookup is shown with %s', (_title, input) => {
  expect(messagesOf('blocked-connection', calling(input))).toEqual([
    'variable API_URL of container "main" names "web", but NetworkPolicy default/web allows no egress to DNS (port 53)',
  ])
})
