/** A lint about the peers of a NetworkPolicy that select nothing, although the manifests show what was meant. */

import { type LabelSelector, matchesSelector } from '../../../api/selector.ts'
import type { Namespace, NetworkPolicy, NetworkPolicyPeer } from '../../../api/types.generated.ts'
import { NAMESPACE_NAME_LABEL } from '../../../api/well-known-names.ts'
import { matchesExceptForTypos } from '../../../links/names/near-misses.ts'
import { formatSelector } from '../../findings/wording.ts'
import { clusterInventoriesOf } from './input/cluster-index.ts'
import type { IndexedLintInput } from './input/indexed-input.ts'
import type { LintContext, LintProblem, LintResult, Lints } from './input/lint.ts'
import { lookupsOf } from './references/view.ts'

function misspeltPods(selector: LabelSelector, lintInput: IndexedLintInput): LintProblem | undefined {
  const { matchLabels = {} } = selector
  const isSelected = clusterInventoriesOf(lintInput).some(({ allPodLabels }) =>
    allPodLabels().some(({ labels }) => matchesSelector({ matchLabels }, labels)),
  )
  if (isSelected) return undefined
  const meant = lookupsOf(lintInput)
    .inventory.allPodLabels()
    .find(({ labels }) => matchesExceptForTypos(matchLabels, labels))
  if (!meant) return undefined
  return {
    message: `the podSelector (${formatSelector(selector)}) of a rule matches no Pod`,
    value: Object.values(matchLabels).find((value) => !Object.values(meant.labels).includes(value)),
    fix: `Did you mean the labels of ${meant.workload}?`,
  }
}

/** No Namespace has the label `name` unless its manifest sets it. Helm sets it on one that it creates. */
function unlabelledNamespace({ matchLabels }: LabelSelector, lintInput: IndexedLintInput): LintProblem | undefined {
  const name = matchLabels?.name
  if (!name || !lookupsOf(lintInput).inCluster.find({ kind: 'Namespace', namespace: '', name }).length) return undefined
  const definitions = clusterInventoriesOf(lintInput).flatMap(
    ({ find }) => find<Namespace>('Namespace', '', name) ?? [],
  )
  if (definitions.some(({ object }) => object.metadata?.labels?.name === name)) return undefined
  return {
    message: `the namespaceSelector of a rule needs the label name=${name}, which Namespace "${name}" does not have`,
    value: name,
    fix: `Select it by the label ${NAMESPACE_NAME_LABEL}, which every Namespace has.`,
  }
}

function mistakenPeers({ spec }: NetworkPolicy, { lintInput }: LintContext): LintResult {
  if (lintInput.hasUnreadInput) return undefined
  const peers: readonly NetworkPolicyPeer[] = [
    ...(spec.ingress ?? []).flatMap(({ from = [] }) => from),
    ...(spec.egress ?? []).flatMap(({ to = [] }) => to),
  ]
  return peers.flatMap(
    ({ podSelector, namespaceSelector }) =>
      (namespaceSelector && unlabelledNamespace(namespaceSelector, lintInput)) ??
      (podSelector && misspeltPods(podSelector, lintInput)) ??
      [],
  )
}

export const POLICY_PEERS: Lints = {
  'mistaken-peer': {
    subject: 'NetworkPolicy',
    description:
      'A rule of a NetworkPolicy misses the Pods that it is meant to allow. Either its podSelector misspells their labels, or its namespaceSelector asks for a label that their Namespace does not have.',
    why: 'The rule allows no traffic, so the intended peer is blocked.',
    fix: "In the NetworkPolicy's `from` or `to`, use labels that the intended Pods and their Namespace really have.",
    field: 'spec',
    check: mistakenPeers,
  },
}
