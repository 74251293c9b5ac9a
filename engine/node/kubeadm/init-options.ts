/** Reads and validates the flags of `kubeadm init`. */
import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import { parseIpv4 } from '../../std/ipv4.ts'
import type { ClusterOptions } from './objects.ts'
import { type KubeadmContext, kubeadmVersionOf, nodeContextOf, type Step } from './workflow.ts'

const POD_SUBNET = '10.244.0.0/16'

const flagValue = ({ flags }: KubeadmContext, flag: string): string | undefined => flags.text(flag) || undefined

export function initOptionsOf(ctx: KubeadmContext): ClusterOptions {
  const [endpoint, podSubnet] = [flagValue(ctx, 'control-plane-endpoint'), flagValue(ctx, 'pod-network-cidr')]
  return { version: kubeadmVersionOf(ctx), ...(endpoint && { endpoint }), ...(podSubnet && { podSubnet }) }
}

/** The API server URL of a cluster with these options. */
export const apiServerUrl = ({ endpoint = SERVER_HOST }: ClusterOptions): string =>
  `https://${endpoint.includes(':') ? endpoint : `${endpoint}:${SERVER_PORT}`}`

export const serverOf = (ctx: KubeadmContext): string => apiServerUrl(initOptionsOf(ctx))

function validatePodSubnet(subnet: string): string | undefined {
  if (subnet === POD_SUBNET) return undefined
  const [address = '', length] = subnet.split('/')
  return parseIpv4(address) === undefined || length === undefined
    ? `networking.podSubnet: Invalid value: "${subnet}": couldn't parse subnet`
    : `kubefold gives Pods addresses only from ${POD_SUBNET}, not from ${subnet}`
}

const validateAdvertiseAddress = (address: string): string | undefined =>
  parseIpv4(address) === undefined
    ? `couldn't use "${address}" as "apiserver-advertise-address", must be ipv4 or ipv6 address`
    : undefined

const ignoredChecksError = (names: readonly string[]): string | undefined =>
  names.length > 1 && names.includes('all')
    ? `ignore-preflight-errors: Invalid value: "${names.join(',').toLowerCase()}": don't specify individual checks if 'all' is used`
    : undefined

export const validateIgnoredChecks: Step = ({ flags }) => {
  const fails = ignoredChecksError(flags.list('ignore-preflight-errors'))
  return fails ? { fails } : {}
}

/** The control plane endpoint is fixed in the simulation: it must be this machine or a load balancer in front of it. */
function validateEndpoint(ctx: KubeadmContext): string | undefined {
  const [endpointHost = ''] = serverOf(ctx).slice('https://'.length).split(':')
  if (endpointHost !== SERVER_HOST)
    return `kubefold models a control plane only at ${SERVER_HOST}, not at ${endpointHost}`
  const nodeAddress = nodeContextOf(ctx).machine.identity.address
  const isReachable = nodeAddress === SERVER_HOST || initOptionsOf(ctx).endpoint !== undefined
  return isReachable
    ? undefined
    : `kubefold models a control plane only at ${SERVER_HOST}, and this machine has ${nodeAddress}: --control-plane-endpoint ${SERVER_HOST}:${SERVER_PORT} selects the load balancer at that address`
}

export const validateInitOptions: Step = (ctx) => {
  const { podSubnet } = initOptionsOf(ctx)
  const advertised = flagValue(ctx, 'apiserver-advertise-address')
  const nodeAddress = nodeContextOf(ctx).machine.identity.address
  const fails =
    (podSubnet && validatePodSubnet(podSubnet)) ||
    (advertised && validateAdvertiseAddress(advertised)) ||
    (advertised &&
      advertised !== nodeAddress &&
      `kubefold supports only the machine's own address, ${nodeAddress}, as the advertise address`) ||
    validateEndpoint(ctx)
  return fails ? { fails } : {}
}
