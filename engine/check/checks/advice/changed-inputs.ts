/** Makes changes in the inputs of a Check. The files and here-documents of its steps get them too, because a step would otherwise undo them. */

import { DEFAULT_GRACE_SECONDS } from '../../../kinds/core/pod/lifecycle.ts'
import { jsonEquals, jsonTextAt } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { formatYaml } from '../../../std/yaml.ts'
import { pathIn, valueAt, withEdit } from '../../fixes/patch/field-edits.ts'
import { withChanges } from '../../fixes/patch/with-changes.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import type { FieldChange, ObjectChange } from '../../model/applications/remedy.ts'
import { baseName, clean } from '../../model/files/paths.ts'
import { isVersionOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { CheckFile, Step } from '../file/check-file.ts'
import { HERE_DOCUMENT, type LoadedInputs, manifestsInSteps } from '../inputs/inputs.ts'

export interface ChangedInputs {
  readonly inputs: LoadedInputs
  readonly steps: readonly Step[]
  /** How a report names the files and here-documents with another version of a changed object. */
  readonly stepFiles: readonly string[]
}

/** A version may have its own probe, or already more replicas than the change asks for. */
function keepsOwnValue({ object }: Manifest, path: readonly string[], change: FieldChange): boolean {
  const fallback = path.at(-1) === 'terminationGracePeriodSeconds' ? DEFAULT_GRACE_SECONDS : undefined
  const own = valueAt(object, path) ?? fallback
  const old = valueAt(change.target.object, change.path) ?? fallback
  const { value } = change
  if (jsonEquals(own, old)) return false
  if (Array.isArray(valueAt(object, path.slice(0, -1)))) return true
  if (own === undefined || value === undefined) return false
  if (typeof value !== 'number') return true
  return value > Number(old ?? 0) ? Number(own) >= value : Number(own) <= value
}

/** The same changes for another version of their object. It does not need one whose container it lacks. */
export function changesOfVersion(version: Manifest, changes: readonly ObjectChange[]): readonly FieldChange[] {
  return changes.flatMap((change) => {
    if (change.type !== 'set' || !isVersionOf(version, change.target)) return []
    const path = pathIn(version.object, change.target.object, change.path)
    return !path || keepsOwnValue(version, path, change) ? [] : { ...change, target: version, path }
  })
}

function changedFile(path: string, text: string, changes: readonly ObjectChange[]): string {
  const { manifests } = readManifests(text, path)
  const objects = manifests.map((version) => changesOfVersion(version, changes).reduce(withEdit, version.object))
  const isChanged = objects.some((object, index) => object !== manifests[index]!.object)
  return isChanged ? objects.map((object) => formatYaml(object)).join('---\n') : text
}

/** The text is a script, or a Check's file with its scripts in indented blocks. */
export const withChangedHereDocuments = (script: string, changes: readonly ObjectChange[]): string =>
  script.replace(HERE_DOCUMENT, (whole, _delimiter, text: string) => {
    const [indent] = /^ */.exec(text)!
    const plain = text.replace(/^ +/gm, (spaces) => spaces.slice(indent.length))
    const changed = changedFile('stdin', plain, changes)
    return changed === plain ? whole : whole.replace(text, () => changed.trimEnd().replace(/^/gm, indent))
  })

/** Changes the here-documents of a step, which may be parsed or as it is written. */
export function changedStep<One>(step: One, changes: readonly ObjectChange[]): One {
  const written = jsonTextAt(step, 'run')
  const run = withChangedHereDocuments(written, changes)
  return run === written ? step : { ...step, run }
}

const BUILT_SOURCE = /^(?:kustomization(?:\.ya?ml)?|Chart\.yaml|.*\.tgz)$/i

/** Undefined if a step gets a changed object from a chart or a kustomization, which are not edited here. */
export function inputsWithChanges(
  check: CheckFile,
  inputs: LoadedInputs,
  checkPath: string,
  changes: readonly ObjectChange[],
): ChangedInputs | undefined {
  const fieldChanges = changes.filter((change) => change.type === 'set')
  const buildsSource = Object.keys(inputs.files).some((path) => BUILT_SOURCE.test(baseName(path)))
  const versions = manifestsInSteps(check, inputs, checkPath).filter(
    (version) => changesOfVersion(version, changes).length > 0,
  )
  if (fieldChanges.length > 0 && buildsSource) return undefined
  const files = Object.entries(inputs.files).map(([path, text]) => [path, changedFile(path, text, fieldChanges)])
  const sourceOf = (version: Manifest): string =>
    version.place.file === checkPath && !inputs.manifests.includes(version)
      ? 'the here-document'
      : clean(version.place.file)
  const ownSources = fieldChanges.map(({ target }) => sourceOf(target))
  return {
    inputs: { ...inputs, manifests: withChanges(inputs.manifests, changes), files: Object.fromEntries(files) },
    steps: check.steps.map((step) => changedStep(step, fieldChanges)),
    stepFiles: unique(versions.map(sourceOf)).filter((source) => !ownSources.includes(source)),
  }
}
