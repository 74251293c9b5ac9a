/** Chooses the object to ask "Why?" about. One fault turns several objects red, and the others only suffer from it. */
import { type Item, isArea } from '../../../../shared/drawing/model.ts'
import { objectId, podId, podsOf } from '../model.ts'
import type { MapContext } from './context.ts'

export interface Suspect {
  /** What shows the symptom. */
  readonly item: Item
  /** The ID of the object to ask about. */
  readonly id: string
}

/** A failing call is that of a Pod, and a healthy node shows the symptoms of its Pods. */
function suspectIn({ cards, workloads }: MapContext, item: Item): string | undefined {
  const card = cards.find(({ id }) => id === item.id)
  if (card && (card.problems.length === 0 || item.tone !== 'bad')) return undefined
  if (card?.type === 'workload') return card.failingCaller ? podId(card.failingCaller) : card.id
  if (item.tone === 'bad') return item.isSelectable ? item.id : undefined
  if (!isArea(item) || item.isRecord) return undefined
  const unhealthy = workloads.flatMap(podsOf).flatMap(({ key, symptom }) => (symptom ? podId(key) : []))
  return item.boxes.find((box) => box && (box.tone === 'bad' || unhealthy.includes(box.id)) && box.isSelectable)?.id
}

/** The card of an item, or of the workload whose Pod it shows. */
function cardIdOf({ cards, workloads }: MapContext, { item, id }: Suspect): string | undefined {
  if (cards.some((card) => card.id === item.id)) return item.id
  const owner = workloads.find((workload) => podsOf(workload).some(({ key }) => podId(key) === id))
  return owner && objectId(owner)
}

/** The IDs of everything that a card sends requests to or uses, directly or not. */
function dependenciesOf({ wires }: MapContext, start: string): ReadonlySet<string> {
  const reached = new Set([start])
  for (const id of reached) for (const { from, to } of wires) if (from === id) reached.add(to)
  reached.delete(start)
  return reached
}

/** A fault of the cluster itself, such as a lost node, comes first. Otherwise it is an object that depends on no other suspect. */
export function mainSuspect(context: MapContext, items: readonly Item[]): Suspect | undefined {
  const suspects = items.flatMap((item) => {
    const id = suspectIn(context, item)
    return id ? { item, id, card: cardIdOf(context, { item, id }) } : []
  })
  const isIndependent = ({ card }: (typeof suspects)[number]): boolean => {
    const dependencies = dependenciesOf(context, card!)
    return suspects.every((other) => !dependencies.has(other.card!))
  }
  return suspects.find(({ card }) => !card) ?? suspects.find(isIndependent) ?? suspects[0]
}
