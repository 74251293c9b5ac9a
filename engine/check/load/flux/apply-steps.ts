/**
 * Lists the steps with which Flux applies a Kustomization: server-side apply in stages that each start with a dry run, then pruning and
 * health checks. The result is a `DeliveryTool`, whose steps the checker performs on a simulated cluster.
 *
 * Upstream: github.com/fluxcd/kustomize-controller/internal/controller, github.com/fluxcd/pkg/ssa
 * Left out: the fields in unmodelled-fields.ts, and taking over the fields that kubectl has written.
 */
import { parseDuration } from '../../../std/duration.ts'
import { jsonAtPath, jsonListAt } from '../../../std/json-value.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import type { DeliveryStep, DeliveryTool, WriteMethod } from '../../model/applications/delivery.ts'
import { inApplyOrder } from '../../model/objects/apply-order.ts'
import { isBuiltIn, kindOf, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenAnnotation, writtenLabel } from '../../model/objects/metadata.ts'
import { isDecodedByFlux } from '../gitops/field-validation.ts'
import { pruningSteps, removedFrom, withoutEmpty } from '../steps/pruning.ts'
import { FLUX_MANAGER } from '../steps/tools.ts'
import { optionalTextAt } from './objects.ts'

const PREFIX = 'kustomize.toolkit.fluxcd.io/'

type LabelOrAnnotation = readonly [key: string, value: string]

/** Flux reads labels as well as annotations, in any case. */
const isMarked = ({ object }: Manifest, [key, value]: LabelOrAnnotation): boolean =>
  [writtenLabel(object, PREFIX + key), writtenAnnotation(object, PREFIX + key)].some(
    (written) => String(written).toLowerCase() === value.toLowerCase(),
  )

const NOT_APPLIED: readonly LabelOrAnnotation[] = [
  ['reconcile', 'disabled'],
  ['ssa', 'Ignore'],
]

export const isAppliedByFlux = (manifest: Manifest): boolean => !NOT_APPLIED.some((mark) => isMarked(manifest, mark))

const NOT_PRUNED: readonly LabelOrAnnotation[] = [['prune', 'disabled'], ...NOT_APPLIED]

/** Why Flux does not prune the object, if a label or an annotation forbids it. */
function protectionOf(manifest: Manifest): string | undefined {
  const mark = NOT_PRUNED.find((candidate) => isMarked(manifest, candidate))
  return mark && `it is marked with ${PREFIX}${mark.join(': ')}`
}

const APPLY_STAGES = ['definitions', 'classes', 'others'] as const

/** Flux applies in three stages: what other objects need to exist, then classes such as StorageClass, then the rest. */
function applyStageOf(manifest: Manifest): (typeof APPLY_STAGES)[number] {
  if (['CustomResourceDefinition', 'Namespace', 'ClusterRole'].some((kind) => isBuiltIn(manifest, kind)))
    return 'definitions'
  return kindOf(manifest).endsWith('Class') ? 'classes' : 'others'
}

const isSet = (kustomization: Manifest, field: string): boolean =>
  jsonAtPath(kustomization.object, 'spec', field) === true

function applySteps(
  kustomization: Manifest,
  previous: readonly Manifest[],
  next: readonly Manifest[],
): readonly DeliveryStep[] {
  const hasForceMark = (manifest: Manifest): boolean => isMarked(manifest, ['force', 'enabled'])
  // Flux reads the mark from the live object as well.
  const previouslyMarked = previous.filter(hasForceMark).map(titleOf)
  const isForced = (manifest: Manifest): boolean =>
    isSet(kustomization, 'force') || hasForceMark(manifest) || previouslyMarked.includes(titleOf(manifest))
  const methodOf = (manifest: Manifest): WriteMethod => ({
    type: 'server-side',
    manager: FLUX_MANAGER,
    forcesConflicts: true,
    decodesFirst: isDecodedByFlux(manifest),
    ...(isForced(manifest) && { recreates: 'if-immutable' }),
  })
  // Each stage has a second step for the objects that Flux creates but never updates.
  return APPLY_STAGES.flatMap((stage) =>
    [false, true].map((onlyCreates): DeliveryStep => {
      const isInStep = (manifest: Manifest): boolean =>
        applyStageOf(manifest) === stage && isMarked(manifest, ['ssa', 'IfNotPresent']) === onlyCreates
      return {
        type: 'apply',
        manifests: inApplyOrder(next.filter(isInStep)),
        methodOf,
        previous,
        onlyCreates,
        // Nothing of the step is written unless a dry run accepts all its objects.
        isAtomic: true,
      }
    }),
  )
}

const MIN_TIMEOUT = seconds(30)

/** `spec.timeout`, which defaults to 30 seconds less than `spec.interval`, and is never less than 30 seconds. */
function healthCheckTimeout(kustomization: Manifest): Millis {
  const timeout = parseDuration(optionalTextAt(kustomization, 'spec', 'timeout') ?? '')
  const interval = parseDuration(optionalTextAt(kustomization, 'spec', 'interval') ?? '')
  const defaultTimeout = typeof interval === 'number' ? interval - MIN_TIMEOUT : 0
  return Math.max(MIN_TIMEOUT, typeof timeout === 'number' ? timeout : defaultTimeout)
}

const isHealthChecked = (kustomization: Manifest, manifest: Manifest): boolean =>
  isSet(kustomization, 'wait') ||
  jsonListAt(kustomization.object, 'spec', 'healthChecks').some(
    (check) =>
      jsonAtPath(check, 'kind') === kindOf(manifest) &&
      jsonAtPath(check, 'name') === nameOf(manifest) &&
      jsonAtPath(check, 'namespace') === namespaceOf(manifest),
  )

const reasonPruningIsOff = (kustomization: Manifest): string | undefined =>
  isSet(kustomization, 'prune') ? undefined : `${titleOf(kustomization)} does not set spec.prune to true`

/** Why the objects stay when the Kustomization itself is deleted. Undefined if Flux deletes them. */
function orphaningReason(kustomization: Manifest): string | undefined {
  const policy = optionalTextAt(kustomization, 'spec', 'deletionPolicy') ?? 'MirrorPrune'
  if (isSet(kustomization, 'suspend')) return `${titleOf(kustomization)} is suspended`
  if (policy === 'MirrorPrune') return reasonPruningIsOff(kustomization)
  return policy === 'Delete' || policy === 'WaitForTermination'
    ? undefined
    : `${titleOf(kustomization)} has the deletionPolicy ${policy}`
}

/** @param manifests What the Kustomization builds. */
export const fluxDelivery = (kustomization: Manifest, manifests: readonly Manifest[]): DeliveryTool => ({
  tool: 'Flux',
  actionName: "Flux's reconciliation",
  render: () => ({ manifests, findings: [], assumptions: [] }),
  steps: (_operation, previous, next) => {
    const applied = next.filter(isAppliedByFlux)
    return withoutEmpty([
      ...applySteps(kustomization, previous, applied),
      ...pruningSteps(
        removedFrom(previous, next),
        (manifest) => reasonPruningIsOff(kustomization) ?? protectionOf(manifest),
      ),
      {
        type: 'wait',
        manifests: applied.filter((manifest) => isHealthChecked(kustomization, manifest)),
        timeout: healthCheckTimeout(kustomization),
      },
    ])
  },
  removalSteps: (previous) =>
    pruningSteps(removedFrom(previous, []), (manifest) => orphaningReason(kustomization) ?? protectionOf(manifest)),
})
