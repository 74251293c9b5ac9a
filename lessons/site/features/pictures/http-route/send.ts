/** Sends a request to a proxy from outside the cluster, in a copy of the cluster, and observes where the proxy connects. */
import { LAZY_ROUTES } from '#engine/cluster/lazy-routes.ts'
import { arrivedAt, failureOf, machinesOf, reachedServer } from '#engine/cluster/network.ts'
import { callPodServer } from '#engine/cluster/pod-connections.ts'
import type { Routes } from '#engine/cluster/routes.ts'
import type { World } from '#engine/cluster/world.ts'
import { isFetchFailure } from '#engine/images/program.ts'
import { NODE_NETWORK } from '#engine/node/network/machine-network.ts'
import { OUTSIDE } from '#engine/node/network/packet.ts'
import { connect } from '#engine/node/network/trace.ts'
import { matchesHostname, readCertificate } from '#engine/std/certificate.ts'
import type { Asked, Proxy } from './proxy.ts'

export interface Outcome {
  /** Undefined if there was no HTTP response. */
  readonly code: number | undefined
  /** The first line of the body, or the client's error. */
  readonly text: string
  /** The IP address to which the proxy connected. */
  readonly upstream?: string | undefined
  readonly certificate?: { readonly name: string; readonly isForHost: boolean }
}

const MAX_TEXT = 120

/** Reports each address that a program dials, in the order in which the connections are opened. */
const observing = (onDial: (address: string) => void): Routes => ({
  ...LAZY_ROUTES,
  networkOf: (ctx) => {
    const access = LAZY_ROUTES.networkOf(ctx)
    return {
      ...access,
      dial: (from, host, port, request, caller) => {
        onDial(host)
        return access.dial(from, host, port, request, caller)
      },
    }
  },
})

/** `attempt` distinguishes the connections. A client that gets a certificate for another host sends no request. */
export function send(world: World, { entry }: Proxy, { host, request }: Asked, attempt: number): Outcome {
  if (!entry) return { code: undefined, text: 'no-address' }
  const { address, port } = entry
  const options = { fromAddress: NODE_NETWORK.gateway, attempt }
  const connection = connect(machinesOf(world), OUTSIDE, address, port, 'tcp', options)
  const server = reachedServer(world, connection)
  if (!server) return { code: undefined, text: failureOf(connection, address).error }
  const dialled: string[] = []
  const routes = observing((upstream) => dialled.push(upstream))
  const [, response] = callPodServer(routes, world, server, arrivedAt(server, { ...request, local: `${host}:${port}` }))
  if (isFetchFailure(response)) return { code: undefined, text: response.error }
  const presented = readCertificate(response.certificate ?? '')
  const certificate = presented && { name: presented.commonName, isForHost: matchesHostname(presented, host) }
  if (certificate && !certificate.isForHost) return { code: undefined, text: 'wrong-certificate', certificate }
  const text = response.body.trim().split('\n', 1)[0]!.slice(0, MAX_TEXT)
  return { code: response.code, text, upstream: dialled[0], ...(certificate && { certificate }) }
}
