/**
 * Chance, as the recording had it. Draws name their purpose, so a replayer can answer each with what the real die said:
 * the letters of a generated name, a uid, which of several equal Pods had to go.
 */
import type { KubeObject } from '../../../engine/api/object.ts'
import type { Job, Pod } from '../../../engine/api/types.generated.ts'
import { targetNodeName } from '../../../engine/controllers/daemon/daemon-pod.ts'
import type { EndpointSlice } from '../../../engine/controllers/endpointslice/endpointslice.ts'
import { type Draw, draw } from '../../../engine/std/draw.ts'
import type { EventLine, Line } from './recording.ts'

const LETTERS = 'bcdfghjklmnpqrstvwxz2456789'
const UID_PARTS: readonly (readonly [start: number, end: number])[] = [
  [0, 8],
  [9, 13],
  [15, 18],
  [20, 23],
  [24, 30],
  [30, 36],
]

const inside = (index: number, of: number): number => (index + 0.5) / of

/** The draws that give a new object the name and the uid that it was recorded with. */
export const drawsOf =
  ({ metadata }: KubeObject): Draw =>
  (what, ordinal) => {
    if (what === 'suffix') return inside(LETTERS.indexOf(metadata.name.at(Number(ordinal) - 5) ?? ''), LETTERS.length)
    if (what !== 'uid') return 0.5
    if (ordinal === 9) return inside(Number.parseInt(metadata.uid.charAt(19), 16) - 8, 4)
    const [from, to] = UID_PARTS[Number(ordinal)]!
    const digits = metadata.uid.slice(from, to)
    return inside(Number.parseInt(digits, 16), 16 ** digits.length)
  }

/** In which order endpoints came into slices, which take them out of a set. */
function endpointOrder(lines: readonly Line[]): ReadonlyMap<string, number> {
  const places = new Map<string, number>()
  const lists = lines.flatMap((line) =>
    line.is === 'write' && line.resource === 'endpointslices.discovery.k8s.io'
      ? [(line.last as EndpointSlice).endpoints ?? []]
      : [],
  )
  // Of an address that stands in several slices the longest tells most.
  for (const { targetRef, addresses } of lists.sort((a, b) => b.length - a.length).flat()) {
    const id = targetRef?.uid ?? addresses[0]!
    if (!places.has(id)) places.set(id, places.size)
  }
  return places
}

/** In which order nodes got the taint that drives Pods away. */
function zoneOrder(lines: readonly Line[]): ReadonlyMap<string, number> {
  const places = new Map<string, number>()
  for (const line of lines)
    if (line.is === 'write' && line.call.startsWith('patch nodes') && JSON.stringify(line.last).includes('NoExecute'))
      if (!places.has(line.last.metadata.uid)) places.set(line.last.metadata.uid, places.size)
  return places
}

/** In which order a DaemonSet's Pods were made for their nodes. */
function daemonOrder(lines: readonly Line[]): ReadonlyMap<string, number> {
  const places = new Map<string, number>()
  for (const line of lines) {
    if (line.is !== 'write' || line.who !== 'daemon-set-controller' || !line.call.startsWith('create pods')) continue
    const node = targetNodeName(line.last as Pod) ?? ''
    if (!places.has(node)) places.set(node, places.size)
  }
  return places
}

/** In which order the Pods of Jobs were written down as ended. */
function countingOrder(lines: readonly Line[]): ReadonlyMap<string, number> {
  const places = new Map<string, number>()
  for (const line of lines) {
    if (line.is !== 'write' || line.resource !== 'jobs.batch') continue
    const { succeeded = [], failed = [] } = (line.last as Job).status?.uncountedTerminatedPods ?? {}
    for (const uid of [...succeeded, ...failed]) if (!places.has(uid)) places.set(uid, places.size)
  }
  return places
}

const RIVALS = /controlled by multiple HPAs: \[(.*)\]/

