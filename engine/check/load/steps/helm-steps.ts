/**
 * The steps of Helm's install, upgrade, rollback and uninstall.
 *
 * Upstream: helm.sh/helm/v4/pkg/action (install.go, upgrade.go, rollback.go, uninstall.go, hooks.go)
 * Left out: `helm test`, and the Secrets in which Helm stores a release.
 */
import { toInt } from '../../../helm/functions/numbers.ts'
import { hasKeepPolicy } from '../../../helm/kube-client.ts'
import { splitAnnotation } from '../../../helm/manifests.ts'
import type { Millis } from '../../../std/time.ts'
import type {
  ChartContents,
  DeliveryStep,
  ReleaseOperation,
  ReleaseOwner,
  WriteMethod,
} from '../../model/applications/delivery.ts'
import { kindOf, nameOf, objectIdOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenAnnotation } from '../../model/objects/metadata.ts'
import { withoutEmpty } from './pruning.ts'

/** The flags of one Helm command. */
export interface HelmActionOptions {
  readonly methodOf: (manifest: Manifest) => WriteMethod
  readonly hookMethod: WriteMethod
  readonly timeout: Millis
  readonly runsHooks: boolean
  readonly waitsFor: (manifest: Manifest) => boolean
  readonly takesOwnership: boolean
  /** What happens to the objects of `crds/`. */
  readonly crdPolicy: 'skip' | 'create' | 'update'
}

const helmAnnotationOf = ({ object }: Manifest, name: string): unknown => writtenAnnotation(object, `helm.sh/${name}`)

export const helmEventsOf = (manifest: Manifest): readonly string[] =>
  splitAnnotation(helmAnnotationOf(manifest, 'hook'))

export const isHelmHook = (manifest: Manifest): boolean => helmEventsOf(manifest).length > 0

/** The manifests whose object is not among `others`. */
export function withoutObjects(manifests: readonly Manifest[], others: readonly Manifest[]): readonly Manifest[] {
  const keys = new Set(others.map(objectIdOf))
  return manifests.filter((manifest) => !keys.has(objectIdOf(manifest)))
}

const hookWeightOf = (hook: Manifest): number => toInt(String(helmAnnotationOf(hook, 'hook-weight') ?? ''))

/** The sort is stable, so the install order of the kinds decides only between hooks of the same weight and name. */
function byWeightAndName(a: Manifest, b: Manifest): number {
  const weightDifference = hookWeightOf(a) - hookWeightOf(b)
  if (weightDifference) return weightDifference
  const nameA = nameOf(a) ?? ''
  const nameB = nameOf(b) ?? ''
  return nameA < nameB ? -1 : Number(nameA > nameB)
}

const BEFORE_CREATION = 'before-hook-creation'

function hasDeletePolicy(hook: Manifest, policy: string): boolean {
  const policies = splitAnnotation(helmAnnotationOf(hook, 'hook-delete-policy') ?? BEFORE_CREATION)
  // Helm never deletes a hook that is a CRD, because that would delete its custom resources too.
  return kindOf(hook) !== 'CustomResourceDefinition' && policies.includes(policy)
}

/** Hooks run one at a time. None is deleted until all hooks of the event have succeeded. */
function hookSteps(hookPhase: string, { hooks }: ChartContents, options: HelmActionOptions): readonly DeliveryStep[] {
  if (!options.runsHooks) return []
  const { hookMethod: method, timeout } = options
  const running = hooks.filter((hook) => helmEventsOf(hook).includes(hookPhase)).toSorted(byWeightAndName)
  const deletesBefore = (hook: Manifest): boolean => hasDeletePolicy(hook, BEFORE_CREATION)
  const succeeded = running.filter((hook) => hasDeletePolicy(hook, 'hook-succeeded')).toReversed()
  return [
    ...running.map(
      (hook): DeliveryStep => ({ type: 'hook', hookPhase, manifests: [hook], method, deletesBefore, timeout }),
    ),
    { type: 'delete', manifests: succeeded, isHook: true },
  ]
}

const HAS_KEEP_POLICY = 'it has the annotation helm.sh/resource-policy: keep'

export const isKept = ({ object }: Manifest): boolean => hasKeepPolicy(object)

const deletionSteps = (removed: readonly Manifest[]): readonly DeliveryStep[] => [
  { type: 'delete', manifests: removed.filter((manifest) => !isKept(manifest)) },
  { type: 'keep', manifests: removed.filter(isKept), reason: HAS_KEEP_POLICY },
]

/** A hook that Helm has not deleted, and that is no longer in the chart, is forgotten. */
function orphanedHookAndCrdSteps(previous: ChartContents, next: ChartContents): readonly DeliveryStep[] {
  const all = [...next.crds, ...next.hooks, ...next.objects]
  const remaining = previous.hooks.filter(
    (hook) =>
      helmEventsOf(hook).some((event) => event.endsWith('-install')) && !hasDeletePolicy(hook, 'hook-succeeded'),
  )
  return [
    { type: 'keep', manifests: withoutObjects(previous.crds, all), reason: 'Helm never deletes the objects of crds/' },
    {
      type: 'keep',
      manifests: withoutObjects(remaining, [...all, ...previous.objects]),
      reason: 'it is a hook, and hooks are not part of the release',
    },
  ]
}

export const NO_CONTENTS: ChartContents = { objects: [], hooks: [], crds: [] }

/**
 * An install, an upgrade or a rollback, in Helm's order: CRDs, the ownership check, pre hooks, objects, deletions, the wait, post hooks.
 */
export function releaseSteps(
  operation: ReleaseOperation,
  owner: ReleaseOwner,
  [previous, next]: readonly [ChartContents, ChartContents],
  options: HelmActionOptions,
): readonly DeliveryStep[] {
  const { methodOf, timeout, crdPolicy } = options
  const checksOwner = !options.takesOwnership && operation !== 'rollback'
  return withoutEmpty([
    {
      type: 'apply',
      manifests: crdPolicy === 'skip' ? [] : next.crds,
      methodOf,
      onlyCreates: crdPolicy === 'create',
    },
    { type: 'adopt', manifests: checksOwner ? withoutObjects(next.objects, previous.objects) : [], owner },
    ...hookSteps(`pre-${operation}`, next, options),
    { type: 'apply', manifests: next.objects, methodOf, owner, previous: previous.objects },
    ...deletionSteps(withoutObjects(previous.objects, next.objects)),
    ...orphanedHookAndCrdSteps(previous, next),
    { type: 'wait', manifests: next.objects.filter(options.waitsFor), timeout },
    ...hookSteps(`post-${operation}`, next, options),
  ])
}

/** `next` is what is installed afterwards, which is therefore not left behind. */
export const uninstallSteps = (
  previous: ChartContents,
  next: ChartContents,
  options: HelmActionOptions,
): readonly DeliveryStep[] =>
  withoutEmpty([
    ...hookSteps('pre-delete', previous, options),
    { type: 'delete', manifests: previous.objects.filter((manifest) => !isKept(manifest)).toReversed() },
    { type: 'keep', manifests: withoutObjects(previous.objects.filter(isKept), next.objects), reason: HAS_KEEP_POLICY },
    ...orphanedHookAndCrdSteps(previous, next),
    ...hookSteps('post-delete', previous, options),
  ])
