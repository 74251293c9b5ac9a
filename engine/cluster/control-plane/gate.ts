/**
 * Requests to API servers on machines: somebody has to listen, and etcd has to answer. A read that etcd does not answer is given up after a
 * minute, a write after half of one.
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

/** Half a minute for the work, and some for telling. */
const HALF: Millis = seconds(34)

const READS: ReadonlySet<string> = new Set(['get', 'list', 'watch'])

function statusOf(health: Health, isRead: boolean): Status | undefined {
  if (health === 'well') return undefined
  return health === 'refused' ? failure(503, 'ServiceUnavailable', REFUSED) : timedOut(isRead)
}

const NO_ROOM = failure(500, '', NO_SPACE)

/** Only what takes something away is still done; a Pod is first written once more. */
const takesRoom = (isRemoval: boolean, about: string): boolean => !isRemoval || about.includes('pods')

/** Why there is no answer; undefined when there is one. */
export function problemFor(world: World, request: Request): Response | undefined {
  const isRead = READS.has(request.verb)
  if (!isRead && alarmIn(world) !== undefined && takesRoom(request.verb === 'delete', request.resource))
    return { code: NO_ROOM.code!, body: NO_ROOM }
  const body = statusOf(healthFor(world, request), isRead)
  return body && { code: body.code!, body }
}

/** Each API server tells its own version. One of several that are asked alike is the first. */
function versionOn(world: World, machine = sortedKeys(planeOf(world).etcd)[0] ?? ''): object | undefined {
  const pods = getSorted(world.machines, machine)?.manifests ?? []
  const image = pods.find(({ metadata }) => metadata.labels?.component === 'kube-apiserver')?.spec.containers[0]?.image
  const [, gitVersion, minor] = /:(v1\.(\d+)\.\d+)$/.exec(image ?? '') ?? []
  return gitVersion === undefined || gitVersion === LATEST ? undefined : { ...serverVersion(), minor, gitVersion }
}

const VERSION = /^\/version(\?|$)/

/** The same for who speaks plain HTTP, to one machine or to any. */
export function instead(world: World, machine: string | undefined, { method, path }: Asked): HttpResponse | undefined {
  const health = machine === undefined ? healthFor(world, { user: ANONYMOUS }) : healthOf(world, machine)
  const problem = statusOf(health, method === 'GET')
  if (problem) return { code: problem.code!, body: JSON.stringify(problem) }
  const told = VERSION.test(path) ? versionOn(world, machine) : undefined
  return told && { code: 200, body: JSON.stringify(told) }
}

/** Which APIs there are is known without etcd. */
const KNOWN = /^\/(api(\/v1)?|apis(\/[^/]+){0,2}|version|openapi\/.*)$/

/** A write that nobody can agree on. If there is a leader who does not know that yet, it has it in its log, and may yet carry it out. */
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

/** What a person gets instead of an answer, and how long that takes; undefined when the API server answers. */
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
