/**
 * The iptables rules for one Service port: capturing traffic to its ClusterIP, external IPs, load balancer IPs and
 * NodePort, masquerading, and endpoint selection. Without endpoints, the filter table rejects the traffic.
 *
 * Upstream: pkg/proxy/iptables/proxier.go
 * Left out: nodePortAddresses (NodePorts are served on every address), localhostNodePorts: false.
 */
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { type Chains, comment, jump, type Match, type Range, type Rule, type Target } from '../network/rule.ts'
import { endpointChain, type ServiceChains, serviceChains } from './chain-name.ts'
import { type Endpoint, type UsableEndpoints, usesCluster, usesLocal } from './endpoints.ts'
import type { ProxyNode } from './objects.ts'
import { isExternallyAccessible, type ServicePort } from './service-port.ts'

export interface ServiceRules {
  readonly nat: Chains
  readonly filter: Chains
}

interface PortContext {
  readonly port: ServicePort
  readonly usable: UsableEndpoints
  readonly node: ProxyNode
  readonly chains: ServiceChains
  /** kube-proxy omits comments in clusters with more than 1000 endpoints. */
  readonly terse: boolean
}

interface RuleBuffer {
  readonly nat: Record<string, Rule[]>
  readonly filter: Record<string, Rule[]>
}

const MARK_FOR_MASQUERADE = jump('KUBE-MARK-MASQ')

const LOCALHOST: Range = { cidr: parseCidr('127.0.0.0/8') }

const range = (text: string): Range => ({ cidr: parseCidr(text) })

function add(chains: Record<string, Rule[]>, chain: string, ...rules: readonly Rule[]): void {
  const list = chains[chain]
  if (list) list.push(...rules)
  else chains[chain] = [...rules]
}

const destinationRule = (
  { protocol }: ServicePort,
  address: string,
  port: number,
  note: string,
  target: Target,
): Rule => ({
  destination: range(address),
  protocol,
  matches: [comment(note), { match: 'port', protocol, port }],
  target,
})

const hasInternal = ({ port, usable }: PortContext): boolean =>
  usable.any && (!port.internalLocal || usable.local.length > 0)

const hasExternal = ({ port, usable }: PortContext): boolean =>
  usable.any && (!port.externalLocal || usable.local.length > 0)

const usesFirewall = ({ port, usable }: PortContext): boolean =>
  usable.any && port.loadBalancerIps.length > 0 && port.sourceRanges.length > 0

/** REJECT if the Service has no endpoints; DROP if a Local policy finds none on this node. */
const noEndpointsVerdict = ({ port, usable }: PortContext): readonly [note: string, target: Target] =>
  usable.any
    ? [`${port.name} has no local endpoints`, { to: 'DROP' }]
    : [`${port.name} has no endpoints`, { to: 'REJECT' }]

function captureClusterIp(buffer: RuleBuffer, ctx: PortContext): void {
  const { port, chains } = ctx
  const captureRule = (note: string, target: Target): Rule =>
    destinationRule(port, port.clusterIp, port.port, note, target)
  const chain = port.internalLocal ? chains.local : chains.cluster
  if (hasInternal(ctx)) add(buffer.nat, 'KUBE-SERVICES', captureRule(`${port.name} cluster IP`, jump(chain)))
  else add(buffer.filter, 'KUBE-SERVICES', captureRule(...noEndpointsVerdict(ctx)))
}

/** Captures external IPs or load balancer IPs. `kind` appears in the rule comment. */
function captureAddresses(
  buffer: RuleBuffer,
  ctx: PortContext,
  addresses: readonly string[],
  kind: string,
  chain: string,
): void {
  const { port, usable } = ctx
  for (const address of addresses) {
    if (usable.any)
      add(
        buffer.nat,
        'KUBE-SERVICES',
        destinationRule(port, address, port.port, `${port.name} ${kind} IP`, jump(chain)),
      )
    if (!hasExternal(ctx)) {
      const [note, target] = noEndpointsVerdict(ctx)
      add(buffer.filter, 'KUBE-EXTERNAL-SERVICES', destinationRule(port, address, port.port, note, target))
    }
  }
}

