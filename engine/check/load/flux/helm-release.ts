/**
 * Renders a Flux HelmRelease into the objects that it installs: finds its chart and values, renders the chart and runs the post-renderers.
 *
 * Upstream: github.com/fluxcd/helm-controller
 * Left out: remediation, tests, `serviceAccountName`, and the labels that name the HelmRelease.
 */
import { sha256 } from '../../../std/digests.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { missingSourceRule } from '../../findings/gitops/missing-source.ts'
import { valuesNotKnownRule } from '../../findings/gitops/values-not-known.ts'
import { createFinding } from '../../findings/rule.ts'
import { withoutBlameOnOtherValues } from '../../findings/values/ineffective-value.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { Release } from '../../model/applications/helm-release.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { versionCapabilities } from '../charts/helm-environment.ts'
import { lazyManifest } from '../files/positions.ts'
import type { GitOpsObject, RenderedApplication, RenderScope } from '../gitops/tool.ts'
import { withPostProcessing } from '../helm/adjust.ts'
import { loadChart } from '../helm/helm.ts'
import { MAX_RELEASE_NAME_LENGTH } from '../helm/release-name.ts'
import { helmDelivery } from '../steps/helm.ts'
import { isHelmHook } from '../steps/helm-steps.ts'
import { dummyRevisionAssumptions } from './chart-version.ts'
import { findChart } from './charts.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import { helmController, unmodelledInstallAssumptions } from './helm-controller.ts'
import { helmControllerDefaults } from './helm-defaults.ts'
import { type FluxAppliedManifest, optionalTextAt } from './objects.ts'
import { prepareRelease, releaseNamespaceOf, withDuplicateKeysAsErrors } from './post-render.ts'
import { renderedApplicationOf } from './targets.ts'
import { helmReleaseValues } from './values.ts'

/** `spec.releaseName`, or `[TARGET_NAMESPACE-]NAME`. Flux shortens a name that is too long for Helm, and ends it with a hash. */
function fluxReleaseName(helmRelease: GitOpsObject): string {
  const name =
    optionalTextAt(helmRelease, 'spec', 'releaseName') ??
    [optionalTextAt(helmRelease, 'spec', 'targetNamespace'), nameOf(helmRelease)].filter(Boolean).join('-')
  return name.length > MAX_RELEASE_NAME_LENGTH ? `${name.slice(0, 40)}-${sha256(name).slice(0, 12)}` : name
}

const isSetForAction = (helmRelease: GitOpsObject, action: 'install' | 'upgrade', field: string): boolean =>
  jsonAtPath(helmRelease.object, 'spec', action, field) === true

/** The Namespace that `install.createNamespace` adds, unless the cluster or the chart has it. */
function namespaceCreatedByRelease(
  helmRelease: GitOpsObject,
  scope: RenderScope,
  rendered: readonly Manifest[],
): Manifest | undefined {
  const name = optionalTextAt(helmRelease, 'spec', 'targetNamespace')
  if (name === undefined || !isSetForAction(helmRelease, 'install', 'createNamespace')) return undefined
  if (['default', 'kube-system', namespaceOf(helmRelease)].includes(name)) return undefined
  const declaresIt = (manifest: Manifest): boolean =>
    kindOf(manifest) === 'Namespace' && nameOf(manifest) === name && !('isCreatedNamespace' in manifest)
  if ([...scope.deployed.named('Namespace', name), ...rendered].some(declaresIt)) return undefined
  const object = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } }
  const namespace = lazyManifest(object, () => helmRelease.placeOf(['spec', 'targetNamespace']))
  return Object.assign(namespace, { isCreatedNamespace: true })
}

function helmOptionsOfRelease(helmRelease: GitOpsObject, scope: RenderScope): Release {
  const hasChartRef = jsonAtPath(helmRelease.object, 'spec', 'chartRef')
  return {
    name: fluxReleaseName(helmRelease),
    namespace: releaseNamespaceOf(helmRelease),
    values: [],
    set: [],
    ...versionCapabilities(scope.context.config),
    currentApiVersions: scope.deployed.apiVersions,
    place: helmRelease.placeOf(hasChartRef ? ['spec', 'chartRef'] : ['spec', 'chart', 'spec', 'chart']),
    // Flux accepts the deprecated `skipCRDs`, but does not read it.
    skipsCrds: optionalTextAt(helmRelease, 'spec', 'install', 'crds') === 'Skip',
    skipsSchemaValidation: isSetForAction(helmRelease, 'install', 'disableSchemaValidation'),
    skipsUpgradeSchemaValidation: isSetForAction(helmRelease, 'upgrade', 'disableSchemaValidation'),
  }
}

