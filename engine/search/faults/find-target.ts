/**
 * Resolves the target of an injected fault, which a user writes as a name or a label selector, to a node, Pod or
 * controller of the simulated cluster (the `World`).
 */
import { keyOf } from '../../api/object.ts'
import { matchesLabels } from '../../api/selector.ts'
import { isSelectorError, parseSelector } from '../../api/selector-parser.ts'
import type { World } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import { hasSorted } from '../../std/sorted.ts'
import { type Fault, type FaultKind, targetsOf, targetTypeOf } from './catalogue.ts'

function findPod(world: World, kind: FaultKind, target: string): string | undefined {
  const podAt = (key: string) => getObject(world.server.store, 'pods', key)
  const pods = targetsOf(world, kind)
  if (!target.includes('=')) {
    const pod = podAt(target) ?? podAt(`default/${target}`)
    return pod ? keyOf(pod) : pods.find((key) => key.endsWith(`/${target}`))
  }
  const selector = parseSelector(target)
  return isSelectorError(selector)
    ? undefined
    : pods.find((key) => matchesLabels(selector, podAt(key)!.metadata.labels))
}

function findNodePair(world: World, target: string): string | undefined {
  const nodes = target.trim().split(/[\s,]+/)
  const isPair = nodes.length === 2 && nodes[0] !== nodes[1] && nodes.every((node) => hasSorted(world.machines, node))
  return isPair ? nodes.join(' ') : undefined
}

/** A shared informer has a watch, but makes no writes of its own. */
const SHARED_INFORMER_FAULTS: readonly FaultKind[] = ['ControllerCrash', 'WatchDelay', 'WatchDrop']

/** Returns the full name of the target, or undefined if there is no such target. */
export function findTarget(world: World, { fault, target }: Pick<Fault, 'fault' | 'target'>): string | undefined {
  const type = targetTypeOf(fault)
  if (type === 'Pod') return findPod(world, fault, target)
  if (type === 'pair of nodes') return findNodePair(world, target)
  const isSharedInformer = SHARED_INFORMER_FAULTS.includes(fault) && hasSorted(world.sharedInformers, target)
  return isSharedInformer || targetsOf(world, fault).includes(target) ? target : undefined
}
