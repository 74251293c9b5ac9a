/** Orders the graph of calls in rows, so that a caller is above what it calls. */
import type { CallEdge } from '../../../../engine/check/report/risks/call-graph.ts'
import { groupBy } from '../../../../engine/std/group-by.ts'
import { sum } from '../../../../engine/std/lists.ts'

/** Each node is below its callers, apart from those that close a cycle. */
function depthsOf(ids: readonly string[], edges: readonly CallEdge[]): ReadonlyMap<string, number> {
  const outgoing = groupBy(edges, ({ from }) => from)
  const seen = new Set<string>()
  const finished: string[] = []
  const visit = (id: string): void => {
    if (seen.has(id)) return
    seen.add(id)
    for (const { to } of outgoing.get(id) ?? []) visit(to)
    finished.push(id)
  }
  for (const id of ids) visit(id)
  const depths = new Map(ids.map((id) => [id, 0]))
  for (const id of finished.toReversed()) {
    seen.delete(id)
    for (const { to } of outgoing.get(id) ?? [])
      if (seen.has(to)) depths.set(to, Math.max(depths.get(to)!, depths.get(id)! + 1))
  }
  return depths
}

/** `ids` has the entry points first. A row follows the order of its callers, and the nodes without calls come last. */
export function callRowsOf(ids: readonly string[], edges: readonly CallEdge[]): readonly (readonly string[])[] {
  const connected = new Set(edges.flatMap(({ from, to }) => [from, to]))
  const depths = depthsOf(
    ids.filter((id) => connected.has(id)),
    edges,
  )
  const incoming = groupBy(edges, ({ to }) => to)
  const positions = new Map<string, number>()
  const wantedPosition = (id: string): number => {
    const callers = (incoming.get(id) ?? []).flatMap(({ from }) => positions.get(from) ?? [])
    return sum(callers) / (callers.length || 1)
  }
  const rows = Array.from(new Set(depths.values()), (_, depth) => {
    const row = ids
      .filter((id) => depths.get(id) === depth)
      .sort((one, other) => wantedPosition(one) - wantedPosition(other))
    for (const [index, id] of row.entries()) positions.set(id, (index + 0.5) / row.length)
    return row
  })
  return [...rows, ids.filter((id) => !connected.has(id))].filter((row) => row.length > 0)
}
