/**
 * Reports objects that the change of one application deletes while another application still refers to them. An
 * `ApplicationPair` holds its old and its new revision.
 */

import { memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import { missingObjectRule } from '../../findings/cluster/missing-object.ts'
import { createFinding } from '../../findings/rule.ts'
import { targetTitle } from '../../load/references/edge.ts'
import { deliveryOf } from '../../load/steps/kubectl.ts'
import type { Application } from '../../model/applications/application.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { locationIn, pathText, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type Reference, referencesOf } from '../../model/objects/references.ts'
import { downgradeIfCausedBy } from '../../rules/guesses/guessed-findings.ts'
import type { ApplicationPair } from './pairs.ts'
import { stepsOfChange } from './removed-children.ts'
import { areComparable } from './unrendered.ts'

function deletedBy({ before, after }: ApplicationPair): readonly Manifest[] {
  if (!before || (after && !areComparable(before, after))) return []
  return stepsOfChange(before, after).flatMap((step) => (step.type === 'delete' && !step.isHook ? step.manifests : []))
}

export const deletedTitles = memoize(
  (pair: ApplicationPair): ReadonlySet<string> => new Set(deletedBy(pair).map(titleOf)),
)

function lostReference(reference: Reference, owner: Application): Finding {
  const { from, path, kind } = reference
  return createFinding(missingObjectRule, locationIn(from, path), {
    type: 'deleted-by-change',
    field: pathText(path),
    kind,
    target: targetTitle(reference),
    tool: deliveryOf(owner).tool,
    application: owner.name,
  })
}

/**
 * Adds an error for each such object, in place of the finding that the object is not in the input. `peers` describes the applications of
 * the environment in the new revision, and `others` are the other changed ones.
 */
export function withLostReferences(
  findings: readonly Finding[],
  { manifests }: Application,
  { peers, environment }: ApplicationOptions,
  others: readonly ApplicationPair[],
): readonly Finding[] {
  if (!peers || others.length === 0) return findings
  const existing = indexManifests(environment.existing)
  const isProvided = (reference: Reference): boolean =>
    [peers.inventory, existing].some(({ find }) => find(reference.kind, reference.namespace, reference.name)) ||
    peers.inventory.generatedAs(reference.kind, reference.namespace, reference.name).length > 0
  // The deletion of a namespace is reported as a loss of data.
  const needed = referencesOf(indexManifests(manifests)).filter(
    ({ podsStartWithoutIt, kind }) => !podsStartWithoutIt && kind !== 'Namespace',
  )
  const lost = [...groupBy(needed, targetTitle)].flatMap(([key, [first]]) => {
    const owner = isProvided(first!) ? undefined : others.find((pair) => deletedTitles(pair).has(key))
    if (!owner?.before) return []
    const finding = lostReference(first!, owner.before)
    return owner.removalGuess ? downgradeIfCausedBy(owner.removalGuess, owner.before, finding) : finding
  })
  const places = new Set(lost.map(({ place }) => placeText(place)))
  return [...lost, ...findings.filter(({ rule, place }) => rule !== 'missing-object' || !places.has(placeText(place)))]
}
