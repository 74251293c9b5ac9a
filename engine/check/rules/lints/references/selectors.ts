/**
 * Reports a label selector that matches nothing, such as that of a NetworkPolicy or a ServiceMonitor. The objects may be installed
 * separately, so it needs evidence of a mistake, such as an object with nearly the same labels.
 */

import { type LabelSelector, type Labels, matchesSelector } from '../../../../api/selector.ts'
import { matchesExceptForSlip, matchesExceptForTypos } from '../../../../links/names/near-misses.ts'
import { proofLines } from '../../../findings/cluster/absence-proof.ts'
import { unseen, WHAT_EXISTS } from '../../../findings/doubts.ts'
import { formatSelector, joinNames, quote } from '../../../findings/wording.ts'
import { changeOfSelector } from '../../../load/absence/link-change.ts'
import type { LabelledObject } from '../../../load/references/cluster-queries.ts'
import type { ReferenceBySelector } from '../../../load/references/edge.ts'
import { selectorReferenceOf } from '../../../load/references/edges.ts'
import { mayTakeOver, possibleCreator } from '../../../load/references/operators.ts'
import { nameOf, namespaceOf, pathText, titleOf } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import { type IndexedLintInput, selectsNothing, usesControllerLabels } from '../input/indexed-input.ts'
import type { LintContext, LintResult } from '../input/lint.ts'
import type { LintInput } from '../input/lint-input.ts'
import { isReplacedLater } from './missing-targets.ts'
import type { MistakeEvidence } from './target-hints.ts'
import { isProven, type ProofOfMistake } from './verdicts.ts'
import { hasKnownNamespace, lintProblemAt, lookupsOf, mayHaveUnreadObjects, RELEASE_LABELS } from './view.ts'

const labelsIn = ({ matchLabels = {} }: LabelSelector): readonly (readonly [string, string])[] =>
  Object.entries(matchLabels ?? {})

function matchInOtherNamespace(lintInput: LintInput, edge: ReferenceBySelector): MistakeEvidence | undefined {
  if (labelsIn(edge.selector).length === 0 || !hasKnownNamespace(lintInput, edge.from)) return undefined
  const moved = lookupsOf(lintInput)
    .inApplication.selected({ ...edge, namespaces: undefined })
    .find(({ manifest }) => hasKnownNamespace(lintInput, manifest))
  const remedy =
    edge.purpose === 'monitor'
      ? 'List that namespace in spec.namespaceSelector.matchNames.'
      : 'Put both in the same namespace.'
  return moved && { fix: `It matches ${titleOf(moved.manifest)}. ${remedy}` }
}

function differenceTo({ manifest, labels }: LabelledObject, { selector, kind }: ReferenceBySelector): MistakeEvidence {
  const lacking = labelsIn(selector).filter(([key, value]) => labels[key] !== value)
  const owner = kind === 'Pod' ? `the Pods of ${titleOf(manifest)}` : titleOf(manifest)
  const text = lacking.map(([key, value]) =>
    Object.hasOwn(labels, key) ? `${key} is "${labels[key]}", not "${value}"` : `${key} is not set`,
  )
  return { fix: `Did you mean ${owner}? There, the label ${joinNames(text)}.` }
}

const maySelectUnreadObjects = (lintInput: LintInput, { namespaces = [] }: ReferenceBySelector): boolean =>
  lintInput.hasUnreadInput === true || namespaces.some((namespace) => mayHaveUnreadObjects(lintInput, namespace))

function nearlyMatched(lintInput: LintInput, edge: ReferenceBySelector): MistakeEvidence | undefined {
  const { inApplication, inventory } = lookupsOf(lintInput)
  const { from, selector, kind } = edge
  const wanted = labelsIn(selector)
  const matching = ({ labels }: LabelledObject): number => wanted.filter(([key, value]) => labels[key] === value).length
  const hasSameName = ({ name }: LabelledObject): number => Number(name === nameOf(from))
  const candidates = inApplication
    .selected({ ...edge, selector: {} })
    .filter((candidate) => matching(candidate) < wanted.length)
    .toSorted((one, other) => matching(other) - matching(one) || hasSameName(other) - hasSameName(one))
  const misspelt = candidates.find(({ labels }) => matchesExceptForTypos(selector.matchLabels ?? {}, labels))
  if (misspelt) return differenceTo(misspelt, edge)
  if (maySelectUnreadObjects(lintInput, edge)) return undefined
  // A ServiceMonitor selects by the labels of the Service, which are often confused with those of its Pods.
  const selectsItsPods = ({ manifest }: LabelledObject): boolean =>
    kind === 'Service' && inApplication.podsOf(manifest).some(({ labels }) => matchesSelector(selector, labels))
  const confused = candidates.find(selectsItsPods)
  if (confused) return differenceTo(confused, edge)
  const [closest] = candidates
  if (!closest) return undefined
  const namesRelease = wanted.some(([key, value]) => RELEASE_LABELS.includes(key) && closest.labels[key] === value)
  const hasCreator = possibleCreator(inventory, kind === 'Pod' ? 'pods' : 'services') !== undefined
  // The Pods that a workload creates at run time often get the labels of its release.
  const shouldBeInRelease = !hasCreator || kind === 'Service' || hasSameName(closest) === 1
  if (lintInput.isRelease && namesRelease && shouldBeInRelease) return differenceTo(closest, edge)
  // An operator or a workload may create the selected objects at run time, so the weaker evidence below is not enough.
  if (hasCreator) return undefined
  const isNamedBySelector = ({ name }: LabelledObject): boolean => wanted.length === 1 && wanted[0]![1] === name
  const named =
    candidates.find(hasSameName) ?? (edge.purpose === 'policy' ? candidates.find(isNamedBySelector) : undefined)
  const meant = named ?? (lintInput.isRelease && matching(closest) > 0 ? closest : undefined)
  return meant && differenceTo(meant, edge)
}

