/** Builds a kustomization with the edits of a draft, to find the first edit that has exactly the wanted effect. */
import type { JsonObject } from '../../../std/json-value.ts'
import { type KustomizationReference, referenceFinder } from '../../load/files/kustomize-references.ts'
import { kustomizationFile } from '../../load/files/source-folders.ts'
import { loadKustomization } from '../../load/kustomize/kustomize.ts'
import { objectIdOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type Draft, treeOf } from './draft.ts'
import { isNotEditable, type NotEditable, notEditable, unlessNotEditable } from './not-editable.ts'

export interface Build {
  readonly draft: Draft
  /** The folder of the kustomization, and its file. */
  readonly root: string
  readonly file: string
  readonly references: readonly KustomizationReference[]
  readonly manifests: readonly Manifest[]
}

export function buildOf(draft: Draft, root: string): Build {
  const tree = treeOf(draft)
  const references = referenceFinder(tree)(root)
  const { manifests } = loadKustomization(tree, root, references)
  return { draft, root, file: kustomizationFile(tree, root)!, references, manifests }
}

/** Flux and Argo CD may have renamed the object, or moved it to another namespace. */
export function builtManifestOf({ manifests, root }: Build, deployed: Manifest): Manifest {
  const { file, line } = deployed.place
  const fromSamePlace = manifests.filter(({ place }) => place.file === file && place.line === line)
  const found =
    manifests.find((built) => objectIdOf(built) === objectIdOf(deployed)) ??
    (fromSamePlace.length === 1 ? fromSamePlace[0] : undefined)
  if (!found || found.object.kind !== deployed.object.kind)
    throw notEditable(`the kustomization ${root} does not build ${titleOf(deployed)} on its own`)
  return found
}

/** One way to make a change. It throws `NotEditable` if it does not apply. */
export type Attempt = () => Draft

/** The first attempt whose build is right. Otherwise it throws the reason of the first that could not be made. */
export function firstProved(
  { root }: Build,
  attempts: readonly Attempt[],
  isWanted: (objects: readonly JsonObject[]) => boolean,
): Build {
  let refusal: NotEditable | undefined
  for (const attempt of attempts) {
    const draft = unlessNotEditable(attempt)
    if (isNotEditable(draft)) {
      refusal ??= draft
      continue
    }
    const build = buildOf(draft, root)
    if (isWanted(build.manifests.map(({ object }) => object))) return build
  }
  throw refusal ?? notEditable(`no edit of the kustomization ${root} builds the changed objects`)
}
