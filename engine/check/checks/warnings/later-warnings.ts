/**
 * Lints the objects as the steps of a Check have left them. After `kubectl set env deployment/web DB_URL='$(DB_HOTS)'`,
 * for example, the new Pods have a mistake that no manifest has.
 */
import { keyFor } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import type { World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { LintSelection } from '../../model/applications/config.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { AppliedManifest } from '../../model/objects/applied-manifest.ts'
import { builtInKindOf, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { LintInput } from '../../rules/lints/input/lint-input.ts'
import { isEnabled, LINTS } from '../../rules/lints/lints.ts'
import { runLints } from '../../rules/run-lints.ts'
import { UNSIMULATED_RULES } from './unsimulated-rules.ts'

/**
 * Pairs a manifest with its live object in this world. It gives nothing for a custom resource, or if the object does
 * not exist.
 */
function asApplied(manifest: Manifest, world: World): AppliedManifest | readonly [] {
  const served = builtInKindOf(manifest)
  if (!served) return []
  const key = keyFor(served.namespaced ? namespaceOf(manifest) : undefined, nameOf(manifest) ?? '')
  const object = getObject(world.server.store, resourceNameOf(served), key)
  return object ? { manifest, served, object } : []
}

const keyOfFinding = ({ rule, object, message }: Finding): string => `${rule} ${object} ${message}`

/**
 * The warnings that the objects have in one of the later states, and did not have before.
 * @param deployed The input with which the manifests were linted.
 * @param ofSteps The manifests that the steps apply, in order.
 */
export function laterWarningsOf(
  deployed: LintInput,
  ofSteps: readonly Manifest[],
  states: readonly World[],
  choices: readonly LintSelection[],
): readonly Finding[] {
  const lints = LINTS.filter((named) => UNSIMULATED_RULES.includes(named.name) && isEnabled(named, choices))
  // A static lint reads the template of a workload, and not one of its Pods, which may still be an old one.
  const before: LintInput = { ...deployed, isStatic: true }
  const manifests = distinctBy([...ofSteps.toReversed(), ...(deployed.manifests ?? [])], titleOf)
  const warningsIn = (world: World): readonly Finding[] => {
    // A lint reads each object from the world. Its manifest only gives the finding a place, so that of the latest step is preferred.
    const newestFirst = [...ofSteps.toReversed().flatMap((one) => asApplied(one, world)), ...deployed.applied]
    const applied = distinctBy(newestFirst, ({ manifest }) => titleOf(manifest))
    return runLints({ ...before, world, applied, manifests }, lints)
  }
  const later = distinctBy(states.flatMap(warningsIn), keyOfFinding)
  if (later.length === 0) return []
  const earlier = new Set(runLints(before, lints).map(keyOfFinding))
  return later.filter((finding) => !earlier.has(keyOfFinding(finding)))
}
