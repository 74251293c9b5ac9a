/**
 * Starts the HTTPS API server of a simulated cluster, for the `serve` and `envtest` commands and the library's
 * `listen`.
 *
 * Each server signs credentials with its own random keys. It accepts the certificates and ServiceAccount tokens that it
 * has signed, the tokens of `--token-auth-file`, and the bootstrap tokens that were created on it. A client certificate
 * that was issued inside the simulation, by kubeadm or for a CertificateSigningRequest, gets 401 Unauthorized. After a
 * restore or the library's `listen`, earlier ServiceAccount tokens may not be valid, so clients must fetch theirs
 * again.
 */

import { withHostKeys } from '../../engine/cluster/host-keys.ts'
import type { World } from '../../engine/cluster/world.ts'
import type { ClientFaults } from '../../engine/library/client-fault-types.ts'
import type { HostKeys } from '../../engine/std/host-keys.ts'
import { UsageError } from '../arguments/command.ts'
import { type LiveWorld, liveWorld, type Persist } from '../simulation/live-world.ts'
import { type Certificates, generateCertificates } from './certificates.ts'
import { newClients } from './client-faults/clients.ts'
import { newClientFaults } from './client-faults/injections.ts'
import type { Clients } from './client-faults/types.ts'
import type { ServerContext } from './handler.ts'
import { hostKeysOf } from './host-keys.ts'
import { kubeconfigText } from './kubeconfig.ts'
import { listen } from './listener.ts'
import { startWebhooks } from './webhooks.ts'
import type { WebhookOptions } from './webhooks-client.ts'

/** Further options become part of the context of each request. */
export interface ServerOptions
  extends Partial<Omit<ServerContext, 'live' | 'webhooks' | 'clients' | 'faults'>>,
    WebhookOptions {
  /** Default: 0, which selects a free port. */
  readonly port?: number
  /** Simulated seconds per real second. Default: 1. */
  readonly speed?: number
  /** Default: new ones. */
  readonly certificates?: Certificates
  /** Default: a random key. */
  readonly keys?: HostKeys
  /** Default: the world is only in memory. */
  readonly persist?: Persist
}

export interface Server {
  readonly url: string
  readonly port: number
  /** The text of an administrator's kubeconfig. */
  readonly kubeconfig: string
  readonly live: LiveWorld
  /** Observes real clients, and injects faults into them. */
  readonly clients: Clients
  readonly faults: ClientFaults
  /** Stops the clock and closes every connection. */
  readonly close: () => Promise<void>
}

function listenError(error: NodeJS.ErrnoException, port: number): unknown {
  if (error.code === 'EADDRINUSE')
    return new UsageError(
      `port ${port} is already in use. Choose another with --port, or use --port 0 for any free port`,
      { cause: error },
    )
  if (error.code === 'EACCES')
    return new UsageError(
      `permission denied for port ${port}: it is privileged or reserved. Choose another with --port`,
    )
  return error
}

export async function startServer(world: World, options: ServerOptions = {}): Promise<Server> {
  const {
    port = 0,
    speed = 1,
    certificates = await generateCertificates(),
    keys = hostKeysOf(),
    tokens = new Map(),
    persist,
    ...context
  } = options
  const live = liveWorld(withHostKeys(world, { ...keys, staticTokens: tokens }), speed, undefined, persist)
  const webhooks = startWebhooks(live, options)
  const clients = newClients(live, webhooks)
  const faults = newClientFaults(live, clients)
  const listener = await listen({ ...context, tokens, live, webhooks, clients, faults }, certificates, port).catch(
    (error) => {
      live.stop()
      throw listenError(error, port)
    },
  )
  const close = (): Promise<void> => {
    webhooks.stop()
    live.stop()
    return listener.close()
  }
  return {
    url: listener.url,
    port: listener.port,
    kubeconfig: kubeconfigText(listener.url, certificates),
    live,
    clients,
    faults,
    close,
  }
}
