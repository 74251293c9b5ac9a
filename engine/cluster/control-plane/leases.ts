/**
 * Leader election for kube-controller-manager and kube-scheduler. The leader renews its Lease every 2 seconds. After 15
 * seconds without a renewal, another instance acquires it and its controllers start with a full list.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/leaderelection
 * Left out: coordinated leader election. Upstream, a leader that cannot renew exits and is restarted; here it waits.
 */
import type { KubeObject } from '../../api/object.ts'
import type { Lease } from '../../api/types.generated.ts'
import { controllers } from '../../controllers/index.ts'
import { pick, randomUid } from '../../std/draw.ts'
import { sortedKeys } from '../../std/sorted.ts'
import { type Millis, microTimestamp, seconds } from '../../std/time.ts'
import { later } from '../control.ts'
import { kill, startComponent } from '../faults/component-faults.ts'
import { ask, record, type Speaker, send } from '../send.ts'
import { atOf, type World } from '../world.ts'
import { canWrite, lifeOf, planeOf } from './reach.ts'
import type { Elected, Holder, Leadership } from './slice.ts'

const ELECTED: readonly Elected[] = ['kube-controller-manager', 'kube-scheduler']

const DURATION: Millis = seconds(15)
const RETRY: Millis = seconds(2)

const LEASES = 'leases.coordination.k8s.io'
const NAMESPACE = 'kube-system'

/** The clients that stop while a Lease has no holder. */
export const CLIENTS: Readonly<Record<Elected, readonly string[]>> = {
  'kube-controller-manager': controllers.filter(({ ofServer }) => !ofServer).map(({ name }) => name),
  'kube-scheduler': ['kube-scheduler'],
}

/** Whether the component that hosts this client is running and is the leader. */
export function mayRun(world: World, client: string): boolean {
  const lease = ELECTED.find((name) => CLIENTS[name].includes(client))
  return lease === undefined || isRunning(world, lease, planeOf(world).leaders[lease].holder)
}

const isRunning = (world: World, lease: Elected, holder: Holder | undefined): holder is Holder =>
  holder !== undefined && lifeOf(world, holder.machine, lease) === holder.life

const withLeadership = (world: World, lease: Elected, leadership: Leadership): World => {
  const plane = planeOf(world)
  return { ...world, controlPlane: { ...plane, leaders: { ...plane.leaders, [lease]: leadership } } }
}

/** Checks that each Lease is still being renewed. When a leader exits, its clients stop at once. */
export function watchLeases(before: World, world: World): World {
  let next = world
  for (const lease of ELECTED) {
    const { holder, freeSince } = planeOf(next).leaders[lease]
    const runs = isRunning(next, lease, holder)
    if (!runs && isRunning(before, lease, holder)) next = CLIENTS[lease].reduce(kill, next)
    const isRenewed = runs && canWrite(next, holder.machine)
    if (isRenewed === (freeSince === null)) continue
    next = withLeadership(next, lease, { ...(holder && { holder }), freeSince: isRenewed ? null : next.now })
    if (!isRenewed) next = expiring(next, lease, holder ? DURATION : 0, next.now)
  }
  return next
}

/** Schedules the takeover, with jitter because candidates retry every 2 seconds. */
const expiring = (world: World, lease: Elected, after: Millis, since: Millis): World =>
  later(world, after + Math.floor(atOf(world).draw('lease', lease, world.now) * RETRY), {
    type: 'control-plane/happened',
    event: { type: 'lease/expired', lease, since },
  })

export function onLeaseExpired(world: World, lease: Elected, since: Millis): World {
  if (planeOf(world).leaders[lease].freeSince !== since) return world
  const able = sortedKeys(planeOf(world).etcd).filter(
    (machine) => lifeOf(world, machine, lease) && canWrite(world, machine),
  )
  if (able.length === 0) return world
  const drawn = planeOf(world).leaders[lease].holder ? atOf(world).draw('leader', lease, world.now) : 0
  return lead(world, lease, pick(able, drawn))
}

/** Retries expired Leases that no candidate could acquire when they expired. */
export function offerLeases(world: World): World {
  let next = world
  for (const lease of ELECTED) {
    const { freeSince, holder } = planeOf(next).leaders[lease]
    if (freeSince !== null && next.now - freeSince > (holder ? DURATION + RETRY : 0))
      next = onLeaseExpired(next, lease, freeSince)
  }
  return next
}

const speakerOf = (lease: Elected): Speaker => ({
  user: { name: `system:${lease}`, groups: ['system:authenticated'] },
  userAgent: lease,
  source: { component: lease === 'kube-scheduler' ? 'default-scheduler' : lease, program: lease },
})

/** Gets the stored Lease, which was created at bootstrap. */
function read(world: World, lease: Elected): readonly [World, Lease] {
  const { user, userAgent } = speakerOf(lease)
  const asked = { verb: 'get', resource: LEASES, namespace: NAMESPACE, name: lease, user, userAgent } as const
  const [next, { body }] = send(world, asked)
  return [next, body as Lease]
}

function lead(world: World, lease: Elected, machine: string): World {
  const isFirst = !planeOf(world).leaders[lease].holder
  const holder: Holder = { machine, life: lifeOf(world, machine, lease)!, since: world.now }
  const [led, known] = read(withLeadership(world, lease, { holder, freeSince: null }), lease)
  const [identity, now] = [identityOf(led, holder, isFirst ? known.spec : {}), microTimestamp(world.now)]
  const leaseTransitions = (known.spec?.leaseTransitions ?? 0) + 1
  const taken = isFirst ? {} : { acquireTime: now, renewTime: now, leaseTransitions }
  const [written, { body }] = ask(led, speakerOf(lease), {
    verb: 'update',
    resource: LEASES,
    namespace: NAMESPACE,
    name: lease,
    body: { ...known, spec: { ...known.spec, holderIdentity: identity, ...taken } },
  })
  const said = isFirst ? written : announced(written, lease, body as KubeObject, identity)
  return CLIENTS[lease].reduce((next, client) => startComponent(kill(next, client), client), said)
}

/** Each process instance has a unique identity. The first leader keeps the identity of the bootstrap Lease. */
const identityOf = (world: World, { machine, life }: Holder, { holderIdentity }: Lease['spec'] = {}) =>
  holderIdentity?.replace(/^[^_]*/, machine) ?? `${machine}_${randomUid(atOf(world).draw, 'identity', life)}`

const announced = (world: World, lease: Elected, about: KubeObject, identity: string): World =>
  record(world, speakerOf(lease), {
    about,
    type: 'Normal',
    reason: 'LeaderElection',
    message: `${identity} became leader`,
  })

/** The Lease with the `renewTime` that its holder would have written by now. */
export function renewed(world: World, object: Lease): Lease {
  const { holder, freeSince } = planeOf(world).leaders[object.metadata.name as Elected] ?? {}
  if (!holder) return object
  const until = freeSince ?? world.now
  const at = until - ((until - holder.since) % RETRY)
  return { ...object, spec: { ...object.spec, renewTime: microTimestamp(at) } }
}
