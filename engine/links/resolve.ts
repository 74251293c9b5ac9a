/**
 * Says whether an edge resolves: its target exists, and has the keys, ports and containers that the edge names. The objects need not be
 * valid. How much a broken edge matters, as when it is optional, is for the caller to judge.
 *
 * Left out: whether a listener of a Gateway accepts a route, and whether a ReferenceGrant permits a reference.
 */
import { CONTAINER_LISTS, podTemplatePathOf } from '../api/pod-template.ts'
import type { ContainerPort, ServicePort } from '../api/types.generated.ts'
import { isMap, jsonKeysAt, jsonListAt, jsonMapAt, jsonTextAt } from '../std/json-value.ts'
import { hasOwn } from '../std/own.ts'
import { type FieldValue, isByName, type NameEdge, type ObjectEdge, type Port, type SelectorEdge } from './edge.ts'

export interface MissingPart extends FieldValue<Port> {
  readonly part: 'key' | 'port' | 'container'
}

export type EdgeResolution =
  | { readonly type: 'resolved' }
  | { readonly type: 'target-missing' }
  | { readonly type: 'parts-missing'; readonly parts: readonly MissingPart[] }

const DATA_FIELDS = ['data', 'binaryData', 'stringData']

/** The keys of a ConfigMap or a Secret. */
export const dataKeysOf = (object: unknown): readonly string[] => [
  ...new Set(DATA_FIELDS.flatMap((field) => jsonKeysAt(object, field))),
]

/** Stands for a target of which only the keys are known, such as a Secret that an operator will create. */
export const targetWithKeys = (keys: readonly string[]): object => ({
  data: Object.fromEntries(keys.map((key) => [key, ''])),
})

/** The ports of a Service that have this number or name, and this protocol. What is undefined matches every port. */
export const servicePortsFor = (
  service: unknown,
  wanted: Port | undefined,
  protocol?: string,
): readonly ServicePort[] =>
  (jsonListAt(service, 'spec', 'ports').filter(isMap) as readonly unknown[] as readonly ServicePort[])
    .filter(({ port, name = '' }) => wanted === undefined || port === wanted || name === wanted)
    .filter((port) => !protocol || protocol === (port.protocol ?? 'TCP'))

/** The number to which a Service's port forwards in a Pod that declares these ports. Undefined for a name that it lacks. */
export const targetPortAmong = (
  declared: readonly ContainerPort[],
  { port, targetPort }: ServicePort,
): number | undefined =>
  typeof targetPort === 'string' ? declared.find((one) => one?.name === targetPort)?.containerPort : targetPort || port

export const hasNameOrNumber = ({ name, containerPort }: Partial<ContainerPort>, port: Port): boolean =>
  name === port || containerPort === port

/** An object of another kind than the built-in workloads is read as a Pod. */
function containersIn(workload: unknown): readonly unknown[] {
  const template = podTemplatePathOf(jsonTextAt(workload, 'kind')) ?? []
  return CONTAINER_LISTS.flatMap((list) => jsonListAt(workload, ...template, 'spec', list))
}

/** An ExternalName Service is only a DNS record, and so is a headless one for a client that calls it by name. */
const acceptsAnyPort = (service: unknown, { purpose }: NameEdge): boolean =>
  jsonTextAt(service, 'spec', 'type') === 'ExternalName' ||
  (purpose === 'call' && jsonTextAt(service, 'spec', 'clusterIP') === 'None')

/** A program can listen on a number that its Pod does not declare. The containers behind a selected Service are not checked here. */
const requiredPortsOf = ({ purpose, kind, ports = [] }: SelectorEdge): readonly FieldValue<Port>[] =>
  ports
    .filter(({ value }) => purpose !== 'endpoints' || typeof value === 'string')
    .filter(({ of }) => kind === 'Pod' || of === 'Service')

/** The parts that the edge names, and that none of the targets has. */
export function missingPartsOf(edge: ObjectEdge, targets: readonly unknown[]): readonly MissingPart[] {
  const missing = <Value extends Port>(
    part: MissingPart['part'],
    named: readonly FieldValue<Value>[] | undefined,
    has: (target: unknown, value: Value) => boolean,
  ): readonly MissingPart[] =>
    (named ?? []).flatMap(({ value, path }) =>
      targets.some((target) => has(target, value)) ? [] : { part, value, path },
    )

  if (!isByName(edge))
    return missing('port', requiredPortsOf(edge), (target, port) => {
      if (edge.kind === 'Service') return servicePortsFor(target, port).length > 0
      const declared = containersIn(target).flatMap((container) => jsonListAt(container, 'ports'))
      return declared.some((one) => isMap(one) && hasNameOrNumber(one, port))
    })
  const ports = edge.port && edge.target.kind === 'Service' ? [edge.port] : []
  return [
    ...missing('key', edge.keys, (object, key) => DATA_FIELDS.some((field) => hasOwn(jsonMapAt(object, field), key))),
    ...missing(
      'port',
      ports,
      (service, port) => acceptsAnyPort(service, edge) || servicePortsFor(service, port, edge.protocol).length > 0,
    ),
    ...missing('container', edge.containers, (workload, name) =>
      containersIn(workload).some((one) => jsonTextAt(one, 'name') === name),
    ),
  ]
}

/** @param found The object that the edge names, or the objects that it selects. */
export function resolveEdge(edge: ObjectEdge, found: object | readonly object[] | undefined): EdgeResolution {
  const targets = [found ?? []].flat()
  if (targets.length === 0) return { type: 'target-missing' }
  const parts = missingPartsOf(edge, targets)
  return parts.length > 0 ? { type: 'parts-missing', parts } : { type: 'resolved' }
}
