/** Reduces the graph to what its topic needs. An object with a problem always stays. */
import { distinctBy } from '#engine/std/lists.ts'
import type { Card, Graph, Wire } from '../graph.ts'
import type { TagsById, Topic } from '../topics.ts'

export interface TaggedGraph extends Graph {
  readonly tags: TagsById
}

/** These need the Services and routes, but not the calls that merely could be made. */
const NETWORK_TOPICS: readonly Topic[] = ['labels', 'probes', 'addresses', 'dns', 'routes']

function without(graph: TaggedGraph, removed: readonly Card[]): TaggedGraph {
  const ids = new Set(removed.map(({ id }) => id))
  const wires = graph.wires.filter(({ from, to }) => !ids.has(from) && !ids.has(to))
  return { ...graph, cards: graph.cards.filter(({ id }) => !ids.has(id)), wires }
}

export function withoutQuietNetwork(graph: TaggedGraph): TaggedGraph {
  const needed = graph.wires
    .filter(({ type, state, isFlowing }) => isFlowing || type === 'reference' || state === 'blocked')
    .flatMap(({ from, to }) => [from, to])
  const network = graph.cards.filter(({ type }) => type === 'service' || type === 'route')
  return without(
    graph,
    network.filter(({ id, problems }) => problems.length === 0 && !needed.includes(id)),
  )
}

/** A binding becomes the wire from each of its subjects to its role, which names it. */
function withGrants(graph: TaggedGraph): TaggedGraph {
  const grants = graph.cards
    .filter(({ kind }) => kind === 'RoleBinding' || kind === 'ClusterRoleBinding')
    .flatMap((binding): readonly Wire[] => {
      const role = graph.wires.find(({ from }) => from === binding.id)
      if (!role) return []
      const subjects = graph.wires.filter(({ to }) => to === binding.id)
      return subjects.map(({ from, state }) => ({ ...role, from, binding, ...(state !== 'ready' && { state }) }))
    })
  const tags = { ...graph.tags }
  for (const { to, binding } of distinctBy(grants, (grant) => grant.binding!.id))
    tags[to] = [{ field: binding!.kind, value: binding!.name, isLink: true }, ...(tags[to] ?? [])]
  return without(
    { ...graph, tags, wires: [...graph.wires, ...grants] },
    grants.map(({ binding }) => binding!),
  )
}

/** A volume that was provisioned for a claim is named after the claim's UID. While they are bound, they are one disk. */
function withJoinedDisks(graph: TaggedGraph): TaggedGraph {
  const tags = { ...graph.tags }
  const joined: Card[] = []
  for (const volume of graph.cards) {
    if (volume.type !== 'object' || volume.state !== 'Bound' || !volume.id.startsWith('persistentvolumes pvc-'))
      continue
    const claim = graph.wires.find(({ to }) => to === volume.id)?.from
    if (!claim) continue
    tags[claim] = [...(tags[claim] ?? []), ...(tags[volume.id] ?? []).filter(({ isData }) => isData)]
    joined.push(volume)
  }
  return without({ ...graph, tags }, joined)
}

export function simplified(graph: TaggedGraph, topic: Topic | undefined): TaggedGraph {
  if (!topic || topic === 'policies') return graph
  if (NETWORK_TOPICS.includes(topic))
    return {
      ...graph,
      wires: graph.wires.filter(({ type, state, isFlowing }) => type !== 'call' || state !== 'ready' || isFlowing),
    }
  return withJoinedDisks(withGrants(withoutQuietNetwork(graph)))
}
