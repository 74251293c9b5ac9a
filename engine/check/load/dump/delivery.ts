/**
 * Builds the steps that load the objects of a dump into the simulated cluster with the field managers that they have in the real one, so
 * that a simulated upgrade merges fields in the same way.
 */

import type { Application } from '../../model/applications/application.ts'
import type { DeliveryStep, DeliveryTool, WriteMethod } from '../../model/applications/delivery.ts'
import { inApplyOrder } from '../../model/objects/apply-order.ts'
import { objectIdOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { deliveryOf, KUBECTL } from '../steps/kubectl.ts'
import { removedFrom } from '../steps/pruning.ts'
import { KUBECTL_MANAGER } from '../steps/tools.ts'

/** An object without the labels or annotations of the tool that deploys the application is taken to come from `kubectl apply`. */
const BY_HAND: WriteMethod = { type: 'client-side', manager: KUBECTL_MANAGER }

/** @param marked The ids of the objects that the tool of the application has deployed. */
export function dumpDelivery(application: Application, marked: ReadonlySet<string>): DeliveryTool {
  const delivery = deliveryOf(application)
  if (delivery === KUBECTL) return KUBECTL
  const methodOf = (manifest: Manifest): WriteMethod => {
    // The tool's steps for installing only this object show how it writes the object.
    const steps = marked.has(objectIdOf(manifest)) ? delivery.steps('install', [], [manifest]) : []
    const write = steps.find((step) => step.type === 'apply' && step.manifests.length > 0)
    return write?.type === 'apply' ? write.methodOf(manifest) : BY_HAND
  }
  const steps: DeliveryTool['steps'] = (_operation, previous, next): readonly DeliveryStep[] => [
    { type: 'apply', manifests: inApplyOrder(next), methodOf, previous },
    { type: 'keep', manifests: removedFrom(previous, next), reason: 'the dump does not have it' },
  ]
  return { tool: delivery.tool, actionName: delivery.actionName, steps, removalSteps: KUBECTL.removalSteps }
}
