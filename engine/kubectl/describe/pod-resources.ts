/**
 * Computes a Pod's effective requests or limits as quantities that keep their format. Containers and sidecars are
 * summed; each init container is compared with that sum, together with the sidecars that start before it.
 *
 * Upstream: staging/src/k8s.io/component-helpers/resource/helpers.go
 */

import type { JsonObject } from '../../std/json-value.ts'
import { addQuantities, compareQuantities, type Quantity, quantityOf } from '../../std/quantity.ts'
import { listAt, mapAt } from './format.ts'

export type ResourceField = 'requests' | 'limits'
export type QuantityMap = ReadonlyMap<string, Quantity>

export function addResourceList(into: Map<string, Quantity>, resources: QuantityMap): void {
  for (const [name, quantity] of resources)
    into.set(name, into.has(name) ? addQuantities(into.get(name)!, quantity) : quantity)
}

function maxResourceList(into: Map<string, Quantity>, resources: QuantityMap): void {
  for (const [name, quantity] of resources) {
    const old = into.get(name)
    if (!old || compareQuantities(quantity, old) > 0) into.set(name, quantity)
  }
}

const parseResourceList = (map: JsonObject): QuantityMap =>
  new Map(Object.entries(map).map(([name, text]) => [name, quantityOf(String(text))]))

export function podResources(pod: JsonObject, kind: ResourceField): QuantityMap {
  const spec = mapAt(pod, 'spec')
  const resourcesOf = (container: JsonObject): QuantityMap => parseResourceList(mapAt(container, 'resources', kind))
  const total = new Map<string, Quantity>()
  const sidecars = new Map<string, Quantity>()
  const peak = new Map<string, Quantity>()
  for (const container of listAt(spec, 'containers')) addResourceList(total, resourcesOf(container))
  for (const container of listAt(spec, 'initContainers')) {
    const duringInit = new Map(sidecars)
    addResourceList(duringInit, resourcesOf(container))
    maxResourceList(peak, duringInit)
    if (container.restartPolicy !== 'Always') continue
    addResourceList(sidecars, resourcesOf(container))
    addResourceList(total, resourcesOf(container))
  }
  maxResourceList(total, peak)
  for (const [name, quantity] of parseResourceList(mapAt(spec, 'resources', kind))) total.set(name, quantity)
  const overhead = parseResourceList(mapAt(spec, 'overhead'))
  if (kind === 'requests') addResourceList(total, overhead)
  else
    for (const [name, quantity] of overhead)
      if (total.has(name)) total.set(name, addQuantities(total.get(name)!, quantity))
  return total
}
