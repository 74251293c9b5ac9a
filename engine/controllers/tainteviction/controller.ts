/**
 * The taint eviction controller deletes the Pods of nodes with a NoExecute taint. A Pod that does not tolerate the taint
 * is deleted at once, and one that has `tolerationSeconds` after that time.
 *
 * Upstream: pkg/controller/tainteviction/taint_eviction.go
 */

import { type Key, type KubeObject, keyOf } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { DELETION, EXISTENCE, SPEC } from '../../client/change-mask.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { resourceAggregate } from '../../client/incremental-aggregate.ts'
import type { Node } from '../../kinds/core/node/node.ts'
import { noExecuteTaints, processPodOnNode } from './evict.ts'

const hasNoExecuteTaint = (node: KubeObject | undefined): boolean =>
  noExecuteTaints(node as Node | undefined).length > 0

const podsOn = (view: View, node: string): readonly Key[] => view.byIndex<Pod>('pods', 'node', node).map(keyOf)

function keysOfNode({ key, before, after }: Change, view: View): readonly Key[] {
  if (!after || before?.metadata === undefined) return hasNoExecuteTaint(after) ? podsOn(view, key) : []
  if ((before as Node).spec?.taints === (after as Node).spec?.taints) return []
  return hasNoExecuteTaint(before) || hasNoExecuteTaint(after) ? podsOn(view, key) : []
}

const NO_KEYS: readonly Key[] = []

/** The number of nodes with a NoExecute taint. While it is zero, Pod updates are ignored. */
const taintedNodes = resourceAggregate(
  'nodes',
  () => ({ count: 0 }),
  (total, before, after) => {
    total.count += Number(hasNoExecuteTaint(after)) - Number(hasNoExecuteTaint(before))
  },
)

function keysOfPod({ key, after }: Change, view: View): readonly Key[] {
  if (!after) return [key]
  if (taintedNodes(view).count === 0) return NO_KEYS
  const node = (after as Pod).spec.nodeName
  return node && hasNoExecuteTaint(view.get('nodes', node)) ? [key] : NO_KEYS
}

/** A deleted Pod needs no work unless an eviction was scheduled for it. */
const reconcile = (view: View, key: Key, savedState: unknown): readonly Command[] =>
  savedState === undefined && !view.get('pods', key) ? [] : processPodOnNode(view, key, savedState)

export const taintEvictionController: Controller = {
  name: 'taint-eviction-controller',
  identity: 'node-controller',
  eventSource: 'taint-eviction-controller',
  workers: 8,
  predicates: { nodes: EXISTENCE | SPEC, pods: EXISTENCE | DELETION | SPEC },
  watches: { nodes: keysOfNode, pods: keysOfPod },
  reconcile,
}