/** In which order an autoscaler named itself and others at that time, by the Event that is nearest to it. */
function rivalPlace(lines: readonly Line[], [rival, scaler, now]: readonly unknown[]): number {
  const on = `HorizontalPodAutoscaler/${String(scaler).split('/')[1]}`
  const told = lines.filter(
    (line): line is EventLine => line.is === 'event' && line.on === on && RIVALS.test(line.message),
  )
  const away = ({ at }: EventLine): number => Math.abs(at - Number(now))
  const nearest = told.reduce<EventLine | undefined>(
    (best, one) => (best && away(best) <= away(one) ? best : one),
    undefined,
  )
  const names = RIVALS.exec(nearest?.message ?? '')?.[1]?.split(' ') ?? []
  return inside(names.indexOf(String(rival)), names.length + 1)
}

const PERIOD = 15_000
const ALONE = 400
/** Beyond the end, at which everything is looked at once more. */
const LATER = 2000

/** In which part of its period the binder looks at everything again: when it wrote although nothing had happened. */
function resyncPhase(lines: readonly Line[]): number {
  const first = lines.findIndex(
    (line, index) =>
      line.is !== 'step' &&
      line.who === 'persistent-volume-binder' &&
      line.at - (lines[index - 1]?.at ?? line.at) > ALONE,
  )
  const at = first < 0 ? lines.at(-1)!.at + LATER : lines[first]!.at
  return (at % PERIOD) / PERIOD
}

/** The draws to try: the recorded order, and others for where chance decides which Pods go. */
export interface Die {
  readonly recorded: Draw
  /** The same for what was written from line `index` on: a roll takes the nodes in another order than the one before. */
  readonly from: (index: number) => Draw
  /** Orders in which those that are deleted after line `index` stood in front, as many as one likes. */
  readonly others: (index: number) => readonly Draw[]
}

const FRONTS = [1, 2, 3, 4, 5, 6, 8, 10, 13, 16, 20]

/** In which order those in front stood, and those behind: by uid, which often decides, or any. */
const SHUFFLES: readonly ((uid: string) => number)[] = [
  (uid) => Number.parseInt(uid.slice(0, 8), 16) / 0x100000000,
  ...[1, 2, 3, 4, 5, 6].map((seed) => (uid: string) => draw(seed, 'victim', uid)),
]

/** Equal Pods fall at random: in a real cluster by the order in which a map happened to be listed. */
export function dieOf(lines: readonly Line[]): Die {
  const order = new Map<string, number>()
  const deletions: { readonly line: number; readonly uid: string }[] = []
  lines.forEach((line, index) => {
    if (line.is !== 'write' || !line.call.startsWith('delete pods') || order.has(line.last.metadata.uid)) return
    order.set(line.last.metadata.uid, order.size)
    deletions.push({ line: index, uid: line.last.metadata.uid })
  })
  const places = endpointOrder(lines)
  const zones = zoneOrder(lines)
  const counted = countingOrder(lines)
  const resync = resyncPhase(lines)
  const recorded: Draw = (what, uid, ...more) => {
    if (what === 'resync') return resync
    if (what === 'rival') return rivalPlace(lines, [uid, ...more])
    if (what === 'counted') return inside(counted.get(String(uid)) ?? counted.size, counted.size + 1)
    if (what === 'zone') return inside(zones.get(String(uid)) ?? zones.size, zones.size + 1)
    if (what === 'endpoint') return inside(places.get(String(uid)) ?? places.size, places.size + 1)
    return what === 'victim' ? inside(order.get(String(uid)) ?? order.size, order.size + 1) : 0.5
  }
  const orders = new Map<number, ReadonlyMap<string, number>>()
  const from = (index: number): Draw => {
    const daemons = orders.get(index) ?? daemonOrder(lines.slice(index))
    orders.set(index, daemons)
    return (what, uid = '', ...more) =>
      what === 'daemon'
        ? inside(daemons.get(String(uid)) ?? daemons.size, daemons.size + 1)
        : recorded(what, uid, ...more)
  }
  const others = (index: number): readonly Draw[] => {
    const next = deletions.filter(({ line }) => line >= index).map(({ uid }) => uid)
    return FRONTS.filter((count) => count <= next.length).flatMap((count) => {
      const front = new Set(next.slice(0, count))
      return SHUFFLES.map(
        (shuffle): Draw =>
          (what, uid = '') => {
            if (what !== 'victim') return recorded(what, uid)
            return (shuffle(String(uid)) + (front.has(String(uid)) ? 0 : 1)) / 2
          },
      )
    })
  }
  return { recorded, from, others }
}