/**
 * Turns a render failure into a note that the chart was not checked, because the chart may render with the values that are unknown here.
 */
function asNotCheckedNote(helmRelease: GitOpsObject, finding: Finding): Finding {
  const isRenderFailure = finding.severity === 'error' || (finding.isInconclusive && !finding.gap)
  if (!isRenderFailure) return finding
  const place = helmRelease.placeOf(['spec', 'valuesFrom'])
  return createFinding(
    valuesNotKnownRule,
    { place },
    { type: 'fails-without-values', helmRelease: titleOf(helmRelease), failure: finding.message },
  )
}

/**
 * Returns the application that the HelmRelease installs. It has only findings if the chart is not found or its values have an error. If
 * some values are unknown, a failure to render becomes a note that the release was not checked.
 */
export function renderHelmRelease(helmRelease: FluxAppliedManifest, scope: RenderScope): RenderedApplication {
  const diagnostics: FluxDiagnostics = { findings: [], assumptions: [], doubts: [] }
  const chart = findChart(helmRelease, scope, diagnostics)
  // `areKnown` is false if some values are encrypted, outside the input or made up.
  const { layers, areKnown } = helmReleaseValues(helmRelease, scope, diagnostics)
  // A chart is still rendered if its source is only missing from the cluster, because the input defines it elsewhere.
  const lacksValues = diagnostics.findings.some(
    ({ severity, rule }) => severity === 'error' && rule !== missingSourceRule.name,
  )
  if (!chart || lacksValues) return renderedApplicationOf(helmRelease, diagnostics, { type: 'helm' })
  const { versionMetadata } = chart
  const rendered = loadChart(chart.files, chart.path, {
    ...helmOptionsOfRelease(helmRelease, scope),
    layers: [...chart.layers, ...layers],
    versionMetadata,
  })
  // `needsValues` takes the place of `rendered` for a chart that renders only with further values.
  const release = rendered.rendered ?? rendered.needsValues
  const defaults = helmControllerDefaults(scope, helmRelease)
  const context = { files: scope.context.files, helmRelease, defaults, definitions: release?.definitions }
  const createdNamespace = namespaceCreatedByRelease(helmRelease, scope, rendered.manifests)
  const prepared = (loaded: SourceLoadResult, hooks: { keepsAllHooks: boolean }): ReturnType<typeof prepareRelease> => {
    const result = prepareRelease(context, loaded, hooks)
    if (!createdNamespace || result.manifests.length === 0) return result
    return { ...result, manifests: [createdNamespace, ...result.manifests] }
  }
  const isWanted = (manifest: Manifest): boolean =>
    !(isSetForAction(helmRelease, 'install', 'disableHooks') && isHelmHook(manifest))
  const installed = (loaded: SourceLoadResult): ReturnType<typeof prepareRelease> =>
    prepared({ ...loaded, manifests: loaded.manifests.filter(isWanted) }, { keepsAllHooks: false })
  const { manifests, findings, assumptions, skipped } = installed(rendered)
  const delivery =
    rendered.rendered &&
    helmDelivery({
      rendered: rendered.rendered,
      prepare: (loaded) => prepared(loaded, { keepsAllHooks: true }),
      client: { ...helmController(helmRelease, defaults), createdNamespace },
    })
  return renderedApplicationOf(helmRelease, diagnostics, {
    type: 'helm',
    ...(!isRemotePath(chart.path) && { path: chart.path }),
    chartValues: { files: chart.valuesFiles, set: [] },
    manifests,
    delivery: delivery && { ...delivery, otherInputs: defaults },
    release: release && withPostProcessing(release, installed),
    findings: areKnown
      ? withDuplicateKeysAsErrors(findings, rendered.manifests)
      : withoutBlameOnOtherValues(findings).map((finding) =>
          manifests.length > 0 ? finding : asNotCheckedNote(helmRelease, finding),
        ),
    assumptions: [
      ...assumptions,
      ...dummyRevisionAssumptions(helmRelease, versionMetadata, manifests),
      ...unmodelledInstallAssumptions(helmRelease),
    ],
    skipped,
    missedApiVersions: rendered.missedApiVersions,
    hasUnknownValues: !areKnown,
  })
}
