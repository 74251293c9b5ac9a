/**
 * Reads the version of Flux or Argo CD from the objects and kustomizations that install it.
 *
 * It is read from images, release URLs, gotk-components.yaml, a FluxInstance, or the version of the chart `argo-cd`.
 */
import { compareVersions, parseConstraint, parseSemver, satisfies } from '../../../helm/chart/semver.ts'
import { lazyTable } from '../../../std/cache.ts'
import { type JsonValue, jsonAtPath, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { ARGO_CD_CHARTS } from '../../knowledge/argocd-charts.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import {
  type GitOpsToolName,
  KNOWN_GITOPS_TOOLS,
  type MinorVersion,
  minorVersionIn,
} from '../../model/versions/gitops-version.ts'
import type { KustomizationReference } from '../files/kustomize-references.ts'
import { incrementalScan } from './incremental-scan.ts'

type VersionReader = (manifest: Manifest) => MinorVersion | undefined

/** The version in the tag of the first image whose last path segment is `name`, in any registry. */
function imageVersion({ object }: Manifest, name: string): MinorVersion | undefined {
  for (const container of jsonListAt(object, 'spec', 'template', 'spec', 'containers')) {
    const lastSegment = jsonTextAt(container, 'image').split('/').at(-1)!
    const [imageName, tag = ''] = lastSegment.split(/[:@]/)
    if (imageName === name) return minorVersionIn(tag)
  }
  return undefined
}

/** Flux 2.N has version 1.N of these two controllers. */
const fluxOfImages: VersionReader = (deployment) => {
  const controller = imageVersion(deployment, 'kustomize-controller') ?? imageVersion(deployment, 'source-controller')
  return controller?.startsWith('1.') ? minorVersionIn(controller.replace('1.', '2.')) : controller
}

/** `flux bootstrap` and `flux install` put these labels on every object of gotk-components.yaml. */
const fluxOfLabels: VersionReader = ({ object }) => {
  const label = (name: string): string => jsonTextAt(object, 'metadata', 'labels', `app.kubernetes.io/${name}`)
  return label('part-of') === 'flux' ? minorVersionIn(label('version')) : undefined
}

/** A number above every real minor or patch version, which stands for the last release of a series. */
const LATE_PATCH = 99

/** The Flux Operator takes the highest version in a range. One without an upper end, such as `2.x`, says nothing about the cluster. */
function fluxOfDistribution(instanceSpec: JsonValue | undefined): MinorVersion | undefined {
  const range = jsonTextAt(instanceSpec, 'distribution', 'version')
  const exact = minorVersionIn(range)
  const constraint = exact || range === '' ? undefined : parseConstraint(range)
  if (!constraint) return exact
  const { major, minor: newest } = parseSemver(KNOWN_GITOPS_TOOLS.flux.newest)!
  const allows = (minor: number): boolean =>
    [0, LATE_PATCH].some((patch) => satisfies(constraint, parseSemver(`${major}.${minor}.${patch}`)!))
  if (allows(newest + 1)) return undefined
  const highest = Array.from({ length: newest + 1 }, (_, minor) => minor).findLast(allows)
  return highest === undefined ? undefined : `${major}.${highest}`
}

/** A wildcard, as in `7.*`, stands for the last such chart. */
function argoCdOfChart(chart: string, range: string): MinorVersion | undefined {
  const version = chart === 'argo-cd' ? parseSemver(range.replace(/[x*]/g, String(LATE_PATCH))) : undefined
  if (!version) return undefined
  return ARGO_CD_CHARTS.findLast((row) => compareVersions(parseSemver(row.firstChartVersion)!, version) <= 0)?.minor
}

function argoCdOfSource(source: JsonValue | undefined): MinorVersion | undefined {
  const revision = jsonTextAt(source, 'targetRevision')
  const url = jsonTextAt(source, 'repoURL')
  if (/\/argoproj\/argo-cd(\.git)?\/?$/.test(url)) return minorVersionIn(revision)
  // Bitnami has a chart of the same name with other versions.
  if (url.includes('bitnami')) return undefined
  return argoCdOfChart(jsonTextAt(source, 'chart') || url.split('/').at(-1)!, revision)
}

const argoCdOfApplication: VersionReader = ({ object: { spec } }) =>
  [jsonAtPath(spec, 'source'), ...jsonListAt(spec, 'sources')].map(argoCdOfSource).find(Boolean)

const argoCdOfRelease: VersionReader = ({ object }) => {
  const chart = jsonAtPath(object, 'spec', 'chart', 'spec')
  return argoCdOfChart(jsonTextAt(chart, 'chart'), jsonTextAt(chart, 'version'))
}

/** The most reliable sign comes first. */
const READERS: Readonly<Record<GitOpsToolName, readonly (readonly [kind: string, read: VersionReader])[]>> = {
  flux: [
    ['FluxInstance', ({ object }) => fluxOfDistribution(object.spec)],
    ['Deployment', fluxOfImages],
    ['Namespace', fluxOfLabels],
    // The chart flux-instance has the spec of a FluxInstance in its values.
    ['HelmRelease', ({ object }) => fluxOfDistribution(jsonAtPath(object, 'spec', 'values', 'instance'))],
  ],
  argocd: [
    ['Deployment', (deployment) => imageVersion(deployment, 'argocd')],
    ['Application', argoCdOfApplication],
    ['HelmRelease', argoCdOfRelease],
  ],
}

/** One scanner for each reader. It remembers the objects that it has read, because the lists only grow while a cluster is rendered. */
const scanWith = lazyTable((read: VersionReader) => incrementalScan(read))

/** The distinct versions of the tool that the objects install. */
export function installedVersions(
  tool: GitOpsToolName,
  objectsOfKind: (kind: string) => readonly Manifest[],
): readonly MinorVersion[] {
  for (const [kind, read] of READERS[tool]) {
    const versions = unique(scanWith(read)(objectsOfKind(kind)))
    if (versions.length > 0) return versions
  }
  return []
}

const UPSTREAM_REPOSITORIES: Readonly<Record<GitOpsToolName, string>> = {
  flux: 'fluxcd/flux2',
  argocd: 'argoproj/argo-cd',
}

/** The distinct versions in remote entries such as `…/argoproj/argo-cd/v3.1.0/manifests/install.yaml` and `…/cluster-install?ref=v3.1.0`. */
export function referencedVersions(
  tool: GitOpsToolName,
  references: readonly KustomizationReference[],
): readonly MinorVersion[] {
  const versionOf = ({ entry, source }: KustomizationReference): MinorVersion | undefined => {
    if (source?.type === 'chart')
      return tool === 'argocd' ? argoCdOfChart(source.name, source.version ?? '') : undefined
    const [, rest = ''] = entry.split(UPSTREAM_REPOSITORIES[tool])
    // The name of the repository must end here, so that `argoproj/argo-cd-extra` does not count.
    return /^[/.?]/.test(rest)
      ? rest
          .split(/[/=&]|release-/)
          .map(minorVersionIn)
          .find(Boolean)
      : undefined
  }
  return unique(references.flatMap((reference) => versionOf(reference) ?? []))
}
