/**
 * Turns changes of deployed objects into a patch of their source. The patch is one of three types: edits of `files`,
 * `values` for a chart, or, if neither can make the change, a diff of the `rendered` objects for the user to apply.
 * An edit is proved by reading, building or rendering the source again. `cli/check/fix/` writes it.
 */
import { isMap, type JsonValue, jsonAtPath, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { kustomizationFile } from '../../load/files/source-folders.ts'
import { secretsOf } from '../../load/secrets/secrets.ts'
import type { FileChange, ObjectChange, Patch, PatchSource } from '../../model/applications/remedy.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { valuesFor } from './chart-values.ts'
import { renderedChanges } from './diff.ts'
import type { Draft } from './draft.ts'
import { fieldName } from './field-edits.ts'
import { editKustomization } from './kustomize.ts'
import { isNotEditable, notEditable, unlessNotEditable } from './not-editable.ts'
import { addToPlainFiles, setInPlainFile } from './plain-files.ts'
import { type Step, stepsOf } from './steps.ts'
import { templateEditLines } from './template-edits.ts'
import { nameIn } from './written-object.ts'

/** The patches and replica counts that a Flux or Argo CD object applies after the build. */
function overridesOf({ object }: Manifest): readonly JsonValue[] {
  const sources = [jsonAtPath(object, 'spec', 'source'), ...jsonListAt(object, 'spec', 'sources')]
  return [
    ...jsonListAt(object, 'spec', 'patches'),
    ...sources.flatMap((source) => [
      ...jsonListAt(source, 'kustomize', 'patches'),
      // An entry of `replicas` is treated as a patch that mentions that field.
      ...jsonListAt(source, 'kustomize', 'replicas').map((entry) => ({ target: entry, patch: 'replicas:' })),
    ]),
  ].filter(isMap)
}

/** An override that repeats the value of the source does not show in the deployed object, but would undo the edit. */
function requireNoOverride(deployer: Manifest, step: Step): void {
  if (step.type !== 'set') return
  // The innermost field name of the path, skipping list indexes and keys such as `example.com/team`.
  const key = step.path.findLast((segment) => /^[a-z]\w*$/i.test(segment))!
  const mayOverride = (override: JsonValue): boolean => {
    const target = jsonTextAt(override, 'target', 'name')
    // A target that is not a plain name may be a pattern, and so may match this object.
    const isForOther = /^[\w-]+$/.test(target) && !nameIn(step.target.object).includes(target)
    return !isForOther && jsonTextAt(override, 'patch').split(/\W+/).includes(key)
  }
  if (overridesOf(deployer).some(mayOverride))
    throw notEditable(`${titleOf(deployer)} may override ${fieldName(step.path)}`)
}

function editedFiles(files: FileTree, source: PatchSource, steps: readonly Step[]): readonly FileChange[] {
  const { type, path, deployedBy, checkedPaths } = source
  if (deployedBy) for (const step of steps) requireNoOverride(deployedBy, step)
  const isKustomization = type === 'kustomize' && path !== undefined && kustomizationFile(files, path) !== undefined
  const editable = checkedPaths ?? (isKustomization ? [path] : undefined)
  const start: Draft = { files, editable: editable?.map((root) => files.realPath(root)), changes: [] }
  if (isKustomization) return editKustomization(start, path, steps).changes
  // Argo CD may select the files of a folder by a pattern, which a new file need not match.
  const takesFolders = deployedBy ? type === 'kustomize' && isFolder(files, path ?? '') : type === 'manifests'
  const inFolders = takesFolders && checkedPaths ? source.manifests : []
  const apply = (draft: Draft, step: Step): Draft =>
    step.type === 'set' ? setInPlainFile(draft, step.target, step) : addToPlainFiles(draft, step, inFolders)
  return steps.reduce(apply, start).changes
}

type RenderedPatch = Extract<Patch, { type: 'rendered' }>

function renderedPatch(source: PatchSource, changes: readonly ObjectChange[], reason: string): RenderedPatch {
  const { manifests, release } = source
  const secrets =
    source.secrets ?? secretsOf({ manifests, releases: () => (release ? [{ ...release, manifests }] : []) })
  const ofChart = release && { templateEdits: templateEditLines(changes, secrets) }
  return { type: 'rendered', objects: renderedChanges(changes, secrets), reason, ...ofChart }
}

function chartPatch(source: PatchSource, changes: readonly ObjectChange[]): Patch {
  const { release } = source
  if (!release) return renderedPatch(source, changes, 'a chart generates the manifests')
  const { values, rest, sideEffects } = valuesFor(release, changes)
  const chart = release.chartName
  const untested = sideEffects.map((object) => `${object.kind} ${nameIn(object)}`)
  const found = { chart, values, ...(untested.length > 0 && { untested }) }
  if (rest.length === 0) return { type: 'values', ...found }
  const rendered = renderedPatch(source, rest, `no value of the chart ${chart} was found that makes this change`)
  return rest.length < changes.length ? { ...rendered, partialValues: found } : rendered
}

export function patchFor(files: FileTree, source: PatchSource, changes: readonly ObjectChange[]): Patch {
  if (source.type === 'helm' || source.release) return chartPatch(source, changes)
  const edited = unlessNotEditable(() => editedFiles(files, source, stepsOf(changes)))
  return isNotEditable(edited) ? renderedPatch(source, changes, edited.message) : { type: 'files', files: edited }
}
