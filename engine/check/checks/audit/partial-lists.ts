/**
 * Evaluates a condition on a cluster of which only some namespaces were read, and records which lists were incomplete.
 *
 * For example, an account may list Pods only in the namespace `shop`, whereas `pods.all(…)` is about the whole cluster.
 * The condition is evaluated on the Pods that were seen, and the verdict says "this covers only pods in the namespace
 * shop".
 */
import type { ResourceName } from '../../../api/object.ts'
import { ROLE_BINDINGS } from '../../../apiserver/rbac.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { isUnread, type Lookup } from '../../../etcd/coverage.ts'
import { groupBy } from '../../../std/group-by.ts'
import { joinWords } from '../../../std/sentences.ts'
import { joinNames } from '../../findings/wording.ts'

/** What `readPartially` returns: either the `result`, or the lookup that it could not do without (`unread`). */
export type PartialReading<Result> = {
  /** The resources whose list of the whole cluster was needed, and not read. */
  readonly partial: readonly ResourceName[]
} & ({ readonly result: Result } | { readonly unread: Lookup })

function withPartialLists(world: World, partialLists: readonly ResourceName[]): World {
  const store = storeOf(world)
  return { ...world, server: { ...world.server, store: { ...store, coverage: { ...store.coverage!, partialLists } } } }
}

/**
 * Calls `read` until it gets through. An observed world throws when it is asked for something that was not read. If
 * that was the list of a whole resource, the resource is noted as partial, and `read` is called again on a world that
 * answers with the objects that were seen. Any other unread lookup, such as that of one object, ends the reading.
 */
export function readPartially<Result>(world: World, read: (world: World) => Result): PartialReading<Result> {
  let partial: readonly ResourceName[] = []
  for (;;)
    try {
      return { partial, result: read(withPartialLists(world, partial)) }
    } catch (thrown) {
      if (!isUnread(thrown)) throw thrown
      const { lookup } = thrown
      if (lookup.namespace || lookup.name) return { partial, unread: lookup }
      partial = [...partial, lookup.resource]
    }
}

export const lookupsOf = (reading: PartialReading<unknown>): readonly Lookup[] => [
  ...reading.partial.map((resource) => ({ resource })),
  ...('unread' in reading ? [reading.unread] : []),
]

/**
 * Returns the namespaces in which all objects of a resource were read. kube-system counts only for RoleBindings, because the lists of a
 * condition leave that namespace out, but `can` does not.
 */
export const namespacesRead = (world: World, resource: ResourceName): readonly string[] =>
  Object.keys(storeOf(world).coverage!.answered)
    .filter((key) => key.startsWith(`${resource} `) && key.endsWith('/'))
    .map((key) => key.slice(resource.length + 1, -1))
    .filter((namespace) => namespace !== 'kube-system' || resource === ROLE_BINDINGS)
    .toSorted()

/**
 * Says which namespaces a verdict covers: `this covers only pods in the namespaces billing and shop`. Undefined if no
 * list was read in part. A resource of which nothing was read is not mentioned, because the expectation cannot pass
 * then.
 */
export function scopeText(world: World, partial: readonly ResourceName[]): string | undefined {
  const seen = partial.filter((resource) => namespacesRead(world, resource).length > 0)
  const parts = [...groupBy(seen, (resource) => namespacesRead(world, resource).join())].map(([, resources]) => {
    const namespaces = namespacesRead(world, resources[0]!)
    const noun = namespaces.length === 1 ? 'namespace' : 'namespaces'
    return `${joinNames(resources)} in the ${noun} ${joinWords(namespaces, 'and')}`
  })
  return parts.length > 0 ? `this covers only ${parts.join(', and ')}` : undefined
}
