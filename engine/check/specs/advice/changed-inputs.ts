/** Makes changes in the inputs of a Check. The files that its steps apply get them too, because a step would otherwise undo them. */
import type { JsonObject } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { formatYaml } from '../../../std/yaml.ts'
import { pathIn, withEdit } from '../../fixes/patch/field-edits.ts'
import { withChanges } from '../../fixes/patch/with-changes.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { isVersionOf } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import { baseName, clean } from '../../model/paths.ts'
import type { FieldChange, ObjectChange } from '../../model/remedy.ts'
import type { CheckFile } from '../file/check-file.ts'
import { type LoadedInputs, manifestsInSteps } from '../inputs/inputs.ts'

export interface ChangedInputs {
  readonly inputs: LoadedInputs
  /** The files with another version of a changed object. */
  readonly stepFiles: readonly string[]
}

/** A version that lacks the container of a change does not need that change. */
function changedVersion(version: Manifest, changes: readonly FieldChange[]): JsonObject {
  return changes
    .filter((change) => isVersionOf(version, change.target))
    .reduce((object, { target, path, value }) => {
      const ownPath = pathIn(object, target.object, path)
      return ownPath ? withEdit(object, { path: ownPath, value }) : object
    }, version.object)
}

function changedFile(path: string, text: string, changes: readonly FieldChange[]): string {
  const { manifests } = readManifests(text, path)
  const objects = manifests.map((version) => changedVersion(version, changes))
  const isChanged = objects.some((object, index) => object !== manifests[index]!.object)
  return isChanged ? objects.map((object) => formatYaml(object)).join('---\n') : text
}

const BUILT_SOURCE = /^(?:kustomization(?:\.ya?ml)?|Chart\.yaml|.*\.tgz)$/i

/** Undefined if a step gets a changed object from a chart, a kustomization or its own command line, which are not edited here. */
export function inputsWithChanges(
  check: CheckFile,
  inputs: LoadedInputs,
  checkPath: string,
  changes: readonly ObjectChange[],
): ChangedInputs | undefined {
  const fieldChanges = changes.filter((change) => change.type === 'set')
  const buildsSource = Object.keys(inputs.files).some((path) => BUILT_SOURCE.test(baseName(path)))
  const versions = manifestsInSteps(check, inputs, checkPath).filter((version) =>
    fieldChanges.some((change) => isVersionOf(version, change.target)),
  )
  if (fieldChanges.length > 0 && (buildsSource || versions.some(({ place }) => place.file === checkPath)))
    return undefined
  const files = Object.entries(inputs.files).map(([path, text]) => [path, changedFile(path, text, fieldChanges)])
  const ownFiles = fieldChanges.map(({ target }) => clean(target.place.file))
  return {
    inputs: { ...inputs, manifests: withChanges(inputs.manifests, changes), files: Object.fromEntries(files) },
    stepFiles: unique(versions.map(({ place }) => clean(place.file))).filter((file) => !ownFiles.includes(file)),
  }
}
