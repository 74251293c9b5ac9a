/** Groups the cards. That depends only on which cards and wires exist, so Pods that come and go change no group and no order. */
import { groupBy } from '#engine/std/group-by.ts'
import { unique } from '#engine/std/lists.ts'
import type { Card, Graph, Wire } from '../graph.ts'
import { namespaceIn } from '../model.ts'

export type Link = Pick<Wire, 'from' | 'to' | 'type'>

/** Cards that are linked to each other, and to no other card. */
export interface Group {
  /** The IDs of the cards. An application is some Services with the workloads that they select, or else a single card. */
  readonly applications: readonly (readonly string[])[]
  readonly links: readonly Link[]
}

/** A namespace, or several with wires between them. Objects without a namespace have the empty name, which comes last. */
export interface Section {
  readonly namespaces: readonly string[]
  readonly groups: readonly Group[]
}

/** The sets of IDs that the links join. */
function joined(ids: readonly string[], links: readonly Omit<Link, 'type'>[]): readonly (readonly string[])[] {
  const parents = new Map<string, string>()
  const rootOf = (id: string): string => (parents.has(id) ? rootOf(parents.get(id)!) : id)
  for (const { from, to } of links) if (rootOf(from) !== rootOf(to)) parents.set(rootOf(to), rootOf(from))
  return [...groupBy(ids, rootOf).values()]
}

/** A Service that selects nothing stands beside the workload of its name, where the missing wire can be seen. */
function linksOf({ cards, wires }: Graph): readonly Link[] {
  const namesakes = cards
    .filter(({ type, id }) => type === 'service' && wires.every(({ from }) => from !== id))
    .flatMap((service): readonly Link[] => {
      const workload = cards.find(({ type, key }) => type === 'workload' && key === service.key)
      return workload ? [{ from: service.id, to: workload.id, type: 'endpoints' }] : []
    })
  return [...wires, ...namesakes].map(({ from, to, type }) => ({ from, to, type }))
}

function groupOf(ids: readonly string[], all: readonly Link[]): Group {
  const links = all.filter(({ from }) => ids.includes(from))
  const selections = links.filter(({ type }) => type === 'endpoints')
  return { applications: joined(ids, selections), links }
}

/** The groups with the most cards come first. A Pod without a controller comes last, because it is often there for only a moment. */
export function sectionsOf(graph: Graph): readonly Section[] {
  const isPod = ({ kind }: Card): number => Number(kind === 'Pod')
  const cards = graph.cards.toSorted((a, b) => isPod(a) - isPod(b))
  const homes = new Map(cards.map(({ id, key }) => [id, namespaceIn(key)]))
  const homeOf = (id: string): string => homes.get(id)!
  const links = linksOf(graph)
  const sets = joined([...homes.keys()], links).toSorted((a, b) => b.length - a.length)
  const bridges = links.map(({ from, to }) => ({ from: homeOf(from), to: homeOf(to) }))
  return joined(unique(sets.flat().map(homeOf)), bridges).map((namespaces) => ({
    namespaces: namespaces.toSorted((a, b) => Number(a === '') - Number(b === '')),
    groups: sets.filter(([first]) => namespaces.includes(homeOf(first!))).map((ids) => groupOf(ids, links)),
  }))
}
