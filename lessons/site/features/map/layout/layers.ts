/** Sorts a group into layers, with senders before their receivers, and orders each layer so that few wires cross. It knows no sizes. */
import { groupBy } from '#engine/std/group-by.ts'
import { sum } from '#engine/std/lists.ts'
import type { Group, Link } from './groups.ts'

/** A place in a layer. It holds a card, or a Service above its workload, or no card if it only lets a wire pass. */
export interface Slot {
  readonly cards: readonly string[]
  readonly application?: number
  readonly before: Slot[]
  readonly after: Slot[]
  layer: number
}

export interface Layers {
  readonly layers: readonly (readonly Slot[])[]
  /** The slots through which each link runs, in the order of the layers. */
  readonly chains: ReadonlyMap<Link, readonly Slot[]>
}

export const mean = (numbers: readonly number[]): number | undefined =>
  numbers.length > 0 ? sum(numbers) / numbers.length : undefined

type Edge = readonly [from: Slot, to: Slot]

const receiversOf = (slot: Slot, edges: readonly Edge[]): readonly Slot[] =>
  edges.filter(([from]) => from === slot).map(([, to]) => to)

const sendersOf = (slot: Slot, edges: readonly Edge[]): readonly Slot[] =>
  edges.filter(([, to]) => to === slot).map(([from]) => from)

/** Senders come before their receivers, except where a call closes a cycle. */
function inOrderOfCalls(slots: readonly Slot[], edges: readonly Edge[]): readonly Slot[] {
  const seen = new Set<Slot>()
  const order: Slot[] = []
  const visit = (slot: Slot): void => {
    if (seen.has(slot)) return
    seen.add(slot)
    receiversOf(slot, edges).toReversed().forEach(visit)
    order.unshift(slot)
  }
  const entries = slots.filter((slot) => sendersOf(slot, edges).length === 0)
  for (const slot of [...entries.toReversed(), ...slots]) visit(slot)
  return order
}

/** When a layer is full, the slots with the shortest chains behind them should move on, because they add the fewest layers. */
function longestChainsFirst(order: readonly Slot[], edges: readonly Edge[]): readonly Slot[] {
  const lengths = new Map<Slot, number>()
  for (const slot of order.toReversed())
    lengths.set(slot, Math.max(0, ...receiversOf(slot, edges).map((receiver) => lengths.get(receiver)! + 1)))
  return order.toSorted((a, b) => lengths.get(b)! - lengths.get(a)!)
}

/** Each slot takes the first layer with room after its senders. Then each sender moves up to its nearest receiver. */
function assignLayers(order: readonly Slot[], edges: readonly Edge[], limit: number): void {
  const isFull = (layer: number): boolean => order.filter((slot) => slot.layer === layer).length >= limit
  for (const slot of longestChainsFirst(order, edges)) {
    let layer = Math.max(0, ...sendersOf(slot, edges).map((sender) => sender.layer + 1))
    while (isFull(layer)) layer++
    slot.layer = layer
  }
  for (const slot of order.toReversed()) {
    const receivers = receiversOf(slot, edges)
    const latest = Math.min(...receivers.map(({ layer }) => layer - 1))
    const isDrawn = sendersOf(slot, edges).length === 0 || receivers[0]?.application === slot.application
    if (receivers.length > 0 && isDrawn && !isFull(latest)) slot.layer = latest
  }
}

/** Moves each slot towards its neighbours, in a few sweeps. The slots of an application move together. */
function untangle(layers: (readonly Slot[])[]): void {
  const placeOf = (slot: Slot): number => (layers[slot.layer]!.indexOf(slot) + 0.5) / layers[slot.layer]!.length
  for (const side of ['before', 'after', 'before', 'after', 'before'] as const)
    for (const at of side === 'before' ? [...layers.keys()] : [...layers.keys()].reverse()) {
      const wishes = new Map(layers[at]!.map((slot) => [slot, mean(slot[side].map(placeOf)) ?? placeOf(slot)]))
      const wishOf = (...slots: readonly Slot[]): number => mean(slots.map((slot) => wishes.get(slot)!))!
      const sorted = layers[at]!.toSorted((a, b) => wishOf(a) - wishOf(b))
      const applications = [
        ...groupBy(sorted, (slot) => String(slot.application ?? `wire ${sorted.indexOf(slot)}`)).values(),
      ]
      layers[at] = applications.sort((a, b) => wishOf(...a) - wishOf(...b)).flat()
    }
}

/**
 * @param stacks A Service that has a workload to itself shares that workload's slot.
 * @param limit The most slots with cards in one layer.
 */
export function layersOf({ applications, links }: Group, stacks: boolean, limit: number, isDownward = false): Layers {
  const emptySlot = (layer: number): Slot => ({ cards: [], layer, before: [], after: [] })
  const slots = applications.flatMap((ids, application): readonly Slot[] =>
    (stacks && ids.length === 2 ? [ids] : ids.map((id) => [id])).map((cards) => ({
      ...emptySlot(-1),
      cards,
      application,
    })),
  )
  const slotOf = new Map(slots.flatMap((slot) => slot.cards.map((id) => [id, slot] as const)))
  const between = links.filter(({ from, to }) => slotOf.get(from) !== slotOf.get(to))
  const calls = between.map(({ from, to }): Edge => {
    const sender = slotOf.get(from)!
    const receiver = slotOf.get(to)!
    // From above, a wire to a workload would pass behind its Service.
    return isDownward && receiver.cards[1] === to ? [receiver, sender] : [sender, receiver]
  })
  const order = inOrderOfCalls(slots, calls)
  const edges = calls.map(([from, to]): Edge => (order.indexOf(from) < order.indexOf(to) ? [from, to] : [to, from]))
  assignLayers(order, edges, limit)
  const chains = edges.map(([from, to]) => {
    const passages = Array.from({ length: to.layer - from.layer - 1 }, (_, at) => emptySlot(from.layer + at + 1))
    const chain = [from, ...passages, to]
    for (const [at, slot] of chain.slice(1).entries()) {
      slot.before.push(chain[at]!)
      chain[at]!.after.push(slot)
    }
    return chain
  })
  const all = [...order, ...chains.flatMap((chain) => chain.slice(1, -1))]
  const length = Math.max(...order.map(({ layer }) => layer)) + 1
  const layers = Array.from({ length }, (_, at): readonly Slot[] => all.filter(({ layer }) => layer === at))
  untangle(layers)
  return { layers, chains: new Map(between.map((link, at) => [link, chains[at]!])) }
}
