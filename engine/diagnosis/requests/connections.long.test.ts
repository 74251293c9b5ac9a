import { describe, expect } from 'vitest'
import {
  forkWith,
  fromWorkstation,
  NOTHING,
  patching,
  pod,
  request,
  SLEEPER,
  service,
  testAnswers,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'
import { manifest } from '../../../tests/diagnosis/reports.ts'

const start = forkWith(
  webCluster(),
  patching('service/web', { type: 'NodePort', ports: [{ port: 8000, targetPort: 80, nodePort: 30555 }] }),
  pod('near', SLEEPER, { nodeName: 'node-1' }),
  8,
)
const POD_IP = start.list('pods').find(({ metadata }) => metadata.labels.app === 'web').status.podIP
const NODE_2 = start.get('node', 'node-2').status.addresses[0].address
const UNUSED = '10.244.1.200'
const local = (policy) => [patching('service/web', { [policy]: 'Local' }), 2]
const rule = (text) => `ssh node-1 iptables -A ${text}`

describe('a local traffic policy', () => {
  testAnswers(start, [
    [
      'serves a client on the node of the endpoint',
      local('internalTrafficPolicy'),
      request('http://web:8000', 'pod/near'),
      NOTHING,
    ],
    [
      'for the cluster does not apply to a node port',
      local('internalTrafficPolicy'),
      fromWorkstation('http://node-2:30555'),
      NOTHING,
    ],
    [
      'for node ports does not apply to the cluster IP',
      local('externalTrafficPolicy'),
      request('http://web:8000'),
      NOTHING,
    ],
    [
      'for node ports is judged on the node that a Pod dials',
      local('externalTrafficPolicy'),
      request(`http://${NODE_2}:30555`, 'pod/near'),
      { policy: 'externalTrafficPolicy', node: 'node-2', shows: ['externalTrafficPolicy: Local', 'node-1'] },
    ],
    [
      'is not blamed while no node has an endpoint',
      [...local('internalTrafficPolicy'), 'kubectl scale deployment web --replicas=0', 5],
      request('http://web:8000'),
      'service-backend-scaled-to-zero',
    ],
  ])
})

describe('a closed port of a node', () => {
  testAnswers(start, [
    [
      'may be the port of a Service',
      [],
      fromWorkstation('http://node-1:8000'),
      { nodePort: 30555, shows: ['8000:30555'] },
    ],
    ['may be its targetPort', [], fromWorkstation('http://node-1:80'), { nodePort: 30555, at: 'Service/web' }],
    [
      'is not that of a Service without node ports',
      [service('billing', { ports: [{ port: 9000 }] }), 2],
      fromWorkstation('http://node-1:9000'),
      { type: 'node-port-closed', service: undefined, at: 'Node/node-1' },
    ],
    ['is not the SSH port of a Pod', [], request(`tcp://${POD_IP}:22`), 'pod-port-closed'],
    [
      'is not the SSH port of a Service',
      [service('git', { selector: { app: 'web' }, ports: [{ port: 22 }] }), 2],
      request('tcp://git:22'),
      'service-target-port-closed',
    ],
  ])
})

describe('a firewall', () => {
  const BLOCKED = { type: 'packets-dropped-by-firewall', node: 'node-1', tunnel: undefined }
  const REJECTED = { ...BLOCKED, shows: ['REJECT'] }
  testAnswers(start, [
    ...['', '--reject-with tcp-reset', '--reject-with icmp-host-prohibited'].map((option) => [
      `that has the target REJECT ${option}`,
      [rule(`INPUT -p tcp --dport 8080 -j REJECT ${option}`)],
      fromWorkstation('http://node-1:8080'),
      REJECTED,
    ]),
    [
      'that rejects a forwarded connection',
      ['ssh node-1 iptables -I FORWARD -p tcp --dport 80 -j REJECT'],
      request(`http://${POD_IP}`),
      REJECTED,
    ],
    [
      'that rejects the overlay network',
      [rule('INPUT -p udp -j REJECT')],
      request(`http://${POD_IP}`),
      { tunnel: '8472/UDP', shows: ['REJECT'] },
    ],
    [
      'that drops the SSH port',
      [rule('INPUT -p tcp --dport 22 -s 10.244.0.0/16 -j DROP')],
      request(`tcp://${start.get('node', 'node-1').status.addresses[0].address}:22`, 'pod/near'),
      BLOCKED,
    ],
    [
      'for another port is not blamed',
      [rule('INPUT -p tcp --dport 8080 -j REJECT')],
      fromWorkstation('http://node-1:8081'),
      'node-port-closed',
    ],
    [
      'is not blamed for the rejection by kube-proxy',
      [rule('INPUT -p tcp --dport 8080 -j REJECT'), 'kubectl scale deployment web --replicas=0', 5],
      request('http://web:8000', 'pod/near'),
      'service-backend-scaled-to-zero',
    ],
  ])
})

describe('an EndpointSlice that a person wrote', () => {
  const slice = (name, address) => ({
    ...manifest('discovery.k8s.io/v1', 'EndpointSlice', name, {
      addressType: 'IPv4',
      ports: [{ port: 80 }],
      endpoints: [{ addresses: [address] }],
    }),
    metadata: { name, labels: { 'kubernetes.io/service-name': 'legacy' } },
  })
  const legacy = (...slices) => [service('legacy', { selector: undefined }), ...slices, 2]
  testAnswers(start, [
    ['works with the address of a Pod', legacy(slice('current', POD_IP)), request('http://legacy'), NOTHING],
    [
      'is blamed for an address of nothing',
      legacy(slice('current', POD_IP), slice('old', UNUSED)),
      request('http://legacy'),
      { type: 'service-endpoint-unused', address: UNUSED, at: 'EndpointSlice/old endpoints' },
    ],
  ])
})

describe('the address of a Service', () => {
  testAnswers(start, [
    [
      'may be an external IP',
      [patching('service/web', { externalIPs: ['172.18.9.9'] }), 2],
      request('http://172.18.9.9:81'),
      'service-port-unknown',
    ],
    [
      'is not the address of a node that is off',
      [(it) => it.crashNode('node-1')],
      request(`http://${POD_IP}`),
      { type: 'machine-powered-off', via: ['packets-lost'] },
    ],
  ])
})

describe('a host outside the cluster', () => {
  testAnswers(start, [
    [
      'ends a command',
      [],
      'kubectl exec box -- wget -T2 -qO- example.com',
      { type: 'host-outside-cluster', host: 'example.com' },
    ],
    [
      'is not blamed if a policy denies the connection',
      [
        manifest('networking.k8s.io/v1', 'NetworkPolicy', 'dns-only', {
          spec: { podSelector: {}, policyTypes: ['Egress'], egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }] },
        }),
        2,
      ],
      'kubectl exec box -- wget -T2 -qO- example.com',
      'policy-blocks-connection',
    ],
  ])
})

describe('a name server that does not answer', () => {
  const SILENT = expect.arrayContaining(['name-not-resolved', 'dns-server-unreachable'])
  testAnswers(start, [
    [
      'because a policy denies all egress',
      [
        manifest('networking.k8s.io/v1', 'NetworkPolicy', 'closed', {
          spec: { podSelector: {}, policyTypes: ['Egress'] },
        }),
        2,
      ],
      request('http://web:8000'),
      { via: SILENT, at: expect.stringContaining('NetworkPolicy/closed') },
    ],
    [
      'because its Service has another targetPort',
      [
        `kubectl patch service kube-dns -n kube-system --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5353}]'`,
        2,
      ],
      request('http://web:8000'),
      { via: SILENT, at: 'Service/kube-dns spec.ports[0].targetPort' },
    ],
  ])
})
