/** The schema of a snapshot file. The file may come from the checked repository, so nothing in it is trusted. */
import * as z from 'zod'
import { MAX_NODES } from '../../../cluster/max-nodes.ts'
import { isMap, type JsonObject, jsonTextAt } from '../../../std/json-value.ts'
import { parseQuantity } from '../../../std/quantity.ts'

/** Kubernetes counts resources in 64-bit integers. */
const MAX_AMOUNT = 2 ** 63

/** Far more than the schema of any CRD has. */
const MAX_NESTING = 300

const texts = z.array(z.string())
const amounts = z.record(z.string(), z.number().min(0).max(MAX_AMOUNT).refine(Number.isInteger))
const quantity = z.string().refine((text) => Boolean(parseQuantity(text)), 'is not a quantity')
const requested = { priority: z.number(), requests: amounts }
const list = { kind: z.string(), namespace: z.string().exactOptional() }
const objectNames = z.array(z.object({ ...list, name: z.string() }))

const hasIdentity = (value: unknown): boolean =>
  isMap(value) && [['apiVersion'], ['kind'], ['metadata', 'name']].every((path) => jsonTextAt(value, ...path) !== '')

const nestsAtMost = (value: unknown, levels: number): boolean =>
  typeof value !== 'object' ||
  value === null ||
  (levels > 0 && Object.values(value).every((inner) => nestsAtMost(inner, levels - 1)))

const isLiveObject = (value: unknown): boolean => hasIdentity(value) && nestsAtMost(value, MAX_NESTING)

const port = z.number().min(1).max(65_535).refine(Number.isInteger)

const hostPort = z.object({
  ip: z.string(),
  protocol: z.string(),
  port,
  priority: z.number(),
  workload: z.object({ kind: z.string(), namespace: z.string(), name: z.string() }),
})

const serviceAddresses = z.object({
  namespace: z.string(),
  name: z.string(),
  nodePorts: z.array(port),
  clusterIPs: texts,
})

const node = z.object({
  name: z.string().min(1),
  labels: z.record(z.string(), z.string()),
  taints: z.array(z.object({ key: z.string(), value: z.string().exactOptional(), effect: z.string() })),
  allocatable: amounts,
  acceptsPods: z.boolean(),
  requested: z.array(z.object(requested)),
  hostPorts: z.array(hostPort).exactOptional(),
})

const workload = z.object({
  kind: z.string(),
  namespace: z.string(),
  name: z.string(),
  onNodes: z.array(z.object({ ...requested, node: z.string() })),
  inQuotas: z.record(z.string(), z.record(z.string(), quantity)),
})

export const snapshotSchema = z.object({
  context: z.string(),
  namespace: z.string().min(1),
  version: z.string(),
  apis: z.array(z.object({ apiVersion: z.string(), kinds: texts.exactOptional() })),
  nodeAutoscaler: z.string().exactOptional(),
  nodes: z.array(node).max(2 * MAX_NODES),
  countedNamespaces: texts,
  workloads: z.array(workload),
  serviceAddresses: z.array(serviceAddresses).exactOptional(),
  releases: z.array(z.object({ name: z.string(), namespace: z.string(), charts: texts })),
  objects: z.array(z.custom<JsonObject>(isLiveObject)),
  completeLists: z.array(z.object(list)),
  present: objectNames,
  absent: objectNames,
  unread: z.array(
    z.object({ ...list, name: z.string().exactOptional(), failure: z.enum(['denied', 'failed', 'too-large']) }),
  ),
})