function dropUnlistedSources(buffer: RuleBuffer, { port, chains }: PortContext): void {
  const note = `${port.name} traffic not accepted by ${chains.firewall}`
  for (const address of port.loadBalancerIps)
    add(buffer.filter, 'KUBE-PROXY-FIREWALL', destinationRule(port, address, port.port, note, { to: 'DROP' }))
}

function captureNodePort(buffer: RuleBuffer, ctx: PortContext): void {
  const { port, chains, usable } = ctx
  const { protocol, nodePort } = port
  const portMatch: Match = { match: 'port', protocol, port: nodePort }
  if (usable.any) {
    const captureRule: Rule = { protocol, matches: [comment(port.name), portMatch], target: jump(chains.external) }
    const counter: Match = { match: 'nfacct', counter: 'localhost_nps_accepted_pkts' }
    const counted: Rule = { ...captureRule, destination: LOCALHOST, matches: [...captureRule.matches, counter] }
    add(buffer.nat, 'KUBE-NODEPORTS', counted, captureRule)
  }
  if (hasExternal(ctx)) return
  const [note, target] = noEndpointsVerdict(ctx)
  const local: Match = { match: 'addrtype', side: 'dst', type: 'LOCAL' }
  add(buffer.filter, 'KUBE-EXTERNAL-SERVICES', { protocol, matches: [comment(note), local, portMatch], target })
}

function admitHealthChecks(buffer: RuleBuffer, { port }: PortContext): void {
  const matches: Match[] = [
    comment(`${port.name} health check node port`),
    { match: 'port', protocol: 'tcp', port: port.healthCheckNodePort },
  ]
  add(buffer.filter, 'KUBE-NODEPORTS', { protocol: 'tcp', matches, target: { to: 'ACCEPT' } })
}

/** Masquerades ClusterIP traffic from outside the Pod CIDR, so that replies return through this node. */
function masqueradeInternal(buffer: RuleBuffer, ctx: PortContext): void {
  const { port, chains, node } = ctx
  if (!hasInternal(ctx)) return
  const rule = destinationRule(port, port.clusterIp, port.port, `${port.name} cluster IP`, MARK_FOR_MASQUERADE)
  const chain = port.internalLocal ? chains.local : chains.cluster
  if (node.masqueradeAll) add(buffer.nat, chain, rule)
  else if (node.clusterCidr) add(buffer.nat, chain, { source: { ...range(node.clusterCidr), not: true }, ...rule })
}

/** externalTrafficPolicy Local applies only to external clients. Traffic from Pods and the node uses all endpoints. */
function shortCircuit({ port, chains, node }: PortContext): Rule[] {
  const note = (text: string) => comment(`${text} for ${port.name} external destinations`)
  const fromHere: Match = { match: 'addrtype', side: 'src', type: 'LOCAL' }
  const all = jump(chains.cluster)
  return [
    ...(node.clusterCidr ? [{ source: range(node.clusterCidr), matches: [note('pod traffic')], target: all }] : []),
    { matches: [note('masquerade LOCAL traffic'), fromHere], target: MARK_FOR_MASQUERADE },
    { matches: [note('route LOCAL traffic'), fromHere], target: all },
  ]
}

function externalChain(buffer: RuleBuffer, ctx: PortContext): void {
  const { port, chains } = ctx
  const note = comment(`masquerade traffic for ${port.name} external destinations`)
  const rules = port.externalLocal ? shortCircuit(ctx) : [{ matches: [note], target: MARK_FOR_MASQUERADE }]
  add(buffer.nat, chains.external, ...rules)
  const policy = port.externalLocal ? chains.local : chains.cluster
  if (hasExternal(ctx)) add(buffer.nat, chains.external, { matches: [], target: jump(policy) })
}

function firewallChain(buffer: RuleBuffer, { port, chains, node }: PortContext): void {
  const note = comment(`${port.name} loadbalancer IP`)
  const admit = (source: string): Rule => ({ source: range(source), matches: [note], target: jump(chains.external) })
  const address = parseIpv4(node.address) ?? 0
  const fromNode = port.sourceRanges.some((source) => contains(parseCidr(source), address))
  add(
    buffer.nat,
    chains.firewall,
    ...port.sourceRanges.map(admit),
    ...(fromNode ? port.loadBalancerIps.map(admit) : []),
    { matches: [comment(`other traffic to ${port.name} will be dropped by KUBE-PROXY-FIREWALL`)] },
  )
}

