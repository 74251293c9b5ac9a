/**
 * How kube-apiserver connects to the addresses in `--etcd-servers`, and what it logs if it cannot.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/storage/storagebackend/factory, google.golang.org/grpc
 * Left out: the repetition of the warning at each attempt; a client that connects to the peer port.
 */

import { GO_DIAL_ERRORS, parseUrl } from '../../images/http-clients.ts'
import { type FetchFailure, isFetchFailure } from '../../images/program.ts'
import { klogLine } from '../../std/klog.ts'
import { EPOCH } from '../../std/time.ts'
import { flagOf } from './component-process.ts'
import type { NodeHost } from './node-host.ts'

const PEER_PORT = 2380
const METRICS_PORT = 2381

const HANDSHAKE_FAILED = 'transport: authentication handshake failed: tls:'

type Endpoint = NonNullable<ReturnType<typeof parseUrl>>

function dialError({ host, port }: Endpoint, error: FetchFailure['error']): string {
  const address = host === 'localhost' ? '127.0.0.1' : host
  const target = error === 'no-such-host' ? `: lookup ${host}` : ` ${address}:${port}`
  return `transport: Error while dialing: dial tcp${target}: ${GO_DIAL_ERRORS[error]}`
}

function fileOfFlag(host: NodeHost, flag: string): string | undefined {
  const text = host.files().read(flagOf(host, flag) ?? '')
  return typeof text === 'string' ? text : undefined
}

function connectionError(host: NodeHost, endpoint: Endpoint): string | undefined {
  const { host: address, port, isSecure } = endpoint
  // etcd listens for peers only on the node's address, and serves metrics only on loopback.
  const isLoopback = address === '127.0.0.1' || address === 'localhost'
  if (port === (isLoopback ? PEER_PORT : METRICS_PORT)) return dialError(endpoint, 'refused')
  const certificate = fileOfFlag(host, 'etcd-certfile')
  const request = { method: 'GET', path: '/health', headers: [], body: '', remote: '', local: `${address}:${port}` }
  const response = host.fetch(address, port, { ...request, ...(certificate !== undefined && { certificate }) })
  if (isFetchFailure(response)) return dialError(endpoint, response.error)
  if (!isSecure) return 'error reading server preface: EOF'
  if (port === METRICS_PORT) return `${HANDSHAKE_FAILED} first record does not look like a TLS handshake`
  if (response.certificate && !fileOfFlag(host, 'etcd-cafile')?.includes(response.certificate))
    return `${HANDSHAKE_FAILED} failed to verify certificate: x509: certificate signed by unknown authority`
  return response.code === 0 ? response.body : undefined
}

function warning(host: NodeHost, address: string, error: string): string {
  const target = `{Addr: "${address}", ServerName: "${address}", }`
  const message = `[core] grpc: addrConn.createTransport failed to connect to ${target}. Err: connection error: desc = "${error}"`
  return klogLine('W', EPOCH + host.now(), 'logging.go:55', message)
}

/** Undefined if one of the servers accepts the connection; otherwise a log line for each. */
export function etcdConnectionErrors(host: NodeHost): string | undefined {
  let log = ''
  for (const server of flagOf(host, 'etcd-servers')?.split(',') ?? []) {
    const endpoint = parseUrl(server.includes('://') ? server : `https://${server}`)
    const error = endpoint ? connectionError(host, endpoint) : 'transport: Error while dialing: invalid address'
    if (error === undefined) return undefined
    log += warning(host, endpoint ? `${endpoint.host}:${endpoint.port}` : server, error)
  }
  return log
}
