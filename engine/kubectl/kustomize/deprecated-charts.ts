/**
 * Converts the deprecated field `helmChartInflationGenerator` of a kustomization to `helmCharts` and `helmGlobals`.
 *
 * Upstream: sigs.k8s.io/kustomize/api/types/helmchartargs.go
 */
import { isList, isMap, type JsonObject } from '../../std/json-value.ts'

/** By the name in `helmCharts`. As upstream, the other fields, such as `releaseNamespace`, have no effect. */
const DEPRECATED_NAMES: Readonly<Record<string, string>> = {
  name: 'chartName',
  version: 'chartVersion',
  repo: 'chartRepoUrl',
  valuesFile: 'values',
  valuesInline: 'valuesLocal',
  valuesMerge: 'valuesMerge',
  releaseName: 'releaseName',
}

function toHelmChart(entry: JsonObject): JsonObject {
  const present = Object.entries(DEPRECATED_NAMES).filter(([, deprecated]) => entry[deprecated] !== undefined)
  return Object.fromEntries(present.map(([name, deprecated]) => [name, entry[deprecated]!]))
}

export function withDeprecatedChartsConverted(kustomization: JsonObject): JsonObject {
  const { helmChartInflationGenerator, ...rest } = kustomization
  if (!isList(helmChartInflationGenerator)) return kustomization
  const entries = helmChartInflationGenerator.filter(isMap)
  const helmCharts = [...(isList(rest.helmCharts) ? rest.helmCharts : []), ...entries.map(toHelmChart)]
  // The last `chartHome` applies to all charts, unless there is `helmGlobals`.
  const chartHome = entries.findLast((entry) => entry.chartHome)?.chartHome
  if (!chartHome || isMap(rest.helmGlobals)) return { ...rest, helmCharts }
  return { ...rest, helmCharts, helmGlobals: { chartHome } }
}
