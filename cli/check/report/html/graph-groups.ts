/** Divides the object graph of the HTML report into small drawings, each of one workload with what leads to it and what it uses. */
import type { ApplicationGraph, GraphEdge, GraphNode } from '../../../../engine/check/model/results/graph-result.ts'
import { groupBy } from '../../../../engine/std/group-by.ts'
import { unique } from '../../../../engine/std/lists.ts'

/** The rows of one drawing. They follow a request from the top: Gateway, route, Service, workload, dependency. */
export type GraphGroup = readonly (readonly GraphNode[])[]

interface GroupedGraph {
  readonly groups: readonly GraphGroup[]
  readonly edges: readonly GraphEdge[]
  /** How many objects are in no group. */
  readonly omitted: number
}

const MAX_GROUPS = 40
const MAX_ROW_LENGTH = 20
/** Up to this many objects of one kind that only one workload uses get a box each. More share one. */
const MAX_ALIKE = 4

type Neighbours = (node: GraphNode) => readonly GraphNode[]

function neighboursIn({ nodes, edges }: ApplicationGraph): Neighbours {
  const byName = new Map(nodes.map((node) => [node.object, node]))
  const ends = groupBy(
    edges.flatMap(({ from, to }) => [[from, to] as const, [to, from] as const]),
    ([name]) => name,
  )
  return ({ object }) => ends.get(object)?.map(([, other]) => byName.get(other)!) ?? []
}

function urgencyOf({ level, action }: GraphNode): number {
  if (level === 'error') return 2
  return action ? 1 : 0
}

/** An object that several workloads refer to, or that routes to several, is in the group of each. */
function groupFinder(graph: ApplicationGraph, placed: Set<GraphNode>): (start: GraphNode) => GraphGroup {
  const neighbours = neighboursIn(graph)
  const downward = new Map(
    graph.edges.map(({ from, to, relation }) => [
      relation === 'attaches to' ? `${to}\0${from}` : `${from}\0${to}`,
      relation,
    ]),
  )
  const relationOf = (upper: GraphNode, lower: GraphNode): string | undefined =>
    downward.get(`${upper.object}\0${lower.object}`)
  const isFree = (node: GraphNode): boolean =>
    !placed.has(node) && ![node, ...neighbours(node)].some(({ isWorkload }) => isWorkload)
  const beyond = (node: GraphNode, level: number): readonly (readonly [GraphNode, number])[] => {
    // What leads to a Service that is only called belongs to the workload behind it.
    if (node.isWorkload || (level > 0 && node.kind === 'Service')) return []
    return neighbours(node).flatMap((next) => {
      if (['routes to', 'attaches to'].includes(relationOf(next, node) ?? '')) return [[next, level - 1] as const]
      return isFree(next) ? [[next, level + 1] as const] : []
    })
  }
  return (start) => {
    const levels = new Map(
      neighbours(start).map((next): [GraphNode, number] => [next, relationOf(next, start) ? -1 : 1]),
    ).set(start, 0)
    for (const [node, level] of levels)
      for (const [next, found] of beyond(node, level)) levels.set(next, levels.get(next) ?? found)
    for (const node of levels.keys()) placed.add(node)
    return unique([...levels.values()])
      .toSorted((one, other) => one - other)
      .map((level) => [...levels.keys()].filter((node) => levels.get(node) === level))
  }
}

/** The `limit` items with errors and changes first, in their original order. */
function mostUrgent<Item>(items: readonly Item[], limit: number, urgency: (item: Item) => number): readonly Item[] {
  const kept = new Set(items.toSorted((one, other) => urgency(other) - urgency(one)).slice(0, limit))
  return items.filter((item) => kept.has(item))
}

/** Many unmarked objects of one kind that only one workload uses, such as its dashboards, share a box. */
function withMergedLeaves(graph: ApplicationGraph): ApplicationGraph {
  const neighbours = neighboursIn(graph)
  const leaves = graph.nodes.filter(
    (node) => !node.level && !node.action && neighbours(node).length === 1 && neighbours(node)[0]!.isWorkload,
  )
  const groups = groupBy(leaves, (node) => [neighbours(node)[0]!.object, node.kind, node.presence].join('\0'))
  const merged = [...groups.values()].filter(({ length }) => length > MAX_ALIKE)
  const names = new Map(
    merged.map(([first, ...others]) => [first!.object, `${first!.object} and ${others.length} more`]),
  )
  const dropped = new Set(merged.flatMap((group) => group.slice(1).map(({ object }) => object)))
  const renamed = (object: string): string => names.get(object) ?? object
  return {
    nodes: graph.nodes
      .filter(({ object }) => !dropped.has(object))
      .map((node) => ({ ...node, object: renamed(node.object) })),
    edges: graph.edges
      .filter(({ from, to }) => !dropped.has(from) && !dropped.has(to))
      .map((edge) => ({ ...edge, from: renamed(edge.from), to: renamed(edge.to) })),
  }
}

/** The objects without references make the last group, if they have a finding or change. */
export function groupsOf(whole: ApplicationGraph): GroupedGraph {
  const graph = withMergedLeaves(whole)
  const { nodes, edges } = graph
  const neighbours = neighboursIn(graph)
  const placed = new Set<GraphNode>()
  const groupFrom = groupFinder(graph, placed)
  const all = nodes.filter(({ isWorkload }) => isWorkload).map(groupFrom)
  for (const node of nodes)
    if (!placed.has(node) && (node.kind === 'Service' || neighbours(node).length > 0)) all.push(groupFrom(node))
  const unconnected = nodes.filter((node) => !placed.has(node) && (node.level || node.action))
  if (unconnected.length > 0) all.push([unconnected])
  const limited = all.map((rows) => rows.map((row) => mostUrgent(row, MAX_ROW_LENGTH, urgencyOf)))
  const groups = mostUrgent(limited, MAX_GROUPS, (rows) => Math.max(...rows.flat().map(urgencyOf)))
  return { groups, edges, omitted: nodes.length - new Set(groups.flat(2)).size }
}
