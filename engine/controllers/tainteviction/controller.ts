/**
 * Drives Pods from nodes with a NoExecute taint: at once those that do not tolerate it, after their `tolerationSeconds` those that
 * tolerate it for a while.
 *
 * Upstream: pkg/controller/tainteviction/taint_eviction.go
 */

import { type Key, type KubeObject, keyOf } from '../../api/object.ts'
import { ENDING, EXISTENCE, SPEC } from '../../client/aspects.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { tallying } from '../../client/following.ts'
import type { Node } from '../../kinds/core/node/node.ts'
import type { Pod } from '../../kinds/core/pod/pod-state.ts'
import { driveAway, evicting } from './driven-pod.ts'

const isEvicting = (node: KubeObject | undefined): boolean => evicting(node as Node | undefined).length > 0

const podsOn = (view: View, node: string): readonly Key[] => view.by<Pod>('pods', 'node', node).map(keyOf)

function keysOfNode({ key, before, after }: Change, view: View): readonly Key[] {
  if (!after || before?.metadata === undefined) return isEvicting(after) ? podsOn(view, key) : []
  if ((before as Node).spec?.taints === (after as Node).spec?.taints) return []
  return isEvicting(before) || isEvicting(after) ? podsOn(view, key) : []
}

const NO_KEYS: readonly Key[] = []

/** The number of nodes with a NoExecute taint. While it is zero, Pod updates are ignored. */
const evictingNodes = tallying(
  'nodes',
  () => ({ count: 0 }),
  (tally, before, after) => {
    tally.count += Number(isEvicting(after)) - Number(isEvicting(before))
  },
)

function keysOfPod({ key, after }: Change, view: View): readonly Key[] {
  if (!after) return [key]
  if (evictingNodes(view).count === 0) return NO_KEYS
  const node = (after as Pod).spec.nodeName
  return node && isEvicting(view.get('nodes', node)) ? [key] : NO_KEYS
}

/** A deleted Pod needs no work unless an eviction was scheduled for it. */
const reconcile = (view: View, key: Key, memory: unknown): readonly Command[] =>
  memory === undefined && !view.get('pods', key) ? [] : driveAway(view, key, memory)

export const taintEvictionController: Controller = {
  name: 'taint-eviction-controller',
  identity: 'node-controller',
  eventSource: 'taint-eviction-controller',
  workers: 8,
  goesBy: { nodes: EXISTENCE | SPEC, pods: EXISTENCE | ENDING | SPEC },
  watches: { nodes: keysOfNode, pods: keysOfPod },
  reconcile,
}
