/**
 * Loads charts and kustomizations as drafts, and turns drafts into applications. A draft has the manifests as they were
 * rendered or built, before `prepare` handles encrypted values, variables, hooks and the namespace.
 *
 * With `--base`, a source that the change does not reach is not rendered, and its draft has an outline: a record of the source that
 * takes the place of its objects. See `model/files/outline.ts`.
 */

import { lazy } from '../../../std/cache.ts'
import type { Application, Skipped, SourceLoadResult, SourceType } from '../../model/applications/application.ts'
import { withGuesses } from '../../model/applications/guess.ts'
import type { Release } from '../../model/applications/helm-release.ts'
import { baseName, clean, join } from '../../model/files/paths.ts'
import { chartField, localDependencies } from '../charts/chart-files.ts'
import { versionCapabilities } from '../charts/helm-environment.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { ignoredStatusNotes } from '../files/dumped-status.ts'
import { readKustomization } from '../files/kustomize-references.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { sourceOverridesIn } from '../files/source-overrides.ts'
import { fileText } from '../files/text.ts'
import { apiVersionsOf } from '../gitops/api-versions.ts'
import { withPostProcessing } from '../helm/adjust.ts'
import { isForHelmfile, withDefaultsOnly } from '../helm/chart-defaults.ts'
import { type LoadedChart, loadChart } from '../helm/helm.ts'
import { likelyNamespace, namespaceGuess } from '../helm/namespace-guess.ts'
import { loadKustomization } from '../kustomize/kustomize.ts'
import { buildRepeatably, type RepeatableBuild } from '../kustomize/kustomize-charts.ts'
import { type LoadedUnit, outlineOf, unitLoader } from '../outline/units.ts'
import { prepare } from '../prepare/prepare.ts'
import type { VariableValues } from '../prepare/variables.ts'
import { HELM_COMMAND, helmDelivery } from '../steps/helm.ts'
import { kubectlWithCharts } from '../steps/kubectl.ts'
import type { FoundSources } from './find.ts'

/** An application before `prepare`, with the namespace that the user chose for it. */
export type UnpreparedApplication = Application & {
  readonly namespace: string | undefined
  /** For a kustomization with charts: builds it again with other random values and another time. */
  readonly repeatableBuild?: RepeatableBuild
  /** The values that its pipeline gives to `envsubst`. Those of the Config win. */
  readonly variables?: VariableValues
} & Pick<LoadedChart, 'rendered' | 'needsValues'>

export function unpreparedApplicationOf(
  { source, options }: DiscoveryContext,
  type: SourceType,
  path: string,
  loaded: SourceLoadResult & Partial<UnpreparedApplication>,
  name = path,
): UnpreparedApplication {
  const { manifests, findings, assumptions, blankValues, rendered, needsValues, repeatableBuild, outline } = loaded
  // `installed` is set if the base is a dump, and `source` is the Config's entry for this application.
  const namespaceFromDump = options.installed && (rendered?.namespace ?? options.installed.namespace)
  const namespace = options.namespace ?? source?.namespace ?? namespaceFromDump
  return {
    name: source?.name ?? name,
    type,
    path,
    manifests,
    findings,
    assumptions,
    namespace,
    ...(blankValues && { blankValues }),
    ...(rendered && { rendered }),
    ...(needsValues && { needsValues }),
    ...(repeatableBuild && { repeatableBuild }),
    ...(outline && { outline }),
  }
}

const NOTHING_PRODUCED: Readonly<Record<SourceType, string>> = {
  manifests: 'holds no objects to apply',
  kustomize: 'the kustomization produces no objects',
  helm: 'the chart renders no objects with these values',
}

type PreparedDrafts = Record<'applications' | 'emptyCharts', readonly Application[]> & {
  readonly skipped: readonly Skipped[]
}

type PlaceholderReplacer = (draft: UnpreparedApplication) => UnpreparedApplication

