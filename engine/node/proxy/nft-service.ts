/**
 * The nftables map elements and chains that kube-proxy generates for one Service port.
 *
 * Upstream: pkg/proxy/nftables/proxier.go
 * Left out: truncating chain names to the kernel's limit.
 */
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { jump, MASQUERADE_MARK, type Match, type Range, type Rule, type Target } from '../network/rule.ts'
import { hash } from './chain-name.ts'
import type { Endpoint, UsableEndpoints } from './endpoints.ts'
import type { NftChain, NftRule, NftSet } from './nft-table.ts'
import type { ProxyNode } from './objects.ts'
import { isExternallyAccessible, type ServicePort } from './service-port.ts'

/** A map element and its equivalent rule. */
export interface NftElement {
  readonly text: string
  readonly rule: Rule
}

export interface NftService {
  readonly clusterIp: string
  readonly serviceIps: readonly NftElement[]
  readonly nodePorts: readonly NftElement[]
  readonly emptyServices: readonly NftElement[]
  readonly emptyNodePorts: readonly NftElement[]
  readonly firewalled: readonly NftElement[]
  readonly hairpins: readonly NftElement[]
  readonly affinity: readonly NftSet[]
  readonly chains: readonly NftChain[]
}

interface PortContext {
  readonly port: ServicePort
  readonly usable: UsableEndpoints
  readonly node: ProxyNode
  readonly names: ReturnType<typeof namesOf>
}

const labelled = (label: string): string => `${hash(label).slice(0, 8)}-${label}`

const labelOf = ({ name, portName, protocol }: ServicePort): string =>
  `${portName ? name.slice(0, -portName.length - 1) : name}/${protocol}/${portName}`

function namesOf(port: ServicePort) {
  const base = labelled(labelOf(port))
  return {
    cluster: `service-${base}`,
    local: `local-${base}`,
    external: `external-${base}`,
    firewall: `firewall-${base}`,
  }
}

const endpointBase = (port: ServicePort, { address, port: number }: Endpoint): string =>
  labelled(`${labelOf(port)}__${address}/${number}`)

const range = (text: string): Range => ({ cidr: parseCidr(text) })

const at = ({ protocol }: ServicePort, port: number): Match => ({ match: 'port', protocol, port })

/** `10.96.0.1 . tcp . 443 : goto …` */
function element(port: ServicePort, address: string, note: string, verdict: string, target: Target): NftElement {
  const text = `${address} . ${port.protocol} . ${port.port}${note} : ${verdict}`
  return {
    text,
    rule: { destination: range(address), protocol: port.protocol, matches: [at(port, port.port)], target },
  }
}

function nodePortElement({ port, node }: PortContext, note: string, verdict: string, target: Target): NftElement {
  const { protocol, nodePort } = port
  const rules: Rule = { destination: range(node.address), protocol, matches: [at(port, nodePort)], target }
  return { text: `${protocol} . ${nodePort}${note} : ${verdict}`, rule: rules }
}

const hasInternal = ({ port, usable }: PortContext): boolean =>
  usable.any && (!port.internalLocal || usable.local.length > 0)

const hasExternal = ({ port, usable }: PortContext): boolean =>
  usable.any && (!port.externalLocal || usable.local.length > 0)

const noEndpointsVerdict = ({ usable }: PortContext): readonly [verdict: string, target: Target] =>
  usable.any ? ['drop', { to: 'DROP' }] : ['goto reject-chain', jump('reject-chain')]

const externalAddresses = ({ externalIps, loadBalancerIps }: ServicePort): readonly string[] => [
  ...externalIps,
  ...loadBalancerIps,
]

function serviceIps(ctx: PortContext): readonly NftElement[] {
  const { port, names, usable } = ctx
  const to = (address: string, chain: string) => element(port, address, '', `goto ${chain}`, jump(chain))
  const inner = port.internalLocal ? names.local : names.cluster
  return [
    ...(hasInternal(ctx) ? [to(port.clusterIp, inner)] : []),
    ...(usable.any ? externalAddresses(port).map((address) => to(address, names.external)) : []),
  ]
}

function emptyServices(ctx: PortContext): readonly NftElement[] {
  const { port } = ctx
  const [verdict, target] = noEndpointsVerdict(ctx)
  const addresses = [
    ...(hasInternal(ctx) ? [] : [port.clusterIp]),
    ...(hasExternal(ctx) ? [] : externalAddresses(port)),
  ]
  return addresses.map((address) => element(port, address, ` comment "${port.name}"`, verdict, target))
}

