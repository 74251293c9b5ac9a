/**
 * Recognises app-of-apps charts: Helm charts that render Argo CD Applications, and that are installed from outside the repository, for
 * example by Terraform. Their real values are unknown, so kubefold makes up one installation for each file such as `values-prod.yaml`.
 */

import type { JsonObject } from '../../../std/json-value.ts'
import { isWithin } from '../../../std/paths.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { baseName, join, relative } from '../../model/files/paths.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { LOCAL_SERVER } from '../argocd/clusters.ts'
import { locatedAt, locatedManifest, textItemsAt, textOrEmptyAt } from '../argocd/field.ts'
import { isApplicationOrSet, sourcesOf, THIS_REPOSITORY } from '../argocd/repositories.ts'
import { entriesBelow } from '../argocd/tree.ts'
import { chartField } from '../charts/chart-files.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { load, loadQuery } from '../files/load-query.ts'
import { lazyManifest, startOf } from '../files/positions.ts'
import { fileText } from '../files/text.ts'
import { pathInSource } from '../gitops/repository.ts'
import type { GitOpsObject } from '../gitops/tool.ts'
import type { DiscoveredSource } from './discovered-source.ts'

/**
 * A template that has `apiVersion: argoproj.io/…` and `kind: Application` on consecutive lines. The text is searched, because a template
 * such as `{{ range .Values.apps }}` renders nothing with the default values.
 */
