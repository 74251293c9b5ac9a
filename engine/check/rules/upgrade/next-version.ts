/**
 * Finds what will make a later upgrade of a Helm chart fail although it installs: an invalid hook, or an immutable field that depends on
 * the chart's version. Only templates that the user can edit are checked. The chart is rendered again, with a higher version, only if the
 * first render shows that something may change.
 */

import { differingPaths } from '../../../api/differing-paths.ts'
import { POD_TEMPLATE_PATH } from '../../../api/pod-template.ts'
import type { Job } from '../../../api/types.generated.ts'
import { lazy } from '../../../std/cache.ts'
import { jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { applyManifests } from '../../deploy/apply/apply.ts'
import { NO_NODES, startCluster } from '../../deploy/apply/start.ts'
import { install } from '../../deploy/cluster/install.ts'
import { planCluster } from '../../deploy/setup/plan.ts'
import {
  aboutLaterHook,
  asNotUpgradable,
  type NotUpgradableCause,
  notUpgradableRule,
} from '../../findings/helm/not-upgradable.ts'
import { apiErrorOf } from '../../findings/manifests/api-errors.ts'
import { createFinding } from '../../findings/rule.ts'
import { helmEventsOf } from '../../load/steps/helm-steps.ts'
import type { Application } from '../../model/applications/application.ts'
import type { DeliveryTool, HelmRelease } from '../../model/applications/delivery.ts'
import type { Environment } from '../../model/applications/environment.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { ApiError } from '../../model/findings/api-error.ts'
import { type Finding, isBlockingError } from '../../model/findings/finding.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import { builtInKindOf, type FieldPath, kindOf, locationIn, objectIdOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

interface NextVersionOptions {
  readonly environment: Environment
  readonly seed: number
}

const SELECTOR = ['spec', 'selector']
const DATA_PATHS = [['data'], ['binaryData'], ['stringData']]

/** The fields that may be immutable, by kind. The simulated API server decides whether a change is allowed. */
const IMMUTABLE_FIELDS_BY_KIND: Readonly<Record<string, readonly (readonly string[])[]>> = {
  Deployment: [SELECTOR],
  DaemonSet: [SELECTOR],
  ReplicaSet: [SELECTOR],
  StatefulSet: [SELECTOR, ['spec', 'volumeClaimTemplates'], ['spec', 'serviceName']],
  Job: [SELECTOR, POD_TEMPLATE_PATH],
  PersistentVolumeClaim: [['spec']],
  RoleBinding: [['roleRef']],
  ClusterRoleBinding: [['roleRef']],
  ConfigMap: DATA_PATHS,
  Secret: DATA_PATHS,
}

export function immutableFieldsOf(manifest: Manifest): readonly (readonly string[])[] {
  const { object } = manifest
  const fields = (builtInKindOf(manifest) && getOwn(IMMUTABLE_FIELDS_BY_KIND, kindOf(manifest))) ?? []
  // The data of a ConfigMap or Secret is immutable only if it says so. A Job with a TTL is gone by the time of the next
  // upgrade.
  const isMutable =
    fields === DATA_PATHS ? object.immutable !== true : asWritten<Job>(object).spec?.ttlSecondsAfterFinished != null
  return isMutable || helmEventsOf(manifest).length > 0 ? [] : fields
}

/** Whether an immutable field may depend on the version. A Job or immutable data may hide it in a checksum, so they always may. */
export function mayChange(
  manifest: Manifest,
  { editableChartVersions, inputs }: Pick<HelmRelease, 'editableChartVersions' | 'inputs'>,
): boolean {
  const fields = immutableFieldsOf(manifest)
  if (fields.length === 0) return false
  if (fields === DATA_PATHS || kindOf(manifest) === 'Job' || inputs.has('revision') || inputs.has('clock')) return true
  // A template may rewrite the version for a label, so that `v1.2.0+3` becomes `1.2.0_3` or `1-2-0-3`.
  const withoutPunctuation = (text: string): string => text.replace(/^v|[.+_-]/g, '')
  const text = withoutPunctuation(JSON.stringify(fields.map((path) => jsonAtPath(manifest.object, ...path))))
  return editableChartVersions.some((version) => text.includes(withoutPunctuation(version)))
}

/** Whether the object comes from a template in the user's own files. */
const isEditable = ({ place: { file } }: Manifest): boolean => /(^|\/)templates\//.test(file) && !isRemotePath(file)

/** The path of the first value in an immutable field that differs. */
function firstImmutableDifference(installed: Manifest, next: Manifest): FieldPath | undefined {
  for (const field of immutableFieldsOf(installed)) {
    const [difference] = differingPaths(jsonAtPath(installed.object, ...field), jsonAtPath(next.object, ...field))
    if (difference) return [...field, ...difference]
  }
  return undefined
}

/** The error with which the simulated API server forbids the update, if it does. */
function refusalOfUpdate(installed: Manifest, next: Manifest, seed: number): ApiError | undefined {
  const created = applyManifests(startCluster(NO_NODES, seed), [installed])
  if (created.applied.length === 0) return undefined
  return applyManifests(created.history, [next])
    .findings.filter(({ severity }) => severity === 'error')
    .map(apiErrorOf)
    .find((error) => error?.forbidsChange)
}

function shownValues(installed: Manifest, next: Manifest, path: FieldPath): NotUpgradableCause['values'] {
  // The data of a Secret or ConfigMap is outside `spec`, and a container can have a password in its variables or arguments.
  const mayBeSecret = path[0] !== 'spec' || path.includes('containers') || path.includes('initContainers')
  const installedValue = jsonAtPath(installed.object, ...path)
  const nextValue = jsonAtPath(next.object, ...path)
  if (mayBeSecret || typeof installedValue !== 'string' || typeof nextValue !== 'string') return undefined
  return { installed: installedValue, next: nextValue }
}

function immutableFieldFindings(
  installedManifests: readonly Manifest[],
  nextManifests: readonly Manifest[],
  seed: number,
): readonly Finding[] {
  const installedById = new Map(installedManifests.map((manifest) => [objectIdOf(manifest), manifest]))
  return nextManifests.flatMap((next) => {
    const installed = installedById.get(objectIdOf(next))
    const path = installed && firstImmutableDifference(installed, next)
    if (!path || !isEditable(installed)) return []
    const refusal = refusalOfUpdate(installed, next, seed)
    if (!refusal) return []
    return createFinding(notUpgradableRule, locationIn(installed, path), {
      type: 'field-depends-on-version',
      kind: kindOf(installed),
      path,
      values: shownValues(installed, next, path),
      refusal: refusal.textWithoutValue,
    })
  })
}

/** The events of hooks that no installation runs, such as `pre-upgrade`. */
export const LATER_EVENT = /-(upgrade|rollback|delete)$/

const VALIDATION_RULES = ['invalid-manifest', 'unknown-kind', 'not-in-version']

/** Admission depends on the cluster, so only what the API server finds invalid counts. */
function invalidHook(hook: Manifest, event: string, { environment, seed }: NextVersionOptions): readonly Finding[] {
  const empty = startCluster(NO_NODES, seed)
  const isPreset = false
  const setup = planCluster(
    [hook],
    { environment: { ...environment, existing: [] }, isClosed: false },
    empty.world,
    isPreset,
  )
  return install(empty, setup, [])
    .findings.filter(({ severity, rule }) => severity === 'error' && VALIDATION_RULES.includes(rule))
    .filter((finding) => apiErrorOf(finding)?.type !== 'denied')
    .map((finding) => aboutLaterHook(finding, event))
}

/** Each hook that a later operation runs, with the first event for which it does. */
function laterHooks(
  delivery: DeliveryTool,
  release: HelmRelease,
  manifests: readonly Manifest[],
): ReadonlyMap<Manifest, string> {
  const steps = [
    ...delivery.steps('upgrade', manifests, manifests),
    ...delivery.steps('rollback', manifests, manifests),
  ]
  const running = steps.flatMap((step) =>
    step.type === 'hook' ? step.manifests.map((hook) => [hook, step.hookPhase] as const) : [],
  )
  const deleting = release
    .contentsOf(manifests)
    .hooks.flatMap((hook) =>
      helmEventsOf(hook).flatMap((event) => (event.endsWith('-delete') ? [[hook, event] as const] : [])),
    )
  // A Map keeps the last entry for a key, so the list is reversed to keep the first event.
  return new Map([...running, ...deleting].toReversed())
}

/**
 * `known` holds the findings of the installation.
 *
 * A chart that Argo CD deploys is skipped.
 */
export function nextVersionFindings(
  application: Application,
  known: readonly Finding[],
  options: NextVersionOptions,
): readonly Finding[] {
  const { delivery, manifests } = application
  const release = delivery?.release
  if (!release || release.editableChartVersions.length === 0 || manifests.length === 0) return []
  // `inputs` is what the templates read. If that includes whether this is an installation or an upgrade, anything may change.
  const needsRender = release.inputs.has('operation') || manifests.some((manifest) => mayChange(manifest, release))
  if (!needsRender && !release.hookEvents().some((event) => LATER_EVENT.test(event))) return []
  const installed = lazy(() => {
    const objects = manifests.filter((manifest) => kindOf(manifest) !== 'CustomResourceDefinition')
    return applyManifests(startCluster(NO_NODES, options.seed), objects).history.world
  })
  const next = needsRender ? release.renderNextVersion(installed) : release.renderFirst()
  const errors = known.filter(isBlockingError)
  const failed = new Set(errors.map(({ object }) => object))
  // The installation has already shown the API server's verdict on such a hook.
  const isValidated = (hook: Manifest): boolean =>
    failed.has(titleOf(hook)) || manifests.some(({ object }) => jsonEquals(object, hook.object))
  // An object that the tool deletes and creates again may change its immutable fields.
  const updated = delivery
    .steps('upgrade', manifests, next.manifests)
    .flatMap((step) =>
      step.type === 'apply' ? step.manifests.filter((manifest) => !step.methodOf(manifest).recreates) : [],
    )
  return [
    ...next.findings
      .filter(({ rule, severity }) => rule === 'upgrade-rejected' && severity === 'error')
      .map(asNotUpgradable),
    ...immutableFieldFindings(manifests, updated, options.seed),
    ...[...laterHooks(delivery, release, next.manifests)]
      .filter(([hook]) => !isValidated(hook) && isEditable(hook))
      .flatMap(([hook, event]) => invalidHook(hook, event, options)),
  ]
}
