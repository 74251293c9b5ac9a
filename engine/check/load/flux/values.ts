/**
 * Collects the Helm values of a Flux HelmRelease as layers, of which later ones win. merge-values.ts decides what a `targetPath` changes.
 *
 * Upstream: github.com/fluxcd/pkg/chartutil
 */

import { readValues } from '../../../helm/chart/chart.ts'
import { mergeMaps, type Table } from '../../../helm/chart/coalesce.ts'
import { parseInto, parseLiteralInto, typedValue } from '../../../helm/chart/strvals.ts'
import { fromJson } from '../../../helm/functions/formats.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import type { ValueMap } from '../../../lang/go-template/values.ts'
import { type JsonObject, jsonAtPath, jsonEquals, jsonMapAt } from '../../../std/json-value.ts'
import { similarName } from '../../../std/similar-name.ts'
import { missingKeyRule } from '../../findings/cluster/missing-key.ts'
import { type InvalidValuesCause, invalidValuesRule } from '../../findings/gitops/invalid-values.ts'
import { createFinding } from '../../findings/rule.ts'
import { isFile } from '../../model/files/file-tree.ts'
import { parentOf } from '../../model/files/paths.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { pathOfSetKey } from '../../model/findings/values-candidate.ts'
import { locationIn, pathText } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { startOf } from '../files/positions.ts'
import { readManifests } from '../files/read-manifests.ts'
import { isEncrypted, withoutEncryption } from '../files/sops.ts'
import { fileText } from '../files/text.ts'
import { partOf } from '../gitops/set-values.ts'
import type { RenderScope } from '../gitops/tool.ts'
import type { ValuesLayer } from '../helm/helm.ts'
import { dummyValueFor, type Fill } from '../prepare/dummy-values.ts'
import { placeholderFieldAt } from '../prepare/variables.ts'
import { decodedDataOf, type FluxDiagnostics, findData, isOptionalReference } from './data-objects.ts'
import { newValuesMerger, type ValuesMerger } from './merge-values.ts'
import {
  type FluxAppliedManifest,
  type FluxReference,
  optionalTextAt,
  referencedTitle,
  referencesAt,
} from './objects.ts'
import { variableDoubts } from './variable-doubts.ts'

export interface HelmReleaseValues {
  readonly layers: readonly ValuesLayer[]
  /** False if some values are encrypted, outside the input, or made up for a variable of unknown value. */
  readonly areKnown: boolean
}

/** An entry of `valuesFrom`. Its text is undefined if it is not known. */
interface ValuesFromEntry {
  readonly reference: FluxReference
  readonly key: string
  /** The ConfigMap or Secret. Absent if it is assumed to exist outside the input. */
  readonly dataObject?: FluxAppliedManifest
  readonly text?: string | undefined
}

function reachOfEntry({ from, path }: FluxReference): Pick<Doubt, 'reach'> {
  const target = optionalTextAt(from, ...path, 'targetPath')
  return target ? { reach: { chartValues: [pathOfSetKey(target)] } } : {}
}

const hiddenValuesDoubt = (reference: FluxReference): Doubt => ({
  ...reachOfEntry(reference),
  about: 'content',
  reason: `the values in ${referencedTitle(reference)} are encrypted or not in the input`,
  place: reference.from.placeOf(reference.path.map(String)),
  question: {
    text: `Which values does ${referencedTitle(reference)} hold?`,
    config: `cluster: {assume: [{path: FILE}]}  # FILE defines that object, with dummies for secret values`,
  },
})

/** SOPS adds a top-level `sops` key to a document that it has encrypted. */
const isReadable = ({ text }: ValuesFromEntry): boolean => text !== undefined && !/^sops:/m.test(text)

