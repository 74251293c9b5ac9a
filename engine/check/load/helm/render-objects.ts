/**
 * Renders one revision of a Helm release to its objects, or to the findings that say why Helm cannot. Revision 1 is the installation, and
 * later ones are upgrades.
 *
 * `unfetched` holds the dependencies that have not been downloaded, by the `raw` files of the empty charts that replace them. `rendering`
 * is the mutable state of one render: it gives the revision, and collects what the caller needs afterwards, such as the source maps.
 * `rendering.search` is set under `--search-values`, which renders one chart with many sets of values.
 */

import { allCharts, type Chart, crdFilesOf } from '../../../helm/chart/chart.ts'
import { processDependencies } from '../../../helm/chart/dependencies.ts'
import { renderRelease } from '../../../helm/render-release.ts'
import { catchTemplateError, isInputRejection, isTemplateError } from '../../../lang/go-template/errors.ts'
import type { SourceMap } from '../../../lang/go-template/source-map.ts'
import type { ValueMap } from '../../../lang/go-template/values.ts'
import { invalidYamlRule } from '../../findings/manifests/invalid-yaml.ts'
import { causeUnder, createFinding } from '../../findings/rule.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import type { Release } from '../../model/applications/helm-release.ts'
import type { RenderState } from '../../model/applications/helm-revision.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, nameOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { MissingDependency, ParsedChart } from '../charts/chart-cache.ts'
import { renderEnvironment } from '../charts/helm-environment.ts'
import {
  type ChartOrigin,
  fileAt,
  helmErrorFinding,
  missingDependency,
  placeOfArchived,
} from '../charts/helm-findings.ts'
import { parseHelmError } from '../charts/parse-helm-error.ts'
import { catchInternalErrors } from '../files/internal-errors.ts'
import { lazyManifest } from '../files/positions.ts'
import { outputFindings } from './helm-output.ts'
import { readsOwnUnsetValue, renderPartially } from './helm-partial.ts'
import { renderedManifests } from './helm-positions.ts'
import { cachedRender, readCrdFile } from './helm-render-cache.ts'
import { MAX_RELEASE_NAME_LENGTH } from './release-name.ts'
import { renderedDocuments } from './rendered-documents.ts'
import { positionOfInvalidYaml } from './template-lines.ts'
import { hasValuesIn } from './values-layers.ts'
import { withVersionMetadata } from './version-metadata.ts'

function withCauseInCrds(finding: Finding): Finding {
  const cause = causeUnder(invalidYamlRule, finding)
  if (cause?.type !== 'syntax-error' || cause.mistake !== 'template') return finding
  return createFinding(invalidYamlRule, { place: finding.place }, { ...cause, mistake: 'template-in-crds' })
}

/** The objects in a file of a `crds/` folder. */
function definitionManifests(source: ChartOrigin, chart: Chart, helmPath: string, text: string): SourceLoadResult {
  const file = fileAt(source, chart, helmPath)?.source
  const { manifests, findings } = readCrdFile(source, file ?? source.chartFilePath, text)
  // A file in an archive has no path on disk, so its objects are located at the entry of the dependency.
  const archived = (): readonly Manifest[] =>
    manifests.map(({ object }) => lazyManifest(object, () => placeOfArchived(source, helmPath)))
  return { manifests: file ? manifests : archived(), findings: findings.map(withCauseInCrds), assumptions: [] }
}

/** Without a given name, the release is named after its chart: `My_Chart` gives `my-chart`. */
export const releaseNameOrDefault = ({ name }: Release, chart: Chart): string =>
  name ??
  chart.metadata.name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, MAX_RELEASE_NAME_LENGTH)

