/**
 * Handles a chart that was found in a folder and rendered with only its default values. It may never be deployed that way,
 * so a missing value is reported as a gap in coverage (input that was not checked), and not as an error.
 *
 * A chart that does not render without more values is reported as not checked, and so is one with an encrypted values
 * file. If the user named a chart that needs more values, the result is inconclusive.
 */

import { containersOf } from '../../../api/pod-template.ts'
import { isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { asNeedingValues, type HelmFailure, helmFailureOf, helmRenderRule } from '../../findings/helm/helm-render.ts'
import { apiErrorOf } from '../../findings/manifests/api-errors.ts'
import { createFinding } from '../../findings/rule.ts'
import { type Application, failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import { type FileTree, isFile, isFolder } from '../../model/files/file-tree.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { HelmError } from '../../model/findings/helm-error.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { isHelmfile } from '../files/helmfiles.ts'
import { fileText } from '../files/text.ts'
import type { LoadedChart } from './helm.ts'

/** The last key of a value, and whether the value is null or empty. */
type Leaf = readonly [key: string, isBlank: boolean]

const isBlank = (value: JsonValue | undefined): boolean => value === null || value === ''

const defaultLeaves = (value: JsonValue, key = ''): readonly Leaf[] =>
  isMap(value) ? Object.entries(value).flatMap(([name, item]) => defaultLeaves(item, name)) : [[key, isBlank(value)]]

/** A file that is missing or cannot be parsed has no values. */
export function valuesIn(files: FileTree, path: string): JsonValue {
  const parsed = isFile(files, path) ? parseYaml(fileText(files, path, 'scan'), { allowsRepeated: true }) : undefined
  return parsed?.ok ? (parsed.value as JsonValue) : {}
}

/** How a missing part shows in an image reference (`:1.25`, `/nginx`, `nginx:`, `nginx:<nil>`), and the keys that usually set it. */
const IMAGE_PARTS: readonly (readonly [missing: RegExp, key: RegExp])[] = [
  [/^(?:[^/:]*\/)?(?::|$)|^(?:%!s\()?<n/, /(?:repo|repository|image|imageName)$/i],
  [/^\//, /(?:registry|repo|repository)$/i],
  [/:$|:(?:%!s\()?<n/, /(?:tag|version)$/i],
]

/** Reports an image that lacks a part. If the defaults do set that part, a template has misspelt its key, which stays an error. */
function incompleteImage(chart: string, { manifests }: SourceLoadResult, leaves: readonly Leaf[]): Finding | undefined {
  const isUnset = (pattern: RegExp): boolean => {
    const candidates = leaves.filter(([key]) => pattern.test(key))
    return candidates.length === 0 || candidates.some(([, isEmpty]) => isEmpty)
  }
  for (const workload of indexManifests(manifests).workloads)
    for (const { container, path } of containersOf(workload)) {
      const image = container.image ?? ''
      if (!IMAGE_PARTS.some(([missing, key]) => missing.test(image) && isUnset(key))) continue
      const place = workload.manifest.placeOf([...path, 'image'].map(String))
      return createFinding(
        helmRenderRule,
        { place },
        { type: 'incomplete-image', chart, container: container.name, image },
      )
    }
  return undefined
}

/** Whether rendering failed on a value that only another values file of the chart sets. */
function isSetElsewhere(files: FileTree, chart: string, { valuePath, mayBeUnsetValue }: HelmError): boolean {
  if (!valuePath || !mayBeUnsetValue) return false
  const isSetIn = (path: string): boolean =>
    valuePath.reduce<JsonValue | undefined>(
      (value, key) => (isMap(value) && Object.hasOwn(value, key) ? value[key] : undefined),
      valuesIn(files, path),
    ) != null
  const paths = [chart, join(chart, 'ci'), join(chart, 'values')]
    .filter((folder) => isFolder(files, folder))
    .flatMap((folder) => files.list(folder).map((name) => join(folder, name)))
  return !isSetIn(join(chart, 'values.yaml')) && paths.some((path) => /\.ya?ml$/.test(path) && isSetIn(path))
}

/** The lines of the chart's own templates that read a value whose default is blank, as `file:line`. */
function linesWithBlankValues({ rendered }: LoadedChart, defaults: JsonValue): readonly string[] {
  const readsBlank = (line: string): boolean =>
    [...line.matchAll(/\.Values\.([\w.]+)/g)].some(([, path]) => isBlank(jsonAtPath(defaults, ...path!.split('.'))))
  return [...(rendered?.files ?? [])].flatMap(([name, { source, text }]) =>
    source && name.startsWith('templates/')
      ? text.split('\n').flatMap((line, index) => (readsBlank(line) ? `${source}:${index + 1}` : []))
      : [],
  )
}

/** No value helps a nil pointer outside `.Values`, as in `.worker.env`. */
const mayLackValue = ({ mayBeUnsetValue, isNilPointer, valuePath, hasLostRootContext }: HelmError): boolean =>
  mayBeUnsetValue && !hasLostRootContext && (!isNilPointer || valuePath !== undefined)

const hasHelmfile = (files: FileTree, folder: string): boolean =>
  !files.refusal?.(folder) && isFolder(files, folder) && files.list(folder).some(isHelmfile)

/** Whether a Helmfile is beside the chart, or beside its folder of charts. */
export const isForHelmfile = (files: FileTree, chart: string): boolean =>
  [parentOf(chart), parentOf(parentOf(chart))].some((folder) => hasHelmfile(files, folder))

/** Whether the chart evidently gets values from elsewhere. */
const getsOtherValues = (files: FileTree, chart: string): boolean =>
  isFolder(files, chart) && (!isFile(files, join(chart, 'values.yaml')) || isForHelmfile(files, chart))

/**
 * Classifies the result of rendering a discovered chart without the values of its deployment. `chart` is its path. If such values are known
 * to exist, they may set anything that is unset. Otherwise the defaults must show that a value is meant to be supplied.
 */
export function withDefaultsOnly(
  files: FileTree,
  chart: string,
  loaded: LoadedChart,
  hasUnknownValues = getsOtherValues(files, chart),
): Omit<LoadedChart, 'fileCount'> & Pick<Application, 'blankValues'> {
  const defaults = valuesIn(files, join(chart, 'values.yaml'))
  const leaves = defaultLeaves(defaults)
  const incomplete = incompleteImage(chart, loaded, leaves)
  // The objects are not checked. `needsValues` keeps the release, so that `--search-values` can still try other values.
  if (incomplete) return { ...failedLoad([incomplete]), ...(loaded.rendered && { needsValues: loaded.rendered }) }
  const needsValues = ({ type, error }: HelmFailure): boolean =>
    type === 'needs-values' || (hasUnknownValues && mayLackValue(error)) || isSetElsewhere(files, chart, error)
  const findings = loaded.findings.map((finding) => {
    const failure = helmFailureOf(finding)
    return failure && needsValues(failure)
      ? createFinding(helmRenderRule, finding, { ...failure, type: 'defaults-need-values', chart })
      : finding
  })
  const keys = leaves.flatMap(([key, isEmpty]) => (isEmpty ? key.toLowerCase() : []))
  const blankValues = hasUnknownValues ? 'any' : { keys, lines: linesWithBlankValues(loaded, defaults) }
  return { ...loaded, findings, blankValues }
}

/** Turns an error into a gap if the API server rejected an empty field, and the default value of its line or of its name is blank. */
export function downgradeBlankValueError(
  { path, blankValues }: Pick<Application, 'path' | 'blankValues'>,
  finding: Finding,
): Finding {
  if (!blankValues || finding.rule !== 'invalid-manifest' || finding.severity !== 'error') return finding
  // The field `hosts` may come from the value `host`, and `secretName` from `tlsSecretName`. Too many keys end in `name`.
  const field = apiErrorOf(finding)?.blankKey?.toLowerCase().replace(/s$/, '')
  if (!field) return finding
  const isBlankDefault =
    blankValues === 'any' ||
    blankValues.lines.includes(`${finding.place.file}:${finding.place.line}`) ||
    blankValues.keys.some((key) => (field === 'name' ? key === field : key.endsWith(field)))
  return isBlankDefault ? asNeedingValues(finding, path) : finding
}
