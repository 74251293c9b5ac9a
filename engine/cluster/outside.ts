/**
 * Access to the cluster from the user's computer, which reaches only node IPs and load balancers. Service names and
 * ClusterIPs do not work from here; use a NodePort, port-forward or an Ingress.
 *
 * Left out: GNU wget's messages where they differ from BusyBox's.
 */

import { bindNslookup } from '../images/bind-nslookup.ts'
import { curl } from '../images/curl.ts'
import type { Answer } from '../images/dns/message.ts'
import { wget } from '../images/http-clients.ts'
import { netcat } from '../images/name-lookup.ts'
import { tellingOfOptions } from '../images/passed-over.ts'
import type { FetchFailure } from '../images/program.ts'
import { KNOWN_AUTHORITY } from '../images/trust.ts'
import { type Echo, echo } from '../node/network/echo.ts'
import { OUTSIDE } from '../node/network/packet.ts'
import { connect } from '../node/network/trace.ts'
import { pingOutside } from '../node/programs/tools/ping.ts'
import { atOnce, type Command } from '../shell/command.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { getSorted } from '../std/sorted.ts'
import { askApiServer, askServer } from './asking-servers.ts'
import { addressOf, isOfInternet, type Page, pageAt } from './internet.ts'
import { arrivedAt, failureOf, isAddress, isApiServer, machinesOf, reachedServer } from './network.ts'
import { publishedAt } from './presets/published.ts'
import { throughLocalPort } from './terminal/forwards.ts'
import type { World } from './world.ts'

const ADDRESS = '172.18.0.1'

interface Desk {
  world: World
  /** The number of connections that this command line has opened; each can reach a different Pod. */
  dialled?: number
}

/** URLs bundled with the engine need no internet access. */
function webPage(desk: Desk, address: string): Page {
  const published = publishedAt(address)
  return published === undefined ? pageAt(desk, address) : { code: 200, body: published }
}

/** Sends an HTTP request from the user's computer. */
export function fetchFrom(desk: Desk, host: string, port: number, request: HttpRequest): HttpResponse | FetchFailure {
  if (host === 'localhost' || host.startsWith('127.')) {
    const [after, answer] = throughLocalPort(desk.world, port, request)
    desk.world = after
    return answer
  }
  const address = addressNamed(desk.world, host)
  if (address !== host) return fetchFrom(desk, address, port, request)
  if (!isAddress(host) && !isOfInternet(host)) return { error: 'no-such-host' }
  if (!isAddress(host)) return { ...webPage(desk, addressOf(host, port, request)), certificate: KNOWN_AUTHORITY }
  if (isApiServer(host, port)) return askApiServer(desk, request)
  const { world } = desk
  const dialled = desk.dialled ?? 0
  desk.dialled = dialled + 1
  const attempt = dialled === 0 ? world.happened : `${world.happened} ${dialled}`
  const made = connect(machinesOf(world), OUTSIDE, host, port, 'tcp', { fromAddress: ADDRESS, attempt })
  const to = reachedServer(world, made)
  if (!to) return failureOf(made, host)
  const [after, answer] = askServer(world, to, arrivedAt(to, request))
  desk.world = after
  return answer
}

/** The user's computer resolves node names. */
const addressNamed = ({ machines }: World, name: string): string => getSorted(machines, name)?.identity.address ?? name

const knock = (world: World, name: string): Echo | FetchFailure =>
  isAddress(addressNamed(world, name))
    ? echo(machinesOf(world), OUTSIDE, addressNamed(world, name), 'icmp', {
        fromAddress: ADDRESS,
        attempt: world.happened,
      })
    : { error: 'no-such-host' }

const UNKNOWN: Answer = { rcode: 'NXDOMAIN', flags: [], answer: [], authority: [], additional: [] }

/** The external resolver does not know cluster names, and the cluster DNS is unreachable. */
const names = {
  files: () => ({ read: () => `nameserver ${ADDRESS}\n` }),
  ask: (nameserver: string) => (nameserver === ADDRESS ? UNKNOWN : undefined),
}

export function outsideCommands(desk: Desk): Readonly<Record<string, Command>> {
  const host = {
    fetch: (name: string, port: number, request: HttpRequest) => fetchFrom(desk, name, port, request),
  }
  return {
    curl: { ...curl(host), about: 'Send an HTTP request: curl http://NODE-ADDRESS:NODE-PORT' },
    wget: {
      ...tellingOfOptions('wget', wget(host)),
      about: 'Download a URL: wget -qO- http://NODE-ADDRESS:NODE-PORT',
    },
    nslookup: atOnce(({ argv }) => bindNslookup(names, argv), 'Resolve a name from outside the cluster.'),
    ping: {
      ...(pingOutside((name) => knock(desk.world, name)) as Command),
      about: 'Check that a node is reachable: ping NODE-ADDRESS',
    },
    nc: { ...netcat(host), about: 'Check that a port is open: nc -zv NODE-ADDRESS PORT' },
  }
}