function nodePorts(ctx: PortContext): readonly NftElement[] {
  const { port, names, usable } = ctx
  if (port.nodePort === 0 || !usable.any) return []
  return [nodePortElement(ctx, '', `goto ${names.external}`, jump(names.external))]
}

function emptyNodePorts(ctx: PortContext): readonly NftElement[] {
  const { port } = ctx
  if (port.nodePort === 0 || hasExternal(ctx)) return []
  return [nodePortElement(ctx, ` comment "${port.name}"`, ...noEndpointsVerdict(ctx))]
}

const isFirewalled = ({ port, usable }: PortContext): boolean => usable.any && port.sourceRanges.length > 0

function firewalled(ctx: PortContext): readonly NftElement[] {
  const { port, names } = ctx
  if (!isFirewalled(ctx)) return []
  const chain = names.firewall
  return port.loadBalancerIps.map((address) => element(port, address, '', `goto ${chain}`, jump(chain)))
}

const withoutFullLength = (cidr: string): string => cidr.replace(/\/32$/, '')

function firewallChain({ port, names, node }: PortContext): NftChain {
  const address = parseIpv4(node.address) ?? 0
  const fromNode = port.sourceRanges.some((source) => contains(parseCidr(source), address))
  const sources = [...port.sourceRanges, ...(fromNode ? port.loadBalancerIps : [])]
  const rules: Rule[] = [
    ...sources.map((source): Rule => ({ source: range(source), matches: [], target: { to: 'RETURN' } })),
    { matches: [], target: { to: 'DROP' } },
  ]
  const text = `ip saddr != { ${sources.map(withoutFullLength).join(', ')} } drop`
  return { name: names.firewall, rules: [{ text, rules }] }
}

/** Masquerades hairpin traffic, which only local endpoints can produce. */
function hairpins({ port, usable }: PortContext): readonly NftElement[] {
  const { protocol } = port
  return usable.reachable
    .filter(({ local }) => local)
    .map((endpoint) => ({
      text: `${endpoint.address} . ${endpoint.address} . ${protocol} . ${endpoint.port}`,
      rule: {
        source: range(endpoint.address),
        destination: range(endpoint.address),
        protocol,
        matches: [{ match: 'conntrack', states: ['DNAT'] }, at(port, endpoint.port)],
        target: { to: 'MASQUERADE' },
      },
    }))
}

const goto = (chain: string): NftRule => ({ text: `goto ${chain}`, rules: [{ matches: [], target: jump(chain) }] })

const MARK = `meta mark set meta mark | 0x0000${MASQUERADE_MARK.toString(16)}`

const marking: Target = { to: 'MARK', value: MASQUERADE_MARK, mask: MASQUERADE_MARK }

function shortCircuit({ names, node }: PortContext): readonly NftRule[] {
  const fromHere: Match = { match: 'addrtype', side: 'src', type: 'LOCAL' }
  const all = jump(names.cluster)
  const pods = node.clusterCidr
  const forPods = (cidr: string): NftRule => ({
    text: `ip saddr ${cidr} goto ${names.cluster} comment "short-circuit pod traffic"`,
    rules: [{ source: range(cidr), matches: [], target: all }],
  })
  return [
    ...(pods ? [forPods(pods)] : []),
    {
      text: `fib saddr type local ${MARK} comment "masquerade local traffic"`,
      rules: [{ matches: [fromHere], target: marking }],
    },
    {
      text: `fib saddr type local goto ${names.cluster} comment "short-circuit local traffic"`,
      rules: [{ matches: [fromHere], target: all }],
    },
  ]
}

function externalChain(ctx: PortContext): NftChain {
  const { port, names } = ctx
  const mark: NftRule = { text: `${MARK} comment "masquerade"`, rules: [{ matches: [], target: marking }] }
  const policy = port.externalLocal ? names.local : names.cluster
  return {
    name: names.external,
    rules: [...(port.externalLocal ? shortCircuit(ctx) : [mark]), ...(hasExternal(ctx) ? [goto(policy)] : [])],
  }
}

/** Expresses a uniform choice among n targets as rules with probabilities 1/n, 1/(n-1) and so on. */
const uniformRules = (targets: readonly Target[], protocol?: ServicePort['protocol']): readonly Rule[] =>
  targets.map((target, index) => {
    const left = targets.length - index
    const matches: Match[] = left > 1 ? [{ match: 'statistic', share: Math.round(0x80000000 / left) }] : []
    return { ...(protocol ? { protocol } : {}), matches, target }
  })

