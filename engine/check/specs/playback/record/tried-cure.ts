/** Gives a recorded run the changes with which its plan has passed. */

import type { Edit } from '../../../../diagnosis/model/edit.ts'
import { diffOf, renderedChanges } from '../../../fixes/patch/diff.ts'
import { secretsOf } from '../../../load/secrets/secrets.ts'
import type { Manifest } from '../../../model/manifest.ts'
import { writtenMetadata } from '../../../model/metadata.ts'
import type { RecordedRun } from '../../../model/recorded-run.ts'
import { type ObjectChange, setField } from '../../../model/remedy.ts'
import { cureSentence } from '../story/cure.ts'

/** Undefined unless every edit is of a manifest. */
export function changesOfPatch(
  patch: readonly Edit[],
  manifests: readonly Manifest[],
): readonly ObjectChange[] | undefined {
  const changes = patch.flatMap((edit) => {
    if (edit.type !== 'set') return []
    const { target: object, path, value } = edit
    const target = manifests.find((one) => {
      const { name, namespace = object.namespace } = writtenMetadata(one.object)
      return one.object.kind === object.kind && name === object.name && namespace === object.namespace
    })
    return target ? setField(target, path, value) : []
  })
  return changes.length > 0 && changes.length === patch.length ? changes : undefined
}

/** The diff is of the objects, so it is the same for a file, a kustomization and a chart. */
export function withTriedCure(
  run: RecordedRun,
  changes: readonly ObjectChange[] | undefined,
  manifests: readonly Manifest[],
  proposal: readonly ObjectChange[] | undefined,
): RecordedRun {
  if (!changes) return run
  const secrets = secretsOf({ manifests })
  const diff = renderedChanges(changes, secrets).flatMap((change) => diffOf(change, secrets).trimEnd().split('\n'))
  return { ...run, cure: { sentence: cureSentence(changes, run, proposal), diff, isTried: true } }
}
