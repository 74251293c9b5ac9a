/**
 * Matches Pod affinity and anti-affinity terms against Pods and namespaces.
 *
 * Upstream: staging/src/k8s.io/kube-scheduler/framework/types.go (AffinityTerm), interpodaffinity/plugin.go
 */

import type { KubeObject } from '../api/object.ts'
import { type LabelSelector, type Labels, matchesSelector, selectorOf } from '../api/selector.ts'
import type { PodAffinity, PodAffinityTerm, WeightedPodAffinityTerm } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import type { PodAttributes } from './cache/cached-pod.ts'

const NO_TERMS: readonly PodAffinityTerm[] = []
const NO_PREFERENCES: readonly WeightedPodAffinityTerm[] = []

export const requiredTerms = (affinity: PodAffinity | undefined): readonly PodAffinityTerm[] =>
  affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? NO_TERMS

export const preferredTerms = (affinity: PodAffinity | undefined): readonly WeightedPodAffinityTerm[] =>
  affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? NO_PREFERENCES

const NO_LABELS: Labels = {}

export const namespaceLabels = (view: View, namespace: string): Labels =>
  view.get<KubeObject>('namespaces', namespace)?.metadata.labels ?? NO_LABELS

const isEmptySelector = (selector: LabelSelector): boolean => selectorOf(selector)?.length === 0

export type TermTarget = Pick<PodAttributes, 'namespace' | 'labels'>

/** A term without `namespaces` or `namespaceSelector` applies only to the namespace of the Pod that declares it. */
function matchesNamespace(term: PodAffinityTerm, ownNamespace: string, namespace: string, labels: Labels): boolean {
  const { namespaces, namespaceSelector } = term
  if (!namespaces?.length && !namespaceSelector) return namespace === ownNamespace
  if (namespaces?.includes(namespace)) return true
  return (
    namespaceSelector !== undefined &&
    (isEmptySelector(namespaceSelector) || matchesSelector(namespaceSelector, labels))
  )
}

export const termMatches = (
  term: PodAffinityTerm,
  ownNamespace: string,
  target: TermTarget,
  targetNamespaceLabels: Labels,
): boolean =>
  matchesSelector(term.labelSelector, target.labels) &&
  matchesNamespace(term, ownNamespace, target.namespace, targetNamespaceLabels)
