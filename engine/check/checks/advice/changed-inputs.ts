/**
 * Applies a fix to the inputs of a Check in memory, so that a run can be replayed with it.
 *
 * Suppose that the fix adds a preStop hook to the Deployment `web`, and that a step runs
 * `kubectl apply -f web-v2.yaml`. That file has another version of the same Deployment, and would take the hook away
 * again. So each version in the files and here-documents of the steps gets the fix too.
 */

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

/**
 * Whether another version of an object should keep its own value at `path` instead of getting the change. If the fix
 * raises `replicas` from 1 to 2, for example, a version with 1 gets it, and a version with 5 does not.
 */
function keepsOwnValue({ object }: Manifest, path: readonly string[], change: FieldChange): boolean {
  const fallback = path.at(-1) === 'terminationGracePeriodSeconds' ? DEFAULT_GRACE_SECONDS : undefined
  const ownValue = valueAt(object, path) ?? fallback
  const valueBeforeFix = valueAt(change.target.object, change.path) ?? fallback
  const fixedValue = change.value
  if (jsonEquals(ownValue, valueBeforeFix)) return false
  // The list of this version has something else at that index.
  const isListItem = Array.isArray(valueAt(object, path.slice(0, -1)))
  if (isListItem) return true
  if (ownValue === undefined || fixedValue === undefined) return false
  // A version keeps a setting of its own, such as another probe.
  if (typeof fixedValue !== 'number') return true
  const isRaised = fixedValue > Number(valueBeforeFix ?? 0)
  return isRaised ? Number(ownValue) >= fixedValue : Number(ownValue) <= fixedValue
}

/**
 * Translates the changes to another version of their object. A change to a container that this version lacks is left
 * out.
 */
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

/**
 * Applies the changes to the manifests in here-documents, as in `kubectl apply -f - <<EOF`, and keeps their
 * indentation. The text is a script, or the whole file of a Check.
 */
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

/** Matches the name of a file that belongs to a kustomization or a chart. */
const BUILT_SOURCE = /^(?:kustomization(?:\.ya?ml)?|Chart\.yaml|.*\.tgz)$/i

/**
 * Returns the inputs and steps with the changes. Undefined if a field changes and the files of the steps include a
 * chart or a kustomization, because those are not edited here.
 */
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
