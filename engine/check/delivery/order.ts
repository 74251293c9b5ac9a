/** Finds what a hook or a wave needs and the tool creates only in a later step. */

import { keyFor } from '../../api/object.ts'
import { allServed, resourceNameOf } from '../../api/schema-table.ts'
import type { World } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import { jsonAtPath } from '../../std/json-value.ts'
import { referenceKey } from '../cluster/undeclared-objects.ts'
import { placeText } from '../manifests/finding.ts'
import { kindOf, pathText, titleOf } from '../manifests/identity.ts'
import { inventoryOf } from '../manifests/inventory.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { type Reference, referencesOf } from '../manifests/references.ts'
import type { DeliveryFailure } from './delivered.ts'
import type { Step, ToolName } from './delivery.ts'
import { failureAt } from './refusals.ts'
import { orderFix } from './tools.ts'

export const writtenBy = (steps: readonly Step[]): readonly Manifest[] =>
  steps.flatMap((step) => (step.type === 'apply' || step.type === 'hook' ? step.manifests : []))

function isInCluster({ server }: World, { kind, namespace, name }: Reference): boolean {
  const served = allServed().find((one) => one.kind === kind)!
  return getObject(server.store, resourceNameOf(served), keyFor(namespace || undefined, name)) !== undefined
}

/** Admission rejects a Pod that lacks one of these. Without the others, the Pod is created and does not start. */
const ADMITTED = ['ServiceAccount', 'PriorityClass', 'RuntimeClass']

/** The references without which a workload cannot run a Pod. */
function needsOf(manifest: Manifest): readonly Reference[] {
  const inventory = inventoryOf([manifest])
  const isIdle = ['suspend', 'paused'].some((field) => jsonAtPath(manifest.object, 'spec', field) === true)
  if (isIdle || kindOf(manifest) === 'CronJob' || !inventory.workloads[0]?.replicas) return []
  return referencesOf(inventory).filter(({ isSoft, kind }) => !isSoft && kind !== 'Namespace')
}

/**
 * @param event The event of a hook; undefined for an object of a sync wave.
 * @param later The manifests that are written after the tool has waited for this one.
 */
export function orderFailure(
  world: World,
  tool: ToolName,
  manifest: Manifest,
  event: string | undefined,
  later: readonly Manifest[],
): DeliveryFailure | undefined {
  for (const reference of needsOf(manifest).filter((one) => !isInCluster(world, one))) {
    const needed = referenceKey(reference)
    const provider = later.find((one) => titleOf(one) === needed)
    if (!provider) continue
    const subject = event ? `the ${event} hook` : 'the sync wave'
    const effect = ADMITTED.includes(reference.kind) ? 'its Pod cannot be created' : 'its Pod cannot start'
    return failureAt(event ? 'hook' : 'timeout', manifest, reference.path, {
      message: `${pathText(reference.path)}: ${needed} does not exist yet, so ${effect} and ${subject} never finishes`,
      because: [`${tool} creates ${needed} (${placeText(provider.place)}) only after ${subject} has finished.`],
      fix: orderFix(tool, needed, event),
    })
  }
  return undefined
}
