/** Reads and merges the values that the user gives a release. */

import { readValues } from '../../../helm/chart/chart.ts'
import { deepCopy, mergeMaps, type Table } from '../../../helm/chart/coalesce.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import type { ValueMap } from '../../../lang/go-template/values.ts'
import { lazy } from '../../../std/cache.ts'
import type { Release, ValuesLayer } from '../../model/applications/helm-release.ts'
import { type FileTree, isFile, requireAllowed } from '../../model/files/file-tree.ts'
import { applySetFlag, type SetFlag, setFlagError } from '../../model/files/set-flags.ts'
import type { Place } from '../../model/findings/finding.ts'
import { pathStepsOf, startOf } from '../files/positions.ts'
import { readManifests } from '../files/read-manifests.ts'
import { decodeText, fileText } from '../files/text.ts'

export function fileLayer(path: string, text: string, values: ValueMap): ValuesLayer {
  const documents = lazy(() => readManifests(text, '').manifests)
  const placeOf = (keys: readonly string[]): Place => {
    // Helm merges the documents of a file, so the last one that has the whole path sets the value.
    const document = documents().findLast(({ object }) => pathStepsOf(object, keys).length === keys.length)
    return document ? { ...document.placeOf(keys), file: path } : startOf(path)
  }
  return { values, placeOf }
}

/** The first values file that is not text. */
export const encryptedValuesFileOf = (files: FileTree, { values }: Release): string | undefined =>
  values.find((path) => !files.refusal?.(path) && isFile(files, path) && decodeText(files.read(path)) === undefined)

/** The values files of the release, and then the layers from the Flux or Argo CD object that deploys it. */
export function readLayers(files: FileTree, { values, layers = [] }: Release): readonly ValuesLayer[] {
  const read = (path: string): ValuesLayer => {
    requireAllowed(files, path, 'the values file ')
    if (files.stat(path)?.isFolder !== false) files.reject(`there is no values file "${path}"`)
    const text = fileText(files, path)
    return fileLayer(path, text, readValues(text, `failed to parse ${path}`))
  }
  return [...values.map(read), ...layers]
}

/** A later layer overrides an earlier one, and `--set` overrides them all. */
export function mergedValues(files: FileTree, layers: readonly ValuesLayer[], set: readonly SetFlag[]): ValueMap {
  let table = deepCopy(layers.map((layer) => layer.values).reduce<ValueMap>(mergeMaps, {})) as Table
  for (const flag of set) {
    const problem = catchTemplateOrLimitError(() => {
      table = applySetFlag(table, flag)
    })
    if (isTemplateError(problem)) files.reject(setFlagError(flag, problem.message))
  }
  return table
}

export const hasValuesIn = ({ values, set, layers }: Release): boolean =>
  values.length + set.length > 0 || layers !== undefined

/** The key of the `--set` flag that gives a value, in the lines that continue the command of a pipeline. Otherwise the command itself. */
export function placeOfSetFlag(files: FileTree, { commandPlace }: Release, keys: readonly string[]): Place | undefined {
  if (!commandPlace) return undefined
  const wanted = `${keys.join('.')}.`
  const lines = fileText(files, commandPlace.file)
    .split(/\r?\n/)
    .slice(commandPlace.line - 1)
  for (const [offset, line] of lines.entries()) {
    const key = [...line.matchAll(/(?<=[\s"',=])[\w.[\]-]+(?==)/g)].find(([written]) =>
      `${written.replaceAll('[', '.').replaceAll(']', '')}.`.startsWith(wanted),
    )
    if (key) return { file: commandPlace.file, line: commandPlace.line + offset, column: key.index + 1 }
    if (!line.endsWith('\\')) break
  }
  return commandPlace
}
