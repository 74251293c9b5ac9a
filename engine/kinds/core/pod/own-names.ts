/**
 * Per-Pod values that are derived on read instead of stored: the name of the service account token volume, the IDs of
 * first-run containers, and single-entry IP lists. Omitting them lets the Pods of one template share their spec and
 * container statuses in the store.
 *
 * Upstream: plugin/pkg/admission/serviceaccount and containerd's pkg/util/id.go, which generate the names randomly
 */
import { equalJson } from '../../../api/equal.ts'
import type { Container, ContainerStatus, Pod, PodStatus } from '../../../api/types.generated.ts'
import { type Draw, draw, randomSuffix } from '../../../std/draw.ts'
import { hexId } from '../../../std/hex-id.ts'
import { uidOnMachine } from './pod-state.ts'

/** The stored placeholder for the token volume. It cannot collide, because valid names do not end with a dash. */
export const UNNAMED_VOLUME = 'kube-api-access-'

/** The stored placeholder for the ID of a container that has not restarted. */
export const FIRST_CONTAINER = 'containerd://'

const plainly: Draw = (...purpose) => draw(0, ...purpose)

export const firstContainerId = (uid: string, container: string): string => hexId(plainly, 'container', uid, container)

/** The runtime ID for a `containerID` in a stored status. */
export const containerIdIn = (pod: Pod, container: string, told: string): string =>
  told === FIRST_CONTAINER ? firstContainerId(uidOnMachine(pod), container) : told.slice(FIRST_CONTAINER.length)

/** Container names are unique across init, regular and ephemeral containers. */
export const statusOfContainer = (
  { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] }: PodStatus,
  container: string,
): ContainerStatus | undefined =>
  [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses].find(({ name }) => name === container)

interface OwnNames {
  readonly volume: string
  readonly firstContainer: (name: string) => string
}

const STORED: OwnNames = { volume: UNNAMED_VOLUME, firstContainer: () => FIRST_CONTAINER }

function namesOf(pod: Pod): OwnNames {
  const uid = uidOnMachine(pod)
  return {
    volume: UNNAMED_VOLUME + randomSuffix(plainly, uid),
    firstContainer: (name) => FIRST_CONTAINER + firstContainerId(uid, name),
  }
}

type Named = { readonly name: string }

const renamed = <T extends Named>(list: readonly T[], from: string, to: string): readonly T[] =>
  list.map((one) => (one.name === from ? { ...one, name: to } : one))

type Told = Pick<Container & ContainerStatus, 'name' | 'volumeMounts' | 'containerID'>

/** Renames within a container or a container status. */
const retold = (one: Told, from: OwnNames, to: OwnNames): Told => ({
  ...one,
  ...(one.volumeMounts && { volumeMounts: renamed<Named>(one.volumeMounts, from.volume, to.volume) as [] }),
  ...(one.containerID === from.firstContainer(one.name) && { containerID: to.firstContainer(one.name) }),
})

/** Matches the container lists of a spec or status. */
const OF_CONTAINERS = /[cC]ontainer(s|Statuses)$/

const withNames = <T extends object>(part: T, from: OwnNames, to: OwnNames): T =>
  Object.fromEntries(
    Object.entries(part).map(([field, value]) => {
      if (!Array.isArray(value)) return [field, value]
      if (field === 'volumes') return [field, renamed(value, from.volume, to.volume)]
      return [field, OF_CONTAINERS.test(field) ? value.map((one: Told) => retold(one, from, to)) : value]
    }),
  ) as T

/**
 * The store omits an IP list that only repeats the single IP. An empty list records that the client sent only the
 * single field.
 */
const LISTS: Readonly<Record<string, 'hostIPs' | 'podIPs'>> = { hostIP: 'hostIPs', podIP: 'podIPs' }

export function withLists(pod: Pod): Pod {
  const { status } = pod
  if (!status) return pod
  const fields = Object.entries(status).flatMap(([field, value]) => {
    if (field === 'hostIPs' && value.length === 0) return []
    const list = LISTS[field]
    return list && !status[list]
      ? [
          [field, value],
          [list, [{ ip: value }]],
        ]
      : [[field, value]]
  })
  return { ...pod, status: Object.fromEntries(fields) }
}

function withoutLists({ hostIPs = [], podIPs = [], ...status }: PodStatus): PodStatus {
  const { hostIP, podIP } = status
  const differs = (list: PodStatus['podIPs'], address: string | undefined) =>
    !equalJson(list, address === undefined ? [] : [{ ip: address }])
  return { ...status, ...(differs(hostIPs, hostIP) && { hostIPs }), ...(differs(podIPs, podIP) && { podIPs }) }
}

export function withOwnNames(pod: Pod): Pod {
  const { spec, status } = pod
  const names = namesOf(pod)
  return withLists({
    ...pod,
    ...(spec && { spec: withNames(spec, STORED, names) }),
    ...(status && { status: withNames(status, STORED, names) }),
  })
}

export function withoutOwnNames(pod: Pod): Pod {
  const { spec, status } = pod
  const names = namesOf(pod)
  return {
    ...pod,
    ...(spec && { spec: withNames(spec, names, STORED) }),
    ...(status && { status: withoutLists(withNames(status, names, STORED)) }),
  }
}
