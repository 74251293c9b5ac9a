import { describe, expect, it } from 'vitest'
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicySpec, Pod } from '../../api/types.generated.ts'
import { evaluatePolicies, type PodWithPolicies, selectsPod } from './network-policy.ts'
import type { Protocol } from './rule.ts'

const metadata = { uid: '', resourceVersion: '1', creationTimestamp: '2026-01-05T09:00:00Z' }

const policy = (name: string, spec: NetworkPolicySpec, namespace = 'default'): NetworkPolicy => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { ...metadata, name, namespace },
  spec: { policyTypes: spec.egress ? ['Ingress', 'Egress'] : ['Ingress'], ...spec },
})

/** `shop/web` is the Pod with the label app=web in the namespace with the label team=shop. */
function pod(name: string, policies: readonly NetworkPolicy[] = []): PodWithPolicies {
  const [namespace = '', app = ''] = name.split('/')
  const ports = [{ name: 'http', containerPort: 8080 }]
  const object: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, name: app, namespace, labels: { app } },
    spec: { containers: [{ name: 'main', ports }] },
  }
  return {
    pod: object,
    namespaceLabels: { team: namespace },
    policies: policies.filter((one) => one.metadata.namespace === namespace && selectsPod(one, object)),
  }
}

interface Attempt {
  readonly from?: string
  readonly to?: string
  readonly port?: number
  readonly protocol?: Protocol
  readonly source?: string
  readonly destination?: string
}

function allows(policies: readonly NetworkPolicy[], attempt: Attempt): boolean {
  const { from, to, port = 80, protocol = 'tcp', source = '10.244.0.2', destination = '10.244.1.2' } = attempt
  const packet = {
    protocol,
    source,
    sourcePort: 40000,
    destination,
    destinationPort: port,
    ttl: 63,
    length: 60,
    flagsOrType: 'S',
  }
  return evaluatePolicies({
    packet,
    source: from ? pod(from, policies) : undefined,
    target: to ? pod(to, policies) : undefined,
  }).allowed
}

const from = (...peers: readonly NetworkPolicyPeer[]): readonly NetworkPolicy[] => [
  policy('p', { ingress: [{ from: peers }] }),
]

const app = (name: string) => ({ matchLabels: { app: name } })
const team = (name: string) => ({ matchLabels: { team: name } })

describe('peer selection', () => {
  const both = from({ podSelector: app('web'), namespaceSelector: team('shop') })
  const either = from({ podSelector: app('web') }, { namespaceSelector: team('shop') })

  it.each([
    ['shop/web', true, true],
    ['shop/guest', false, true],
    ['default/web', false, true],
    ['default/guest', false, false],
    ['other/web', false, false],
  ])('%s: by two selectors in one item %s, in two items %s', (client, one, two) => {
    expect(allows(both, { from: client, to: 'default/db' })).toBe(one)
    expect(allows(either, { from: client, to: 'default/db' })).toBe(two)
  })

  it('an empty selector matches all Pods in the namespace, or all namespaces', () => {
    expect(allows(from({ podSelector: {} }), { from: 'default/x', to: 'default/db' })).toBe(true)
    expect(allows(from({ podSelector: {} }), { from: 'shop/x', to: 'default/db' })).toBe(false)
    expect(allows(from({ namespaceSelector: {} }), { from: 'shop/x', to: 'default/db' })).toBe(true)
    expect(allows(from({ namespaceSelector: {} }), { to: 'default/db', source: '172.18.0.1' })).toBe(false)
  })

  it('an ipBlock matches its CIDR minus the exceptions', () => {
    const block = from({ ipBlock: { cidr: '172.18.0.0/16', except: ['172.18.9.0/24'] } })
    expect(allows(block, { to: 'default/db', source: '172.18.0.1' })).toBe(true)
    expect(allows(block, { to: 'default/db', source: '172.18.9.1' })).toBe(false)
    expect(allows(block, { to: 'default/db', source: '10.0.0.1' })).toBe(false)
  })
})

describe('ports', () => {
  const on = (...ports: NonNullable<NonNullable<NetworkPolicySpec['ingress']>[0]['ports']>) => [
    policy('p', { ingress: [{ ports }] }),
  ]

  it.each([
    ['a number', on({ port: 80 }), 80, 81],
    ['a range', on({ port: 80, endPort: 90 }), 90, 91],
    ['a named port of the target Pod', on({ port: 'http' }), 8080, 80],
    ['one of several', on({ port: 1 }, { port: 2 }), 2, 3],
  ])('%s', (_what, policies, open, closed) => {
    expect(allows(policies, { to: 'default/db', port: open })).toBe(true)
    expect(allows(policies, { to: 'default/db', port: closed })).toBe(false)
  })

  it('a protocol without a port is all of its ports, and no other protocol', () => {
    expect(allows(on({ protocol: 'UDP' }), { to: 'default/db', protocol: 'udp' })).toBe(true)
    expect(allows(on({ protocol: 'UDP' }), { to: 'default/db' })).toBe(false)
    expect(allows(on({ port: 80 }), { to: 'default/db', protocol: 'icmp' })).toBe(false)
  })
})

describe('combined policies', () => {
  const closed = policy('closed', {})

  it('isolates only selected Pods, and policies are additive', () => {
    expect(allows([closed], { from: 'default/web', to: 'shop/db' })).toBe(true)
    expect(allows([closed], { from: 'default/web', to: 'default/db' })).toBe(false)
    expect(allows([closed, ...from({ podSelector: app('web') })], { from: 'default/web', to: 'default/db' })).toBe(true)
  })

  it('both ends must agree, each for its own direction', () => {
    const out = policy('out', {
      podSelector: app('web'),
      policyTypes: ['Egress'],
      egress: [{ to: [{ podSelector: app('db') }] }],
    })
    expect(allows([out], { from: 'default/web', to: 'default/db' })).toBe(true)
    expect(allows([out], { from: 'default/web', to: 'default/api' })).toBe(false)
    expect(allows([out], { from: 'default/api', to: 'default/web' })).toBe(true)
    expect(allows([out, closed], { from: 'default/web', to: 'default/db' })).toBe(false)
  })
})

it('reports the deciding rule', () => {
  const policies = [policy('closed', {}), policy('open', { ingress: [{ ports: [{ port: 1 }] }, {}] })]
  const packet = {
    protocol: 'tcp',
    source: '10.244.0.2',
    sourcePort: 1,
    destination: '10.244.1.2',
    destinationPort: 80,
    ttl: 63,
    length: 60,
    flagsOrType: 'S',
  } as const
  const reasonsFor = (applicable: readonly NetworkPolicy[]) =>
    evaluatePolicies({ packet, source: undefined, target: pod('default/db', applicable) }).reasons
  expect(reasonsFor(policies)).toEqual(['into default/db: ingress[1] of open allows it'])
  expect(reasonsFor(policies.slice(0, 1))).toEqual(['into default/db: no rule of closed allows it'])
})