/** What may be varied of the namespace and the release name. Flux applies the folders of its cluster as they are written, and a real cluster (`installed`) shows where an application runs. */
function openInstallTargetOf(
  context: DiscoveryContext,
  draft: UnpreparedApplication,
  withPlaceholdersReplaced: PlaceholderReplacer,
): Pick<Application, 'isNamespaceGuessed' | 'renderAt'> {
  const { path, rendered, environment } = draft
  if (environment !== undefined || context.options.installed) return {}
  const guess = draft.namespace === undefined || draft.isNamespaceGuessed ? { isNamespaceGuessed: true as const } : {}
  if (!rendered) return guess
  const { helmOptions } = rendered
  const renderAt: Application['renderAt'] = ({ namespace = draft.namespace, releaseName = helmOptions.name }) => {
    const loaded = loadChart(context.files, path, { ...helmOptions, namespace, name: releaseName })
    const moved = { ...unpreparedApplicationOf(context, 'helm', path, loaded), namespace }
    const { evidence, isEditedByPipeline } = draft
    const alike = { ...moved, evidence, ...(isEditedByPipeline && { isEditedByPipeline }) }
    return prepareApplication(context, alike, withPlaceholdersReplaced).applications[0] ?? { manifests: [] }
  }
  return { ...guess, renderAt }
}

/** Prepares a draft, and gives it the tool that deploys it. One with neither objects nor findings is skipped. */
function prepareApplication(
  context: DiscoveryContext,
  original: UnpreparedApplication,
  withPlaceholdersReplaced: PlaceholderReplacer,
): PreparedDrafts {
  const { config } = context
  const { namespace, variables, rendered, needsValues, repeatableBuild, ...draft } = original
  const prepareDraft = (loaded: SourceLoadResult, { keepsAllHooks = false } = {}): ReturnType<typeof prepare> =>
    prepare(withPlaceholdersReplaced({ ...original, ...loaded }), {
      namespace,
      variables: { ...variables, ...config.variables },
      keepsAllHooks,
    })
  const { skipped, ...loaded } = prepareDraft(draft)
  const byHelm =
    rendered &&
    helmDelivery({ rendered, prepare: (one) => prepareDraft(one, { keepsAllHooks: true }), client: HELM_COMMAND })
  const byKubectl =
    repeatableBuild &&
    kubectlWithCharts(loaded.manifests, {
      inputs: repeatableBuild.inputs,
      run: (seed) => prepareDraft(repeatableBuild.run(seed)),
    })
  const delivery = byHelm ?? byKubectl
  // `needsValues` takes the place of `rendered` for a chart that renders only with further values.
  const chart = rendered ?? needsValues
  const release = chart && withPostProcessing(chart, (one) => prepareDraft(one))
  const application = {
    ...draft,
    ...loaded,
    ...(namespace && { installNamespace: namespace }),
    ...(delivery && { delivery }),
    ...(release && { release }),
    ...openInstallTargetOf(context, original, withPlaceholdersReplaced),
  }
  if (!draft.outline && loaded.manifests.length + loaded.findings.length === 0)
    return {
      applications: [],
      emptyCharts: delivery ? [application] : [],
      skipped: [...skipped, { file: draft.path, reason: NOTHING_PRODUCED[draft.type] }],
    }
  const notes = draft.type === 'manifests' ? ignoredStatusNotes(draft.manifests) : []
  return { applications: [{ ...application, findings: [...loaded.findings, ...notes] }], emptyCharts: [], skipped }
}

export function prepareApplications(
  context: DiscoveryContext,
  drafts: readonly UnpreparedApplication[],
  withPlaceholdersReplaced: PlaceholderReplacer,
): PreparedDrafts {
  const prepared = drafts.map((draft) => prepareApplication(context, draft, withPlaceholdersReplaced))
  return {
    applications: prepared.flatMap(({ applications }) => applications),
    emptyCharts: prepared.flatMap(({ emptyCharts }) => emptyCharts),
    skipped: prepared.flatMap(({ skipped }) => skipped),
  }
}

/** The Helm release that the flags and the Config describe. The flags win. */
export function releaseOf({ files, options, config, source, existing }: DiscoveryContext): Release {
  const own = source && 'chart' in source ? source : undefined
  return {
    name: options.release ?? own?.release,
    namespace: options.namespace ?? source?.namespace,
    values: [...(own?.values ?? []), ...(options.values ?? [])].map((path) => clean(files.normalize(path))),
    set: [...(own?.set ?? []), ...(options.set ?? [])],
    ...versionCapabilities(config),
    apiVersions: [
      ...existing.flatMap(apiVersionsOf),
      ...(options.installed?.apiVersions ?? []),
      ...(options.apiVersions ?? []),
    ],
  }
}

