/**
 * The iptables rules of IPVS mode, which handle filtering and masquerading.
 *
 * Upstream: pkg/proxy/ipvs/proxier.go, writeIptablesRules
 * Left out: tracing these rules (a trace uses iptables mode's, which select the same endpoints); closing NodePorts on
 * 127.0.0.1; blocking load balancer IPs for nodes; rejecting pings to a Service IP, which are lost instead.
 */
import { weakCache } from '../../std/cache.ts'
import { parseCidr } from '../../std/ipv4.ts'
import { type Chains, jump, type Rule, type Tables } from '../network/rule.ts'
import { iptablesRules } from './iptables.ts'
import { boundAddresses, ipSets } from './ipvs.ts'
import type { ProxyNode, ProxyView } from './objects.ts'

const FILTER = 'KUBE-IPVS-FILTER'

const REFUSED =
  '-m conntrack --ctstate NEW -m set --match-set KUBE-IPVS-IPS dst -j REJECT --reject-with icmp-port-unreachable'

const rejectRule = (address: string): Rule => ({
  destination: { cidr: parseCidr(`${address}/32`) },
  matches: [{ match: 'conntrack', states: ['NEW'] }],
  target: { to: 'REJECT' },
  text: REFUSED,
})

const computed = weakCache<Tables, Tables>()

/**
 * The tables used for tracing. Service IPs are bound to the node, so an unknown port is rejected rather than dropped.
 */
export function ipvsTables(view: ProxyView, node: ProxyNode): Tables {
  const baseTables = iptablesRules(view, node)
  const cached = computed.get(baseTables)
  if (cached) return cached
  const { FORWARD = [], OUTPUT = [], ...others } = baseTables.filter
  const last: Rule = { matches: [], target: jump(FILTER), text: `-j ${FILTER}` }
  const filter: Chains = {
    ...others,
    FORWARD: [...FORWARD, last],
    OUTPUT: [...OUTPUT, last],
    [FILTER]: boundAddresses(view, []).map(rejectRule),
  }
  const tables = { ...baseTables, filter }
  computed.set(baseTables, tables)
  return tables
}

const commentArgs = (comment: string): string => `-m comment --comment "${comment}"`

const matchSetArgs = (name: string, sides: string): string => `-m set --match-set ${name} ${sides}`

/** A rule that is written only if its ipset is not empty. */
type SetRule = readonly [comment: string, name: string, sides: string, does: string, protocol?: string]

const nodePort = (protocol: string): readonly SetRule[] => {
  const name = protocol.toUpperCase()
  const port = `nodeport ${name} port`
  return [
    [`Kubernetes ${port} with externalTrafficPolicy=local`, `KUBE-NODE-PORT-LOCAL-${name}`, 'dst', 'RETURN', protocol],
    [`Kubernetes ${port} for masquerade purpose`, `KUBE-NODE-PORT-${name}`, 'dst', 'KUBE-MARK-MASQ', protocol],
  ]
}

const LOOP_BACK = 'Kubernetes endpoints dst ip:port, source ip for solving hairpin purpose'
const CLUSTER_IP = 'Kubernetes service cluster ip + port for masquerade purpose'
const BALANCER_LOCAL = 'Kubernetes service load balancer ip + port with externalTrafficPolicy=local'
const FIREWALL = 'Kubernetes service load balancer ip + port for load balancer with sourceRange'
const SOURCE_CIDR = 'Kubernetes service load balancer ip + port + source cidr for packet filter purpose'
const SOURCE_IP = 'Kubernetes service load balancer ip + port + source IP for packet filter purpose'
const EXTERNAL = 'Kubernetes service external ip + port for masquerade and filter purpose'
const EXTERNAL_LOCAL = 'Kubernetes service external ip + port with externalTrafficPolicy=local'

const PORTALS = `${commentArgs('kubernetes service portals')} -j KUBE-SERVICES`
const PROXY_FIREWALL = `${commentArgs('kube-proxy firewall rules')} -j KUBE-PROXY-FIREWALL`

/** Accepts traffic to external IPs that comes from another machine or goes to a local address. */
const externalIpRules = (comment: string, name: string): readonly string[] => {
  const start = `${commentArgs(comment)} ${matchSetArgs(name, 'dst,dst')}`
  return [
    `${start} -m physdev ! --physdev-is-in -m addrtype ! --src-type LOCAL -j ACCEPT`,
    `${start} -m addrtype --dst-type LOCAL -j ACCEPT`,
  ]
}

const ifFilled = (filled: ReadonlySet<string>, name: string, lines: readonly string[]): readonly string[] =>
  filled.has(name) ? lines : []

const forSets = (filled: ReadonlySet<string>, all: readonly SetRule[]): readonly string[] =>
  all.flatMap(([comment, name, sides, target, protocol]) =>
    ifFilled(filled, name, [
      `${protocol ? `-p ${protocol} ` : ''}${commentArgs(comment)} ${matchSetArgs(name, sides)} -j ${target}`,
    ]),
  )

type RuleTexts = Readonly<Record<string, readonly string[]>>

