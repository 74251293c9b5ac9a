/**
 * Makes one mistake in the inputs of a Check: in what it installs, and in what its steps apply later.
 *
 * The mistake is made after charts and kustomizations are rendered, and the user's files are never changed. A step that
 * gives the field another value keeps it. Objects that only a step creates are not mutated.
 */
import { PLANTED_MISTAKE_FILE, type PlantedMistake, withMistake } from '../../../kubectl/planted-mistake.ts'
import { distinctBy } from '../../../std/lists.ts'
import { formatYaml } from '../../../std/yaml.ts'
import type { Application } from '../../model/applications/application.ts'
import { objectIdOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Mutation } from '../../mutations/mutation.ts'
import type { LoadedInputs } from '../inputs/inputs.ts'

/** Each object once, in the version that is applied last. The hooks of a chart's upgrades are included. */
export function mutableManifestsOf({ manifests, releases = [] }: LoadedInputs): readonly Manifest[] {
  const installed = new Map(manifests.map((manifest) => [objectIdOf(manifest), manifest]))
  const withHooks = releases.flatMap(({ delivery }) => delivery!.release!.renderFirst().manifests)
  return distinctBy([...installed.values(), ...withHooks], objectIdOf)
}

/** `target` is the manifest at the site of the mutation. */
export function mutantInputs(inputs: LoadedInputs, target: Manifest, { edits }: Mutation): LoadedInputs {
  const inserted = edits.flatMap((edit) => (edit.type === 'insert' ? { ...target, object: edit.object } : []))
  if (inserted.length > 0) return { ...inputs, manifests: [...inputs.manifests, ...inserted] }
  const mistake: PlantedMistake = { original: target.object, edits: edits.filter((edit) => 'path' in edit) }
  const id = objectIdOf(target)
  const changed = <Loaded extends { readonly manifests: readonly Manifest[] }>(loaded: Loaded): Loaded => ({
    ...loaded,
    manifests: loaded.manifests.flatMap((one) =>
      objectIdOf(one) === id ? withMistake(one.object, mistake).map((object) => ({ ...one, object })) : one,
    ),
  })
  // A chart is rendered again for its hooks, and for the release that Helm stores.
  const changedRelease = (application: Application): Application => {
    const delivery = application.delivery!
    const release = { ...delivery.release!, renderFirst: () => changed(delivery.release!.renderFirst()) }
    return {
      ...changed(application),
      delivery: { ...delivery, release, render: (...given) => changed(delivery.render!(...given)) },
    }
  }
  return {
    ...changed(inputs),
    releases: (inputs.releases ?? []).map(changedRelease).filter(({ manifests }) => manifests.length > 0),
    files: { ...inputs.files, [PLANTED_MISTAKE_FILE]: formatYaml(mistake) },
  }
}
