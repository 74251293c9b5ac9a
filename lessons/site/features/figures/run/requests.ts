/**
 * Sends the requests of a figure's clients through the simulated network. A request is sent in a copy of the cluster, so
 * it causes no load and is not part of the history. For a client with a rate, it is a sample of that client's traffic.
 */
import type { Pod, Service } from '#engine/api/types.generated.ts'
import { failureOf, machinesOf, type Reached, reachedServer } from '#engine/cluster/network.ts'
import { entryLocation } from '#engine/cluster/traffic/observer/entry.ts'
import { acceptsConnections } from '#engine/cluster/traffic/observer/failures.ts'
import { sendSingleRequest } from '#engine/cluster/traffic/observer/single-request.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { getObject } from '#engine/etcd/store.ts'
import { type FetchFailure, isFetchFailure } from '#engine/images/program.ts'
import type { NetworkLocation } from '#engine/node/network/packet.ts'
import { connect } from '#engine/node/network/trace.ts'
import type { HttpResponse } from '#engine/std/http.ts'
import { sortedKeys } from '#engine/std/sorted.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import { TRAFFIC_DEFAULTS } from '#engine/traffic/settings.ts'
import type { Client, Figure } from '../file/figure.ts'
import type { FrameRequest } from '../protocol.ts'
import { apiServerInTurn } from './components.ts'
import { faultOf, leaderName, qualified, shownPods } from './objects.ts'
import type { FigureRun, OpenRequest } from './state.ts'
import { fillPlaceholders, targetPod } from './steps.ts'
import { typeCommand } from './terminals.ts'

export interface Exchange {
  readonly isServed: boolean
  readonly response: string
  readonly target?: string | undefined
  readonly server?: Reached
  readonly latency?: Millis | undefined
}

const UNREACHABLE: Exchange = { isServed: false, response: 'unreachable' }

/** Empty if the client has nothing to connect to. A client keeps a Pod's address until it has another one. */
function addressFor(figure: Figure, world: World, client: Client, previous = ''): string {
  if (client.keepsAddress && previous !== '') return previous
  if (client.pod !== undefined) return targetPod(figure, world, client.pod)?.status?.podIP ?? previous
  const service = getObject(storeOf(world), 'services', qualified(client.service ?? '')) as Service | undefined
  return service?.spec?.clusterIP ?? ''
}

export function locationOf(world: World, { from }: Client): NetworkLocation | undefined {
  if (from === undefined) return entryLocation(world)
  const pod = getObject(storeOf(world), 'pods', qualified(from)) as Pod | undefined
  const node = pod?.spec.nodeName
  return node && pod.status?.podIP && faultOf(world, node) !== 'off'
    ? { kind: 'pod', node, uid: pod.metadata.uid }
    : undefined
}

const firstLine = (text: string): string => text.trim().split('\n', 1)[0]!

function exchangeOf(response: HttpResponse | FetchFailure, timeout = Number.POSITIVE_INFINITY): Exchange {
  if (isFetchFailure(response)) return { isServed: false, response: response.error }
  if ((response.after ?? 0) > timeout) return { isServed: false, response: 'timeout' }
  if (response.code >= 400) return { isServed: false, response: `HTTP ${response.code}` }
  return { isServed: true, response: firstLine(response.body), latency: response.after }
}

export function connectTo({ figure, history: { world } }: FigureRun, client: Client, address: string): Exchange {
  const pods = shownPods(figure, world)
  const podAt = (addresses: readonly string[]): string | undefined =>
    pods.findLast(({ status }) => status?.podIP && addresses.includes(status.podIP))?.metadata.name
  const from = locationOf(world, client)
  if (!from || address === '') return { ...UNREACHABLE, target: podAt([address]) }
  const connection = connect(machinesOf(world), from, address, client.port, 'tcp', { attempt: world.now })
  const target = podAt([address, ...connection.hops.flatMap((hop) => ('packet' in hop ? hop.packet.destination : []))])
  const server = reachedServer(world, connection)
  if (!server) return { isServed: false, response: failureOf(connection, address).error, target }
  const { rate, path = '/', timeout = TRAFFIC_DEFAULTS.sourceTimeout } = client
  if (client.path === undefined && rate === undefined) return { isServed: true, response: 'connected', target, server }
  const { response } = sendSingleRequest(world, { ...server, connection }, { path, headers: [] })
  return { ...exchangeOf(response, rate === undefined ? undefined : timeout), target, server }
}

