/** Describes the model of an application in a few lines. */
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { ApplicationModel } from '../../model/risks/application-model.ts'
import { shortList } from '../results/phrases.ts'
import { type CallNode, callGraphOf } from './call-graph.ts'

const MAX_CHAIN = 8

// In characters.
const CALLS_WIDTH = 280
const LIST_WIDTH = 120

const workloadName = ({ workloads }: ApplicationModel, title: string): string =>
  workloads.find(({ workload }) => workload === title)?.name ?? title

/** A Service often has the name of its workload, and `web → web` would explain nothing. */
function labelOf(model: ApplicationModel, node: CallNode): string {
  if (node.type !== 'entry-point') return node.name
  const { type, workload } = node.entryPoints[0]!
  if (type === 'webhook') return 'API server'
  return type === 'service' || node.name === workloadName(model, workload) ? 'clients' : node.name
}

/** `shop.example → web → cart, db` and `cart → redis`. Each call is in one chain, and those near an entry point come first. */
function callChains(model: ApplicationModel): readonly string[] {
  const { nodes, edges } = callGraphOf(model)
  const labels = new Map(nodes.map((node) => [node.id, labelOf(model, node)]))
  const entries = new Set(nodes.filter(({ type }) => type === 'entry-point').map(({ id }) => id))
  const callerOf = (id: string): string => (entries.has(id) ? `entry:${labels.get(id)}` : id)
  const unwritten = new Map(groupBy(edges, ({ from }) => callerOf(from)))
  const chains: string[] = []
  const queue = [...entries].map(callerOf)
  while (unwritten.size > 0) {
    let caller = queue.shift() ?? [...unwritten.keys()][0]
    const steps: string[] = []
    while (caller !== undefined && unwritten.has(caller) && steps.length < MAX_CHAIN) {
      const outgoing = unwritten.get(caller)!
      const callees: readonly string[] = unique(outgoing.map(({ to }) => to))
      if (steps.length === 0) steps.push(labels.get(outgoing[0]!.from)!)
      const names = callees.map((id) => labels.get(id)!)
      steps.push(shortList(names, LIST_WIDTH))
      unwritten.delete(caller)
      queue.push(...callees)
      caller = callees.length === 1 ? callees[0] : undefined
    }
    if (steps.length > 0) chains.push(steps.join(' → '))
  }
  return chains
}

function callsLine(model: ApplicationModel): string {
  const chains = callChains(model)
  if (chains.length === 0) return 'No entry point and no call was found, so no requests were simulated.'
  let length = 0
  const shown = chains.filter((chain, index) => (length += chain.length) <= CALLS_WIDTH || index === 0)
  return `Requests: ${[...shown, ...(shown.length < chains.length ? ['…'] : [])].join('; ')}`
}

/** That clients call the workloads goes without saying, but the calls between them, or the lack of any request, decide results. */
export const briefModelLines = (model: ApplicationModel): readonly string[] =>
  model.workloads.length > 0 && (model.calls.length > 0 || model.entryPoints.length === 0) ? [callsLine(model)] : []

export function modelLines(model: ApplicationModel): readonly string[] {
  if (model.workloads.length === 0) return []
  const stores = unique(model.stores.map(({ workload }) => workloadName(model, workload)))
  const quorums = model.quorums.map(
    ({ workload, needed, members }) => `${workloadName(model, workload)} (${needed} of ${members} Pods)`,
  )
  const state = [
    stores.length > 0 && `Keeps data: ${shortList(stores, LIST_WIDTH)}.`,
    quorums.length > 0 && `Needs a quorum: ${shortList(quorums, LIST_WIDTH)}.`,
  ]
  return [callsLine(model), state.filter(Boolean).join(' ')].filter(Boolean)
}
