/**
 * Resolves the target of an injected fault, which a user writes as a name or a label selector, to nodes, Pods or
 * controllers of the simulated cluster (the `World`).
 */
import { keyOf } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { imageSettingsOf } from '../../cluster/configure-images.ts'
import type { World } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import { KNOWN_REGISTRIES } from '../../images/registry/known-registries.ts'
import { containerNamed } from '../../node/kubelet/kuberuntime/container-kind.ts'
import { unique } from '../../std/lists.ts'
import { hasSorted } from '../../std/sorted.ts'
import { type Fault, faultOnTarget, targetsOf, targetTypeOf } from './catalogue.ts'
import type { FaultKind } from './kinds.ts'
import { replaceableNodes } from './node-sets.ts'
import { isLabelSelector, labelMatcher } from './target-selector.ts'
import { activePodsOf, isApplicationPod, nodeLabelsOf, remainingNodes, workerNodes } from './targets.ts'

type WrittenTarget = Pick<Fault, 'fault' | 'target' | 'container' | 'all'> & { readonly mayFail?: boolean | undefined }

function podsNamed(world: World, name: string): readonly Pod[] {
  const podAt = (key: string) => getObject(world.server.store, 'pods', key) as Pod | undefined
  const pod =
    podAt(name) ??
    podAt(`default/${name}`) ??
    activePodsOf(world).find((other) => isApplicationPod(other) && other.metadata.name === name)
  return pod ? [pod] : []
}

/**
 * A selector matches Pods in every namespace, but those of kube-system count only if no other Pod matches. A
 * `PodDeletion` or `ContainerCrash` that may fail never hits them, because Checks rely on it doing nothing when their
 * own Pods are gone.
 */
function podsSelectedBy(world: World, { fault, target, mayFail }: WrittenTarget): readonly Pod[] {
  const matches = labelMatcher(target)
  const pods = activePodsOf(world).filter(({ metadata }) => matches(metadata.labels))
  const sparesSystemPods = mayFail && (fault === 'PodDeletion' || fault === 'ContainerCrash')
  return sparesSystemPods || pods.some(isApplicationPod) ? pods.filter(isApplicationPod) : pods
}

function matchingPods(world: World, written: WrittenTarget): readonly string[] {
  const { target, container } = written
  const pods = isLabelSelector(target) ? podsSelectedBy(world, written) : podsNamed(world, target)
  return pods.filter((pod) => container === undefined || containerNamed(pod, container)).map(keyOf)
}

function matchingNodes(world: World, target: string, candidates: readonly string[]): readonly string[] {
  if (!isLabelSelector(target)) return candidates.filter((node) => node === target)
  const matches = labelMatcher(target)
  return remainingNodes(world).filter((node) => candidates.includes(node) && matches(nodeLabelsOf(world, node)))
}

/** A selector that matches no node stands for the nodes of the Pods that it matches. */
function matchingHosts(world: World, written: WrittenTarget, candidates: readonly string[]): readonly string[] {
  const nodes = matchingNodes(world, written.target, candidates)
  if (!isLabelSelector(written.target) || matchingNodes(world, written.target, remainingNodes(world)).length > 0)
    return nodes
  const hosts = podsSelectedBy(world, written).map(({ spec }) => spec.nodeName ?? '')
  return unique(hosts).filter((node) => candidates.includes(node))
}

/** A selector names one side of a partition, and all other nodes are on the other side. */
function matchingPairs(world: World, written: WrittenTarget): readonly string[] {
  const { target, all } = written
  if (isLabelSelector(target)) {
    const nodes = remainingNodes(world)
    const isolated = matchingHosts(world, written, nodes).slice(0, all ? undefined : 1)
    const others = nodes.filter((node) => !isolated.includes(node))
    return isolated.flatMap((one) => others.map((other) => `${one} ${other}`))
  }
  const nodes = target.trim().split(/[\s,]+/)
  const isPair = nodes.length === 2 && nodes[0] !== nodes[1] && nodes.every((node) => hasSorted(world.machines, node))
  return isPair ? [nodes.join(' ')] : []
}

/** A shared informer has a watch, but makes no writes of its own. */
const SHARED_INFORMER_FAULTS: readonly FaultKind[] = ['ControllerCrash', 'WatchDelay', 'WatchDrop']

/** A later step may use a registry that no Pod uses yet. Any other name is probably misspelt. */
const isPlausibleRegistry = (world: World, name: string): boolean =>
  KNOWN_REGISTRIES.has(name) || (imageSettingsOf(world)?.rules ?? []).some(({ match }) => match.startsWith(`${name}/`))

function matchingTargets(world: World, written: WrittenTarget): readonly string[] {
  const { fault, target } = written
  const type = targetTypeOf(fault)
  switch (type) {
    case 'Pod':
      return matchingPods(world, written)
    case 'pair of nodes':
      return matchingPairs(world, written)
    case 'node':
    case 'cloud instance':
      return matchingHosts(world, written, targetsOf(world, fault))
    case 'set of managed nodes':
      return replaceableNodes(world, target).length > 0 ? [target] : []
    case 'worker node':
      return matchingHosts(world, written, workerNodes(world))
    case 'Pod or node': {
      // Pods inherit the topology labels of their node, so nodes come first. But `app!=db` does not mean nodes.
      if (isLabelSelector(target) && labelMatcher(target)({})) return matchingPods(world, written)
      const nodes = matchingNodes(world, target, remainingNodes(world))
      return nodes.length > 0 ? nodes : matchingPods(world, written)
    }
    default: {
      const isSharedInformer = SHARED_INFORMER_FAULTS.includes(fault) && hasSorted(world.sharedInformers, target)
      const isRegistry = type === 'registry' && isPlausibleRegistry(world, target)
      return isSharedInformer || isRegistry || targetsOf(world, fault).includes(target) ? [target] : []
    }
  }
}

/** Returns the full name of the first target, or undefined if there is no such target. */
export const findTarget = (world: World, written: WrittenTarget): string | undefined =>
  matchingTargets(world, written)[0]

/** One fault for each target that is hit, with the full name of that target. The longest is last. */
export function faultsOnTargets<Written extends Fault>(world: World, written: Written): readonly Written[] {
  const targets = matchingTargets(world, written)
  const hitsAll = written.all || targets.length <= 1 || targetTypeOf(written.fault) === 'pair of nodes'
  const faults = targets.map((target) => faultOnTarget(world, written, target))
  if (hitsAll) return faults.toSorted((one, other) => one.duration - other.duration)
  return [{ ...faults[0]!, firstOf: { selector: written.target, count: targets.length } }]
}
