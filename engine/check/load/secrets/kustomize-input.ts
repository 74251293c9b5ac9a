/** Finds the secrets in the files of a kustomization, without building it. */
import { mergeMaps } from '../../../helm/chart/coalesce.ts'
import { fromJson } from '../../../helm/functions/formats.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import type { ValueMap } from '../../../lang/go-template/values.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../../std/json-value.ts'
import { type FileTree, isFile, isFolder } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import type { ChartInput } from '../../model/objects/secrets.ts'
import { cachedChart } from '../charts/chart-cache.ts'
import { type KustomizationReference, readKustomization } from '../files/kustomize-references.ts'
import { fileText } from '../files/text.ts'
import { destinationsOf } from './chart-values.ts'
import { chartValuesOf } from './inline-values.ts'
import { collectionsIn, scalarsIn } from './scalars.ts'
import { entriesIn, entriesOfEnvFile, type SecretEntry, secretDataIn } from './secret-data.ts'

const secretsInDocument = (document: JsonValue): readonly SecretEntry[] => [
  ...secretDataIn(document),
  ...(isMap(document) ? chartValuesOf(document) : []),
]

/**
 * `field` is the field of the kustomization that lists the file. A `secretGenerator` takes it whole or as an env file, and `helmCharts`
 * as values, of which any may be secret.
 */
function secretsInFile(text: string, field: string): readonly SecretEntry[] {
  if (field === 'secretGenerator') return [{ key: '', text }, ...entriesOfEnvFile(text)]
  const documents = collectionsIn(text)
  return field === 'helmCharts' ? entriesIn(documents) : documents.flatMap(secretsInDocument)
}

function valuesOfEntry(files: FileTree, folder: string, entry: JsonObject): ValueMap {
  const paths = scalarsIn([entry.valuesFile ?? null, entry.additionalValuesFiles ?? null]).map(({ text }) =>
    join(folder, text),
  )
  const inFiles = paths.filter((path) => isFile(files, path)).flatMap((path) => collectionsIn(fileText(files, path)))
  const layers = [...inFiles, entry.valuesInline].filter(isMap).map((layer) => fromJson(layer) as ValueMap)
  return layers.reduce(mergeMaps, {})
}

/** The charts that a kustomization renders with `helmCharts`, and their values. */
export function chartsOfKustomization(
  files: FileTree,
  references: readonly KustomizationReference[],
): readonly ChartInput[] {
  const charts = references.filter(({ field, path }) => field === 'helmCharts' && isFolder(files, path))
  return charts.flatMap(({ folder, entry: name, path }) => {
    const chart = catchTemplateOrLimitError(() => cachedChart(files, path).parsed().chart)
    const { helmCharts } = readKustomization(files, folder)
    if (isTemplateError(chart) || !isList(helmCharts)) return []
    const entries = helmCharts.filter(isMap).filter((entry) => entry.name === name)
    return entries.map((entry) => ({ chart, values: valuesOfEntry(files, folder, entry) }))
  })
}

/**
 * The secrets that an error of this kustomization may quote. All the values that it gives to charts count, because an error does not say
 * which chart has failed.
 */
export function secretsOfKustomization(
  files: FileTree,
  rootFile: string,
  references: readonly KustomizationReference[],
): readonly SecretEntry[] {
  const kustomizations = new Set([rootFile, ...references.map(({ file }) => file)])
  // No field lists a kustomization file itself, so its `field` is empty.
  const inputs = [...references, ...Array.from(kustomizations, (path) => ({ path, field: '' }))]
  const inFiles = inputs
    .filter(({ path }) => isFile(files, path))
    .flatMap(({ path, field }) => secretsInFile(fileText(files, path), field))
  return [...inFiles, ...chartsOfKustomization(files, references).flatMap((chart) => destinationsOf(chart).secret)]
}
