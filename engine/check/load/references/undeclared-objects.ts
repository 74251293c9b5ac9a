/**
 * Guesses whether a missing object was forgotten or is created outside the repository. If the manifests of a cluster declare nearly all of
 * their Secrets, a missing one was probably forgotten. Objects that a Job or another tool creates tend to be many, and to share a name
 * prefix.
 */

import { groupBy } from '../../../std/group-by.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import { type Reference, referencesOf } from '../../model/objects/references.ts'
import { targetTitle } from './edge.ts'
import { type GeneratedObject, isGeneratedAs } from './generated-objects.ts'

/** The cluster has its own ServiceAccount `default`, and its own `system-` PriorityClasses. */
const comesWithCluster = ({ name }: Reference): boolean => name === 'default' || name.startsWith('system-')

/** This many missing objects with the same first word, such as `vault-db`, `vault-api` and `vault-tls`, come from a tool. */
const FAMILY_SIZE = 3
/** The number of declared objects, for each missing one, from which a missing one stands out. */
const DECLARED_RATIO = 4

/** The titles of the objects that an environment needs and lacks, although it declares most objects of their kind. */
export function forgottenObjects(inventory: ManifestIndex, generated: readonly GeneratedObject[]): ReadonlySet<string> {
  const needed = referencesOf(inventory).filter(
    (one) => !one.podsStartWithoutIt && one.kind !== 'Namespace' && !comesWithCluster(one),
  )
  const isDeclared = (one: Reference): boolean =>
    inventory.find(one.kind, one.namespace, one.name) !== undefined || generated.some(isGeneratedAs(one))
  const forgotten = [...groupBy(needed, ({ kind }) => kind).values()].flatMap((references) => {
    const objects = [...groupBy(references, targetTitle).values()].map(([first]) => first!)
    const missing = objects.filter((one) => !isDeclared(one))
    const families = [...groupBy(missing, ({ name }) => name.split('-')[0]!).values()]
    const lone = families.filter((family) => family.length < FAMILY_SIZE).flat()
    return objects.length - missing.length >= lone.length * DECLARED_RATIO ? lone : []
  })
  return new Set(forgotten.map(targetTitle))
}
