/** What the checker adds for the `helmCharts` of a kustomization: Helm's error at its entry, and a new build for each revision. */

import type { ChartRender } from '../../../kubectl/kustomize/helm-charts.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonEquals } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { createFinding } from '../../findings/rule.ts'
import { kustomizeBuildRule } from '../../findings/sources/kustomize-build.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { baselineIdOf } from '../../model/findings/baseline-id.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { placeOfTexts } from '../files/positions.ts'
import { readManifests } from '../files/read-manifests.ts'
import { fileText } from '../files/text.ts'
import { helmStderrLines } from './parse-kustomize-error.ts'

/** Charts may use random values and the time, so each build of their kustomization may give other objects. */
export interface RepeatableBuild {
  /** The content of the files that the build read. */
  readonly inputs: readonly unknown[]
  readonly run: (seed: number) => SourceLoadResult
}

export type BuiltKustomization = SourceLoadResult & { readonly repeatableBuild?: RepeatableBuild }

/** Builds with the default seed. A kustomization with charts can be built again with another. */
export function buildRepeatably(run: (seed?: number) => SourceLoadResult): BuiltKustomization {
  const { chartInputs, ...loaded } = run()
  return chartInputs ? { ...loaded, repeatableBuild: { inputs: chartInputs, run } } : loaded
}

function placeOfEntry(files: FileTree, file: string, config: JsonObject): Place {
  const text = fileText(files, file)
  const [kustomization] = readManifests(text, file).manifests
  const entries = kustomization?.object.helmCharts
  const isRendered = (entry: JsonValue): boolean =>
    isMap(entry) && Object.entries(entry).every(([field, value]) => jsonEquals(value, getOwn(config, field)))
  // An entry also matches if it has only some fields of the one that was rendered.
  const [entry] = (isList(entries) ? entries : [])
    .filter(isMap)
    .filter(isRendered)
    .sort((a, b) => Object.keys(b).length - Object.keys(a).length)
  if (!kustomization || !isList(entries) || !entry) return placeOfTexts(file, text, ['helmChart', String(config.name)])
  return kustomization.placeOf(['helmCharts', String(entries.indexOf(entry))])
}

/**
 * Replaces kustomize's error, which suspects that Helm is not installed, with Helm's own. The finding keeps the baseline ID of
 * kustomize's error, so that existing baselines still match.
 */
export function withHelmCause(files: FileTree, finding: Finding, { config, error = '' }: ChartRender): Finding {
  const place = placeOfEntry(files, finding.place.file, config)
  const cause = {
    type: 'helm-charts-error',
    chartName: String(config.name),
    errorLines: helmStderrLines(error),
  } as const
  return { ...createFinding(kustomizeBuildRule, { place }, cause), baselineId: baselineIdOf(finding) }
}
