/** Evaluates the built-in invariants against the current world. */
import { PROPERTIES } from '../../../engine/check/properties/cluster.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { listObjects } from '../../../engine/etcd/store.ts'
import { descriptionOfProperty, nameOfObject, type Property, type Violation } from '../../../engine/search/property.ts'

export interface Invariant {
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

/** Includes only properties of a single state. Properties of transitions need a Check run. */
export function evaluateInvariants(world: World): readonly Invariant[] {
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
