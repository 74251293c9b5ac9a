/**
 * What Flux writes after the `+` in the version of a chart, so that a new commit, digest or list of values files starts an upgrade.
 *
 * A dummy value is a made-up value for one that the input does not have.
 *
 * Upstream: github.com/fluxcd/source-controller/internal/controller, github.com/fluxcd/helm-controller/internal/controller
 * Left out: the commit of the checked repository and the generation of a HelmChart, which get dummy values.
 */
import { compareVersions, parseSemver } from '../../../helm/chart/semver.ts'
import { type JsonObject, jsonListAt } from '../../../std/json-value.ts'
import { invalidFluxSourceRule } from '../../findings/gitops/invalid-flux-source.ts'
import { createFinding } from '../../findings/rule.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { clean, join } from '../../model/files/paths.ts'
import type { RemoteSource, SourceResolution } from '../../model/files/remote-source.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { locationIn, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { readManifests } from '../files/read-manifests.ts'
import { fileText } from '../files/text.ts'
import { optionalTextAt } from './objects.ts'

/** It is the same in both revisions of a change, so that an unrelated commit does not change every release. */
const DUMMY_REVISION = 'a1b2c3d4e5f6'
const FIRST_GENERATION = '1'

export function resolutionOf(files: FileTree, source: RemoteSource): SourceResolution | undefined {
  const located = files.locate?.(source)
  return located?.state === 'present' ? located.resolution : undefined
}

/** The first 12 digits of a commit or a digest. */
export const shortSourceRevision = (resolution: SourceResolution | undefined): string =>
  resolution?.revision.replace(/^\w+:/, '').slice(0, 12) ?? DUMMY_REVISION

/** Flux ignores a list that has only `values.yaml`, also for a chart in a subfolder of its source. */
export function effectiveValuesFiles(owner: Manifest, specPath: readonly string[]): readonly unknown[] {
  const names = jsonListAt(owner.object, ...specPath, 'valuesFiles')
  return names.length === 1 && clean(String(names[0])) === 'values.yaml' ? [] : names
}

/** `revision` is undefined for a HelmRepository, for which `reconcileStrategy` changes nothing. */
export function helmChartVersionMetadata(
  owner: Manifest,
  specPath: readonly string[],
  revision: string | undefined,
): string {
  const parts: string[] = []
  if (revision && optionalTextAt(owner, ...specPath, 'reconcileStrategy') === 'Revision') parts.push(revision)
  if (effectiveValuesFiles(owner, specPath).length > 0) parts.push(FIRST_GENERATION)
  return parts.join('.')
}

/** An assumption that explains the made-up revision, if a rendered object contains it. */
export function dummyRevisionAssumptions(
  helmRelease: Manifest,
  versionMetadata: string | undefined,
  manifests: readonly Manifest[],
): readonly Assumption[] {
  if (!versionMetadata?.startsWith(DUMMY_REVISION)) return []
  if (!manifests.some(({ object }) => JSON.stringify(object).includes(DUMMY_REVISION))) return []
  const message = `Flux appends "+" and the revision of the source to the version of the chart; ${DUMMY_REVISION} stands in for that revision`
  return [{ topic: 'input', subject: titleOf(helmRelease), message, place: helmRelease.place }]
}

export function chartYamlIn(files: FileTree, chartFolder: string): JsonObject | undefined {
  const file = join(chartFolder, 'Chart.yaml')
  return readManifests(fileText(files, file), file).manifests[0]?.object
}

/** Reports an OCIRepository whose tag is another version than the one in its Chart.yaml. */
export function tagMismatchFindings(
  files: FileTree,
  ociRepository: Manifest,
  chartFolder: string,
  tag: string,
): readonly Finding[] {
  const chartVersion = chartYamlIn(files, chartFolder)?.version
  if (typeof chartVersion !== 'string') return []
  const ofTag = parseSemver(tag)
  const ofChart = parseSemver(chartVersion)
  if (!ofTag || !ofChart || compareVersions(ofTag, ofChart) === 0) return []
  const location = locationIn(ociRepository, ['spec', 'ref'])
  return [createFinding(invalidFluxSourceRule, location, { type: 'tag-is-not-chart-version', tag, chartVersion })]
}
