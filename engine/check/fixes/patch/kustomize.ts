/**
 * Makes changes in a kustomization, one field at a time. Each step is proved by a build. A step sets one field or adds
 * one object, and a draft is the file tree with edits that have not been written. An object has three forms here: as it
 * is deployed, as the unedited kustomization builds it (`original`), and as it is built after the earlier steps.
 */
import { lazyManifest } from '../../load/files/positions.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Draft } from './draft.ts'
import { type Build, buildOf, builtManifestOf } from './kustomize-build.ts'
import { setInKustomization } from './kustomize-fields.ts'
import { addToKustomization } from './kustomize-objects.ts'
import { requireSameField } from './plain-files.ts'
import type { Step } from './steps.ts'
import { asWrittenBeside, withWrittenLabels, writtenId } from './written-object.ts'

export function editKustomization(draft: Draft, root: string, steps: readonly Step[]): Draft {
  const first = buildOf(draft, root)
  const apply = (build: Build, step: Step): Build => {
    const deployed = step.type === 'set' ? step.target : step.beside
    const original = builtManifestOf(first, deployed)
    const { object } = build.manifests.find((built) => writtenId(built.object) === writtenId(original.object))!
    const built: Manifest = lazyManifest(object, original.placeOf)
    if (step.type === 'add')
      return addToKustomization(build, built, asWrittenBeside(step.object, deployed.object, object))
    const path = requireSameField(deployed, object, step.path)
    const value = step.value && withWrittenLabels(step.value, deployed.object, object)
    return setInKustomization(build, built, { path, value })
  }
  return steps.reduce(apply, first).draft
}
