/**
 * kube-proxy in iptables mode. It only programs rules from Services and EndpointSlices and forwards no packets itself,
 * so Services keep working with stale endpoints after it stops.
 *
 * Upstream: pkg/proxy/iptables
 * Left out: partial syncs (rules are computed on demand); upstream's random order of Services in KUBE-SERVICES.
 */
import { weakCache } from '../../std/cache.ts'
import { type Chains, comment, jump, MASQUERADE_MARK, type Match, type Rule, type Tables } from '../network/rule.ts'
import { endpointsOf, usableEndpoints } from './endpoints.ts'
import { type EndpointSlice, type ProxyNode, type ProxyView, type Service, sameNode } from './objects.ts'
import { servicePorts } from './service-port.ts'
import { type ServiceRules, serviceRules } from './service-rules.ts'
import { slicesOf } from './slices.ts'

const LARGE_CLUSTER_ENDPOINTS = 1000

const isNew: Match = { match: 'conntrack', states: ['NEW'] }

const marked: Match = { match: 'mark', mark: MASQUERADE_MARK }

const jumpRule = (chain: string, note: string, ...first: readonly Match[]): Rule => ({
  matches: [...first, comment(note)],
  target: jump(chain),
})

const FIREWALL = jumpRule('KUBE-PROXY-FIREWALL', 'kubernetes load balancer firewall', isNew)
const PORTALS = jumpRule('KUBE-SERVICES', 'kubernetes service portals')
const NEW_PORTALS = jumpRule('KUBE-SERVICES', 'kubernetes service portals', isNew)
const EXTERNAL = jumpRule('KUBE-EXTERNAL-SERVICES', 'kubernetes externally-visible service portals', isNew)

const NAT: Chains = {
  PREROUTING: [PORTALS],
  OUTPUT: [PORTALS],
  POSTROUTING: [jumpRule('KUBE-POSTROUTING', 'kubernetes postrouting rules')],
  'KUBE-MARK-MASQ': [{ matches: [], target: { to: 'MARK', value: MASQUERADE_MARK, mask: MASQUERADE_MARK } }],
  'KUBE-NODEPORTS': [],
  'KUBE-POSTROUTING': [
    { matches: [{ match: 'mark', mark: MASQUERADE_MARK, not: true }], target: { to: 'RETURN' } },
    { matches: [], target: { to: 'MARK', value: 0, mask: MASQUERADE_MARK } },
    { matches: [comment('kubernetes service traffic requiring SNAT')], target: { to: 'MASQUERADE' } },
  ],
  'KUBE-PROXY-CANARY': [],
  'KUBE-SERVICES': [],
}

const FORWARD_RULES: readonly Rule[] = [
  {
    matches: [
      { match: 'conntrack', states: ['INVALID'] },
      { match: 'nfacct', counter: 'ct_state_invalid_dropped_pkts' },
    ],
    target: { to: 'DROP' },
  },
  { matches: [comment('kubernetes forwarding rules'), marked], target: { to: 'ACCEPT' } },
  {
    matches: [
      comment('kubernetes forwarding conntrack rule'),
      { match: 'conntrack', states: ['RELATED', 'ESTABLISHED'] },
    ],
    target: { to: 'ACCEPT' },
  },
]

const FILTER: Chains = {
  INPUT: [FIREWALL, jumpRule('KUBE-NODEPORTS', 'kubernetes health check service ports'), EXTERNAL],
  FORWARD: [FIREWALL, jumpRule('KUBE-FORWARD', 'kubernetes forwarding rules'), NEW_PORTALS, EXTERNAL],
  OUTPUT: [FIREWALL, NEW_PORTALS],
  'KUBE-EXTERNAL-SERVICES': [],
  'KUBE-FORWARD': FORWARD_RULES,
  'KUBE-NODEPORTS': [],
  'KUBE-PROXY-CANARY': [],
  'KUBE-PROXY-FIREWALL': [],
  'KUBE-SERVICES': [],
}

const MANGLE: Chains = { 'KUBE-PROXY-CANARY': [] }

const NODE_PORTS_LAST: Rule = {
  matches: [
    comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain'),
    { match: 'addrtype', side: 'dst', type: 'LOCAL' },
  ],
  target: jump('KUBE-NODEPORTS'),
}

const endpointCount = (slices: readonly EndpointSlice[]): number =>
  slices.reduce((count, { endpoints }) => count + (endpoints?.length ?? 0), 0)

interface CacheEntry {
  readonly slices: readonly EndpointSlice[]
  readonly node: ProxyNode
  readonly terse: boolean
  readonly rules: readonly ServiceRules[]
}

const byService = weakCache<Service, Map<string, CacheEntry>>()

const isSameList = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item, index) => item === b[index])

function computeRules(service: Service, slices: readonly EndpointSlice[], node: ProxyNode, terse: boolean) {
  return servicePorts(service).map((port) =>
    serviceRules(port, usableEndpoints(endpointsOf(slices, port, node.name), port, node), node, terse),
  )
}

/** The rules of one Service, memoized on the Service and its slices. */
function rulesOf(
  service: Service,
  slices: readonly EndpointSlice[],
  node: ProxyNode,
  terse: boolean,
): readonly ServiceRules[] {
  const perNode = byService.get(service) ?? new Map<string, CacheEntry>()
  byService.set(service, perNode)
  const cached = perNode.get(node.name)
  if (cached && sameNode(cached.node, node) && cached.terse === terse && isSameList(cached.slices, slices))
    return cached.rules
  const rules = computeRules(service, slices, node, terse)
  perNode.set(node.name, { slices, node, terse, rules })
  return rules
}

function append(chains: Record<string, readonly Rule[]>, added: Chains, owned: Set<readonly Rule[]>): void {
  for (const chain of Object.keys(added)) {
    const rules = added[chain]!
    const present = chains[chain]
    if (!present) chains[chain] = rules
    else if (owned.has(present)) (present as Rule[]).push(...rules)
    else {
      const grown = [...present, ...rules]
      owned.add(grown)
      chains[chain] = grown
    }
  }
}

function computeTables({ services, endpointSlices }: ProxyView, node: ProxyNode): Tables {
  const terse = endpointCount(endpointSlices) > LARGE_CLUSTER_ENDPOINTS
  const nat: Record<string, readonly Rule[]> = { ...NAT }
  const filter: Record<string, readonly Rule[]> = { ...FILTER }
  const owned = new Set<readonly Rule[]>()
  for (const service of services) {
    for (const rules of rulesOf(service, slicesOf(endpointSlices, service), node, terse)) {
      append(nat, rules.nat, owned)
      append(filter, rules.filter, owned)
    }
  }
  nat['KUBE-SERVICES'] = [...nat['KUBE-SERVICES']!, NODE_PORTS_LAST]
  return { mangle: MANGLE, nat, filter }
}

const byView = weakCache<ProxyView, Map<string, readonly [ProxyNode, Tables]>>()

/** The rules that kube-proxy has programmed on a node. Computed lazily and memoized on the view. */
export function iptablesRules(view: ProxyView, node: ProxyNode): Tables {
  const perNode = byView.get(view) ?? new Map<string, readonly [ProxyNode, Tables]>()
  byView.set(view, perNode)
  const cached = perNode.get(node.name)
  if (cached && sameNode(cached[0], node)) return cached[1]
  const tables = computeTables(view, node)
  perNode.set(node.name, [node, tables])
  return tables
}