function readValuesFromEntry(
  scope: RenderScope,
  reference: FluxReference,
  diagnostics: FluxDiagnostics,
): readonly ValuesFromEntry[] {
  const { from, path } = reference
  const key = optionalTextAt(from, ...path, 'valuesKey') ?? 'values.yaml'
  const dataObject = findData(scope, reference, diagnostics)
  // `absent`: Flux does without the object. `unknown`: it is assumed to exist outside the input.
  if (dataObject === 'unknown') return [{ reference, key }]
  if (dataObject === 'absent') {
    // The cluster may have an optional object all the same, unless the user has said what it has.
    const { existing, isSelfContained } = scope.context.config
    if (existing === undefined && !isSelfContained) diagnostics.doubts.push(hiddenValuesDoubt(reference))
    return []
  }
  const data = decodedDataOf(dataObject)
  if (!data.has(key) && isOptionalReference(reference)) return []
  // A Secret without data is assumed to be filled in later, by a controller or a person.
  if (!data.has(key) && (data.size > 0 || reference.kind !== 'Secret')) {
    const presentKeys = [...data.keys()]
    diagnostics.findings.push(
      createFinding(missingKeyRule, locationIn(from, [...path, 'valuesKey']), {
        type: 'needed-by-helm-release',
        field: pathText(path),
        target: referencedTitle(reference),
        key,
        presentKeys,
        similarKey: similarName(key, presentKeys),
      }),
    )
  }
  return [{ reference, key, dataObject, text: data.get(key) }]
}

export const placeInValues = (file: string, text: string, path: readonly string[]): Place =>
  readManifests(text, file).manifests[0]?.placeOf(path) ?? startOf(file)

/** The line of a value in a block scalar, or in the file from which kustomize generated the object. */
function placeInDataObject(
  { context }: RenderScope,
  holder: Manifest,
  key: string,
  text: string,
  path: readonly string[],
): Place {
  // An ordinary read marks a file as deployed by Flux. These reads only locate a finding, so they are not recorded.
  const files = context.files.unrecorded ?? context.files
  const place = holder.placeOf([
    jsonAtPath(holder.object, 'stringData', key) === undefined ? 'data' : 'stringData',
    key,
  ])
  // For a generated object, look for the input file of a configMapGenerator or secretGenerator that has this text.
  const generated = context
    .referencesOf(parentOf(place.file))
    .find(
      (input) => input.field.endsWith('Generator') && isFile(files, input.path) && fileText(files, input.path) === text,
    )
  if (generated) return placeInValues(generated.path, text, path)
  const lines = fileText(files, place.file).split(/\r?\n/)
  // Only in a literal block (`values.yaml: |`) does each line of the text have its own line in the file.
  const isLiteralBlock = /\|[-+]?\s*$/.test(lines[place.line - 1] ?? '')
  if (!isLiteralBlock) return place
  const line = place.line + placeInValues(place.file, text, path).line
  return { file: place.file, line, column: Math.max((lines[line - 1] ?? '').search(/\S/), 0) + 1 }
}

/** Reports an entry of `valuesFrom` that Helm rejects. Helm's `error` can quote its input, so a Secret gets `secretProblem` instead. */
function unusableValuesFinding(
  { reference, key }: ValuesFromEntry,
  error: string,
  secretProblem: 'secret-key-not-mapping' | 'secret-key-not-settable',
): Finding {
  const { from, path, kind } = reference
  const field = pathText(path)
  const cause: InvalidValuesCause =
    kind === 'Secret'
      ? { type: secretProblem, field, secret: referencedTitle(reference), key }
      : { type: 'unusable-values-from', field, error }
  return createFinding(invalidValuesRule, locationIn(from, path), cause)
}

/** The values of an entry without `targetPath`, whose text is a YAML document. */
function documentLayer(
  scope: RenderScope,
  entry: ValuesFromEntry,
  diagnostics: FluxDiagnostics,
): readonly ValuesLayer[] {
  const { reference, key, dataObject, text } = entry
  if (!dataObject || text === undefined) return []
  const subject = `key "${key}" of ${referencedTitle(reference)}`
  const read = catchTemplateOrLimitError(() => readValues(text, subject))
  if (isTemplateError(read)) {
    diagnostics.findings.push(unusableValuesFinding(entry, read.message, 'secret-key-not-mapping'))
    return []
  }
  const values = isEncrypted(read as JsonObject) ? (withoutEncryption(read as JsonObject) as ValueMap) : read
  return [{ values, placeOf: (path) => placeInDataObject(scope, dataObject, key, text, path) }]
}

