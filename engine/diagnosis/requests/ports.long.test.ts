import {
  about,
  deployment,
  NOTHING,
  patching,
  pod,
  request,
  STAND_IN,
  service,
  testAnswers,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'
import { script } from '../../../tests/diagnosis/reports.ts'

const WEB = about('service/web')
const withPorts = (...ports) => [patching('service/web', { ports }), 2]
const asWeb = (name, container, labels = {}) => pod(name, container, {}, { labels: { app: 'web', ...labels } })
const REDIS = { image: 'redis:7' }
const server = (address) => ({
  image: 'python:3.13',
  command: ['python', '-m', 'http.server', '8000', '--bind', address],
  env: [{ name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }],
})
const headless = (port) => service('direct', { clusterIP: 'None', selector: { app: 'web' }, ports: [port] })
const calling = (url) =>
  deployment('shop', { ...script('while true; do wget -qO- $API; sleep 5; done'), env: [{ name: 'API', value: url }] })

testAnswers(webCluster(), [
  [
    'a port that the Service lacks',
    [],
    request('http://web:81'),
    { type: 'service-port-unknown', ports: [80], forwardingPort: undefined, shows: ['80/TCP'], edits: [] },
  ],
  [
    'a client that dials the targetPort is told the port',
    withPorts({ port: 8080, targetPort: 80 }),
    request('http://web'),
    { type: 'service-port-unknown', forwardingPort: 8080 },
  ],
  [
    'the evidence of a NodePort Service has its node port',
    [patching('service/web', { type: 'NodePort' })],
    request('http://web:81'),
    { shows: ['80:'] },
  ],
  [
    'the address in the settings of a client is corrected',
    [calling('http://web:81/'), 20],
    () => ({ type: 'cluster' }),
    { type: 'service-port-unknown', edits: ['spec.template.spec.containers[0].env[0].value="http://web:80/"'] },
  ],
  [
    'of several ports, none is guessed',
    [...withPorts({ name: 'a', port: 80 }, { name: 'b', port: 90, targetPort: 80 }), calling('http://web:81/'), 20],
    () => ({ type: 'cluster' }),
    { type: 'service-port-unknown', edits: [] },
  ],
  [
    'a UDP port takes no TCP connection',
    withPorts({ port: 80, protocol: 'UDP' }),
    request('http://web'),
    { type: 'service-wrong-protocol', edits: ['spec.ports[0].protocol="TCP"'] },
  ],
  [
    'the protocol stays if the Pod declares it',
    [
      pod('api', { ports: [{ containerPort: 80, protocol: 'UDP' }] }),
      service('api', { ports: [{ port: 80, protocol: 'UDP' }] }),
      8,
    ],
    request('http://api'),
    { type: 'service-wrong-protocol', edits: [] },
  ],
  ['a UDP port is not tested for a listener', withPorts({ port: 53, protocol: 'UDP' }), WEB, NOTHING],
  [
    'a closed targetPort is set to the open port',
    withPorts({ port: 80, targetPort: 8080 }),
    WEB,
    {
      type: 'service-target-port-closed',
      port: 8080,
      listening: [80],
      shows: ['targetPort: 8080', 'containerPort: 80'],
      edits: ['spec.ports[0].targetPort=80'],
    },
  ],
  [
    'a request finds the same',
    withPorts({ port: 80, targetPort: 8080 }),
    request('http://web'),
    'service-target-port-closed',
  ],
  [
    'a port that another port of the Service has is not proposed',
    withPorts({ name: 'http', port: 80 }, { name: 'admin', port: 81 }),
    WEB,
    { type: 'service-target-port-closed', at: 'Service/web spec.ports[1].targetPort', edits: [] },
  ],
  [
    'a declared secondary port may be missing from the model of a program',
    [
      pod('api', { ports: [{ containerPort: 9113 }] }),
      service('api', {
        ports: [
          { name: 'http', port: 80 },
          { name: 'metrics', port: 9113 },
        ],
      }),
      8,
    ],
    about('service/api'),
    NOTHING,
  ],
  [
    'a declared port is closed if it is the only one',
    [pod('api', { ports: [{ containerPort: 8080 }] }), service('api', { ports: [{ port: 8080 }] }), 8],
    about('service/api'),
    { type: 'service-target-port-closed', shows: ['targetPort: 8080'] },
  ],
  [
    'the ports of a stand-in are not blamed',
    [pod('api', { ...STAND_IN, ports: [{ containerPort: 9121 }] }), service('api'), 10],
    about('service/api'),
    'gap-in-program',
  ],
  [
    'a port name that no Pod has',
    [
      pod('api', { ports: [{ name: 'http', containerPort: 80 }] }),
      service('api', { ports: [{ port: 80, targetPort: 'htpp' }] }),
      8,
    ],
    about('service/api'),
    {
      type: 'service-target-port-undeclared',
      names: ['http'],
      edits: ['spec.ports[0].targetPort="http"', 'spec.ports[0].targetPort=80'],
    },
  ],
  [
    'a port name that one Pod has is enough',
    [asWeb('new', { ports: [{ name: 'http', containerPort: 80 }] }), ...withPorts({ port: 80, targetPort: 'http' }), 8],
    WEB,
    NOTHING,
  ],
  [
    'a Pod that listens nowhere is blamed, and not its Service',
    [service('box'), 2],
    about('service/box'),
    { type: 'pod-port-closed', listening: [], at: 'Pod/box spec.containers' },
  ],
  [
    'a selector that also matches another application',
    [asWeb('cache', REDIS), 10],
    WEB,
    { type: 'service-selects-foreign-pod', pod: 'cache', owner: undefined, label: undefined, edits: [] },
  ],
  [
    'it is narrowed by a stable label of the intended Pod',
    [
      pod('api', {}, {}, { labels: { version: 'v1', app: 'api', tier: 'front' } }),
      deployment(
        'cache',
        REDIS,
        {},
        {
          selector: { matchLabels: { app: 'api' } },
          template: { metadata: { labels: { app: 'api' } }, spec: { containers: [{ name: 'main', ...REDIS }] } },
        },
      ),
      service('api'),
      10,
    ],
    request('http://api'),
    {
      type: 'service-selects-foreign-pod',
      owner: { name: 'cache' },
      label: 'tier=front',
      edits: ['spec.selector={"app":"api","tier":"front"}'],
    },
  ],
  [
    'a Pod that declares the port was meant to serve it',
    [asWeb('cache', { ...REDIS, ports: [{ containerPort: 80 }] }), 10],
    WEB,
    { type: 'pod-port-closed', pod: 'cache', listening: [6379] },
  ],
  [
    'the intended Pod may not be ready yet',
    [
      pod('api', {
        ports: [{ containerPort: 80 }],
        readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 300 },
      }),
      pod('cache', REDIS, {}, { labels: { app: 'api' } }),
      service('api'),
      10,
    ],
    about('service/api'),
    { type: 'service-selects-foreign-pod', intendedPod: 'api' },
  ],
  [
    'a headless Service translates no port',
    [headless({ port: 8080, targetPort: 80 }), 2],
    request('http://direct:8080'),
    { type: 'service-headless-port', targetPort: 80 },
  ],
  ['so its own ports are no fault', [headless({ port: 81 }), 2], about('service/direct'), NOTHING],
  [
    'a closed port behind a headless Service',
    [headless({ port: 81 }), 2],
    request('http://direct:81'),
    { type: 'pod-port-closed', listening: [80], shows: ['containerPort: 80'] },
  ],
  [
    'a headless Service of other Pods is not blamed',
    [headless({ port: 80 }), service('other', { clusterIP: 'None', ports: [{ port: 81, targetPort: 80 }] }), 2],
    request('http://direct:81'),
    'pod-port-closed',
  ],
  [
    'a headless Service can select a foreign Pod too',
    [headless({ port: 80 }), asWeb('cache', REDIS), 10],
    request('http://direct'),
    'service-selects-foreign-pod',
  ],
  [
    'a server that binds the loopback address',
    [pod('api', server('127.0.0.1')), service('api', { ports: [{ port: 8000 }] }), 15],
    request('http://api:8000'),
    { type: 'pod-port-on-loopback', at: 'Pod/api spec.containers[0]', shows: ['127.0.0.1'] },
  ],
  [
    'it answers inside its own Pod',
    [pod('api', server('127.0.0.1')), 15],
    request('http://localhost:8000', 'pod/api'),
    NOTHING,
  ],
  [
    "a server that binds the Pod's address does not",
    [pod('api', server('$(IP)')), 15],
    request('http://localhost:8000', 'pod/api'),
    { type: 'pod-port-not-on-loopback', at: 'Pod/api spec.containers[0]' },
  ],
  ['localhost is the Pod of the client', [], request('http://localhost'), { type: 'pod-port-closed', pod: 'box' }],
])
