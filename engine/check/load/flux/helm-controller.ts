/**
 * Translates the fields of a Flux HelmRelease into the options with which helm-controller installs, upgrades, rolls back and uninstalls the
 * release.
 *
 * Upstream: github.com/fluxcd/helm-controller/internal/action
 */
import { parseDuration } from '../../../std/duration.ts'
import { isList, jsonAtPath } from '../../../std/json-value.ts'
import type { Millis } from '../../../std/time.ts'
import type { ReleaseOperation, WriteMethod } from '../../model/applications/delivery.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { kindOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { DEFAULT_HELM_TIMEOUT, type HelmClient } from '../steps/helm.ts'
import type { HelmActionOptions } from '../steps/helm-steps.ts'
import type { HelmControllerDefaults } from './helm-defaults.ts'
import { optionalTextAt } from './objects.ts'

type HelmAction = ReleaseOperation | 'uninstall'

const MANAGER = 'helm-controller'

function helmActionTimeout(helmRelease: Manifest, action: HelmAction): Millis {
  const text = optionalTextAt(helmRelease, 'spec', action, 'timeout') ?? optionalTextAt(helmRelease, 'spec', 'timeout')
  const timeout = text === undefined ? undefined : parseDuration(text)
  return typeof timeout === 'number' && timeout > 0 ? timeout : DEFAULT_HELM_TIMEOUT
}

/** By default, an upgrade and a rollback apply as the installation did. */
function isServerSide(helmRelease: Manifest, action: HelmAction, defaults: HelmControllerDefaults): boolean {
  const mode = optionalTextAt(helmRelease, 'spec', action, 'serverSideApply') ?? 'auto'
  if (mode !== 'auto') return mode === 'enabled'
  return (jsonAtPath(helmRelease.object, 'spec', 'install', 'serverSideApply') ?? defaults.appliesServerSide) === true
}

/** Server-side apply does not fail on an existing CRD, so with it even the policy `Create` updates. */
function crdPolicyOf(
  helmRelease: Manifest,
  action: HelmAction,
  defaults: HelmControllerDefaults,
): HelmActionOptions['crdPolicy'] {
  const policy = optionalTextAt(helmRelease, 'spec', action, 'crds')
  if (policy === 'Skip' || action === 'rollback') return 'skip'
  return policy === 'CreateReplace' || (action === 'upgrade' && isServerSide(helmRelease, action, defaults))
    ? 'update'
    : 'create'
}

function optionsFor(helmRelease: Manifest, action: HelmAction, defaults: HelmControllerDefaults): HelmActionOptions {
  const isSet = (field: string): boolean => jsonAtPath(helmRelease.object, 'spec', action, field) === true
  const hookMethod: WriteMethod = {
    type: isServerSide(helmRelease, action, defaults) ? 'server-side' : 'create',
    manager: MANAGER,
  }
  // `force` replaces with PUT, which like a patch cannot change an immutable field. Server-side apply ignores it.
  const method: WriteMethod =
    hookMethod.type === 'server-side'
      ? { ...hookMethod, forcesConflicts: true }
      : { ...hookMethod, type: isSet('force') ? 'replace' : 'client-side' }
  return {
    methodOf: () => method,
    hookMethod,
    timeout: helmActionTimeout(helmRelease, action),
    runsHooks: !isSet('disableHooks'),
    waitsFor: (manifest) => !isSet('disableWait') && !(kindOf(manifest) === 'Job' && isSet('disableWaitForJobs')),
    takesOwnership: !isSet('disableTakeOwnership'),
    crdPolicy: crdPolicyOf(helmRelease, action, defaults),
  }
}

/** A field below `spec`, the values with which it changes nothing, and what happens instead. */
type UnmodelledReleaseField = readonly [field: string, neutral: readonly unknown[], instead: string]

const UNMODELLED_UPGRADE_FIELDS: readonly UnmodelledReleaseField[] = [
  ['upgrade.preserveValues', [false], 'only the new values were used'],
  ['upgrade.remediation.retries', [0], 'a failed upgrade is neither retried nor remediated'],
  ['upgrade.remediation.remediateLastFailure', [false], 'a failed upgrade is neither retried nor remediated'],
  ['upgrade.strategy.name', ['RemediateOnFailure'], 'a failed upgrade is neither retried nor remediated'],
  ['upgrade.cleanupOnFail', [false], 'a failed upgrade leaves its new objects in place'],
  ['uninstall.deletionPropagation', ['background'], 'objects are deleted in the background'],
]

/** These also decide whether an installation succeeds. */
const UNMODELLED_INSTALL_FIELDS: readonly UnmodelledReleaseField[] = [
  ['healthCheckExprs', [], 'custom resources were not waited for'],
  ['test.enable', [false], 'the tests of the chart were not run'],
  ['waitStrategy.name', ['poller'], 'readiness was judged as by the default strategy'],
  ['serviceAccountName', [''], 'only the permissions to apply objects were checked, as far as the input shows them'],
]

function unmodelledReleaseAssumptions(
  helmRelease: Manifest,
  fields: readonly UnmodelledReleaseField[],
): readonly Assumption[] {
  const unmodelled = fields.filter(([field, neutral]) => {
    const value = jsonAtPath(helmRelease.object, 'spec', ...field.split('.'))
    if (isList(value)) return value.length > 0
    return value !== undefined && value !== null && !neutral.includes(value)
  })
  return unmodelled.map(([field, , instead]) => ({
    topic: 'behavior',
    subject: titleOf(helmRelease),
    message: `sets ${field}, which is not modelled: ${instead}`,
    get place() {
      return helmRelease.placeOf(['spec', ...field.split('.')])
    },
  }))
}

export const unmodelledInstallAssumptions = (helmRelease: Manifest): readonly Assumption[] =>
  unmodelledReleaseAssumptions(helmRelease, UNMODELLED_INSTALL_FIELDS)

export const helmController = (helmRelease: Manifest, defaults: HelmControllerDefaults): HelmClient => ({
  tool: 'Flux',
  action: "Flux's Helm upgrade",
  optionsFor: (operation) => optionsFor(helmRelease, operation, defaults),
  uninstall:
    jsonAtPath(helmRelease.object, 'spec', 'suspend') === true
      ? { reason: `Flux does not uninstall the suspended ${titleOf(helmRelease)}` }
      : optionsFor(helmRelease, 'uninstall', defaults),
  storageNamespace: optionalTextAt(helmRelease, 'spec', 'storageNamespace') ?? namespaceOf(helmRelease),
  reinstallsOtherChart: optionalTextAt(helmRelease, 'spec', 'upgrade', 'chartNameChangeStrategy') !== 'InPlaceUpdate',
  waitsForNewVersion:
    jsonAtPath(helmRelease.object, 'spec', 'chartRef') === undefined &&
    optionalTextAt(helmRelease, 'spec', 'chart', 'spec', 'reconcileStrategy') !== 'Revision',
  assumptions: unmodelledReleaseAssumptions(helmRelease, UNMODELLED_UPGRADE_FIELDS),
  unknownFields: {
    areDropped: !isServerSide(helmRelease, 'install', defaults),
    assumptions:
      jsonAtPath(helmRelease.object, 'spec', 'install', 'serverSideApply') === undefined
        ? defaults.versionAssumptions
        : [],
  },
})