const COMMAND_TIMEOUT = seconds(1)

/** Where the line of a client with a command leads. */
function commandTarget(figure: Figure, world: World, line: string, previous: string | undefined): string | undefined {
  const words = line.split(/[^\w-]+/)
  if (figure.show.members) return sortedKeys(world.machines).find((name) => words.includes(name)) ?? leaderName(world)
  if (figure.show.components.length > 0) return apiServerInTurn(figure, world, previous)
  const named = shownPods(figure, world).find(({ metadata }) => words.includes(metadata.name))
  if (named) return named.metadata.name
  const isBeingReplaced = previous !== undefined && words.includes(previous)
  return isBeingReplaced ? previous : targetPod(figure, world)?.metadata.name
}

function runClientCommand({ figure, history }: FigureRun, command: string, previous: string | undefined): Exchange {
  const pod = targetPod(figure, history.world)
  const line = fillPlaceholders(command, history.world, pod)
  if (line === undefined) return UNREACHABLE
  const { exitCode, output } = typeCommand(history, line, COMMAND_TIMEOUT)
  return {
    isServed: exitCode === 0,
    response: exitCode === undefined ? 'timeout' : firstLine(output),
    target: commandTarget(figure, history.world, line, previous),
  }
}

/** Undefined while the request is open. It is aborted if its server stops first. */
function endOf(world: World, { server, endsAt }: OpenRequest): FrameRequest['outcome'] | undefined {
  const { machine: node, pod: uid, port, local } = server
  const address = local.slice(0, local.lastIndexOf(':'))
  const isAlive = !faultOf(world, node) && acceptsConnections(world, { uid, node, address, port })
  if (!isAlive) return 'aborted'
  return world.now >= endsAt ? 'completed' : undefined
}

export const isFailure = ({ outcome }: FrameRequest): boolean => outcome === 'failed' || outcome === 'aborted'

export const isSuccess = ({ outcome }: FrameRequest): boolean => outcome === 'served' || outcome === 'completed'

/** Ends the open requests that are due, and sends one request from each client. */
export function sendRequests(run: FigureRun): FigureRun {
  const { world } = run.history
  const requests: FrameRequest[] = []
  const openRequests: OpenRequest[] = []
  for (const open of run.openRequests) {
    const outcome = endOf(world, open)
    if (outcome) requests.push({ client: open.client, target: open.target, outcome })
    else openRequests.push(open)
  }
  let { latency } = run
  const clients = run.figure.clients.map((client, index) => {
    const address = addressFor(run.figure, world, client, run.clients[index]?.address)
    const exchange = client.command
      ? runClientCommand(run, client.command, run.clients[index]?.target)
      : connectTo(run, client, address)
    const { isServed, server, response } = exchange
    // A mirror Pod that was created again has no address in the API yet, although its container still answers.
    const target = exchange.target ?? (isServed && client.keepsAddress ? run.clients[index]?.target : undefined)
    if (isServed) latency = exchange.latency ?? 0
    if (isServed && server && client.takes > 0) {
      openRequests.push({ client: index, target, server, endsAt: world.now + client.takes })
      requests.push({ client: index, target, outcome: 'accepted' })
    } else requests.push({ client: index, target, outcome: isServed ? 'served' : 'failed' })
    return { address, target, response, isFailing: !isServed }
  })
  return { ...run, clients, requests, openRequests, latency }
}