/**
 * With a dump as `--base`, gives the release the name and the namespace under which the chart is installed. `isAlone` says that no other
 * chart was found with it.
 */
export function asInstalled(
  { files, options, config }: DiscoveryContext,
  release: Release,
  path: string,
  isAlone: boolean,
): Release {
  const { installed } = options
  if (!installed) return release
  const packaged = baseName(path).replace(/(-v?\d+\.\d+\.\d.*)?\.(tgz|tar\.gz)$/, '')
  const chart = String(chartField(fileText(files, join(path, 'Chart.yaml')), 'name') ?? packaged)
  const isOnlyChart = isAlone && (config.sources ?? []).length <= 1
  const found = installed.releaseOf(files, { chart, name: release.name, namespace: release.namespace, isOnlyChart })
  return {
    ...release,
    name: found?.name ?? release.name,
    namespace: release.namespace ?? found?.namespace ?? installed.namespace,
  }
}

interface SourceKey {
  readonly path: string
}

type LoadedSource = LoadedChart & LoadedUnit & Pick<UnpreparedApplication, 'repeatableBuild'>

function sourceLoader<Key extends SourceKey>(
  name: string,
  render: (context: DiscoveryContext, key: Key) => LoadedSource,
): (context: DiscoveryContext, key: Key) => LoadedSource {
  const loadUnit = unitLoader<Key, LoadedSource>(
    name,
    ({ path }) => path,
    (context, key) => {
      const outlined = key.isOutline && outlineOf(context, key.unit, (deferring) => render(deferring, key))
      return outlined || render(context, key)
    },
  )
  return (context, key) => loadUnit(context, [key.path], key)
}

interface ChartKey extends SourceKey {
  readonly release: Release
  readonly hasOnlyDefaults: boolean
}

const loadChartSource = sourceLoader('chart source', ({ files }, { path, release, hasOnlyDefaults }: ChartKey) => {
  const loaded = loadChart(files, path, release)
  if (!hasOnlyDefaults || files.deferral) return loaded
  return { ...withDefaultsOnly(files, path, loaded), fileCount: loaded.fileCount }
})

const loadKustomizationSource = sourceLoader('kustomization', ({ files, referencesOf }, { path }) => ({
  ...buildRepeatably((seed) => loadKustomization(files, path, referencesOf(path), { seed })),
  fileCount: 0,
}))

export const kustomizationDraftOf = (context: DiscoveryContext, path: string): UnpreparedApplication =>
  unpreparedApplicationOf(context, 'kustomize', path, loadKustomizationSource(context, { path }))

interface LoadedSources {
  readonly drafts: readonly UnpreparedApplication[]
  readonly skipped: readonly Skipped[]
  readonly fileCount: number
}

function withNamespaceGuess(
  { files, options }: DiscoveryContext,
  draft: UnpreparedApplication,
  renderIn: (namespace: string) => UnpreparedApplication,
): UnpreparedApplication {
  if (draft.blankValues !== 'any' || draft.namespace !== undefined) return draft
  const guessesAnother = isForHelmfile(files, draft.path) && !options.keepsFormerNames
  const namespace = guessesAnother ? likelyNamespace(draft.manifests) : undefined
  const placed =
    namespace === undefined ? draft : { ...renderIn(namespace), namespace, isNamespaceGuessed: true as const }
  return withGuesses(placed, [namespaceGuess(draft.path, namespace)])
}

/** The parameters of `.argocd-source*.yaml` are meant to be merged into the values of an Application, which are not known. */
function withOverridesGuess(
  context: DiscoveryContext,
  draft: UnpreparedApplication,
  withoutParameters: () => UnpreparedApplication,
): UnpreparedApplication {
  const place = sourceOverridesIn(context.files, draft.path).parametersPlace
  if (!place) return draft
  const message = 'was rendered with the parameters of this file, but without the values of its Argo CD Application'
  const otherReading = lazy(() => prepareApplication(context, withoutParameters(), (one) => one).applications)
  const mayCause = (): boolean => otherReading().some(({ manifests }) => manifests.length > 0)
  return withGuesses(draft, [
    { assumption: { topic: 'input', subject: draft.path, message, place }, mayCause, otherReading },
  ])
}