function servicesChain(filled: ReadonlySet<string>, { clusterCidr }: ProxyNode): readonly string[] {
  const inSet = (name: string, lines: readonly string[]) => ifFilled(filled, name, lines)
  const nonPodSource = clusterCidr ? `! -s ${clusterCidr} ` : ''
  const sides = clusterCidr ? 'dst,dst' : 'src,dst'
  const masqueraded = `${nonPodSource}${commentArgs(CLUSTER_IP)} ${matchSetArgs('KUBE-CLUSTER-IP', sides)} -j KUBE-MARK-MASQ`
  return [
    '-s 127.0.0.0/8 -j RETURN',
    ...forSets(filled, [['Kubernetes service lb portal', 'KUBE-LOAD-BALANCER', 'dst,dst', 'KUBE-LOAD-BALANCER']]),
    ...inSet('KUBE-CLUSTER-IP', [masqueraded]),
    ...forSets(filled, [[EXTERNAL, 'KUBE-EXTERNAL-IP', 'dst,dst', 'KUBE-MARK-MASQ']]),
    ...inSet('KUBE-EXTERNAL-IP', externalIpRules(EXTERNAL, 'KUBE-EXTERNAL-IP')),
    ...inSet('KUBE-EXTERNAL-IP-LOCAL', externalIpRules(EXTERNAL_LOCAL, 'KUBE-EXTERNAL-IP-LOCAL')),
    '-m addrtype --dst-type LOCAL -j KUBE-NODE-PORT',
    ...inSet('KUBE-CLUSTER-IP', [`${matchSetArgs('KUBE-CLUSTER-IP', 'dst,dst')} -j ACCEPT`]),
    ...inSet('KUBE-LOAD-BALANCER', [`${matchSetArgs('KUBE-LOAD-BALANCER', 'dst,dst')} -j ACCEPT`]),
  ]
}

const natTexts = (filled: ReadonlySet<string>, node: ProxyNode): RuleTexts => ({
  PREROUTING: [PORTALS],
  OUTPUT: [PORTALS],
  POSTROUTING: [`${commentArgs('kubernetes postrouting rules')} -j KUBE-POSTROUTING`],
  'KUBE-LOAD-BALANCER': [
    ...forSets(filled, [[BALANCER_LOCAL, 'KUBE-LOAD-BALANCER-LOCAL', 'dst,dst', 'RETURN']]),
    '-j KUBE-MARK-MASQ',
  ],
  'KUBE-MARK-MASQ': ['-j MARK --set-xmark 0x4000/0x4000'],
  'KUBE-NODE-PORT': forSets(filled, [...nodePort('tcp'), ...nodePort('udp')]),
  'KUBE-POSTROUTING': [
    ...forSets(filled, [[LOOP_BACK, 'KUBE-LOOP-BACK', 'dst,dst,src', 'MASQUERADE']]),
    '-m mark ! --mark 0x4000/0x4000 -j RETURN',
    '-j MARK --set-xmark 0x4000/0x0',
    `${commentArgs('kubernetes service traffic requiring SNAT')} -j MASQUERADE --random-fully`,
  ],
  'KUBE-SERVICES': servicesChain(filled, node),
})

const ALLOWED = ['KUBE-LOAD-BALANCER', 'KUBE-CLUSTER-IP', 'KUBE-EXTERNAL-IP', 'KUBE-EXTERNAL-IP-LOCAL']

const HEALTH_CHECKS = matchSetArgs('KUBE-HEALTH-CHECK-NODE-PORT', 'dst')

const filterTexts = (filled: ReadonlySet<string>): RuleTexts => ({
  INPUT: [
    `${commentArgs('kubernetes ipvs access filter')} -j ${FILTER}`,
    PROXY_FIREWALL,
    `${commentArgs('kubernetes health check rules')} -j KUBE-NODE-PORT`,
  ],
  FORWARD: [PROXY_FIREWALL, `${commentArgs('kubernetes forwarding rules')} -j KUBE-FORWARD`],
  OUTPUT: [`${commentArgs('kubernetes ipvs access filter')} -j KUBE-IPVS-OUT-FILTER`],
  'KUBE-FORWARD': [
    `${commentArgs('kubernetes forwarding rules')} -m mark --mark 0x4000/0x4000 -j ACCEPT`,
    `${commentArgs('kubernetes forwarding conntrack rule')} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT`,
  ],
  [FILTER]: [
    ...ALLOWED.map((name) => `${matchSetArgs(name, 'dst,dst')} -j RETURN`),
    `${HEALTH_CHECKS} -j RETURN`,
    REFUSED,
  ],
  'KUBE-IPVS-OUT-FILTER': [],
  'KUBE-NODE-PORT': [`${commentArgs('Kubernetes health check node port')} ${HEALTH_CHECKS} -j ACCEPT`],
  'KUBE-PROXY-FIREWALL': forSets(filled, [
    [FIREWALL, 'KUBE-LOAD-BALANCER-FW', 'dst,dst', 'KUBE-SOURCE-RANGES-FIREWALL'],
  ]),
  'KUBE-SOURCE-RANGES-FIREWALL': [
    ...forSets(filled, [
      [SOURCE_CIDR, 'KUBE-LOAD-BALANCER-SOURCE-CIDR', 'dst,dst,src', 'RETURN'],
      [SOURCE_IP, 'KUBE-LOAD-BALANCER-SOURCE-IP', 'dst,dst,src', 'RETURN'],
    ]),
    '-j DROP',
  ],
})

const chainsOf = (texts: RuleTexts): Chains =>
  Object.fromEntries(
    Object.entries(texts).map(([chain, lines]) => [chain, lines.map((text): Rule => ({ matches: [], text }))]),
  )

/** The rules as `iptables-save` shows them. */
export function ipvsIptables(view: ProxyView, node: ProxyNode): Tables {
  const sets = ipSets(view, node, [node.address])
  const filled = new Set(sets.filter(({ entries }) => entries.length > 0).map(({ name }) => name))
  return { mangle: {}, nat: chainsOf(natTexts(filled, node)), filter: chainsOf(filterTexts(filled)) }
}