const withoutOuterQuotes = (text: string): string => text.replace(/^["']+|["']+$/g, '')

/** A made-up text for the unknown content of `key`, which suits the name of the value at `target`: a number for a port, for example. */
function dummyText(target: string, key: string): string {
  // Helm values belong to no object with a schema, so only the path tells the type.
  const noObject = {}
  const field = placeholderFieldAt(noObject, ['values', ...target.split('.')])
  // The whole text is one placeholder, which is named after the key.
  const fillPlaceholder: Fill = (replacementFor) => replacementFor(key)
  return String(dummyValueFor(field, key, fillPlaceholder))
}

/** The values of an entry with a `targetPath`, which Flux sets as `helm --set TARGET=TEXT` does. An unknown text is made up. */
function pathLayer(
  entry: ValuesFromEntry,
  target: string,
  merger: ValuesMerger,
  diagnostics: FluxDiagnostics,
): readonly ValuesLayer[] {
  const { reference, dataObject, key } = entry
  const { from, path } = reference
  const text = entry.text ?? dummyText(target, key)
  // Flux removes the quotes around a text, and keeps it a string, as --set-string does.
  const isQuoted = /^(["'])[\s\S]*\1$/.test(text)
  const setIn = (table: Table): void => {
    if (jsonAtPath(from.object, ...path, 'literal') === true) parseLiteralInto(table, `${target}=${text}`)
    else if (isQuoted) parseInto(table, `${target}=${withoutOuterQuotes(text)}`, String)
    else parseInto(table, `${target}=${text}`, typedValue)
  }
  const values = catchTemplateOrLimitError(() => merger.addTarget(target, setIn))
  if (isTemplateError(values)) {
    diagnostics.findings.push(unusableValuesFinding(entry, values.message, 'secret-key-not-settable'))
    return []
  }
  return [{ values, placeOf: () => dataObject?.placeOf(['data', key]) ?? from.placeOf(path.map(String)) }]
}

/** The documents, the inline values, and then what is left of each `targetPath` after Flux's merge. */
function layersOfEntries(
  scope: RenderScope,
  entries: readonly ValuesFromEntry[],
  inline: ValuesLayer,
  diagnostics: FluxDiagnostics,
): readonly ValuesLayer[] {
  const merger = newValuesMerger(inline.values)
  const documents: ValuesLayer[] = []
  const targets: ValuesLayer[] = []
  for (const entry of entries) {
    const target = optionalTextAt(entry.reference.from, ...entry.reference.path, 'targetPath')
    if (target) {
      targets.push(...pathLayer(entry, target, merger, diagnostics))
      continue
    }
    for (const layer of documentLayer(scope, entry, diagnostics)) {
      merger.addDocument(layer.values)
      documents.push(layer)
    }
  }
  const merged = merger.merged()
  const withoutTargets = [...documents, inline].map(({ values }) => values).reduce<ValueMap>(mergeMaps, {})
  // A later document or an inline value can override a `targetPath`, so each target takes the merged values at its own keys.
  // It is dropped if the other layers already give those values, so that a finding points at the layer that set them.
  const effective = targets
    .map((layer) => ({ ...layer, values: partOf(merged, layer.values) as ValueMap }))
    .filter(({ values }) => !jsonEquals(values, partOf(withoutTargets, values)))
  return [...documents, inline, ...effective]
}

export function helmReleaseValues(
  helmRelease: FluxAppliedManifest,
  scope: RenderScope,
  diagnostics: FluxDiagnostics,
): HelmReleaseValues {
  const entries = referencesAt(helmRelease, ['spec', 'valuesFrom']).flatMap((reference) => {
    const findingsBefore = diagnostics.findings.length
    const read = readValuesFromEntry(scope, reference, diagnostics)
    // A reference that is a mistake hides nothing.
    const isMistake = diagnostics.findings.slice(findingsBefore).some(({ severity }) => severity === 'error')
    if (!isMistake && !read.every(isReadable)) diagnostics.doubts.push(hiddenValuesDoubt(reference))
    diagnostics.doubts.push(...variableDoubts(read.flatMap(({ dataObject }) => dataObject ?? [])))
    return read
  })
  const inline: ValuesLayer = {
    values: fromJson(jsonMapAt(helmRelease.object, 'spec', 'values')) as ValueMap,
    placeOf: (path) => helmRelease.placeOf(['spec', 'values', ...path]),
  }
  const layers = layersOfEntries(scope, entries, inline, diagnostics)
  const isKnown = (entry: ValuesFromEntry): boolean => isReadable(entry) && !entry.dataObject?.hasMadeUpValues
  return { layers, areKnown: !helmRelease.hasMadeUpValues && entries.every(isKnown) }
}
