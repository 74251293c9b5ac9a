/** Makes the drawing of an application: its entry points, workloads and calls, with what keeps data and what needs a quorum. */

import type { Box, Drawing } from '#shared/drawing/model.ts'
import type { ApplicationModel, DataStore, EntryPoint } from '../../../../engine/check/model/risks/application-model.ts'
import type { CallGraph, CallNode } from '../../../../engine/check/report/risks/call-graph.ts'
import { unique } from '../../../../engine/std/lists.ts'
import { counted } from '../../../../engine/std/plural.ts'
import { callRowsOf } from './call-rows.ts'

const ENTRY_KINDS: Readonly<Record<EntryPoint['type'], string>> = {
  ingress: 'Ingress',
  gateway: 'Gateway',
  'load-balancer': 'Load balancer',
  'node-port': 'Node port',
  service: 'Clients of',
  webhook: 'Webhook',
}

/** These are no records in the API server, so they must not be drawn as cards. */
const PROGRAM_KINDS = { 'entry-point': 'Client', host: 'Component' } as const

const MEDIA: Readonly<Record<DataStore['medium'], string>> = {
  container: 'in the container',
  emptyDir: 'on an emptyDir',
  hostPath: 'on a hostPath',
  claim: 'on a claim',
}

export function kindOfNode(node: CallNode): string {
  if (node.type === 'entry-point') return ENTRY_KINDS[node.entryPoints[0]!.type]
  return node.type === 'host' ? 'Outside the input' : node.id.split(' ')[0]!
}

export function detailsOfNode({ stores, quorums }: ApplicationModel, node: CallNode): readonly string[] {
  if (node.type !== 'workload') return []
  const quorum = quorums.find(({ workload }) => workload === node.id)
  const media = stores.filter(({ workload }) => workload === node.id).map(({ medium }) => `Data ${MEDIA[medium]}`)
  const pods = counted(node.workload.replicas, 'Pod')
  return [quorum ? `Quorum: ${quorum.needed} of ${counted(quorum.members, 'Pod')}` : pods, ...unique(media)]
}

/** No run records the health of a host outside the input, or of the calls to a webhook. */
const hasHealth = (node: CallNode): boolean =>
  node.type === 'workload' || (node.type === 'entry-point' && node.entryPoints.some(({ source }) => source))

export function graphDrawingOf(model: ApplicationModel, { nodes, edges }: CallGraph): Drawing {
  const boxOf = (node: CallNode): Box => ({
    id: node.id,
    kind: node.type === 'workload' ? kindOfNode(node) : PROGRAM_KINDS[node.type],
    caption: kindOfNode(node),
    name: node.name,
    status: hasHealth(node) ? '' : undefined,
    tone: node.type === 'host' ? 'gone' : 'normal',
    lines: detailsOfNode(model, node).map((text) => ({ text })),
    under: edges.filter(({ to }) => to === node.id).map(({ from }) => from),
  })
  const boxes = new Map(nodes.map((node) => [node.id, boxOf(node)]))
  return {
    rows: callRowsOf([...boxes.keys()], edges).map((row) => row.map((id) => boxes.get(id)!)),
    links: edges.map(({ from, to }) => ({ id: `${from} calls ${to}`, from, to, type: 'open' })),
  }
}
