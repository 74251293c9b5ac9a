/** Reads and validates the flags of `kubeadm init`. */
import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import { parseIpv4 } from '../../std/ipv4.ts'
import type { ClusterWishes } from './objects.ts'
import { type Desk, ownVersion, type Step, turnOf } from './workflow.ts'

const POD_SUBNET = '10.244.0.0/16'

const wordOf = ({ flags }: Desk, flag: string): string | undefined => flags.text(flag) || undefined

export function clusterWishes(desk: Desk): ClusterWishes {
  const [endpoint, podSubnet] = [wordOf(desk, 'control-plane-endpoint'), wordOf(desk, 'pod-network-cidr')]
  return { version: ownVersion(desk), ...(endpoint && { endpoint }), ...(podSubnet && { podSubnet }) }
}

/** The API server URL of a cluster with these options. */
export const serverIn = ({ endpoint = SERVER_HOST }: ClusterWishes): string =>
  `https://${endpoint.includes(':') ? endpoint : `${endpoint}:${SERVER_PORT}`}`

export const serverOf = (desk: Desk): string => serverIn(clusterWishes(desk))

function subnetProblem(subnet: string): string | undefined {
  if (subnet === POD_SUBNET) return undefined
  const [address = '', length] = subnet.split('/')
  return parseIpv4(address) === undefined || length === undefined
    ? `networking.podSubnet: Invalid value: "${subnet}": couldn't parse subnet`
    : `kubefold gives Pods addresses only from ${POD_SUBNET}, not from ${subnet}`
}

const addressProblem = (address: string): string | undefined =>
  parseIpv4(address) === undefined
    ? `couldn't use "${address}" as "apiserver-advertise-address", must be ipv4 or ipv6 address`
    : undefined

const ignoringProblem = (names: readonly string[]): string | undefined =>
  names.length > 1 && names.includes('all')
    ? `ignore-preflight-errors: Invalid value: "${names.join(',').toLowerCase()}": don't specify individual checks if 'all' is used`
    : undefined

export const mayIgnore: Step = ({ flags }) => {
  const fails = ignoringProblem(flags.list('ignore-preflight-errors'))
  return fails ? { fails } : {}
}

/** The control plane endpoint is fixed in the simulation: it must be this machine or a load balancer in front of it. */
function elsewhere(desk: Desk): string | undefined {
  const [place = ''] = serverOf(desk).slice('https://'.length).split(':')
  if (place !== SERVER_HOST) return `kubefold models a control plane only at ${SERVER_HOST}, not at ${place}`
  const own = turnOf(desk).machine.identity.address
  const isFound = own === SERVER_HOST || clusterWishes(desk).endpoint !== undefined
  return isFound
    ? undefined
    : `kubefold models a control plane only at ${SERVER_HOST}, and this machine has ${own}: --control-plane-endpoint ${SERVER_HOST}:${SERVER_PORT} selects the load balancer at that address`
}

export const sensible: Step = (desk) => {
  const { podSubnet } = clusterWishes(desk)
  const advertised = wordOf(desk, 'apiserver-advertise-address')
  const own = turnOf(desk).machine.identity.address
  const fails =
    (podSubnet && subnetProblem(podSubnet)) ||
    (advertised && addressProblem(advertised)) ||
    (advertised &&
      advertised !== own &&
      `kubefold supports only the machine's own address, ${own}, as the advertise address`) ||
    elsewhere(desk)
  return fails ? { fails } : {}
}