const dnat = ({ address, port }: Endpoint): Target => ({ to: 'DNAT', address, port })

function randomEndpointRules({ protocol }: ServicePort, endpoints: readonly Endpoint[]): readonly NftRule[] {
  const map = endpoints.map(({ address, port }, index) => `${index} : ${address} . ${port}`).join(', ')
  const text = `meta l4proto ${protocol} dnat ip to numgen random mod ${endpoints.length} map { ${map} }`
  return [{ text, rules: uniformRules(endpoints.map(dnat), protocol) }]
}

function affinityRules(port: ServicePort, endpoints: readonly Endpoint[]): readonly NftRule[] {
  const chains = endpoints.map((endpoint) => `endpoint-${endpointBase(port, endpoint)}`)
  const again = endpoints.map((endpoint, index): NftRule => {
    const remembered = `affinity-${endpointBase(port, endpoint)}`
    const matches: Match[] = [{ match: 'recent', remembered, seconds: port.affinitySeconds ?? 0 }]
    return { text: `ip saddr @${remembered} goto ${chains[index]}`, rules: [{ matches, target: jump(chains[index]!) }] }
  })
  const map = chains.map((chain, index) => `${index} : goto ${chain}`).join(', ')
  const text = `numgen random mod ${chains.length} vmap { ${map} }`
  return [...again, { text, rules: uniformRules(chains.map(jump)) }]
}

const endpointRules = (port: ServicePort, endpoints: readonly Endpoint[]): readonly NftRule[] =>
  port.affinitySeconds === undefined ? randomEndpointRules(port, endpoints) : affinityRules(port, endpoints)

function endpointChain(port: ServicePort, endpoint: Endpoint): NftChain {
  const base = endpointBase(port, endpoint)
  const { protocol } = port
  const remember: Match = { match: 'recent', remember: `affinity-${base}` }
  return {
    name: `endpoint-${base}`,
    rules: [
      { text: `update @affinity-${base} { ip saddr }`, rules: [] },
      {
        text: `meta l4proto ${protocol} dnat to ${endpoint.address}:${endpoint.port}`,
        rules: [{ protocol, matches: [remember], target: dnat(endpoint) }],
      },
    ],
  }
}

const UNITS: readonly (readonly [string, number])[] = [
  ['d', 86_400],
  ['h', 3600],
  ['m', 60],
  ['s', 1],
]

/** Seconds as nft writes them: `3h`, `1m30s`. */
function duration(seconds: number): string {
  let left = seconds
  return UNITS.map(([unit, length]) => {
    const count = Math.floor(left / length)
    left -= count * length
    return count > 0 ? `${count}${unit}` : ''
  }).join('')
}

const affinitySet = (port: ServicePort, endpoint: Endpoint): NftSet => ({
  kind: 'set',
  name: `affinity-${endpointBase(port, endpoint)}`,
  lines: ['type ipv4_addr', 'size 65535', 'flags dynamic,timeout', `timeout ${duration(port.affinitySeconds ?? 0)}`],
  elements: [],
})

function chainsOf(ctx: PortContext): readonly NftChain[] {
  const { port, usable, names } = ctx
  const sticky = port.affinitySeconds !== undefined
  return [
    ...(sticky ? usable.reachable.map((endpoint) => endpointChain(port, endpoint)) : []),
    ...(usable.cluster.length > 0 ? [{ name: names.cluster, rules: endpointRules(port, usable.cluster) }] : []),
    ...(usable.local.length > 0 ? [{ name: names.local, rules: endpointRules(port, usable.local) }] : []),
    ...(usable.any && isExternallyAccessible(port) ? [externalChain(ctx)] : []),
    ...(isFirewalled(ctx) && port.loadBalancerIps.length > 0 ? [firewallChain(ctx)] : []),
  ]
}

export function nftService(port: ServicePort, usable: UsableEndpoints, node: ProxyNode): NftService {
  const ctx: PortContext = { port, usable, node, names: namesOf(port) }
  return {
    clusterIp: port.clusterIp,
    serviceIps: serviceIps(ctx),
    nodePorts: nodePorts(ctx),
    emptyServices: emptyServices(ctx),
    emptyNodePorts: emptyNodePorts(ctx),
    firewalled: firewalled(ctx),
    hairpins: hairpins(ctx),
    affinity: port.affinitySeconds === undefined ? [] : usable.reachable.map((endpoint) => affinitySet(port, endpoint)),
    chains: chainsOf(ctx),
  }
}
