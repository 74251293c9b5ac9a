/** Makes the summary of a unit that was rendered in full. See `model/summary.ts`. */

import { type JsonObject, jsonTextAt } from '../../../std/json-value.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import { typeKeyOf } from '../../load/crds/crd-index.ts'
import { gitOpsToolOf } from '../../load/entry-points/tools.ts'
import { requiredObjectsOf } from '../../load/files/links.ts'
import { installedVersions } from '../../load/gitops/installed-version.ts'
import type { RenderedApplication } from '../../load/gitops/tool.ts'
import { valuesSourcesOf } from '../../load/secrets/inline-values.ts'
import { imagesIn, objectNamesIn } from '../../load/secrets/public-names.ts'
import { builtInKindOf, groupOf, kindOf, nameOf, titleOf } from '../../model/identity.ts'
import { isCrd } from '../../model/kinds.ts'
import type { Manifest } from '../../model/manifest.ts'
import { writtenMetadata } from '../../model/metadata.ts'
import type { ApplicationSummary, ManifestSummary, UnchangedResult, UnitSummary } from '../../model/summary.ts'
import { annotationPlace, annotationsOf } from '../../report/accept/ignores.ts'
import type { RenderedUnit } from './rendered-units.ts'

function manifestSummaryOf(manifest: Manifest): ManifestSummary {
  const { apiVersion = null, kind = null } = manifest.object
  const { name, namespace } = writtenMetadata(manifest.object)
  const ignores = annotationsOf(manifest)
  const annotations = Object.fromEntries(ignores.map(({ key, reason }) => [key, reason]))
  const metadata = { annotations, ...(name !== undefined && { name }), ...(namespace !== undefined && { namespace }) }
  // Argo CD may have to create this namespace once another application no longer does.
  const spec = { destination: { namespace: jsonTextAt(manifest.object, 'spec', 'destination', 'namespace') } }
  return {
    object: { apiVersion, kind, metadata, ...(gitOpsToolOf(manifest) && { spec }) },
    place: manifest.place,
    annotationPlaces: Object.fromEntries(ignores.map((ignore) => [ignore.key, annotationPlace(ignore)])),
  }
}

/** Deployers and annotated objects accept findings, and the first resource of each custom type selects a schema in a catalog. */
function manifestsToName({ manifests }: RenderedApplication, result: UnchangedResult | undefined): readonly Manifest[] {
  if (!result) return []
  const subjects = new Set(result.findings.map(({ object }) => object))
  const firstOfType = new Set(
    distinctBy(
      manifests.filter((one) => !builtInKindOf(one)),
      typeKeyOf,
    ),
  )
  return manifests.filter(
    (one) => gitOpsToolOf(one) || annotationsOf(one).length > 0 || subjects.has(titleOf(one)) || firstOfType.has(one),
  )
}

function referencesOf(manifests: readonly Manifest[]): readonly string[] {
  const required = requiredObjectsOf(manifests.map(({ object }) => object)).objects
  const definedGroups = manifests.filter(isCrd).map(({ object }) => jsonTextAt(object, 'spec', 'group'))
  const configMaps = [...required].filter((key) => key.startsWith('ConfigMap '))
  return unique([...configMaps, ...manifests.map(groupOf), ...definedGroups])
}

export type SummaryFacts = Pick<UnitSummary, 'affectsOthers' | 'unreadKeys' | 'givenValues'>

/** @param results One for each application, if the unit is deployed as it was rendered. */
export function summaryOf(
  unit: RenderedUnit,
  results: readonly UnchangedResult[] | undefined,
  facts: SummaryFacts,
): UnitSummary {
  const { applications, rendered, ownManifests, manifests, filesRead, fileCount } = unit
  const ofKind = (kind: string): readonly Manifest[] => manifests.filter((one) => kindOf(one) === kind)
  const distinctTexts = (textsIn: (object: JsonObject) => readonly unknown[]): readonly string[] =>
    unique(manifests.flatMap(({ object }) => textsIn(object))).filter((text) => typeof text === 'string')
  const indexes = new Map<Manifest, number>()
  const indexOf = (manifest: Manifest): number => indexes.get(manifest) ?? indexes.set(manifest, indexes.size).size - 1
  const applicationSummaryOf = (application: RenderedApplication, index: number): ApplicationSummary => {
    const { name, type, path, destination, chartValues, skipped, findings } = application
    const result = results?.[index]
    const errorPlaces = findings.filter(({ severity }) => severity === 'error').map(({ place }) => place)
    const named = manifestsToName(application, result).map(indexOf)
    return {
      name,
      type,
      path,
      destination,
      skipped,
      errorPlaces,
      result,
      valuesFiles: chartValues?.files,
      unfollowedPaths: application.unfollowedPaths,
      manifests: named,
    }
  }
  return {
    ...facts,
    applications: applications.map(applicationSummaryOf),
    gitOpsObjects: rendered.map(({ gitOpsObject, cluster, applications: own }) => ({
      manifest: indexOf(gitOpsObject),
      cluster,
      count: own.length,
    })),
    manifests: [...indexes.keys()].map((one) =>
      ownManifests.includes(one) ? ownManifests.indexOf(one) : manifestSummaryOf(one),
    ),
    objects: manifests.map((one) => [kindOf(one), nameOf(one) ?? '']),
    references: referencesOf(manifests),
    objectNames: distinctTexts(objectNamesIn),
    images: distinctTexts(imagesIn),
    installedTools: (['flux', 'argocd'] as const).filter((tool) => installedVersions(tool, ofKind).length > 0),
    valuesSources: distinctTexts(valuesSourcesOf),
    filesRead,
    fileCount,
  }
}
