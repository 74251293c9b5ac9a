/**
 * Finds the Pods that an object or an expectation connects, so that their workloads cannot be searched apart. The
 * exhaustive search otherwise treats workloads as independent, and does not combine faults on their Pods.
 */

import type { KubeObject } from '../../../../api/object.ts'
import { type LabelSelector, matchesSelector } from '../../../../api/selector.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { isUrl } from '../../../../conditions/connections/connections.ts'
import {
  allNodes,
  CLUSTER_FUNCTIONS,
  freeNames,
  isCallOf,
  operandsOf,
  stringLiteral,
} from '../../../../conditions/functions/syntax.ts'
import { matcherFor } from '../../../../conditions/selection.ts'
import { listObjects } from '../../../../etcd/store.ts'
import type { Node } from '../../../../lang/cel/parser.ts'
import { conditionsOf, type Expectation, START_POINTS } from '../../file/check-file.ts'

/** Selects Pods whose workloads belong together. */
export type Link = (pod: Pod) => boolean

const EVERY_POD: Link = () => true

const anyOf =
  (links: readonly Link[]): Link =>
  (pod) =>
    links.some((link) => link(pod))

const selectorLink =
  (selector: LabelSelector | undefined): Link =>
  (pod) =>
    matchesSelector(selector, pod.metadata.labels)

const selectorOf = (service: KubeObject): Record<string, string> | undefined =>
  (service as { spec?: { selector?: Record<string, string> } }).spec?.selector

function serviceLink(service: KubeObject): Link {
  const selector = selectorOf(service)
  return selectorLink(selector && { matchLabels: selector })
}

export const linksOfObjects = (world: World, pods: readonly Pod[]): readonly Link[] => [
  ...listObjects(storeOf(world), 'services').map(serviceLink),
  ...listObjects(storeOf(world), 'poddisruptionbudgets.policy').map(({ spec }) => selectorLink(spec?.selector)),
  ...pods.flatMap(({ spec }) => (spec.topologySpreadConstraints ?? []).map((one) => selectorLink(one.labelSelector))),
]

const isPodList = (node: Node | undefined): boolean =>
  (node?.kind === 'name' && node.name === 'pods') || isCallOf(node, 'runningPods')

/** The Pods behind `NAME:PORT` or `NAME.NAMESPACE:PORT`, if that is a Service with a selector. */
function destinationLink(destination: string, services: readonly KubeObject[]): Link | undefined {
  const host = isUrl(destination) ? undefined : destination.split(':')[0]
  const named = services.filter(({ metadata: { name, namespace } }) => host === name || host === `${name}.${namespace}`)
  return named.length > 0 && named.every(selectorOf) ? anyOf(named.map(serviceLink)) : undefined
}

/** The Pods that a call of `pods.labelled('…')` or `answers('…')` reads. Undefined for anything else. */
function linkOfCall(node: Node, services: readonly KubeObject[]): Link | undefined {
  if (node.kind !== 'call') return undefined
  const argument = stringLiteral(node.args[0])
  if (argument === undefined) return undefined
  if (node.name === 'answers') return destinationLink(argument, services)
  if (node.name !== 'labelled' || !isPodList(node.target ?? undefined)) return undefined
  const matches = matcherFor(argument)
  return typeof matches === 'string' ? undefined : matches
}

/** Every Pod, unless each variable and each call that reads the cluster is one whose Pods are known. */
function linkOfTerm(term: Node, services: readonly KubeObject[]): Link {
  const nodes = allNodes(term)
  const calls = nodes.filter((node) => isCallOf(node, ...CLUSTER_FUNCTIONS))
  const links = nodes.flatMap((node) => linkOfCall(node, services) ?? [])
  return links.length === freeNames(term).length + calls.length ? anyOf(links) : EVERY_POD
}

/** Undefined if the expectation has no CEL: `converges` reads every object, and a partial object may read any. */
function syntaxTreesOf(expectation: Expectation): readonly Node[] | undefined {
  const conditions = conditionsOf(expectation)
  if (conditions.length === 0 || conditions.some(({ isPartialObject }) => isPartialObject)) return undefined
  return conditions.flatMap(({ source }) => ('root' in source ? source.root : []))
}

/** All Pods that the expectation reads. */
export function linkOfWhole(expectation: Expectation, services: readonly KubeObject[]): Link {
  const trees = syntaxTreesOf(expectation)
  return trees ? anyOf(trees.map((tree) => linkOfTerm(tree, services))) : EVERY_POD
}

/**
 * Whether the term is `ready` or `rolledOut(…)` with literal arguments. Those test each workload by itself, and so
 * connect none.
 */
function isSeparable(term: Node): boolean {
  if (term.kind === 'name') return term.name === 'ready'
  return term.kind === 'call' && term.name === 'rolledOut' && term.args.every((one) => stringLiteral(one) !== undefined)
}

/**
 * A conjunction that must hold always, or once all faults are over, is violated by one of its terms. With an earlier
 * deadline, the terms can take turns at being false.
 */
const isViolatedByOneTerm = ({ is, appliesFrom }: Expectation): boolean =>
  is === 'always' || (is === 'eventually' && appliesFrom === START_POINTS.end)

export function linksOfExpectation(expectation: Expectation, services: readonly KubeObject[]): readonly Link[] {
  const [tree] = syntaxTreesOf(expectation) ?? []
  if (!tree || !isViolatedByOneTerm(expectation)) return [linkOfWhole(expectation, services)]
  return operandsOf(tree, '_&&_').flatMap((term) => (isSeparable(term) ? [] : linkOfTerm(term, services)))
}
