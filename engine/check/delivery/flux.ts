/**
 * Lists the steps with which Flux applies a Kustomization (the `deployer`): server-side apply in stages that each start with a dry run,
 * then pruning and health checks. The result is a `Delivery`, whose steps the checker performs on a simulated cluster.
 *
 * Upstream: github.com/fluxcd/kustomize-controller/internal/controller, github.com/fluxcd/pkg/ssa
 * Left out: the fields in `NOT_MODELLED`, and taking over the fields that kubectl has written.
 */
import { parseDuration } from '../../std/duration.ts'
import { jsonAtPath } from '../../std/json-value.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { listAt, textAt, valueAt } from '../gitops/flux/objects.ts'
import { inApplyOrder } from '../manifests/apply.ts'
import type { Assumption } from '../manifests/assumption.ts'
import { isBuiltIn, kindOf, nameOf, namespaceOf, titleOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { Delivery, Step, WriteMethod } from './delivery.ts'
import { pruningSteps, removedFrom, withoutEmpty } from './pruning.ts'
import { FLUX_MANAGER } from './tools.ts'

const PREFIX = 'kustomize.toolkit.fluxcd.io/'

type LabelOrAnnotation = readonly [key: string, value: string]

/** Flux reads labels as well as annotations, in any case. */
const isMarked = ({ object }: Manifest, [key, value]: LabelOrAnnotation): boolean =>
  ['labels', 'annotations'].some(
    (field) => String(jsonAtPath(object, 'metadata', field, PREFIX + key)).toLowerCase() === value.toLowerCase(),
  )

const NOT_APPLIED: readonly LabelOrAnnotation[] = [
  ['reconcile', 'disabled'],
  ['ssa', 'Ignore'],
]

const NOT_PRUNED: readonly LabelOrAnnotation[] = [['prune', 'disabled'], ...NOT_APPLIED]

function protectionOf(manifest: Manifest): string | undefined {
  const mark = NOT_PRUNED.find((one) => isMarked(manifest, one))
  return mark && `it is marked with ${PREFIX}${mark.join(': ')}`
}

function stageOf(manifest: Manifest): number {
  if (['CustomResourceDefinition', 'Namespace', 'ClusterRole'].some((kind) => isBuiltIn(manifest, kind))) return 0
  return kindOf(manifest).endsWith('Class') ? 1 : 2
}

const isSet = (deployer: Manifest, field: string): boolean => valueAt(deployer, 'spec', field) === true

function applySteps(deployer: Manifest, previous: readonly Manifest[], next: readonly Manifest[]): readonly Step[] {
  const methodOf = (manifest: Manifest): WriteMethod => ({
    type: 'server-side',
    manager: FLUX_MANAGER,
    forcesConflicts: true,
    ...((isSet(deployer, 'force') || isForced(manifest)) && { recreates: 'if-immutable' }),
  })
  const wasForced = previous.filter((one) => isMarked(one, ['force', 'enabled'])).map(titleOf)
  const isForced = (one: Manifest): boolean => isMarked(one, ['force', 'enabled']) || wasForced.includes(titleOf(one))
  return [0, 1, 2].flatMap((stage) =>
    [false, true].map((onlyCreates): Step => {
      const isInStep = (one: Manifest): boolean =>
        stageOf(one) === stage && isMarked(one, ['ssa', 'IfNotPresent']) === onlyCreates
      return {
        type: 'apply',
        manifests: inApplyOrder(next.filter(isInStep)),
        methodOf,
        previous,
        onlyCreates,
        isAtomic: true,
      }
    }),
  )
}

const MIN_TIMEOUT = seconds(30)

function timeoutOf(deployer: Manifest): Millis {
  const [timeout, interval] = ['timeout', 'interval'].map((field) =>
    parseDuration(textAt(deployer, 'spec', field) ?? ''),
  )
  const derived = typeof interval === 'number' ? interval - MIN_TIMEOUT : 0
  return Math.max(MIN_TIMEOUT, typeof timeout === 'number' ? timeout : derived)
}

const isHealthChecked = (deployer: Manifest, manifest: Manifest): boolean =>
  isSet(deployer, 'wait') ||
  listAt(deployer, 'spec', 'healthChecks').some(
    (check) =>
      jsonAtPath(check, 'kind') === kindOf(manifest) &&
      jsonAtPath(check, 'name') === nameOf(manifest) &&
      jsonAtPath(check, 'namespace') === namespaceOf(manifest),
  )

const reasonNotToPrune = (deployer: Manifest): string | undefined =>
  isSet(deployer, 'prune') ? undefined : `${titleOf(deployer)} does not set spec.prune to true`

function orphaningReason(deployer: Manifest): string | undefined {
  const policy = textAt(deployer, 'spec', 'deletionPolicy') ?? 'MirrorPrune'
  if (isSet(deployer, 'suspend')) return `${titleOf(deployer)} is suspended`
  if (policy === 'MirrorPrune') return reasonNotToPrune(deployer)
  return policy === 'Delete' || policy === 'WaitForTermination'
    ? undefined
    : `${titleOf(deployer)} has the deletionPolicy ${policy}`
}

/** A field of `spec`, and what happens instead. */
const NOT_MODELLED: readonly (readonly [field: string, instead: string])[] = [
  ['ignore', 'all fields were applied'],
  ['healthCheckExprs', 'custom resources were not waited for'],
  ['serviceAccountName', 'the change was applied with all permissions'],
]

const assumptionsOf = (deployer: Manifest): readonly Assumption[] =>
  NOT_MODELLED.filter(([field]) => valueAt(deployer, 'spec', field)).map(([field, instead]) => ({
    topic: 'behavior',
    subject: titleOf(deployer),
    message: `sets ${field}, which is not modelled: ${instead}`,
    place: deployer.placeOf(['spec', field]),
  }))

/** @param manifests What the Kustomization builds. */
export const fluxDelivery = (deployer: Manifest, manifests: readonly Manifest[]): Delivery => ({
  tool: 'Flux',
  action: "Flux's reconciliation",
  render: (operation) => ({
    manifests,
    findings: [],
    assumptions: operation === 'install' ? [] : assumptionsOf(deployer),
  }),
  steps: (_operation, previous, next) => {
    const applied = next.filter((one) => !NOT_APPLIED.some((mark) => isMarked(one, mark)))
    return withoutEmpty([
      ...applySteps(deployer, previous, applied),
      ...pruningSteps(removedFrom(previous, next), (one) => reasonNotToPrune(deployer) ?? protectionOf(one)),
      {
        type: 'wait',
        manifests: applied.filter((one) => isHealthChecked(deployer, one)),
        timeout: timeoutOf(deployer),
      },
    ])
  },
  removal: (previous) =>
    pruningSteps(removedFrom(previous, []), (one) => orphaningReason(deployer) ?? protectionOf(one)),
})