/** Returns the objects in the order in which Helm installs them. It throws a `TemplateError` if Helm fails. */
function renderObjects(
  source: ChartOrigin,
  chart: Chart,
  values: ValueMap,
  release: Release,
  rendering: RenderState,
): SourceLoadResult {
  const { namespace = 'default', skipsCrds, versionMetadata } = release
  const { name = releaseNameOrDefault(release, chart), number } = rendering.revision
  const skipsForUpgrade = number > 1 ? release.skipsUpgradeSchemaValidation : undefined
  const skipsSchemaValidation = skipsForUpgrade ?? release.skipsSchemaValidation ?? false
  const key = {
    release: `${namespace}/${name}`,
    chart,
    settings: [
      values,
      release.apiVersions,
      release.kubeVersion,
      release.builtInApis,
      skipsSchemaValidation,
      versionMetadata,
    ],
  }
  const result = cachedRender(source.queries, key, rendering, () => {
    const sourceMaps = new Map<string, SourceMap>()
    rendering.sourceMaps = sourceMaps
    const rendered = renderRelease(withVersionMetadata(chart, versionMetadata), {
      release: { name, namespace, revision: number, isUpgrade: number > 1 },
      values,
      skipsSchemaValidation,
      documents: rendering.search?.documents,
      environment: { ...rendering.search?.environment, ...renderEnvironment(release, rendering), sourceMaps },
    })
    return { ...rendered, sourceMaps }
  })
  const output = { source, chart, sourceMaps: result.sourceMaps }
  const documents = renderedDocuments(result)
  rendering.output = result
  const definitions = (skipsCrds ? [] : crdFilesOf(result.chart)).map(([path, text]) =>
    definitionManifests(source, chart, path, text),
  )
  // For a document that is no hook, the left side is undefined, so it is in neither list.
  const hooks = ({ isPreInstall }: { readonly isPreInstall: boolean }): readonly Manifest[] =>
    documents
      .filter(({ hook }) => hook?.events.includes('pre-install') === isPreInstall)
      .toSorted((a, b) => (a.hook?.weight ?? 0) - (b.hook?.weight ?? 0))
      .flatMap((document) => renderedManifests(output, document))
  const regular = documents.flatMap((document) => (document.hook ? [] : renderedManifests(output, document)))
  const crds = definitions.flatMap(({ manifests }) => manifests)
  for (const manifest of crds) rendering.definitions.add(`${kindOf(manifest)} ${nameOf(manifest)}`)
  return {
    manifests: [...crds, ...hooks({ isPreInstall: true }), ...regular, ...hooks({ isPreInstall: false })],
    findings: [...definitions.flatMap(({ findings }) => findings), ...outputFindings(output, documents, result.files)],
    assumptions: [],
  }
}

/** Renders as much as possible if dependencies are missing, and turns an error of Helm into a finding. */
export function renderWithDependencies(
  files: FileTree,
  source: ChartOrigin,
  { chart, unfetched }: ParsedChart,
  values: ValueMap,
  release: Release,
  rendering: RenderState,
): SourceLoadResult {
  const renderWith = (variant: Chart, given: ValueMap, skipsSchema = false): SourceLoadResult =>
    catchInternalErrors(source.chartFilePath, () =>
      renderObjects(
        source,
        variant,
        given,
        skipsSchema ? { ...release, skipsSchemaValidation: true, skipsUpgradeSchemaValidation: true } : release,
        rendering,
      ),
    )
  const findingsFor = (parts: Iterable<MissingDependency>): readonly Finding[] =>
    [...new Set(parts)].map((part) => missingDependency(files, source, part))
  const enabled = unfetched.size > 0 ? processDependencies(chart, values) : chart
  const missing = findingsFor(allCharts(enabled).flatMap(({ raw }) => unfetched.get(raw) ?? []))
  if (missing.some(({ severity }) => severity === 'error')) return failedLoad(missing)
  const isUnfetched = ({ raw }: Chart): boolean => unfetched.has(raw)
  const result =
    missing.length > 0
      ? renderPartially({ chart, enabled, values, isAbsent: isUnfetched, render: renderWith })
      : catchTemplateError(() => renderWith(chart, values))
  if (!isTemplateError(result)) return { ...result, findings: [...missing, ...result.findings] }
  if (isInputRejection(result)) rendering.rejection = result.message
  const error = parseHelmError(result.message)
  // A disabled dependency still provides named templates and default values, so its absence may be the cause.
  // `--search-values` has already rendered the chart without the disabled ones.
  const lacksDependency = (rendering.search ? missing.length : unfetched.size) > 0
  const mayLackDefault = error.isNilPointer && !readsOwnUnsetValue(chart, error)
  if (lacksDependency && (error.missingTemplate !== undefined || mayLackDefault))
    return failedLoad(findingsFor(unfetched.values()))
  const invalidYaml = positionOfInvalidYaml(rendering.sourceMaps, error)
  return failedLoad([...missing, helmErrorFinding(source, chart, hasValuesIn(release), error, invalidYaml)])
}
