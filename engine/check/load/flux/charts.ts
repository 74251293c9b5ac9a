/**
 * Finds the chart folder and the `valuesFiles` of a Flux HelmRelease, from `spec.chart` or `spec.chartRef`. Problems are added to
 * `diagnostics`.
 *
 * Upstream: github.com/fluxcd/source-controller
 */
import { readValues } from '../../../helm/chart/chart.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { invalidFluxSourceRule } from '../../findings/gitops/invalid-flux-source.ts'
import { invalidValuesRule } from '../../findings/gitops/invalid-values.ts'
import { missingChartRule } from '../../findings/gitops/missing-chart.ts'
import { pathNotFoundRule } from '../../findings/gitops/path-not-found.ts'
import { createFinding } from '../../findings/rule.ts'
import { type FileTree, isFile, isFolder } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import { locationIn, namespaceOf, pathText } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isChart } from '../files/source-folders.ts'
import { fileText } from '../files/text.ts'
import { withFile } from '../files/with-file.ts'
import { pathInSource } from '../gitops/repository.ts'
import type { GitOpsObject, RenderScope } from '../gitops/tool.ts'
import type { ValuesLayer } from '../helm/helm.ts'
import { chartSourceAssumptions, checkSourceUrl } from './chart-sources.ts'
import {
  effectiveValuesFiles,
  helmChartVersionMetadata,
  resolutionOf,
  shortSourceRevision,
  tagMismatchFindings,
} from './chart-version.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import { helmControllerDefaults } from './helm-defaults.ts'
import { type FluxReference, findDeployed, optionalTextAt, referenceAt } from './objects.ts'
import { ociChartFiles } from './oci-chart-files.ts'
import {
  findSource,
  locateFluxRemote,
  missingPathInArtifact,
  missingPathInSource,
  missingSource,
  remoteOfFluxSource,
  sourceFolder,
} from './sources.ts'
import { placeInValues } from './values.ts'

export interface FoundChart {
  readonly files: FileTree
  readonly path: string
  /** The values of each of the `valuesFiles`, weakest first. */
  readonly layers: readonly ValuesLayer[]
  /** The paths of the `valuesFiles`, including those that are missing. */
  readonly valuesFiles: readonly string[]
  /** What Flux writes after the `+` in the version of the chart. */
  readonly versionMetadata?: string | undefined
}

/** The specification of a HelmChart: its own, or the template in a HelmRelease. */
interface ChartSpec {
  readonly owner: Manifest
  /** The path of the specification in `owner`. */
  readonly specPath: readonly string[]
}

function requireSource(
  scope: RenderScope,
  reference: FluxReference,
  diagnostics: FluxDiagnostics,
): Manifest | undefined {
  const source = findSource(scope, reference, diagnostics)
  if (!source) diagnostics.findings.push(missingSource(scope, reference))
  return source
}

/** `valuesFiles` are relative to `root`, and replace the chart's values.yaml unless they list it. */
function withValuesFiles(
  files: FileTree,
  spec: ChartSpec,
  root: string,
  path: string,
  diagnostics: FluxDiagnostics,
): FoundChart | undefined {
  const { owner, specPath } = spec
  // The deprecated `valuesFile` comes before the entries of `valuesFiles`.
  const fields = [
    [...specPath, 'valuesFile'],
    ...effectiveValuesFiles(owner, specPath).map((_, at) => [...specPath, 'valuesFiles', at]),
  ]
  const named = fields.flatMap((field) => {
    const name = optionalTextAt(owner, ...field)
    return name === undefined ? [] : [{ field, name, file: pathInSource(root, name) }]
  })
  const findingsBefore = diagnostics.findings.length
  const read = named.flatMap(({ field, name, file }) => {
    if (!isFile(files, file)) {
      if (jsonAtPath(owner.object, ...specPath, 'ignoreMissingValuesFiles') !== true)
        diagnostics.findings.push(missingPathInSource(files, owner, field, root, name))
      return []
    }
    const text = fileText(files, file)
    const values = catchTemplateOrLimitError(() => readValues(text, `failed to parse ${name}`))
    if (!isTemplateError(values))
      return [{ file, values, placeOf: (at: readonly string[]) => placeInValues(file, text, at) }]
    diagnostics.findings.push(
      createFinding(invalidValuesRule, locationIn(owner, field), { type: 'unparsable-values', error: values.message }),
    )
    return []
  })
  if (diagnostics.findings.length > findingsBefore) return undefined
  const defaults = join(path, 'values.yaml')
  const valuesFiles = named.map(({ file }) => file)
  // Helm reads values.yaml itself. If the list does not start with it, it is emptied, so that only the listed files count.
  if (read.length === 0 || read[0]!.file === defaults) return { files, path, valuesFiles, layers: read.slice(1) }
  return { files: isFolder(files, path) ? withFile(files, defaults, '') : files, path, valuesFiles, layers: read }
}

