/** What the tools ask the kernel: which interfaces and routes there are here, what this container may do, and whose tools these are. */

import { BUSYBOX_PATH } from '../../../images/registry/image-files.ts'
import type { Finished } from '../../../shell/command.ts'
import { flannelSees, leasesOf } from '../../network/flannel.ts'
import { balancingLink, ipRoute, type Link, machineLinks, podIpRoute, podLinks } from '../../network/ip-command.ts'
import type { MachineNetwork } from '../../network/machine-network.ts'
import { boundAddresses } from '../../proxy/ipvs.ts'
import type { KernelRules } from '../../turn.ts'
import type { NodeHost } from '../node-host.ts'

export const isBusybox = ({ files }: NodeHost): boolean => files().lstat(BUSYBOX_PATH) !== undefined

/** iproute2 brings `ss`; where it is, `ip` and `ping` are the larger ones too. */
export const hasLargeTools = ({ files }: NodeHost): boolean => files().lstat('/bin/ss') !== undefined

export const networkOf = (host: NodeHost): MachineNetwork => {
  const { machine, at } = host.kernel().turn
  const nodes = at.view.version?.('nodes')
  return nodes ? flannelSees(machine.network, leasesOf(nodes as Parameters<typeof leasesOf>[0])) : machine.network
}

/** A Pod on its machine's network sees that. */
export const isOnMachine = (host: NodeHost): boolean => host.kernel().pod.pod.spec.hostNetwork === true

const uidOf = (host: NodeHost): string => host.kernel().pod.pod.metadata.uid

/** What kube-proxy and others have told the kernel of this machine. */
export const rulesOf = (host: NodeHost): KernelRules => {
  const { machine, at } = host.kernel().turn
  return at.outside!().rules(machine.name)
}

/** The machine's own, whatever kube-proxy added. */
export const ownAddresses = (host: NodeHost): readonly string[] =>
  machineLinks(networkOf(host)).flatMap(({ name, addresses }) =>
    addresses.flatMap(([family, text]) => (family === 'inet' && name !== 'lo' ? [text.split('/')[0]!] : [])),
  )

/** In IPVS mode an interface that is never up has the addresses of all Services. Where nobody chose a mode, nobody has to ask. */
function linksOnMachine(host: NodeHost): readonly Link[] {
  const network = networkOf(host)
  const links = machineLinks(network)
  if (!host.kernel().turn.machine.bare) return links
  const { mode, view } = rulesOf(host).proxy
  return mode === 'ipvs' ? [...links, balancingLink(network, boundAddresses(view, ownAddresses(host)))] : links
}

export const linksIn = (host: NodeHost): readonly Link[] =>
  isOnMachine(host) ? linksOnMachine(host) : podLinks(networkOf(host), uidOf(host))

/** As busybox prints them. */
export const routeLines = (host: NodeHost): readonly string[] => {
  const text = isOnMachine(host) ? ipRoute(networkOf(host)) : podIpRoute(networkOf(host), uidOf(host))
  return (text ?? '').split('\n').filter((line) => line !== '')
}

/** Whether this container may do what a capability allows. */
export function mayUse(host: NodeHost, capability: string): boolean {
  const context = host.kernel().container.securityContext
  return (
    context?.privileged === true ||
    (context?.capabilities?.add ?? []).some((name) => /^ALL$/.test(name) || name === capability)
  )
}

/** Whoever may not change the network is told so by the kernel; whoever may finds that there is nothing to change here. */
export const unchangeable = (host: NodeHost, refusal: string, code: number): Finished =>
  mayUse(host, 'NET_ADMIN')
    ? { err: `${refusal.split(':')[0]}: kubefold does not model changing a network by hand\n`, code }
    : { err: `${refusal}: Operation not permitted\n`, code }

/** How busybox refuses words that it does not understand. */
export const busyboxUsage = (name: string, usage: string, problem?: string): Finished => ({
  err: `${problem ? `${name}: ${problem}\n` : ''}BusyBox v1.36.1 multi-call binary.\n\nUsage: ${name} ${usage}\n`,
  code: 1,
})
