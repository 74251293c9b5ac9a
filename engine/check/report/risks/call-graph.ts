/** The model of an application as a directed graph: from its entry points, along its calls, to the hosts outside it. */
import { distinctBy } from '../../../std/lists.ts'
import type { ApplicationModel, EntryPoint, ModelCall, ModelWorkload } from '../../model/risks/application-model.ts'

/** `id` is the title of a workload. The other ids cannot be titles. */
export type CallNode = { readonly id: string; readonly name: string } & (
  | { readonly type: 'entry-point'; readonly entryPoints: readonly EntryPoint[] }
  | { readonly type: 'workload'; readonly workload: ModelWorkload }
  | { readonly type: 'host' }
)

export interface CallEdge {
  readonly from: string
  readonly to: string
}

export interface CallGraph {
  /** The entry points come first. */
  readonly nodes: readonly CallNode[]
  /** A call through `localhost` has none. */
  readonly edges: readonly CallEdge[]
}

const hostOf = (url: string): string =>
  url
    .replace(/^[\w+.-]+:\/\//, '')
    .replace(/[/?#].*/s, '')
    .replace(/^.*@|:\d+$/gs, '')

const entryPointId = ({ type, name }: EntryPoint): string => `${type}:${name}`

const calleeId = ({ to, url }: ModelCall): string => to ?? `host:${hostOf(url)}`

export function callGraphOf({ entryPoints, workloads, calls }: ApplicationModel): CallGraph {
  const entries = distinctBy(entryPoints, entryPointId).map((first): CallNode => {
    const id = entryPointId(first)
    const same = entryPoints.filter((one) => entryPointId(one) === id)
    return { id, name: first.name, type: 'entry-point', entryPoints: same }
  })
  const outside = calls.filter(({ to }) => to === undefined)
  const nodes: readonly CallNode[] = [
    ...entries,
    ...workloads.map((one): CallNode => ({ id: one.workload, name: one.name, type: 'workload', workload: one })),
    ...distinctBy(outside, calleeId).map(
      (one): CallNode => ({ id: calleeId(one), name: hostOf(one.url), type: 'host' }),
    ),
  ]
  const ids = new Set(nodes.map(({ id }) => id))
  const edges = [
    ...entryPoints.map((one) => ({ from: entryPointId(one), to: one.workload })),
    ...calls.map((one) => ({ from: one.from, to: calleeId(one) })),
  ].filter(({ from, to }) => from !== to && ids.has(from) && ids.has(to))
  return { nodes, edges: distinctBy(edges, ({ from, to }) => `${from}\0${to}`) }
}