/** The local copy of a chart that a HelmRepository serves. */
function chartInRepository(
  scope: RenderScope,
  spec: ChartSpec,
  reference: FluxReference,
  name: string,
  diagnostics: FluxDiagnostics,
): FoundChart | undefined {
  const { owner, specPath } = spec
  const source = requireSource(scope, reference, diagnostics)
  if (!source || !checkSourceUrl(scope, source, diagnostics)) return undefined
  diagnostics.assumptions.push(...chartSourceAssumptions(source, ['spec']))
  const version = optionalTextAt(owner, ...specPath, 'version')
  const repository = optionalTextAt(source, 'spec', 'url') ?? ''
  const remote = {
    type: 'chart',
    repository,
    name,
    version: version === '*' ? undefined : version,
    isForFlux: true,
  } as const
  const path = locateFluxRemote(
    scope,
    remote,
    owner,
    owner.placeOf([...specPath, version ? 'version' : 'chart']),
    diagnostics,
  )
  if (path === undefined) return undefined
  const resolution = resolutionOf(scope.context.files, remote)
  if (resolution?.hasWrongDigest) {
    const cause = { type: 'wrong-digest-in-index', chart: name, version: resolution.version } as const
    diagnostics.findings.push(createFinding(invalidFluxSourceRule, locationIn(owner, [...specPath, 'chart']), cause))
  }
  const chart = withValuesFiles(scope.context.files, spec, path, path, diagnostics)
  return chart && { ...chart, versionMetadata: helmChartVersionMetadata(owner, specPath, undefined) }
}

/** The short commit of the GitRepository whose files are at `root`. Only that of a fetched one is known. */
function commitOfSource(scope: RenderScope, reference: FluxReference, root: string): string {
  const source = isRemotePath(root) && reference.kind === 'GitRepository' ? findDeployed(scope, reference) : undefined
  return shortSourceRevision(source && resolutionOf(scope.context.files, remoteOfFluxSource(source)))
}

function chartOfSpec(scope: RenderScope, spec: ChartSpec, diagnostics: FluxDiagnostics): FoundChart | undefined {
  const { owner, specPath } = spec
  const field = [...specPath, 'chart']
  const name = optionalTextAt(owner, ...field)
  if (name === undefined) {
    diagnostics.findings.push(createFinding(missingChartRule, locationIn(owner, specPath), { type: 'no-chart-name' }))
    return undefined
  }
  diagnostics.assumptions.push(...chartSourceAssumptions(owner, specPath))
  const written = referenceAt(owner, [...specPath, 'sourceRef'], 'HelmRepository')
  // The sourceRef of a HelmChart has no namespace field.
  const isHelmChart = specPath.length === 1
  const reference = isHelmChart ? { ...written, namespace: namespaceOf(owner) } : written
  if (reference.kind === 'HelmRepository') return chartInRepository(scope, spec, reference, name, diagnostics)
  const source = sourceFolder(scope, reference, name, diagnostics)
  if (!source) return undefined
  const { files } = source
  const path = pathInSource(source.root, name)
  if (isChart(files, path) || isFile(files, path)) {
    const chart = withValuesFiles(files, spec, source.root, path, diagnostics)
    const commit = commitOfSource(scope, reference, source.root)
    return chart && { ...chart, versionMetadata: helmChartVersionMetadata(owner, specPath, commit) }
  }

  const notChart = { type: 'folder-is-not-chart', field: pathText(field), path: name } as const
  if (isFolder(files, path))
    diagnostics.findings.push(createFinding(pathNotFoundRule, locationIn(owner, field), notChart))
  else diagnostics.findings.push(...missingPathInArtifact(source, owner, field, name))
  return undefined
}

function chartInOciRepository(
  scope: RenderScope,
  helmRelease: GitOpsObject,
  source: Manifest,
  diagnostics: FluxDiagnostics,
): FoundChart | undefined {
  const { files } = scope.context
  if (!checkSourceUrl(scope, source, diagnostics)) return undefined
  const remote = remoteOfFluxSource(source)
  const root = locateFluxRemote(scope, remote, helmRelease, source.placeOf(['spec', 'ref']), diagnostics)
  if (root === undefined) return undefined
  diagnostics.assumptions.push(...chartSourceAssumptions(source, ['spec']))
  // A layer that Helm did not push still has the folder around its chart.
  const folders = [root, ...files.list(root).map((name) => join(root, name))]
  const path = folders.find((folder) => isChart(files, folder)) ?? root
  const resolution = resolutionOf(files, remote)
  if (resolution) diagnostics.findings.push(...tagMismatchFindings(files, source, path, resolution.version))
  const { addsDigestToVersion } = helmControllerDefaults(scope, helmRelease)
  return {
    files: ociChartFiles(files, source, path),
    path,
    layers: [],
    valuesFiles: [],
    versionMetadata: addsDigestToVersion ? shortSourceRevision(resolution) : undefined,
  }
}

/** Returns undefined if the chart cannot be found. The reason is then in `diagnostics`. */
export function findChart(
  helmRelease: GitOpsObject,
  scope: RenderScope,
  diagnostics: FluxDiagnostics,
): FoundChart | undefined {
  const { files } = scope.context
  if (!jsonAtPath(helmRelease.object, 'spec', 'chartRef'))
    return chartOfSpec(scope, { owner: helmRelease, specPath: ['spec', 'chart', 'spec'] }, diagnostics)
  const reference = referenceAt(helmRelease, ['spec', 'chartRef'])
  if (reference.kind === 'ExternalArtifact') {
    const source = sourceFolder(scope, reference, '.', diagnostics)
    return source && { files, path: source.root, layers: [], valuesFiles: [] }
  }
  const source = requireSource(scope, reference, diagnostics)
  if (!source) return undefined
  if (reference.kind === 'HelmChart') return chartOfSpec(scope, { owner: source, specPath: ['spec'] }, diagnostics)
  return chartInOciRepository(scope, helmRelease, source, diagnostics)
}
