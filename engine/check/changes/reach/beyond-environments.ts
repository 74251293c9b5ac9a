/**
 * How a change reaches applications that share no environment with it: through the description of the cluster, shared Helm values,
 * and the objects that an application without an environment may take from anywhere in the input.
 */

import { jsonEquals, jsonTextAt } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { unusedValuesRule } from '../../findings/values/unused-values.ts'
import { isCatalog, isUrl } from '../../load/files/crds-location.ts'
import { mayDefine, mentions, outlinesOf, type WantedObject } from '../../load/outline/outlines.ts'
import type { Revision } from '../../load/revision.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Outline } from '../../model/files/outline.ts'
import { parentOf } from '../../model/files/paths.ts'
import { stableMessage } from '../../model/findings/stable-text.ts'
import { builtInKindOf, groupOf, kindOf, nameOf } from '../../model/objects/identity.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ApplicationPair } from '../select/pairs.ts'
import { haveSameFiles } from '../select/source-files.ts'
import { mayUseAnyObject } from '../select/whole-input.ts'

/** `schemas` for `schemas/crd-{{.ResourceKind}}.json`. */
const folderOfCatalog = (template: string): string => parentOf(`${template.split('{{')[0]}file`)

/** Both have the same Config. */
function describeSameCluster(before: Revision, after: Revision): boolean {
  const objectsOf = ({ environment, configuredCrds }: Revision): readonly unknown[] =>
    [...environment.existing, ...configuredCrds].map(({ object }) => object)
  const catalogs = (after.environment.config.crds ?? []).filter((location) => isCatalog(location) && !isUrl(location))
  return (
    jsonEquals(objectsOf(before), objectsOf(after)) &&
    catalogs.every((template) => haveSameFiles(before.files, after.files, folderOfCatalog(template)))
  )
}

/** Such a value is not reported if any other chart reads it. */
function hasNewUnreadValue({ before, after }: ApplicationPair): boolean {
  const unreadIn = (application: Application | undefined): readonly string[] =>
    (application?.release?.valuesReport?.unread ?? [])
      .filter(({ finding }) => application!.findings.some(({ message }) => message === finding.message))
      .map(({ finding }) => stableMessage(finding))
  const old = new Set(unreadIn(before))
  return unreadIn(after).some((message) => !old.has(message))
}

/** A source that seems to come or go may only have moved into or out of any other application. */
const isRegrouped = ({ before, after, environment }: ApplicationPair): boolean =>
  environment === undefined && (!before || !after)

/** Flags for Helm in a run without a chart are reported at the first object of the input. */
const hasUnusedFlags = ({ findings }: Revision): boolean => findings.some(({ rule }) => rule === unusedValuesRule.name)

export const reachesEverything = (before: Revision, after: Revision, affected: readonly ApplicationPair[]): boolean =>
  !describeSameCluster(before, after) ||
  affected.some(isRegrouped) ||
  hasUnusedFlags(after) ||
  affected.some(hasNewUnreadValue) ||
  affected.some((pair) => mayUseAnyObject(pair.before) || mayUseAnyObject(pair.after))

/** What charts and kustomizations without an environment take from other applications, apart from ConfigMaps. */
function sharedObjectsUsedBy(manifests: readonly Manifest[], existing: readonly Manifest[]): readonly WantedObject[] {
  const groups = unique(manifests.filter((manifest) => !builtInKindOf(manifest)).map(groupOf))
  const hasPolicy = [...manifests, ...existing].some((manifest) => kindOf(manifest) === 'NetworkPolicy')
  return [
    ...groups.map((group): WantedObject => ({ kind: 'CustomResourceDefinition', word: group })),
    ...(hasPolicy ? [{ kind: 'NetworkPolicy' } as const] : []),
    { kind: 'StorageClass' },
  ]
}

/** The word by which a chart or kustomization without an environment would use the object. */
function sharedNameOf(manifest: Manifest): string | undefined {
  if (isCrd(manifest)) return jsonTextAt(manifest.object, 'spec', 'group')
  return kindOf(manifest) === 'ConfigMap' ? nameOf(manifest) : undefined
}

function changedSharedNames({ before, after }: ApplicationPair): readonly string[] {
  const old = before?.manifests.filter(sharedNameOf) ?? []
  const next = after?.manifests.filter(sharedNameOf) ?? []
  const without = (manifests: readonly Manifest[], others: readonly Manifest[]): readonly Manifest[] =>
    manifests.filter(({ object }) => !others.some((other) => jsonEquals(object, other.object)))
  return [...without(old, next), ...without(next, old)].flatMap((manifest) => sharedNameOf(manifest) ?? [])
}

/** The outlines that an affected application without an environment may use, and those without one that may use what has changed. */
export function reachWithoutEnvironment(
  { applications, environment: { existing } }: Revision,
  affected: readonly ApplicationPair[],
): readonly Outline[] {
  if (affected.length === 0) return []
  const manifests = affected
    .filter(({ environment }) => environment === undefined)
    .flatMap(({ before, after }) => [before ?? [], after ?? []].flat())
    .flatMap((application) => application.manifests)
  const used = manifests.length > 0 ? sharedObjectsUsedBy(manifests, existing) : []
  const changedNames = unique(affected.flatMap(changedSharedNames))
  const unplaced = applications.filter(({ environment, outline }) => outline && environment === undefined)
  return [
    ...outlinesOf(applications).filter((outline) => used.some((object) => mayDefine(outline, object))),
    ...outlinesOf(unplaced).filter((outline) => changedNames.some((name) => mentions(outline, name))),
    ...outlinesOf(unplaced.filter(mayUseAnyObject)),
  ]
}
