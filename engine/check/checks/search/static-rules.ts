/**
 * Recognises a Check that only states rules about its manifests, such as a minimum of replicas. Each further seed would install the whole
 * application again, which is nearly all of the cost of such a Check, and would show its conditions the same values.
 *
 * Such a Check has no steps, faults or traffic. It gets a single run, unless it sets `runs`.
 */
import { resourceNameOf } from '../../../api/schema-table.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import { kindNamed } from '../../../conditions/functions/library.ts'
import { allNodes, freeNames, stringLiteral } from '../../../conditions/functions/syntax.ts'
import { collectionOf } from '../../../etcd/store.ts'
import { appliesThroughout, conditionsOf, START_POINTS } from '../file/check-file.ts'
import type { CheckRun } from '../run/check-run.ts'

/** The seed decides where Pods run, what is allocated first, and when things happen. These fields, lists and functions show that. */
const LEFT_TO_CHANCE =
  /^(status|node(Name|Port|Affinity)|clusterIPs?|volumeName|claimRef|uid|resourceVersion|managedFields|\w+Timestamp|events|leases|endpoint(s|slices)|persistentvolumes|volumeattachments|objects)$|system:node|selected-node/

/** A Pod gets these labels from its node. */
const TOPOLOGY_LABEL = /topology\.kubernetes\.io/

function isStatic({ source, view, readsStatus }: CelCondition, { initial, world }: CheckRun): boolean {
  if (view !== 'api' || readsStatus || !('root' in source)) return false
  const words = allNodes(source.root).map((node) => ('name' in node ? node.name : (stringLiteral(node) ?? '')))
  const resources = freeNames(source.root)
    .flatMap((name) => kindNamed(name) ?? [])
    .map(resourceNameOf)
  const isLeftToChance = (word: string): boolean =>
    LEFT_TO_CHANCE.test(word) || (resources.includes('pods') && TOPOLOGY_LABEL.test(word))
  const isUnchanged = (resource: string): boolean =>
    collectionOf(initial.world.server.store, resource) === collectionOf(world.server.store, resource)
  return !words.some(isLeftToChance) && resources.every(isUnchanged)
}

/** `run` has passed without faults. */
export function judgesOnlyStaticState(run: CheckRun): boolean {
  const { steps, faults, traffic, overload, controllers, expect } = run.check
  if (steps.length > 0 || faults || traffic || overload || controllers?.length) return false
  return expect.every(
    (expectation) =>
      appliesThroughout(expectation) &&
      expectation.appliesFrom === START_POINTS.deployed &&
      conditionsOf(expectation).every((condition) => isStatic(condition, run)),
  )
}
