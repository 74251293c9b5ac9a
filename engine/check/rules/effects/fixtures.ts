/** Builds an applied change from two lists of objects, for the tests of its effects. */

import { titleOf } from '../../model/objects/identity.ts'
import { applyValid, type Fields, manifestsOf, tracedManifestsOf } from '../fixtures.ts'
import { effectFindings } from './effects.ts'

interface ChangeCase {
  readonly before: readonly Fields[]
  readonly after?: readonly Fields[]
  /** The objects of other applications, after and before the change. */
  readonly others?: readonly Fields[]
  readonly othersBefore?: readonly Fields[]
  readonly tool?: string
  /** The kind of the objects that the tool deletes and creates again. */
  readonly recreates?: string
  /** The kind of the objects that the tool fails to apply. */
  readonly failsOn?: string
  /** What the chart gives when it is rendered once more. */
  readonly secondRender?: readonly Fields[]
}

type Change = Parameters<typeof effectFindings>[0]

function revisionOf(objects: readonly Fields[]) {
  const manifests = tracedManifestsOf(objects)
  return { manifests, world: applyValid(manifests).history.world }
}

/** The tool prunes what the new revision lacks. Only the fields that the effects read are filled in. */
export function changeOf(change: ChangeCase): Change {
  const { others = [], othersBefore = [], tool = 'Helm', recreates, failsOn, secondRender } = change
  const before = revisionOf(change.before)
  const after = revisionOf(change.after ?? [])
  const kept = after.manifests.map(titleOf)
  const writes = after.manifests.map((manifest) => ({ manifest }))
  const deletions = before.manifests
    .map((manifest) => ({ manifest, at: before.world.now, isRecreated: manifest.object.kind === recreates }))
    .filter(({ manifest, isRecreated }) => isRecreated || !kept.includes(titleOf(manifest)))
  return {
    before,
    after,
    delivery: {
      tool,
      actionName: 'the upgrade',
      render: secondRender && (() => ({ manifests: manifestsOf(secondRender) })),
    },
    deliveryResult: {
      deletions,
      applied: writes.filter(({ manifest }) => manifest.object.kind !== failsOn),
      failures: writes.filter(({ manifest }) => manifest.object.kind === failsOn),
      log: [],
    },
    otherClusterObjects: manifestsOf(others),
    otherClusterObjectsBefore: manifestsOf(othersBefore),
  } as unknown as Change
}

export const effectsOf = (change: ChangeCase) => effectFindings(changeOf(change))
