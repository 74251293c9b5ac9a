/**
 * What IPVS mode needs iptables for: to let packets in, and to give some of them the machine's own address on their way out.
 *
 * Upstream: pkg/proxy/ipvs/proxier.go, writeIptablesRules
 * Left out: a trace follows the rules of iptables mode, which send a packet to the same endpoints, and names those; that
 * ports of nodes are closed on 127.0.0.1, and that balancers' addresses may be closed to nodes; a ping of a Service's
 * address is lost and not refused.
 */
import { parseCidr } from '../../std/ipv4.ts'
import { type Chains, jump, type Rule, type Tables } from '../network/rule.ts'
import { iptablesRules } from './iptables.ts'
import { boundAddresses, ipSets } from './ipvs.ts'
import type { ProxyNode, ProxyView } from './objects.ts'

const FILTER = 'KUBE-IPVS-FILTER'

const REFUSED =
  '-m conntrack --ctstate NEW -m set --match-set KUBE-IPVS-IPS dst -j REJECT --reject-with icmp-port-unreachable'

const rejecting = (address: string): Rule => ({
  destination: { cidr: parseCidr(`${address}/32`) },
  matches: [{ match: 'conntrack', states: ['NEW'] }],
  target: { to: 'REJECT' },
  text: REFUSED,
})

const computed = new WeakMap<Tables, Tables>()

/** The machine has the Services' addresses itself: a port that none of them serves is refused and not silent. */
export function ipvsTables(view: ProxyView, node: ProxyNode): Tables {
  const usual = iptablesRules(view, node)
  const known = computed.get(usual)
  if (known) return known
  const { FORWARD = [], OUTPUT = [], ...others } = usual.filter
  const last: Rule = { matches: [], target: jump(FILTER), text: `-j ${FILTER}` }
  const filter: Chains = {
    ...others,
    FORWARD: [...FORWARD, last],
    OUTPUT: [...OUTPUT, last],
    [FILTER]: boundAddresses(view, []).map(rejecting),
  }
  const tables = { ...usual, filter }
  computed.set(usual, tables)
  return tables
}

const note = (comment: string): string => `-m comment --comment "${comment}"`

const set = (name: string, sides: string): string => `-m set --match-set ${name} ${sides}`

/** A rule for a set that has something in it: its comment, the set, and what is done. */
type ForSet = readonly [comment: string, name: string, sides: string, does: string, protocol?: string]