const DECLARES_APPLICATION =
  /^apiVersion: *["']?argoproj\.io\/[^\n]*\s+kind: *["']?Application|^kind: *["']?Application(Set)?["']?\s+apiVersion: *["']?argoproj\.io\//m

/** Whether a chart renders Applications, or has a template for one. False if the user gave it values, since nothing is then made up. */
export function isAppOfAppsChart(
  { files, options, source }: DiscoveryContext,
  { path, file, manifests }: DiscoveredSource,
): boolean {
  const hasValues = source !== undefined || [...(options.values ?? []), ...(options.set ?? [])].length > 0
  if (hasValues || baseName(file) !== 'Chart.yaml' || !isFolder(files, path)) return false
  const templates = join(path, 'templates')
  return (
    manifests.some(isApplicationOrSet) ||
    entriesBelow(files, templates).some((entry) =>
      DECLARES_APPLICATION.test(fileText(files, join(templates, entry.path))),
    )
  )
}

/** `values-prod.yaml`, `values/prod.yaml` or `prod-values.yaml`. */
const VALUES_FILE = /^(?:values[-._/]([\w.-]+)|([\w.-]+)[-._]values)\.ya?ml$/
/** A file such as `values-example.yaml` documents or tests the chart, and is not installed. */
const NOT_AN_ENVIRONMENT = /^(defaults?|examples?|sample|secrets?|schema|template|ci|lint)$/
/**
 * A file such as `values-common.yaml` is usually passed before that of each environment.
 *
 * If fewer errors occur when it is an environment of its own, it is treated as one. The `confirm` line for this guess
 * names the file and not the chart.
 */
const USUALLY_COMMON = /^(common|base|global|shared)$/

/** The files such as `values-prod.yaml`, each with the name in it and its path relative to the chart. */
const namedValuesFiles = (files: FileTree, chart: string): readonly { name: string; path: string }[] =>
  entriesBelow(files, chart, 2).flatMap(({ path, isFolder }) => {
    const [, suffix, prefix] = VALUES_FILE.exec(path) ?? []
    const name = suffix ?? prefix
    return name && !isFolder ? [{ name, path }] : []
  })

/** The values files that apply first in every environment, relative to the chart, and those of them for which that is a guess. */
export function commonValuesOf(
  { files, config }: DiscoveryContext,
  chart: string,
): Record<'common' | 'uncertain', readonly string[]> {
  const stated = config.gitops?.commonValues?.map((path) => files.realPath(files.normalize(path)))
  if (stated) {
    const folder = files.realPath(chart)
    return {
      common: stated.filter((path) => isWithin(path, folder)).map((path) => relative(folder, path)),
      uncertain: [],
    }
  }
  const byName = namedValuesFiles(files, chart).flatMap(({ name, path }) => (USUALLY_COMMON.test(name) ? [path] : []))
  return { common: byName, uncertain: byName }
}

/** Paths relative to the chart, by environment. The `common` files come first in each. */
function valuesByEnvironment(
  files: FileTree,
  chart: string,
  common: readonly string[],
): ReadonlyMap<string, readonly string[]> {
  const own = namedValuesFiles(files, chart).filter(
    ({ name, path }) => !NOT_AN_ENVIRONMENT.test(name) && !common.includes(path),
  )
  return new Map(own.map(({ name, path }) => [name, [...common, path]]))
}

export interface ChartInstallation {
  readonly environment: string
  /** An Application that installs the chart with the values of the environment. */
  readonly gitOpsObject: GitOpsObject
}

interface InstallationKey {
  readonly object: JsonObject
  readonly valuesFile: string
}

/** An entry point is reused only if it starts from the very same manifests. */
const INSTALLATION = loadQuery(
  'installation',
  ({ valuesFile }: InstallationKey) => valuesFile,
  (_, { object, valuesFile }) => lazyManifest(object, () => startOf(valuesFile)),
)

/**
 * One installation for each environment. If an Application in `others` deploys the chart, it supplies the release name and the
 * namespace.
 *
 * A chart without a values file for any environment is rendered once, with its defaults.
 */
export function chartInstallationsOf(
  context: DiscoveryContext,
  root: string,
  { path }: DiscoveredSource,
  others: readonly Manifest[],
  common: readonly string[],
): readonly ChartInstallation[] {
  const { files, options } = context
  const isChart = (written: string): boolean => files.realPath(pathInSource(root, written)) === files.realPath(path)
  const bootstrap = others
    .filter(isApplicationOrSet)
    .map(locatedManifest)
    .find((application) => sourcesOf(application).some((source) => isChart(textOrEmptyAt(source, 'path'))))
  const bootstrapField = (...field: readonly string[]): string => (bootstrap ? textOrEmptyAt(bootstrap, ...field) : '')
  const name =
    bootstrapField('metadata', 'name') ||
    String(chartField(fileText(files, join(path, 'Chart.yaml')), 'name') ?? 'root')
  const syncOptions = bootstrap ? textItemsAt(locatedAt(bootstrap, 'spec'), 'syncPolicy', 'syncOptions') : []
  return [...valuesByEnvironment(files, path, common)].map(([environment, valueFiles]) => {
    const spec: JsonObject = {
      project: 'default',
      source: {
        repoURL: THIS_REPOSITORY,
        path: relative(files.realPath(root), files.realPath(path)) || '.',
        helm: { valueFiles, releaseName: bootstrapField('spec', 'source', 'helm', 'releaseName') },
      },
      destination: {
        server: LOCAL_SERVER,
        namespace: bootstrapField('spec', 'destination', 'namespace') || (options.namespace ?? 'argocd'),
      },
      syncPolicy: { syncOptions },
    }
    const object = { apiVersion: 'argoproj.io/v1alpha1', kind: 'Application', metadata: { name }, spec }
    const valuesFile = join(path, valueFiles.at(-1)!)
    return { environment, gitOpsObject: load(context, INSTALLATION, { object, valuesFile }) }
  })
}

/** Whether an Application holds values itself, which it may have from the defaults of the chart that rendered it. */
export const hasInlineValues = (gitOpsObject: GitOpsObject): boolean =>
  sourcesOf(locatedManifest(gitOpsObject)).some((source) =>
    ['values', 'valuesObject', 'parameters'].some((key) => locatedAt(source, 'helm', key).value !== undefined),
  )
