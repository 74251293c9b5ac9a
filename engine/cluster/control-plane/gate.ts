/**
 * Decides whether a request to an API server on a machine can be served: the server must be listening and etcd must
 * respond. Otherwise a read times out after a minute and a write after 34 seconds.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/server/filters/timeout.go, pkg/endpoints/handlers/finisher
 */

import { serverVersion } from '../../api/discovery.ts'
import { failure, type Status } from '../../api/status.ts'
import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import type { HttpRequest } from '../../apiserver/http/message.ts'
import { ANONYMOUS, type Request, type Response } from '../../apiserver/request.ts'
import { propose } from '../../etcd/raft/group.ts'
import { LATEST } from '../../images/registry/releases.ts'
import type { HttpRequest as Asked, HttpResponse } from '../../std/http.ts'
import { getSorted, hasSorted, sortedKeys, sortedValues } from '../../std/sorted.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import type { World } from '../world.ts'
import { obey, withPlane } from './control-plane.ts'
import type { LateWrite } from './late-write.ts'
import { frontOf, type Health, healthFor, healthOf, planeOf, wiresOf } from './reach.ts'
import { alarmIn, NO_SPACE } from './space.ts'

const ADDRESS = `dial tcp ${SERVER_HOST}:${SERVER_PORT}: connect:`
const REFUSED = `${ADDRESS} connection refused`
const NO_ROUTE = `${ADDRESS} no route to host`

const READ_TIMED_OUT =
  'the server was unable to return a response in the time allotted, but may still be processing the request'
const WRITE_TIMED_OUT = 'Timeout: request did not complete within requested timeout - context deadline exceeded'

const timedOut = (isRead: boolean): Status => failure(504, 'Timeout', isRead ? READ_TIMED_OUT : WRITE_TIMED_OUT)

interface Late {
  readonly code: number
  readonly body: string | object
  readonly after: Millis
}

/** 30 seconds for the request, plus time to report the failure. */
const HALF: Millis = seconds(34)

const READS: ReadonlySet<string> = new Set(['get', 'list', 'watch'])

function statusOf(health: Health, isRead: boolean): Status | undefined {
  if (health === 'well') return undefined
  return health === 'refused' ? failure(503, 'ServiceUnavailable', REFUSED) : timedOut(isRead)
}

const NO_ROOM = failure(500, '', NO_SPACE)

/** Only deletes succeed when etcd is full. Deleting a Pod starts with an update, so it fails too. */
const takesRoom = (isRemoval: boolean, about: string): boolean => !isRemoval || about.includes('pods')

/** The error response if the API server cannot serve the request; otherwise undefined. */
export function problemFor(world: World, request: Request): Response | undefined {
  const isRead = READS.has(request.verb)
  if (!isRead && alarmIn(world) !== undefined && takesRoom(request.verb === 'delete', request.resource))
    return { code: NO_ROOM.code!, body: NO_ROOM }
  const body = statusOf(healthFor(world, request), isRead)
  return body && { code: body.code!, body }
}

/** Each API server reports its own version. Behind a load balancer, the first one responds. */
function versionOn(world: World, machine = sortedKeys(planeOf(world).etcd)[0] ?? ''): object | undefined {
  const pods = getSorted(world.machines, machine)?.manifests ?? []
  const image = pods.find(({ metadata }) => metadata.labels?.component === 'kube-apiserver')?.spec.containers[0]?.image
  const [, gitVersion, minor] = /:(v1\.(\d+)\.\d+)$/.exec(image ?? '') ?? []
  return gitVersion === undefined || gitVersion === LATEST ? undefined : { ...serverVersion(), minor, gitVersion }
}

const VERSION = /^\/version(\?|$)/

/** Intercepts a plain HTTP request to one API server, or to any if `machine` is undefined. */
export function instead(world: World, machine: string | undefined, { method, path }: Asked): HttpResponse | undefined {
  const health = machine === undefined ? healthFor(world, { user: ANONYMOUS }) : healthOf(world, machine)
  const problem = statusOf(health, method === 'GET')
  if (problem) return { code: problem.code!, body: JSON.stringify(problem) }
  const told = VERSION.test(path) ? versionOn(world, machine) : undefined
  return told && { code: 200, body: JSON.stringify(told) }
}

/** Discovery paths, which are served without etcd. */
const KNOWN = /^\/(api(\/v1)?|apis(\/[^/]+){0,2}|version|openapi\/.*)$/

/**
 * A write without a quorum. A leader that has not stepped down yet appends it to its log, so it may still be committed
 * later.
 */
function writeInVain(desk: { world: World }, user: Request['user'], request: HttpRequest): Late {
  const { etcd } = planeOf(desk.world)
  const wires = wiresOf(desk.world)
  const leader = sortedValues(etcd).find(({ name, role }) => role === 'leader' && wires.hears(name, name))
  if (leader) {
    const data: LateWrite = { request, user }
    const [members, orders] = propose(etcd, leader, { data }, wires)
    desk.world = obey(withPlane(desk.world, { etcd: members }), orders)
  }
  return { code: 504, body: timedOut(false), after: HALF }
}

/**
 * Intercepts a user's request and returns the response with its delay; undefined if the API server handles it normally.
 */
export function insteadOfAnswer(desk: { world: World }, user: Request['user'], request: HttpRequest): Late | undefined {
  const { world } = desk
  const health = healthFor(world, { user })
  const told = health === 'well' && VERSION.test(request.path) ? versionOn(world) : undefined
  if (told) return { code: 200, body: told, after: 0 }
  if (health === 'well' && alarmIn(world) !== undefined && request.method !== 'GET')
    return takesRoom(request.method === 'DELETE', request.path) ? { code: 500, body: NO_ROOM, after: 0 } : undefined
  if (health === 'well' || (health === 'silent' && KNOWN.test(request.path.split('?', 1)[0]!))) return undefined
  if (health === 'silent')
    return request.method === 'GET' ? { code: 504, body: '', after: minutes(1) } : writeInVain(desk, user, request)
  const front = frontOf(world)
  if (front === undefined && planeOf(world).etcd.size > 0) return { code: 0, body: 'EOF', after: 0 }
  const isDark = front !== undefined && hasSorted(world.faults.down, front)
  return isDark ? { code: 0, body: NO_ROUTE, after: seconds(3) } : { code: 0, body: REFUSED, after: 0 }
}