const nodePort = (protocol: string): readonly ForSet[] => {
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

const PORTALS = `${note('kubernetes service portals')} -j KUBE-SERVICES`
const PROXY_FIREWALL = `${note('kube-proxy firewall rules')} -j KUBE-PROXY-FIREWALL`

/** Whoever comes from another machine, or asks for an address that this one has, is let in. */
const externally = (comment: string, name: string): readonly string[] => {
  const start = `${note(comment)} ${set(name, 'dst,dst')}`
  return [
    `${start} -m physdev ! --physdev-is-in -m addrtype ! --src-type LOCAL -j ACCEPT`,
    `${start} -m addrtype --dst-type LOCAL -j ACCEPT`,
  ]
}

const ifFilled = (filled: ReadonlySet<string>, name: string, lines: readonly string[]): readonly string[] =>
  filled.has(name) ? lines : []

const forSets = (filled: ReadonlySet<string>, all: readonly ForSet[]): readonly string[] =>
  all.flatMap(([comment, name, sides, does, protocol]) =>
    ifFilled(filled, name, [`${protocol ? `-p ${protocol} ` : ''}${note(comment)} ${set(name, sides)} -j ${does}`]),
  )

type Texts = Readonly<Record<string, readonly string[]>>

function servicesChain(filled: ReadonlySet<string>, { clusterCidr }: ProxyNode): readonly string[] {
  const inSet = (name: string, lines: readonly string[]) => ifFilled(filled, name, lines)
  const strangers = clusterCidr ? `! -s ${clusterCidr} ` : ''
  const sides = clusterCidr ? 'dst,dst' : 'src,dst'
  const masqueraded = `${strangers}${note(CLUSTER_IP)} ${set('KUBE-CLUSTER-IP', sides)} -j KUBE-MARK-MASQ`
  return [
    '-s 127.0.0.0/8 -j RETURN',
    ...forSets(filled, [['Kubernetes service lb portal', 'KUBE-LOAD-BALANCER', 'dst,dst', 'KUBE-LOAD-BALANCER']]),
    ...inSet('KUBE-CLUSTER-IP', [masqueraded]),
    ...forSets(filled, [[EXTERNAL, 'KUBE-EXTERNAL-IP', 'dst,dst', 'KUBE-MARK-MASQ']]),
    ...inSet('KUBE-EXTERNAL-IP', externally(EXTERNAL, 'KUBE-EXTERNAL-IP')),
    ...inSet('KUBE-EXTERNAL-IP-LOCAL', externally(EXTERNAL_LOCAL, 'KUBE-EXTERNAL-IP-LOCAL')),
    '-m addrtype --dst-type LOCAL -j KUBE-NODE-PORT',
    ...inSet('KUBE-CLUSTER-IP', [`${set('KUBE-CLUSTER-IP', 'dst,dst')} -j ACCEPT`]),
    ...inSet('KUBE-LOAD-BALANCER', [`${set('KUBE-LOAD-BALANCER', 'dst,dst')} -j ACCEPT`]),
  ]
}

const natTexts = (filled: ReadonlySet<string>, node: ProxyNode): Texts => ({
  PREROUTING: [PORTALS],
  OUTPUT: [PORTALS],
  POSTROUTING: [`${note('kubernetes postrouting rules')} -j KUBE-POSTROUTING`],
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
    `${note('kubernetes service traffic requiring SNAT')} -j MASQUERADE --random-fully`,
  ],
  'KUBE-SERVICES': servicesChain(filled, node),
})

const ALLOWED = ['KUBE-LOAD-BALANCER', 'KUBE-CLUSTER-IP', 'KUBE-EXTERNAL-IP', 'KUBE-EXTERNAL-IP-LOCAL']

const HEALTH_CHECKS = set('KUBE-HEALTH-CHECK-NODE-PORT', 'dst')

const filterTexts = (filled: ReadonlySet<string>): Texts => ({
  INPUT: [
    `${note('kubernetes ipvs access filter')} -j ${FILTER}`,
    PROXY_FIREWALL,
    `${note('kubernetes health check rules')} -j KUBE-NODE-PORT`,
  ],
  FORWARD: [PROXY_FIREWALL, `${note('kubernetes forwarding rules')} -j KUBE-FORWARD`],
  OUTPUT: [`${note('kubernetes ipvs access filter')} -j KUBE-IPVS-OUT-FILTER`],
  'KUBE-FORWARD': [
    `${note('kubernetes forwarding rules')} -m mark --mark 0x4000/0x4000 -j ACCEPT`,
    `${note('kubernetes forwarding conntrack rule')} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT`,
  ],
  [FILTER]: [...ALLOWED.map((name) => `${set(name, 'dst,dst')} -j RETURN`), `${HEALTH_CHECKS} -j RETURN`, REFUSED],
  'KUBE-IPVS-OUT-FILTER': [],
  'KUBE-NODE-PORT': [`${note('Kubernetes health check node port')} ${HEALTH_CHECKS} -j ACCEPT`],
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

const chainsOf = (texts: Texts): Chains =>
  Object.fromEntries(
    Object.entries(texts).map(([chain, lines]) => [chain, lines.map((text): Rule => ({ matches: [], text }))]),
  )

/** What `iptables-save` shows of it. */
export function ipvsIptables(view: ProxyView, node: ProxyNode): Tables {
  const sets = ipSets(view, node, [node.address])
  const filled = new Set(sets.filter(({ entries }) => entries.length > 0).map(({ name }) => name))
  return { mangle: {}, nat: chainsOf(natTexts(filled, node)), filter: chainsOf(filterTexts(filled)) }
}
