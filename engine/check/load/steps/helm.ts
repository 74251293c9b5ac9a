/**
 * Describes how a chart is installed, upgraded and removed as a Helm release, by the `helm` command or by Flux's helm-controller. The
 * result is a `DeliveryTool`, whose steps the checker performs on a simulated cluster. An `Application` is the set of manifests of one
 * revision, not an Argo CD object.
 */
import { hasKeepPolicy, MANAGER } from '../../../helm/kube-client.ts'
import { memoize } from '../../../std/cache.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import { minutes } from '../../../std/time.ts'
import type { Application, SourceLoadResult } from '../../model/applications/application.ts'
import type {
  ChartContents,
  DeliveryStep,
  DeliveryTool,
  HelmRelease,
  ReleaseOperation,
  ToolName,
  WriteMethod,
} from '../../model/applications/delivery.ts'
import { FIRST_REVISION, type RenderedRelease, type Revision } from '../../model/applications/helm-revision.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { hookEvents, runsOnInstall } from '../../model/objects/hooks.ts'
import { kindOf, nameOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { newKindFindings } from './helm-new-kinds.ts'
import { type HelmLookup, helmLookupIn, releaseNameIn, renderRevision } from './helm-render.ts'
import {
  type HelmActionOptions,
  helmEventsOf,
  isHelmHook,
  NO_CONTENTS,
  releaseSteps,
  uninstallSteps,
  withoutObjects,
} from './helm-steps.ts'

/** A program that runs Helm's actions. */
export interface HelmClient {
  readonly tool: ToolName
  readonly action: string
  readonly optionsFor: (operation: ReleaseOperation) => HelmActionOptions
  /** How a release is uninstalled when it is removed or replaced, or else why it stays. */
  readonly uninstall: HelmActionOptions | { readonly reason: string }
  readonly storageNamespace?: string
  /** It is among the manifests, but is no part of the release: it is created first, and is never deleted. */
  readonly createdNamespace?: Manifest | undefined
  readonly unknownFields?: DeliveryTool['unknownFields']
  /** A release whose chart has another name is uninstalled and installed again. */
  readonly reinstallsOtherChart?: boolean
  /** Edited files of a chart start no upgrade until its version changes. */
  readonly waitsForNewVersion?: boolean
  /** The settings of an upgrade that are not modelled. */
  readonly assumptions?: readonly Assumption[]
}

export const DEFAULT_HELM_TIMEOUT = minutes(5)

/** The seed differs from that of the installation, so random functions draw new values. */
const UPGRADE: Revision = { number: 2, seed: 2 }

const APPLY: WriteMethod = { type: 'server-side', manager: MANAGER }

/** A Job with Argo CD's hook annotation shows that Argo CD deploys the chart, and Argo CD recreates it on every sync. */
const isArgoJob = (manifest: Manifest): boolean =>
  /^(Job|Pod)$/.test(kindOf(manifest)) && hookEvents(manifest.object).length > 0

export const HELM_COMMAND: HelmClient = {
  tool: 'Helm',
  action: 'helm upgrade',
  optionsFor: (operation) => ({
    methodOf: (manifest) => (isArgoJob(manifest) ? { ...APPLY, recreates: 'always' } : APPLY),
    hookMethod: APPLY,
    timeout: DEFAULT_HELM_TIMEOUT,
    runsHooks: true,
    waitsFor: () => false,
    takesOwnership: false,
    crdPolicy: operation === 'install' ? 'create' : 'skip',
  }),
  uninstall: { reason: 'its Helm release is only removed by "helm uninstall"' },
}

export interface ChartDelivery {
  readonly rendered: RenderedRelease
  /** Post-processes newly rendered manifests in the same way as the first render, but keeps the hooks of all events. */
  readonly prepare: (loaded: SourceLoadResult) => SourceLoadResult
  readonly client: HelmClient
}

function contentsOf({ definitions }: RenderedRelease, manifests: readonly Manifest[]): ChartContents {
  const isDefinition = (manifest: Manifest): boolean => definitions.has(`${kindOf(manifest)} ${nameOf(manifest)}`)
  // `hookEvents` also reads Argo CD's annotation. Such a hook counts as an ordinary object if it runs on installation.
  const isDeployed = ({ object }: Manifest): boolean =>
    hookEvents(object).length === 0 || runsOnInstall(hookEvents(object))
  const templated = manifests.filter((manifest) => !isDefinition(manifest))
  return {
    crds: manifests.filter(isDefinition),
    hooks: templated.filter(isHelmHook),
    objects: templated.filter((manifest) => !isHelmHook(manifest) && isDeployed(manifest)),
  }
}

/** What was deployed before: the same release, another release, or objects that Helm did not install. */
interface Predecessor {
  readonly isSameRelease: boolean
  readonly contentsOf: (previous: readonly Manifest[]) => ChartContents
}

/** The release name for an upgrade from `before`. If the user gave no name, the release keeps its old one, even if the chart is renamed. */
function nameAfter({ name, isNamed }: RenderedRelease, before: Application): string {
  if (isNamed) return name
  const old = before.delivery?.release
  if (old) return old.isNamed ? name : old.name
  const names = new Set(before.manifests.flatMap(({ object }) => releaseNameIn(object) ?? []))
  return names.size === 1 ? String([...names][0]) : name
}

function releasePredecessorOf(
  release: HelmRelease,
  { reinstallsOtherChart }: HelmClient,
  before: Application,
): Predecessor {
  const old = before.delivery?.release
  if (old) {
    const hasSameIdentity =
      old.name === release.name &&
      old.namespace === release.namespace &&
      old.storageNamespace === release.storageNamespace
    const isReinstalled = reinstallsOtherChart === true && old.chartName !== release.chartName
    return { isSameRelease: hasSameIdentity && !isReinstalled, contentsOf: old.contentsOf }
  }
  const isOwned = ({ object }: Manifest): boolean => releaseNameIn(object) === release.name
  return {
    isSameRelease: before.manifests.some(isOwned),
    contentsOf: (previous) => ({ ...NO_CONTENTS, objects: previous.filter(isOwned) }),
  }
}

/** The same release is upgraded. Otherwise the chart is installed, and the old release is uninstalled first or left behind. */
function stepsAfter(
  release: HelmRelease,
  client: HelmClient,
  { isSameRelease, contentsOf }: Predecessor,
): DeliveryTool['steps'] {
  const owner = { name: release.name, namespace: release.namespace }
  const { uninstall, createdNamespace } = client
  const namespaceSteps: readonly DeliveryStep[] = createdNamespace
    ? [
        {
          type: 'apply',
          manifests: [createdNamespace],
          methodOf: client.optionsFor('install').methodOf,
          onlyCreates: true,
        },
      ]
    : []
  return (requested, previous, manifests) => {
    const old = contentsOf(previous)
    const next = release.contentsOf(manifests)
    const operation = isSameRelease ? requested : 'install'
    const ownSteps = releaseSteps(
      operation,
      owner,
      [isSameRelease ? old : NO_CONTENTS, next],
      client.optionsFor(operation),
    )
    const steps = [...namespaceSteps, ...ownSteps]
    const keep = (left: readonly Manifest[], reason: string): readonly DeliveryStep[] =>
      left.length > 0 ? [{ type: 'keep', manifests: left, reason }] : []
    const foreign = withoutObjects(previous, [...old.objects, ...old.hooks, ...old.crds, ...manifests])
    const others = keep(foreign, `it is not part of the Helm release "${release.name}"`)
    if (isSameRelease) return [...steps, ...others]
    if ('reason' in uninstall)
      return [...steps, ...keep(withoutObjects(old.objects, manifests), uninstall.reason), ...others]
    return [...uninstallSteps(old, next, uninstall), ...steps, ...others]
  }
}

/** @param before The application of the old revision. Undefined for a first installation. */
function deliveryAfter(chart: ChartDelivery, before: Application | undefined): DeliveryTool {
  const { rendered, client } = chart
  const { tool, action: actionName, uninstall } = client
  const name = before ? nameAfter(rendered, before) : rendered.name
  const prepared = memoize((manifests: readonly Manifest[]) =>
    chart.prepare({ manifests, findings: [], assumptions: [] }),
  )
  const renderAs = (revision: Revision, read: HelmLookup): SourceLoadResult => {
    const { manifests, findings } = renderRevision(rendered, { ...revision, name }, read)
    const assumptions = revision.seed === FIRST_REVISION.seed ? [] : (client.assumptions ?? [])
    const result = prepared(manifests)
    return { manifests: result.manifests, findings: [...findings, ...result.findings], assumptions }
  }
  const release: HelmRelease = {
    name,
    isNamed: rendered.isNamed,
    namespace: rendered.namespace,
    storageNamespace: client.storageNamespace ?? rendered.namespace,
    chartName: rendered.chartName,
    editableChartVersions: rendered.ownVersions,
    inputs: rendered.observed.inputs,
    hookEvents: () => rendered.first.manifests.flatMap(helmEventsOf),
    chart: rendered.chart,
    values: rendered.values,
    contentsOf: (manifests) =>
      contentsOf(rendered, client.createdNamespace ? withoutObjects(manifests, [client.createdNamespace]) : manifests),
    renderFirst: () => renderAs(FIRST_REVISION, () => undefined),
    renderNextVersion: (world) =>
      renderAs({ ...UPGRADE, isNextVersion: true }, (...query) => helmLookupIn(world())(...query)),
  }
  const predecessor = before ? releasePredecessorOf(release, client, before) : { isSameRelease: true, ...release }
  // The objects of a replaced release are gone by the time that the new one calls `lookup`.
  const isUninstalled = (object: JsonObject): boolean =>
    !('reason' in uninstall) && releaseNameIn(object) !== undefined && !hasKeepPolicy(object)
  return {
    tool,
    actionName,
    unknownFields: client.unknownFields,
    release,
    renderInputs: {
      values: rendered.inputs,
      upgradeTriggers: client.waitsForNewVersion ? [rendered.chart.metadata.version, rendered.values] : rendered.inputs,
      readsCluster: rendered.observed.lookups.length > 0,
    },
    render: (operation, world, attempt = 0) => {
      // A rollback sends the stored manifests of the earlier revision.
      if (operation === 'rollback') return release.renderFirst()
      if (operation === 'install') return renderAs(FIRST_REVISION, helmLookupIn(world))
      const upgrade = { ...UPGRADE, seed: UPGRADE.seed + attempt }
      if (!predecessor.isSameRelease) return renderAs({ ...upgrade, number: 1 }, helmLookupIn(world, isUninstalled))
      const next = renderAs(upgrade, helmLookupIn(world))
      const appliesDefinitions = client.optionsFor('upgrade').crdPolicy !== 'skip'
      const unknown = before
        ? newKindFindings(before.manifests, release.contentsOf(next.manifests), appliesDefinitions)
        : []
      return { ...next, findings: [...next.findings, ...unknown] }
    },
    steps: stepsAfter(release, client, predecessor),
    removalSteps: (previous) =>
      'reason' in uninstall
        ? [{ type: 'keep', manifests: release.contentsOf(previous).objects, reason: uninstall.reason }]
        : uninstallSteps(release.contentsOf(previous), NO_CONTENTS, uninstall),
    forRelease: (other) => deliveryAfter({ ...chart, rendered: other }, before),
    forUpgradeFrom: (application) => deliveryAfter(chart, application),
  }
}

export const helmDelivery = (chart: ChartDelivery): DeliveryTool => deliveryAfter(chart, undefined)
