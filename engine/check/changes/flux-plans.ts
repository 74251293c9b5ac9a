/** Corrects the plans of a change for what Flux does besides applying an application: it holds changes back, and prunes its own objects. */
import { jsonEquals } from '../../std/json-value.ts'
import { isHelmRelease, isKustomization } from '../load/flux/objects.ts'
import { isSuspended } from '../load/flux/targets.ts'
import type { Application } from '../model/applications/application.ts'
import { titleOf } from '../model/objects/identity.ts'
import type { ObjectChange } from '../model/results/change-result.ts'
import type { ApplicationResult } from '../model/results/report.ts'
import type { ApplicationPair } from './select/pairs.ts'

function withPlannedObjects(
  result: ApplicationResult,
  correct: (planned: ObjectChange) => ObjectChange,
): ApplicationResult {
  const { change } = result
  if (!change?.plan) return result
  return { ...result, change: { ...change, plan: { ...change.plan, objects: change.plan.objects.map(correct) } } }
}

export const isSuspendedApplication = (application: Application | undefined): boolean =>
  application?.deployedBy !== undefined && isSuspended(application.deployedBy)

/** Whether only the files of a release's chart differ, and nothing that makes Flux upgrade it. */
function waitsForChartVersion(before: Application, after: Application): boolean {
  const oldInputs = before.delivery?.renderInputs
  const newInputs = after.delivery?.renderInputs
  if (!oldInputs || !newInputs || !after.deployedBy || !isHelmRelease(after.deployedBy)) return false
  return (
    !jsonEquals(oldInputs.values, newInputs.values) &&
    jsonEquals(oldInputs.upgradeTriggers, newInputs.upgradeTriggers) &&
    jsonEquals(before.deployedBy?.object.spec, after.deployedBy.object.spec)
  )
}

function reasonToHoldBack({ before, after }: ApplicationPair): string | undefined {
  if (!before || !after) return undefined
  if (isSuspendedApplication(after)) return `${titleOf(after.deployedBy!)} is suspended`
  return waitsForChartVersion(before, after) ? 'Flux waits for a new version in Chart.yaml' : undefined
}

/**
 * The findings stay, because the change that later releases this one would no longer show them.
 *
 * Flux holds a change back while its Kustomization or HelmRelease is suspended, and may wait for a new version in
 * Chart.yaml. The plan marks such a change as skipped, but it is still simulated.
 */
export function withHeldBackChanges(result: ApplicationResult, pair: ApplicationPair): ApplicationResult {
  const reason = reasonToHoldBack(pair)
  if (reason === undefined) return result
  return withPlannedObjects(result, (planned) => (planned.reason ? planned : { ...planned, isSkipped: true, reason }))
}

/**
 * Without the bootstrap in the input, the folder of a cluster is planned as if kubectl applied it. A Flux object that leaves this folder is
 * assumed to be deleted all the same (`removalGuess`), so the folder's plan must not say that it stays.
 */
export function withPrunedFluxObjects(
  result: ApplicationResult,
  { before }: ApplicationPair,
  pairs: readonly ApplicationPair[],
): ApplicationResult {
  if (!before || before.deployedBy) return result
  const assumedDeleted = new Set(pairs.flatMap(({ removalGuess }) => removalGuess?.assumption.subject ?? []))
  const fluxObjects = before.manifests.filter((manifest) => isKustomization(manifest) || isHelmRelease(manifest))
  const pruned = new Set(fluxObjects.map(titleOf).filter((title) => assumedDeleted.has(title)))
  return withPlannedObjects(result, (planned) => {
    const { object, action, place, fields } = planned
    return action === 'leave' && pruned.has(object) ? { object, action: 'delete', place, fields } : planned
  })
}
