/**
 * Renders an entry point, in full or as an outline. An outline follows all Flux and Argo CD objects, but defers the charts and
 * kustomizations that hold none: it reads their text and renders nothing. See `model/files/outline.ts`.
 */

import { distinctBy } from '../../../std/lists.ts'
import { missingObjectRule } from '../../findings/cluster/missing-object.ts'
import type { Outline } from '../../model/files/outline.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { addRead, newReads, observed } from '../../queries/reads.ts'
import { type FluxReference, findDeclared, fluxObjectKey, referencedTitle, referencesAt } from '../flux/objects.ts'
import type { RenderedGitOpsObject } from '../gitops/tool.ts'
import { mayDefine, type WantedObject } from '../outline/outlines.ts'
import type { LoadedUnit } from '../outline/units.ts'
import { renderRecursively } from './follow.ts'
import type { EntryScope } from './render-object.ts'

export interface RenderedEntry extends LoadedUnit {
  readonly rendered: readonly RenderedGitOpsObject[]
}

/** The ConfigMaps and Secrets from which the Flux objects among `manifests` take values or variables, and which are not among them. */
function missingDataReferences(manifests: readonly Manifest[]): readonly FluxReference[] {
  const present = new Set(manifests.map(fluxObjectKey))
  const references = manifests.flatMap((manifest) => [
    ...referencesAt(manifest, ['spec', 'valuesFrom']),
    ...referencesAt(manifest, ['spec', 'postBuild', 'substituteFrom']),
  ])
  const missing = references.filter((reference) => !present.has(referencedTitle(reference)))
  return distinctBy(missing, referencedTitle)
}

export const missingDataObjects = (manifests: readonly Manifest[]): readonly WantedObject[] =>
  missingDataReferences(manifests).flatMap(({ kind, name }) =>
    kind === 'ConfigMap' || kind === 'Secret' ? [{ kind, word: name }] : [],
  )

/** Flux renders nothing while its values or variables are missing, and a deferred source may create them under a computed name. */
const lacksObject = ({ rule, cause }: Finding): boolean =>
  rule === missingObjectRule.name || cause?.type === 'no-copy-source'

function needsDeferredObjects(
  written: readonly Manifest[],
  { rendered, outline }: RenderedEntry & { readonly outline: Outline },
  scope: EntryScope,
): boolean {
  const applications = rendered.flatMap((result) => result.applications)
  const missedApis = applications.flatMap(({ missedApiVersions = [] }) => missedApiVersions)
  const deployed = [...written, ...applications.flatMap(({ manifests }) => manifests)]
  // A missing ConfigMap may be in a deferred source. If the input has exactly one of that name, `findData` would use it as a guess,
  // although it may belong to another cluster.
  const guessesDefinition = missingDataReferences(deployed).some(
    (reference) => findDeclared(scope, reference).length === 1,
  )
  const wanted = [
    ...missingDataObjects(deployed),
    ...missedApis.map((api): WantedObject => ({ kind: 'CustomResourceDefinition', word: api.split('/')[0]! })),
  ]
  return (
    guessesDefinition ||
    applications.some(({ findings }) => findings.some(lacksObject)) ||
    wanted.some((object) => mayDefine(outline, object))
  )
}

/** Each revision has its own manifests, so only their objects can be compared. */
const asPlainData = (answer: unknown): unknown =>
  Array.isArray(answer) ? answer.map((item) => item?.object ?? item) : answer

/** @param manifests Those of the entry point. */
export function renderOrOutline(manifests: readonly Manifest[], scope: EntryScope): RenderedEntry {
  const lookups = newReads()
  const declared = observed(
    'declared',
    () => scope.declared,
    (read) => addRead(lookups, read),
  )
  const { rendered, deferred } = renderRecursively(manifests, { ...scope, declared })
  if (deferred.length === 0) return { rendered }
  const outline = { unit: scope.entry.unit, deferred }
  const isInsufficient = needsDeferredObjects(manifests, { rendered, outline }, scope)
  // `select/unchanged.ts` compares these with those of the other revision, in place of the objects that were not rendered.
  const otherInputs = {
    ownObjects: asPlainData(manifests),
    // An outline is not checked against its projects, but they may forbid a deferred object.
    projects: asPlainData(scope.declared.ofKind('AppProject')),
    lookups: lookups.list.map(({ answer }) => asPlainData(answer)),
    toolSettings: rendered.map(({ outlineInputs }) => outlineInputs),
  }
  return { rendered, outline: { ...outline, otherInputs, isInsufficient } }
}