/** Renders the charts, except those that another chart or a kustomization includes (`used`) and the user did not name. */
export function loadCharts(
  context: DiscoveryContext,
  { charts, roots }: FoundSources,
  used: ReadonlySet<string>,
): LoadedSources {
  const { files } = context
  const dependencies = new Set(charts.flatMap((chart) => localDependencies(files, chart)).map(files.realPath))
  const isIncluded = (chart: string): boolean =>
    dependencies.has(files.realPath(chart)) || used.has(files.realPath(chart))
  const isLibrary = (chart: string): boolean =>
    chartField(fileText(files, join(chart, 'Chart.yaml')), 'type') === 'library'
  const own = [...new Set(charts)].filter((chart) => roots.includes(chart) || !isIncluded(chart))
  const release = releaseOf(context)
  const hasOnlyDefaults = (chart: string): boolean =>
    !context.source && !roots.includes(chart) && release.values.length + release.set.length === 0
  const hasValues = context.source !== undefined || release.values.length + release.set.length > 0
  const render = (path: string, installed: Release, { usesOverrides = !hasValues } = {}): LoadedSource => {
    const set = usesOverrides ? sourceOverridesIn(files, path).set : installed.set
    return loadChartSource(context, { path, release: { ...installed, set }, hasOnlyDefaults: hasOnlyDefaults(path) })
  }
  const loaded = own
    .filter((chart) => !isLibrary(chart))
    .map((chart) => ({ chart, ...render(chart, asInstalled(context, release, chart, own.length === 1)) }))
  const chartValues = { files: release.values, set: release.set }
  const draftOf = (chart: string, source: LoadedSource): UnpreparedApplication => ({
    ...unpreparedApplicationOf(context, 'helm', chart, source),
    chartValues,
  })
  return {
    drafts: loaded.map(({ chart, ...source }) => {
      const draft = withNamespaceGuess(context, draftOf(chart, source), (namespace) =>
        draftOf(chart, render(chart, { ...release, namespace })),
      )
      const { namespace } = draft
      const withoutParameters = (): UnpreparedApplication => ({
        ...draftOf(chart, render(chart, { ...release, namespace }, { usesOverrides: false })),
        namespace,
      })
      return hasValues ? draft : withOverridesGuess(context, draft, withoutParameters)
    }),
    skipped: own.filter(isLibrary).map((chart) => ({ file: join(chart, 'Chart.yaml'), reason: 'a library chart' })),
    fileCount: loaded.reduce((sum, { fileCount }) => sum + fileCount, 0),
  }
}

/** Builds the kustomizations, except those that another one includes (`used`) and the user did not name. */
export function loadKustomizations(
  context: DiscoveryContext,
  { kustomizations, roots }: FoundSources,
  used: ReadonlySet<string>,
): LoadedSources {
  const { files, referencesOf } = context
  const isComponent = (folder: string): boolean => readKustomization(files, folder).kind === 'Component'
  const all = [...new Set(kustomizations)]
  // Every kustomization in a cycle is included by another. They are built anyway, so that kustomize reports the cycle.
  const usesItself = (folder: string): boolean =>
    referencesOf(folder).some(({ path }) => files.realPath(path) === files.realPath(folder))
  const own = all.filter((folder) => roots.includes(folder) || !used.has(files.realPath(folder)) || usesItself(folder))
  const built = own.filter((folder) => !isComponent(folder))
  const reason = 'a kustomize Component that no kustomization here uses'
  const read = built.flatMap((folder) => [folder, ...referencesOf(folder).map(({ path }) => path)])
  return {
    drafts: built.map((folder) => kustomizationDraftOf(context, folder)),
    skipped: own.filter(isComponent).map((folder) => ({ file: kustomizationFile(files, folder)!, reason })),
    fileCount: new Set(read).size,
  }
}
