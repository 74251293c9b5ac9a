/** Validates the addresses and the ignored checks of `kubeadm init`. */
import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import { parseIpv4 } from '../../std/ipv4.ts'
import type { ClusterOptions } from './config/cluster-configuration.ts'
import { clusterOptionsOf } from './configuration.ts'
import { type KubeadmContext, nodeContextOf, type Step } from './workflow.ts'

/** The API server URL of a cluster with these options. */
export const apiServerUrl = ({ endpoint = SERVER_HOST }: ClusterOptions): string =>
  `https://${endpoint.includes(':') ? endpoint : `${endpoint}:${SERVER_PORT}`}`

export const serverOf = (ctx: KubeadmContext): string => apiServerUrl(clusterOptionsOf(ctx))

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
  const isReachable = nodeAddress === SERVER_HOST || clusterOptionsOf(ctx).endpoint !== undefined
  return isReachable
    ? undefined
    : `kubefold models a control plane only at ${SERVER_HOST}, and this machine has ${nodeAddress}: --control-plane-endpoint ${SERVER_HOST}:${SERVER_PORT} selects the load balancer at that address`
}

export const validateInitOptions: Step = (ctx) => {
  const advertised = ctx.flags.text('apiserver-advertise-address').replace(/^0\.0\.0\.0$/, '')
  const nodeAddress = nodeContextOf(ctx).machine.identity.address
  const fails =
    (advertised && validateAdvertiseAddress(advertised)) ||
    (advertised &&
      advertised !== nodeAddress &&
      `kubefold supports only the machine's own address, ${nodeAddress}, as the advertise address`) ||
    validateEndpoint(ctx)
  return fails ? { fails } : {}
}
