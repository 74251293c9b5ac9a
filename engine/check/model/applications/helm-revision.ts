/**
 * Describes a rendered Helm release, and the inputs that can differ between two renders of one chart with the same
 * values, such as the revision number and random values. A render records which of these inputs its templates used.
 */
import type { Chart } from '../../../helm/chart/chart.ts'
import type { RenderEnvironment, RenderInput } from '../../../helm/chart/render.ts'
import type { DocumentCache } from '../../../helm/manifests.ts'
import type { Rendered } from '../../../helm/render-release.ts'
import type { ValueMap } from '../../../lang/go-template/values.ts'
import type { SourceLoadResult } from './application.ts'
import type { ChartFile, Release, ValuesReport } from './helm-release.ts'
import type { ChartRenderer } from './values-renderer.ts'

export type LookupArguments = Parameters<RenderEnvironment['lookup']>

export interface Revision {
  /** `.Release.Revision`. Every revision after the first is an upgrade. */
  readonly number: number
  /** Renders with different seeds draw different random values, and run on different days. The first render has the seed 1. */
  readonly seed: number
  readonly lookup?: RenderEnvironment['lookup']
  /** Replaces the name of the release. */
  readonly name?: string
  /** `version` and `appVersion` of the charts that the user can edit are raised. */
  readonly isNextVersion?: boolean
}

export const FIRST_REVISION: Revision = { number: 1, seed: 1 }

/** What the templates used that can differ between renders: random values, the clock, the operation, the revision and `lookup` calls. */
export interface Observed {
  readonly inputs: Set<RenderInput>
  readonly lookups: LookupArguments[]
}

/** One render of a release, and what it finds out besides the manifests. */
export interface RenderState {
  readonly revision: Revision
  readonly observed: Observed
  /** Custom APIs that the templates asked `.Capabilities` for and did not find. */
  readonly missedApiVersions: Set<string>
  /** The kind and name of each object in a `crds/` folder. */
  readonly definitions: Set<string>
  /** This is set when `--search-values` renders the chart with values that it generated. */
  readonly search?: {
    readonly environment: Pick<RenderEnvironment, 'onBranch' | 'outputs' | 'skipsTemplate'>
    readonly documents: DocumentCache
  }
  /** The message with which the chart rejected its values. */
  rejection?: string
  /** The source maps of the latest attempt to render. They locate output that is not valid YAML. */
  sourceMaps?: RenderEnvironment['sourceMaps']
  /** What Helm rendered, before it is read as manifests. */
  output?: Rendered
}

/** A release whose chart has been rendered once, for its installation. */
export interface RenderedRelease {
  readonly name: string
  /** False if the name is only that of the chart, because the input gives none. */
  readonly isNamed: boolean
  readonly namespace: string
  /** The folder or archive of the chart. */
  readonly path: string
  /** The files and flags that `values` come from. */
  readonly helmOptions: Release
  readonly chartName: string
  readonly chart: Chart
  /** By path within the chart. */
  readonly files: ReadonlyMap<string, ChartFile>
  /** What Helm rendered for the installation, unless the chart rejected its values. */
  readonly output: Rendered | undefined
  /** The values that the user supplies. */
  readonly values: ValueMap
  /** Each `version` and `appVersion` of the charts that the user can edit. Empty for a downloaded or packaged chart. */
  readonly ownVersions: readonly string[]
  /** The kind and name of each object in a `crds/` folder. */
  readonly definitions: ReadonlySet<string>
  /** The files of the chart, and the values. */
  readonly inputs: readonly unknown[]
  readonly observed: Observed
  /** The result of the render for the installation. */
  readonly first: SourceLoadResult
  readonly valuesReport?: ValuesReport
  readonly render: (revision: Revision) => SourceLoadResult
  /** Starts a series of renders with other values. They share caches, which last as long as the renderer. */
  readonly renderer: () => ChartRenderer
}

export const ownVersionsOf = (chart: Chart, isOwn: (chart: Chart) => boolean): readonly string[] =>
  isOwn(chart)
    ? [
        ...[chart.metadata.version, chart.metadata.appVersion].flatMap((version) => (version ? String(version) : [])),
        ...chart.subcharts.flatMap((part) => ownVersionsOf(part, isOwn)),
      ]
    : []

/** Raises the last number before any suffix: `v1.2.3-rc.1` becomes `v1.2.4-rc.1`. A word such as `latest` stays. */
const raised = (version: string): string =>
  String(version).replace(/^(\D*(?:\d+\.)*)(\d{1,15})/, (_, start: string, last: string) => start + (Number(last) + 1))

/** Raises the versions of the charts that the user can edit (`isOwn`). A dependency on one of them then accepts any version. */
export function withNextVersion(chart: Chart, isOwn: (chart: Chart) => boolean): Chart {
  if (!isOwn(chart)) return chart
  const { version, appVersion, dependencies } = chart.metadata
  const own = chart.subcharts.filter(isOwn).map(({ metadata }) => metadata.name)
  const metadata = {
    ...chart.metadata,
    version: raised(version),
    ...(appVersion && { appVersion: raised(appVersion) }),
    ...(dependencies && {
      dependencies: dependencies.map((one) => (own.includes(one.name) ? { ...one, version: '>=0.0.0-0' } : one)),
    }),
  }
  return { ...chart, metadata, subcharts: chart.subcharts.map((part) => withNextVersion(part, isOwn)) }
}