const note = ({ terse }: PortContext, text: string): Match[] => (terse ? [] : [comment(text)])

/** A match with probability 1/n, rounded to ten digits as kube-proxy writes it and stored as a fraction of 2^31. */
const oneIn = (remaining: number): Match => ({
  match: 'statistic',
  share: Math.round(Number((1 / remaining).toFixed(10)) * 0x80000000),
})

/** Writes the session affinity rules, and then the rules that pick an endpoint at random. */
function writeEndpointSelection(
  buffer: RuleBuffer,
  ctx: PortContext,
  chain: string,
  endpoints: readonly Endpoint[],
): void {
  const { port } = ctx
  const rule = (endpoint: Endpoint, ...more: readonly Match[]): Rule => ({
    matches: [...note(ctx, `${port.name} -> ${endpoint.address}:${endpoint.port}`), ...more],
    target: jump(endpointChain(port, endpoint)),
  })
  const seconds = port.affinitySeconds
  const affinityMatch = (endpoint: Endpoint): Match => ({
    match: 'recent',
    remembered: endpointChain(port, endpoint),
    seconds: seconds ?? 0,
  })
  if (seconds !== undefined)
    add(buffer.nat, chain, ...endpoints.map((endpoint) => rule(endpoint, affinityMatch(endpoint))))
  const last = endpoints.length - 1
  const share = (index: number): Match[] => (index < last ? [oneIn(endpoints.length - index)] : [])
  add(buffer.nat, chain, ...endpoints.map((endpoint, index) => rule(endpoint, ...share(index))))
}

/** Writes an endpoint's chain, which marks hairpin traffic for masquerading and applies DNAT. */
function endpointRules(buffer: RuleBuffer, ctx: PortContext, endpoint: Endpoint): void {
  const { port } = ctx
  const { protocol } = port
  const chain = endpointChain(port, endpoint)
  const remember: Match[] = port.affinitySeconds === undefined ? [] : [{ match: 'recent', remember: chain }]
  add(
    buffer.nat,
    chain,
    { source: range(endpoint.address), matches: note(ctx, port.name), target: MARK_FOR_MASQUERADE },
    {
      protocol,
      matches: [...note(ctx, port.name), ...remember, { match: 'port', protocol }],
      target: { to: 'DNAT', address: endpoint.address, port: endpoint.port },
    },
  )
}

function capture(buffer: RuleBuffer, ctx: PortContext): void {
  const { port, chains } = ctx
  captureClusterIp(buffer, ctx)
  captureAddresses(buffer, ctx, port.externalIps, 'external', chains.external)
  const firewalled = usesFirewall(ctx)
  captureAddresses(buffer, ctx, port.loadBalancerIps, 'loadbalancer', firewalled ? chains.firewall : chains.external)
  if (firewalled) dropUnlistedSources(buffer, ctx)
  if (port.nodePort !== 0) captureNodePort(buffer, ctx)
  if (port.healthCheckNodePort !== 0) admitHealthChecks(buffer, ctx)
}

export function serviceRules(
  port: ServicePort,
  usable: UsableEndpoints,
  node: ProxyNode,
  terse: boolean,
): ServiceRules {
  const ctx: PortContext = { port, usable, node, chains: serviceChains(port), terse }
  const buffer: RuleBuffer = { nat: {}, filter: {} }
  capture(buffer, ctx)
  masqueradeInternal(buffer, ctx)
  if (usable.any && isExternallyAccessible(port)) externalChain(buffer, ctx)
  if (usesFirewall(ctx)) firewallChain(buffer, ctx)
  if (usable.cluster.length > 0 && usesCluster(port))
    writeEndpointSelection(buffer, ctx, ctx.chains.cluster, usable.cluster)
  if (usable.local.length > 0 && usesLocal(port)) writeEndpointSelection(buffer, ctx, ctx.chains.local, usable.local)
  for (const endpoint of usable.reachable) endpointRules(buffer, ctx, endpoint)
  return buffer
}
