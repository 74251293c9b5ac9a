/**
 * Keeps the objects that kubefold made up out of the findings. The user wrote only the name of such a placeholder, in a reference, so
 * that is all that can be wrong.
 */

import { missingObjectRule, objectNotInInput } from '../../findings/cluster/missing-object.ts'
import { apiErrorOf } from '../../findings/manifests/api-errors.ts'
import { causeUnder, createFinding } from '../../findings/rule.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import { baselineIdOf } from '../../model/findings/baseline-id.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { kindOf, locationIn, namespaceOf, pathText, titleOf } from '../../model/objects/identity.ts'
import { isMadeUp } from '../setup/planning.ts'

/** The finding about the reference to each placeholder whose name the API server refuses, by the title of the placeholder. */
function invalidNames(findings: readonly Finding[], { placeholders }: ClusterSetup): ReadonlyMap<string, Finding> {
  const refusals = findings.filter((one) => one.severity === 'error' && apiErrorOf(one)?.field === 'metadata.name')
  const entries = placeholders.filter(isMadeUp).flatMap((placeholder) => {
    const target = titleOf(placeholder)
    const refusal = refusals.find(({ object }) => object === target)
    if (!refusal) return []
    const { from, path } = placeholder.madeUpFor
    const finding = createFinding(missingObjectRule, locationIn(from, path), {
      type: 'invalid-name',
      field: pathText(path),
      kind: kindOf(placeholder),
      target,
      apiError: apiErrorOf(refusal)!.text,
    })
    const formerIdentity = { rule: refusal.rule, object: target, baselineId: baselineIdOf(refusal) }
    return [[target, { ...finding, formerIdentity }] as const]
  })
  return new Map(entries)
}

/** In some fields, such as `secretRef.name`, the API server itself refuses an invalid name. */
function isFieldRejected(invalidName: Finding, ofInput: readonly Finding[]): boolean {
  const cause = causeUnder(missingObjectRule, invalidName)
  return (
    cause?.type === 'invalid-name' &&
    ofInput.some(
      (one) => one.severity === 'error' && one.object === invalidName.object && apiErrorOf(one)?.field === cause.field,
    )
  )
}

/**
 * The findings and assumptions of an installation, with those of its setup. An invalid name replaces all else that is said about the object.
 *
 * @param ofInput What the API server answered when the input was applied.
 * @param earlier What it answered before.
 */
export function withoutPlaceholderFindings(
  setup: ClusterSetup,
  ofInput: readonly Finding[],
  earlier: readonly Finding[],
): { readonly findings: readonly Finding[]; readonly assumptions: readonly Assumption[] } {
  // A manifest with a wrong apiVersion defines nothing, so a placeholder may have its title.
  const written = new Set(setup.input.manifests.map(titleOf))
  const madeUp = new Set(
    setup.placeholders
      .filter(isMadeUp)
      .map(titleOf)
      .filter((title) => !written.has(title)),
  )
  const invalid = invalidNames([...earlier, ...ofInput], setup)
  const inInvalidNamespace = new Set(
    setup.input.manifests.filter((manifest) => invalid.has(`Namespace ${namespaceOf(manifest)}`)).map(titleOf),
  )
  const isConsequence = (finding: Finding): boolean =>
    inInvalidNamespace.has(finding.object ?? '') && apiErrorOf(finding)?.type === 'missing-namespace'
  return {
    findings: [
      ...[...invalid.values()].filter((finding) => !isFieldRejected(finding, ofInput)),
      ...ofInput.filter((finding) => !madeUp.has(finding.object ?? '') && !isConsequence(finding)),
      ...setup.findings.filter((finding) => !invalid.has(objectNotInInput(finding) ?? '')),
    ],
    assumptions: setup.assumptions.filter(({ subject }) => !invalid.has(subject)),
  }
}
