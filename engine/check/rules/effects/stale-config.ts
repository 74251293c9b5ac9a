/**
 * Reports running Pods that do not pick up a changed ConfigMap or Secret.
 *
 * Jobs are not reported, nor are the workloads that `reloaders.ts` recognises. A change to a value that is encrypted
 * with SOPS cannot be seen.
 */

import { POD_TEMPLATE_PATH } from '../../../api/pod-template.ts'
import { jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { type StaleConfigCause, staleConfigRule } from '../../findings/changes/stale-config.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { controllerSpecOf } from '../../model/objects/controller-spec.ts'
import { kindOf, locationIn, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { isBatchWorkload, type Workload } from '../../model/objects/workload.ts'
import { type ChangeContext, effectTimeline, storedIn, writeEntry } from './change.ts'
import { type ChangedData, configKeyUsesOf, fieldOfKey } from './config-data.ts'
import { hasReloadingSidecar, isRestartedOnChange } from './reloaders.ts'
import { isUpdatedByHand, rollsOut } from './rollouts.ts'

const hasLongRunningPods = (workload: Workload): boolean =>
  !isBatchWorkload(workload) && (workload.spec.restartPolicy ?? 'Always') === 'Always' && workload.replicas > 0

const hasSameTemplate = (oldObject: unknown, newObject: unknown): boolean =>
  jsonEquals(jsonAtPath(oldObject, ...POD_TEMPLATE_PATH), jsonAtPath(newObject, ...POD_TEMPLATE_PATH))

/** Whether Pods that ran before the change still run after it. */
function keepsPods(change: ChangeContext, workload: Workload): boolean {
  const { manifest, namespace, name } = workload
  const earlier = change.oldObjects.find(kindOf(manifest), namespace, name)
  if (!earlier || change.removalOf(manifest) || controllerSpecOf(earlier.object).replicas === 0) return false
  if (!rollsOut(workload)) return true
  return hasSameTemplate(storedIn(change.before.world, manifest), storedIn(change.after.world, manifest))
}

/** The workloads of other applications that keep their Pods. They are not simulated, so their manifests are compared. */
function unchangedOtherWorkloads({
  otherObjects,
  otherClusterObjectsBefore = [],
  inNewRevision,
}: ChangeContext): readonly Workload[] {
  const earlier = otherClusterObjectsBefore.length > 0 ? indexManifests(otherClusterObjectsBefore) : otherObjects
  return otherObjects.workloads.filter((workload) => {
    const oldWorkload = earlier.find(workload.kind, workload.namespace, workload.name)
    if (!oldWorkload || inNewRevision(workload.manifest)) return false
    return !rollsOut(workload) || hasSameTemplate(oldWorkload.object, workload.object)
  })
}

/**
 * An object whose place is a kustomization file comes from a generator. It keeps its name although its data changes only if the suffix is
 * turned off.
 */
const isGenerated = ({ entry }: ChangedData): boolean =>
  /(?:^|[/:])(?:kustomization\.ya?ml|Kustomization)$/.test(entry.manifest.place.file)

function staleFindings(
  change: ChangeContext,
  changed: ChangedData,
  workload: Workload,
  { isInOtherApplication }: { readonly isInOtherApplication: boolean },
): readonly Finding[] {
  const { entry } = changed
  const uses = configKeyUsesOf(workload, changed)
  if (uses.length === 0 || isRestartedOnChange(change, workload, entry)) return []
  const isImmutable = jsonAtPath(storedIn(change.before.world, entry.manifest), 'immutable') === true
  // The kubelet updates only files that are mounted without subPath, and not those of an immutable object. All other uses are frozen.
  const frozenUses = uses.filter(({ type }) => type !== 'file' || isImmutable)
  const isFrozen = frozenUses.length > 0
  if (!isFrozen && hasReloadingSidecar(workload)) return []

  const reportedUses = isFrozen ? frozenUses : uses
  const { type: use, container } = reportedUses[0]!
  const keys = unique(reportedUses.flatMap((reported) => reported.keys))
  const title = titleOf(workload.manifest)
  const written = writeEntry(change, entry.manifest, `${titleOf(entry.manifest)} is updated`)
  const notRestarted = `container "${container.name}" of ${title} has not restarted`
  const details = {
    keys,
    workload: { title, kind: workload.kind, namespace: workload.namespace, name: workload.name },
    rollsOut: rollsOut(workload),
    isInOtherApplication,
    isGenerated: isGenerated(changed),
    tool: change.toolForFixes,
    timeline: effectTimeline(change, [written], isFrozen ? `${notRestarted}, and has the old data` : notRestarted),
  }
  const cause: StaleConfigCause = isFrozen
    ? { type: 'never-updated', use, isUpdatedByHand: isUpdatedByHand(workload), ...details }
    : { type: 'may-not-reload', ...details }
  return [createFinding(staleConfigRule, locationIn(entry.manifest, fieldOfKey(entry, keys[0]!)), cause)]
}

export function staleConfig(change: ChangeContext, changed: readonly ChangedData[]): readonly Finding[] {
  // After a failure, Pods keep their old data because the change was not applied whole.
  if (changed.length === 0 || change.deliveryResult.failures.length > 0) return []
  const ownWorkloads = change.newObjects.workloads.filter(
    (workload) => hasLongRunningPods(workload) && keepsPods(change, workload),
  )
  const others = unchangedOtherWorkloads(change).filter(hasLongRunningPods)
  return changed.flatMap((data) => [
    ...ownWorkloads.flatMap((workload) => staleFindings(change, data, workload, { isInOtherApplication: false })),
    ...others.flatMap((workload) => staleFindings(change, data, workload, { isInOtherApplication: true })),
  ])
}
