/**
 * Evaluates the built-in properties against a World. An `always` property must hold for every object at all times, and
 * an `eventually` property must hold once the cluster has converged.
 */

import type { World } from '#engine/cluster/world.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { PROPERTIES } from '#engine/properties/cluster.ts'
import { descriptionOfProperty, nameOfObject, type Property, type Violation } from '#engine/search/property.ts'

export interface Guarantee {
  readonly description: string
  readonly because: string
  readonly kind: 'always' | 'eventually'
  readonly violations: readonly Violation[]
}

const objectName = (kind: string, namespace: string | undefined, name: string): string =>
  nameOfObject(kind, namespace ? `${namespace}/${name}` : name)

function violationsOf(property: Property, world: World): readonly Violation[] | undefined {
  if ('eventually' in property) return property.check(world)
  if (!('always' in property)) return undefined
  return listObjects(world.server.store, property.of).flatMap((object) => {
    const message = property.check(object, world)
    const { namespace, name } = object.metadata
    return message === undefined ? [] : [{ object: objectName(object.kind, namespace, name), message }]
  })
}

/** Evaluates only the properties of a single state. Properties of state transitions need a run of the checker. */
export function evaluateGuarantees(world: World): readonly Guarantee[] {
  return PROPERTIES.flatMap((property) => {
    const violations = violationsOf(property, world)
    const kind = 'always' in property ? ('always' as const) : ('eventually' as const)
    return violations
      ? [
          {
            description: descriptionOfProperty(property),
            because: property.because,
            kind,
            violations: violations.slice(0, 5),
          },
        ]
      : []
  })
}
