/** Lists the objects that a condition examines in one state, so that a verdict can say what it saw. */

import type { KubeObject } from '../api/object.ts'
import { podTemplatePathOf } from '../api/pod-template.ts'
import { resourceNameOf } from '../api/schema-table.ts'
import type { Call, Node } from '../lang/cel/parser.ts'
import { childrenOf } from '../lang/cel/tree.ts'
import { unique } from '../std/lists.ts'
import type { CelCondition } from './expression.ts'
import { kindNamed } from './functions/library.ts'
import { isVisible, objectAt, runningPods, type Snapshot, visibleObjects } from './functions/objects.ts'
import { isCallOf } from './functions/syntax.ts'

/** The lists that the expression reads whole, and not only through `labelled`. */
export function wholeListsIn(node: Node): readonly string[] {
  if (node.kind === 'name' || isCallOf(node, 'runningPods')) return [(node as Call).name]
  return (node.kind === 'call' && node.name === 'labelled' ? node.args : childrenOf(node)).flatMap(wholeListsIn)
}

function objectsOfList(name: string, snapshot: Snapshot): readonly KubeObject[] {
  if (name === 'runningPods') return runningPods(snapshot)
  if (name === 'ready')
    return snapshot.applied
      .flatMap((ref) => objectAt(snapshot.world, ref) ?? [])
      .filter(({ kind }) => podTemplatePathOf(kind))
  const kind = kindNamed(name)
  return kind ? visibleObjects(snapshot, resourceNameOf(kind)) : []
}

export function objectsSeenBy(
  { source, references, involvedObjects }: CelCondition,
  snapshot: Snapshot,
): readonly KubeObject[] {
  if (!('root' in source)) return involvedObjects(snapshot)
  return [
    ...unique(wholeListsIn(source.root)).flatMap((name) => objectsOfList(name, snapshot)),
    ...references.flatMap((reference) => reference.involvedObjects?.(snapshot) ?? []),
  ].filter((object) => isVisible(snapshot, object))
}
