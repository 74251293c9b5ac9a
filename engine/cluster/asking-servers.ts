/**
 * Delivers requests from processes in Pods, and from external clients, to servers anywhere in the cluster.
 *
 * Upstream: no counterpart; the network does this.
 */

import { viewOf } from '../client/view.ts'
import { type Files, noFiles } from '../images/file-tree.ts'
import type { FetchFailure } from '../images/program.ts'
import { isDaemon } from '../node/daemons.ts'
import { askDuringTurn, serveRequest } from '../node/served-request.ts'
import type { Dial, Outside } from '../node/turn.ts'
import type { HttpRequest, HttpResponse } from '../std/http.ts'
import { part } from '../std/part.ts'
import { getSorted, sortedValues } from '../std/sorted.ts'
import { atMachine, type Desk, obey } from './components.ts'
import { arrivedAt, askName, destinationOf, echoFrom, placeOfPod, rulesOf } from './network.ts'
import { pageFor } from './presets/published.ts'
import { atOf, machineOf, storeOf, type World, withMachine } from './world.ts'

const controlPlane = part<typeof import('./control-plane/index.ts')>('control-plane')
const network = part<typeof import('./traffic.ts')>('network')

interface Server {
  readonly machine: string
  readonly pod: string
  readonly port: number
}

/** Connects a process to a server: traces the packet's route, then calls the server program synchronously. */
function dialFrom(desk: Desk): Dial {
  return (from, host, port, request, asking) => {
    const to = destinationOf(desk.world, from, host, port, {
      protocol: request.isDatagram ? 'udp' : 'tcp',
      attempt: `${desk.world.happened} ${desk.dialled++}`,
    })
    if ('error' in to) return to.error === 'no-such-host' && !to.after ? pageFor(host, port, request) : to
    if ('isApiServer' in to) return { ...askApiServer(desk, request), address: to.address }
    desk.turns ??= new Map()
    desk.turns.set(from.machine, asking)
    const turn = desk.turns.get(to.machine)
    const arrived = arrivedAt(to, request)
    const told = toldAt(desk.world, to, arrived)
    const answer = told ?? (turn ? askDuringTurn(turn, to.pod, to.port, arrived) : serve(desk, to, arrived))
    return { ...answer, address: to.address }
  }
}

/**
 * Serves component endpoints such as /metrics, which are computed from the world; undefined if the Pod's own program
 * handles the request.
 */
const toldAt = (world: World, to: Server, request: HttpRequest): HttpResponse | undefined =>
  isDaemon(to.pod) || request.path.startsWith('/metrics') ? network().answerAt(world, to, request) : undefined

/** Sends a plain HTTP request to the API server, as a program in a Pod or a client without kubectl does. */
export function askApiServer(desk: { world: World }, request: HttpRequest, machine?: string): HttpResponse {
  const other = desk.world.controlPlane && controlPlane().instead(desk.world, machine, request)
  if (other) return other
  const [world, answer] = network().answerProgram(desk.world, request)
  desk.world = world
  return answer
}

function serve(desk: Desk, to: Server, request: HttpRequest): HttpResponse | FetchFailure {
  const at = atMachine(desk)
  const {
    machine: served,
    orders,
    answer,
  } = serveRequest(machineOf(desk.world, to.machine), to.pod, to.port, request, at)
  desk.turns?.delete(to.machine)
  desk.world = obey(withMachine(desk.world, to.machine, served), to.machine, orders)
  return answer
}

/** Delivers an external request to a server in a Pod. */
export function askServer(
  world: World,
  to: Server,
  request: HttpRequest,
): readonly [World, HttpResponse | FetchFailure] {
  const desk: Desk = { world, turns: undefined, dialled: 0 }
  const answer = toldAt(world, to, request) ?? serve(desk, to, request)
  return [desk.world, answer]
}

/** The file system that holds the most recent version of `path`, among the disks and the other machines. */
export function filesElsewhere({ machines, disks = noFiles }: World, machine: string, path: string): Files {
  let [latest, found] = [getSorted(disks, path)?.modified ?? -1, disks]
  for (const one of sortedValues(machines)) {
    const { modified } = getSorted(one.files, path) ?? { modified: -1 }
    if (one.name !== machine && modified > latest) [latest, found] = [modified, one.files]
  }
  return found
}

export const outsideOf = (desk: Desk): Outside => ({
  dial: dialFrom(desk),
  connect: (from, host, port) => {
    const attempt = `${desk.world.happened} ${desk.dialled++}`
    const to = destinationOf(desk.world, from, host, port, { protocol: 'tcp', attempt })
    return 'error' in to ? to : undefined
  },
  resolve: (from, nameserver, query) => askName(desk.world, placeOfPod(desk.world, from), nameserver, query),
  echo: (from, host, protocol) => echoFrom(desk.world, from, host, protocol),
  rules: (machine) => rulesOf(desk.world, machine),
  look: () => viewOf(storeOf(desk.world), atOf(desk.world)),
  component: (machine, component, request) =>
    component === 'etcd' ? controlPlane().answerEtcd(desk, machine, request) : askApiServer(desk, request, machine),
  filesElsewhere: (machine, path) => filesElsewhere(desk.world, machine, path),
})