function mayMatch(lintInput: IndexedLintInput, edge: ReferenceBySelector): boolean {
  const { selector, namespaces = [], kind } = edge
  if (usesControllerLabels(selector) || lookupsOf(lintInput).possiblyInCluster.selected(edge).length > 0) return true
  // Custom resources have Pod templates too.
  if (kind === 'Pod' && namespaces.some((namespace) => lintInput.selectPods(namespace, selector).length > 0))
    return true
  return [...labelsIn(selector).flat(), ...namespaces].some(isReplacedLater)
}

/** The application works without what the selector should match, so its absence from a complete list proves no mistake. */
function proofAboutSelector(lintInput: LintInput, edge: ReferenceBySelector): ProofOfMistake {
  const { inApplication, inventory } = lookupsOf(lintInput)
  const { matchLabels, matchExpressions } = edge.selector
  const isUsed = (labels: Labels): boolean =>
    inventory.manifests
      .map(selectorReferenceOf)
      .some((other) => other?.purpose === edge.purpose && matchesSelector(other.selector, labels))
  // The first test is cheap, and rules out nearly all candidates.
  const isMeant = ({ labels }: LabelledObject): boolean =>
    matchesExceptForSlip(matchLabels ?? {}, labels, { isUsed: false }) &&
    matchesExceptForSlip(matchLabels ?? {}, labels, { isUsed: isUsed(labels) })
  const candidates =
    lintInput.hasUnreadInput || matchExpressions?.length ? [] : inApplication.selected({ ...edge, selector: {} })
  const mayHaveMoved =
    maySelectUnreadObjects(lintInput, edge) ||
    mayTakeOver(inventory, {
      resource: `${edge.kind.toLowerCase()}s`,
      namespace: namespaceOf(edge.from),
      names: Object.values(matchLabels ?? {}),
    })
  return {
    hasSlip: candidates.some(isMeant),
    change: mayHaveMoved ? undefined : changeOfSelector(lintInput.changedObjects, edge),
    isKnownAbsent: false,
  }
}

function selectorMistakeEvidence(lintInput: IndexedLintInput, edge: ReferenceBySelector): MistakeEvidence | undefined {
  const { selector, namespaces, purpose } = edge
  if (lintInput.hasUnreadInput) return nearlyMatched(lintInput, edge)
  const evidence = matchInOtherNamespace(lintInput, edge) ?? nearlyMatched(lintInput, edge)
  if (evidence || !namespaces) return evidence
  // Without a near match, the input must show all that the namespaces hold. For a monitor that takes `isClosed`, which means that
  // `cluster.existing` in the Config describes the whole cluster. The empty evidence reports it with the lint's general fix.
  const isDescribed = (namespace: string): boolean =>
    purpose === 'monitor'
      ? lintInput.isClosed === true && namespace !== 'kube-system' && !lintInput.mayHaveUnknownObjects(namespace)
      : selectsNothing(lintInput, namespace, selector)
  return namespaces.every(isDescribed) ? {} : undefined
}

export const emptySelector =
  (purpose: ReferenceBySelector['purpose']) =>
  (manifest: Manifest, { lintInput }: Pick<LintContext, 'lintInput'>): LintResult => {
    const edge = selectorReferenceOf(manifest)
    if (edge?.purpose !== purpose || mayMatch(lintInput, edge)) return undefined
    const evidence = selectorMistakeEvidence(lintInput, edge)
    const proof = proofAboutSelector(lintInput, edge)
    if (!evidence && !isProven(proof)) return undefined
    const { path, selector, kind, namespaces } = edge
    const where = namespaces ? `namespace ${joinNames(namespaces.map(quote))}` : 'any namespace'
    const problem = lintProblemAt(
      path,
      `${pathText(path)} (${formatSelector(selector)}) matches no ${kind} in ${where}`,
      evidence?.fix,
    )
    if (isProven(proof)) return { ...problem, impact: 'error', details: proofLines(proof) }
    return {
      ...problem,
      doubt:
        !evidence?.fix &&
        !lintInput.isClosed &&
        unseen('what it selects may be deployed separately, or be gone', WHAT_EXISTS),
    }
  }
