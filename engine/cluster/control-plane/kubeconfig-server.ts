/**
 * Checks the server address in the kubeconfig of the controller manager or the scheduler.
 *
 * Left out: resolving host names. Any name is taken to be that of the control plane endpoint.
 */
import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import { GO_DIAL_ERRORS, parseUrl } from '../../images/http-clients.ts'
import { sortedValues } from '../../std/sorted.ts'
import type { World } from '../world.ts'
import { podOf } from './apiserver-options.ts'
import type { ElectedComponent } from './state.ts'

function dialFailure(world: World, host: string, port: number): 'refused' | 'unreachable' | undefined {
  const isTrusted = host === SERVER_HOST || host.startsWith('127.') || !/^[\d.]+$/.test(host)
  const machine = sortedValues(world.machines).find(({ identity }) => identity.address === host)
  if (!isTrusted && !machine) return 'unreachable'
  const hasServer = isTrusted || podOf(machine!, 'kube-apiserver') !== undefined
  return hasServer && port === SERVER_PORT ? undefined : 'refused'
}

export const leaseRequest = (server: string, component: ElectedComponent): string =>
  `Get "${server}/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${component}?timeout=5s"`

/** The error of the component's request for its Lease, if no API server has that address. */
export function leaseDialError(world: World, server: string, component: ElectedComponent): string | undefined {
  const url = parseUrl(server)
  const failure = url && dialFailure(world, url.host, url.port)
  if (!url || !failure) return undefined
  return `${leaseRequest(server, component)}: dial tcp ${url.host}:${url.port}: ${GO_DIAL_ERRORS[failure]}`
}
