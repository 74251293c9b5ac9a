/**
 * Finds the Secrets, ServiceAccounts and PersistentVolumeClaims that a chart refers to and forgets to create. A plain check assumes
 * that they exist, but a name that starts with the release name shows that the chart was meant to create them.
 */

import { missingObjectRule, reportsMissing } from '../../findings/cluster/missing-object.ts'
import { createFinding } from '../../findings/rule.ts'
import { targetTitle } from '../../load/references/edge.ts'
import { possibleCreator } from '../../load/references/operators.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locationIn, pathText } from '../../model/objects/identity.ts'
import { type Reference, referencesOf } from '../../model/objects/references.ts'

const KINDS: readonly string[] = ['PersistentVolumeClaim', 'Secret', 'ServiceAccount']

export function missingReleaseObjects(
  { input, assumptions, findings }: ClusterSetup,
  releaseName: string,
): readonly Finding[] {
  // The titles of the objects that the checker assumed to exist.
  const assumed = new Set(assumptions.flatMap(({ topic, subject }) => (topic === 'objects' ? subject : [])))
  if (assumed.size === 0) return []
  const isMissing = (reference: Reference): boolean =>
    KINDS.includes(reference.kind) &&
    !reference.podsStartWithoutIt &&
    reference.name.startsWith(releaseName) &&
    assumed.has(targetTitle(reference)) &&
    !input.find(reference.kind, reference.namespace, reference.name) &&
    !findings.some((finding) => reportsMissing(finding, targetTitle(reference))) &&
    // Something in the chart, such as an operator, may create the Secret at run time.
    !(reference.kind === 'Secret' && possibleCreator(input, 'secrets'))
  return referencesOf(input)
    .filter(isMissing)
    .map((reference) =>
      createFinding(missingObjectRule, locationIn(reference.from, reference.path), {
        type: 'missing-release-object',
        field: pathText(reference.path),
        kind: reference.kind,
        target: targetTitle(reference),
      }),
    )
}
