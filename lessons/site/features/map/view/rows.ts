/**
 * Sorts the items of the view by application into rows. Items that are joined by downward wires form a stack, such as a Service above
 * its workload above its disk. Stacks stand side by side on shelves, with callers first. A stack that has been drawn keeps its
 * place in that order, whatever happens to its wires.
 */
import { groupBy } from '#engine/std/group-by.ts'
import { sum } from '#engine/std/lists.ts'
import { type Drawing, type Item, isArea } from '../../../../shared/drawing/model.ts'
import { wantedWidth } from '../../../../shared/drawing/sizes.ts'
import type { Wire } from '../graph.ts'

export interface Arrangement {
  readonly width: number
  /** The most items that stand side by side. */
  readonly columns: number
  /** Chains, such as that from a claim to its volume, run sideways to save height. */
  readonly isFlat: boolean
}

type Edge = Pick<Wire, 'from' | 'to' | 'type'>
type Rows = readonly (readonly Item[])[]

const SPACING = 40
const PODS_PER_COLUMN = 12

const receiversOf = (id: string, edges: readonly Edge[]): readonly string[] =>
  edges.filter(({ from }) => from === id).map(({ to }) => to)

const sendersOf = (id: string, edges: readonly Edge[]): readonly string[] =>
  edges.filter(({ to }) => to === id).map(({ from }) => from)

/** Senders come before their receivers, except where a wire closes a cycle. */
function inOrderOfCalls(items: readonly Item[], edges: readonly Edge[]): readonly Item[] {
  const unseen = new Map(items.map((item) => [item.id, item]))
  const order: Item[] = []
  const visit = (id: string): void => {
    const item = unseen.get(id)
    if (!item) return
    unseen.delete(id)
    receiversOf(id, edges).toReversed().forEach(visit)
    order.unshift(item)
  }
  const entries = items.filter(({ id }) => sendersOf(id, edges).length === 0)
  for (const { id } of [...entries.toReversed(), ...items]) visit(id)
  return order
}

function connectedSets(items: readonly Item[], edges: readonly Edge[]): Rows {
  const parents = new Map<string, string>()
  const rootOf = (id: string): string => (parents.has(id) ? rootOf(parents.get(id)!) : id)
  for (const { from, to } of edges) if (rootOf(from) !== rootOf(to)) parents.set(rootOf(to), rootOf(from))
  return [...groupBy(items, ({ id }) => rootOf(id)).values()]
}

/** Each item takes the first row below its senders, and then moves down to its nearest receiver. */
function stackOf(items: readonly Item[], edges: readonly Edge[]): Rows {
  const levels = new Map<string, number>()
  const levelsOf = (ids: readonly string[]): readonly number[] => ids.flatMap((id) => levels.get(id) ?? [])
  for (const { id } of items) levels.set(id, Math.max(-1, ...levelsOf(sendersOf(id, edges))) + 1)
  for (const { id } of items.toReversed()) {
    const below = levelsOf(receiversOf(id, edges)).filter((level) => level > levels.get(id)!)
    if (below.length > 0) levels.set(id, Math.min(...below) - 1)
  }
  const length = Math.max(...levels.values()) + 1
  return Array.from({ length }, (_, level) => items.filter(({ id }) => levels.get(id) === level))
}

const columnsOf = (item: Item): number => (isArea(item) ? Math.ceil(item.boxes.length / PODS_PER_COLUMN) || 1 : 1)

const columnsIn = (stack: Rows): number => Math.max(...stack.map((row) => sum(row.map(columnsOf))))

/** The stacks of an application stay together, unless they are too wide for one shelf. */
function shelvesOf(applications: readonly (readonly Rows[])[], columns: number): readonly (readonly Rows[])[] {
  const fits = (stacks: readonly Rows[]): boolean => sum(stacks.map(columnsIn)) <= columns
  const shelves: Rows[][] = []
  for (const stacks of applications.flatMap((whole) => (fits(whole) ? [whole] : whole.map((stack) => [stack])))) {
    const last = shelves.at(-1)
    if (last && fits([...last, ...stacks])) last.push(...stacks)
    else shelves.push([...stacks])
  }
  return shelves
}

const holdsPods = (item: Item): boolean => isArea(item) || item.kind === 'Pod'

/** The IDs of the items that hold Pods. They are level on each shelf, so this is the order of the stacks. */
export const placesOfPods = ({ rows }: Drawing): readonly string[] =>
  rows
    .flat()
    .filter(holdsPods)
    .map(({ id }) => id)

/** What is not in the earlier order comes last. */
function inEarlierOrder(sets: Rows, order: readonly string[]): Rows {
  const rankOf = (items: readonly Item[]): number =>
    Math.min(...items.map(({ id }) => order.indexOf(id)).filter((rank) => rank >= 0), order.length)
  return sets.toSorted((a, b) => rankOf(a) - rankOf(b))
}

/** Starts some stacks with empty rows, so that all Pods of a shelf are level. What has no Pods starts at the top. */
function levelled(shelf: readonly Rows[]): readonly Rows[] {
  const levels = shelf.map((stack) => stack.findIndex((row) => row.some(holdsPods)))
  return shelf.map((stack, index) => {
    const length = levels[index]! < 0 ? 0 : Math.max(...levels) - levels[index]!
    return [...Array.from({ length }, () => []), ...stack]
  })
}

/** Gives each stack a share of the width, and spreads each of its rows over that share. */
function shelfRows(shelf: readonly Rows[], edges: readonly Edge[], width: number): Rows {
  let widest = width
  const roomFor = (row: readonly Item[]): number =>
    sum(row.map((item) => Math.min(widest, wantedWidth(item) + SPACING)))
  const shareOf = (stack: Rows): number => Math.max(...stack.map(roomFor))
  while (sum(shelf.map(shareOf)) > width) widest *= 0.95
  const rows: Item[][] = []
  let left = (width - sum(shelf.map(shareOf))) / 2
  for (const stack of levelled(shelf)) {
    const share = shareOf(stack)
    for (const [level, row] of stack.entries()) {
      const placed = row.map((item, index) => {
        const middle = (roomFor(row.slice(0, index)) + roomFor([item]) / 2) / roomFor(row)
        return { ...item, at: (left + middle * share) / width, under: sendersOf(item.id, edges) }
      })
      rows[level] = [...(rows[level] ?? []), ...placed]
    }
    left += share
  }
  return rows
}

export function arrangedRows(
  items: readonly Item[],
  edges: readonly Edge[],
  { width, columns, isFlat }: Arrangement,
  order: readonly string[] = [],
): Rows {
  const isChain = ({ type, from, to }: Edge): boolean =>
    type !== 'endpoints' && receiversOf(from, edges).length === 1 && sendersOf(to, edges).length === 1
  const downward = edges.filter((edge) => edge.type !== 'call' && edge.type !== 'access' && !(isFlat && isChain(edge)))
  const largestFirst = connectedSets(inOrderOfCalls(items, edges), edges).toSorted((a, b) => b.length - a.length)
  const applications = inEarlierOrder(largestFirst, order).map((application) =>
    inEarlierOrder(connectedSets(application, downward), order).map((members) => stackOf(members, downward)),
  )
  return shelvesOf(applications, columns).flatMap((shelf) => shelfRows(shelf, downward, width))
}
