/**
 * Lists the steps with which the Flux Operator applies a ResourceSet. It waits for each step before the next, and always prunes.
 *
 * Upstream: github.com/controlplaneio-fluxcd/flux-operator/internal/controller
 * Left out: the dry run before each stage, and recreating failed Jobs.
 */
import { parseDuration } from '../../../std/duration.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import type { DeliveryStep, DeliveryTool, WriteMethod } from '../../model/applications/delivery.ts'
import { inApplyOrder } from '../../model/objects/apply-order.ts'
import { objectIdOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { labelText } from '../../model/objects/metadata.ts'
import { pruningSteps, removedFrom, withoutEmpty } from '../steps/pruning.ts'
import { optionalTextAt } from './objects.ts'
import { operatorAnnotation, type ResourceSetStep } from './resource-set-build.ts'

const DEFAULT_TIMEOUT = seconds(300)

const hasOperatorMark = (manifest: Manifest, name: string, value: string): boolean =>
  [operatorAnnotation(manifest, name), labelText(manifest.object, `fluxcd.controlplane.io/${name}`)].some(
    (written) => written?.toLowerCase() === value,
  )

const reasonToKeep = (manifest: Manifest): string | undefined =>
  hasOperatorMark(manifest, 'prune', 'disabled')
    ? 'it is marked with fluxcd.controlplane.io/prune: disabled'
    : undefined

function stepTimeout(resourceSet: Manifest, { path }: ResourceSetStep): Millis {
  const written = optionalTextAt(resourceSet, ...path, 'timeout') ?? operatorAnnotation(resourceSet, 'reconcileTimeout')
  const timeout = parseDuration(written ?? '')
  return typeof timeout === 'number' ? timeout : DEFAULT_TIMEOUT
}

export function resourceSetDelivery(resourceSet: Manifest, steps: readonly ResourceSetStep[]): DeliveryTool {
  const stepOfObject = new Map(
    steps.flatMap((step) => step.manifests.map((manifest) => [objectIdOf(manifest), step] as const)),
  )
  const stepOf = (manifest: Manifest): ResourceSetStep => stepOfObject.get(objectIdOf(manifest)) ?? steps[0]!
  const methodOf = (manifest: Manifest): WriteMethod => ({
    type: 'server-side',
    manager: 'flux-operator',
    forcesConflicts: true,
    ...([resourceSet, manifest].some((marked) => hasOperatorMark(marked, 'force', 'enabled')) && {
      recreates: 'if-immutable',
    }),
  })
  const waitsAtEnd = jsonAtPath(resourceSet.object, 'spec', 'wait') === true
  const suspension =
    operatorAnnotation(resourceSet, 'reconcile') === 'disabled' ? `${titleOf(resourceSet)} is suspended` : undefined
  return {
    tool: 'Flux',
    actionName: "the Flux Operator's reconciliation",
    steps: (_operation, previous, next) => {
      const deliveryStepsOf = (step: ResourceSetStep): readonly DeliveryStep[] => {
        const manifests = inApplyOrder(next.filter((manifest) => stepOf(manifest) === step))
        const apply: DeliveryStep = { type: 'apply', manifests, methodOf, previous }
        const wait: DeliveryStep = { type: 'wait', manifests, timeout: stepTimeout(resourceSet, step) }
        if (step !== steps.at(-1)) return [apply, wait]
        return [apply, ...pruningSteps(removedFrom(previous, next), reasonToKeep), ...(waitsAtEnd ? [wait] : [])]
      }
      return withoutEmpty(steps.flatMap(deliveryStepsOf))
    },
    removalSteps: (previous) =>
      pruningSteps(removedFrom(previous, []), (manifest) => suspension ?? reasonToKeep(manifest)),
  }
}
