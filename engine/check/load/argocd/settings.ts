/**
 * Reads Argo CD's own settings: the ConfigMap `argocd-cm`, or `configs.cm` in the values of the argo-cd chart.
 *
 * Upstream: github.com/argoproj/argo-cd/util/settings
 * Left out: the ArgoCD resource of the operator, and the `valuesFrom` and `parameters` of a chart that was not rendered.
 */

import { weakCache } from '../../../std/cache.ts'
import { isMap } from '../../../std/json-value.ts'
import { isFile } from '../../model/files/file-tree.ts'
import { join, segmentsOf } from '../../model/files/paths.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { incrementalFilter } from '../gitops/incremental-scan.ts'
import type { KnownObjects, RenderScope } from '../gitops/tool.ts'
import {
  isFinding,
  type LocatedField,
  locatedAt,
  locatedFile,
  locatedItemsAt,
  locatedManifest,
  locatedYamlString,
  textItemsAt,
  textOrEmptyAt,
} from './field.ts'

const CHART = 'argo-cd'
const SETTINGS_NAME = 'argocd-cm'

export interface ArgoSetting {
  /** Whether the input has Argo CD's settings. If not, the cluster may have any value. */
  readonly isKnown: boolean
  /** Whether they come from a deployed `argocd-cm`. */
  readonly isDeployed: boolean
  /** Undefined if the input does not set the key. */
  readonly field: LocatedField | undefined
  /** Empty if the input does not set the key. */
  readonly text: string
}

const specOf = (manifest: Manifest): LocatedField => locatedAt(locatedManifest(manifest), 'spec')

/** A local chart may have the argo-cd chart as a dependency. */
function mayInstallArgoCd(source: LocatedField): boolean {
  const chart = textOrEmptyAt(source, 'chart') || textOrEmptyAt(source, 'path')
  return /argo-?cd/.test(chart) || textOrEmptyAt(source, 'repoURL').endsWith(`/${CHART}`)
}

function installingSourcesOf(application: Manifest): readonly LocatedField[] {
  const spec = specOf(application)
  return [locatedAt(spec, 'source'), ...locatedItemsAt(spec, 'sources')].filter(mayInstallArgoCd)
}

const installingApplications = incrementalFilter((application) => installingSourcesOf(application).length > 0)
const installingReleases = incrementalFilter(
  (release) => textOrEmptyAt(specOf(release), 'chart', 'spec', 'chart') === CHART,
)

/** The Applications that may install Argo CD, followed by the HelmReleases that do. */
export const argoInstallersAmong = (objectsOfKind: KnownObjects['ofKind']): readonly Manifest[] => [
  ...installingApplications(objectsOfKind('Application')),
  ...installingReleases(objectsOfKind('HelmRelease')),
]

/** The values of a source that may install Argo CD, from weakest to strongest. */
function installerValues({ context: { files }, root }: RenderScope, source: LocatedField): readonly LocatedField[] {
  const folder = textOrEmptyAt(source, 'path')
  const inRepository = (file: string): readonly string[] => {
    // `$values/argocd/values.yaml` names a file of another source, which is taken to be this repository.
    if (file.startsWith('$')) return [file.slice(file.indexOf('/') + 1)]
    return folder === '' ? [] : [`${folder}/${file}`]
  }
  const fromFiles = ['values.yaml', ...textItemsAt(source, 'helm', 'valueFiles')]
    .flatMap(inRepository)
    .filter((path) => !segmentsOf(path).includes('..'))
    .map((path) => join(root, `./${path}`))
    .filter((file) => isFile(files, file))
    .map((file) => locatedFile(files, file))
  const valuesObject = locatedAt(source, 'helm', 'valuesObject')
  const inline = valuesObject.value ? valuesObject : locatedYamlString(files, locatedAt(source, 'helm', 'values'))
  return [...fromFiles, inline].flatMap((values) => (isFinding(values) ? [] : [values, locatedAt(values, CHART)]))
}

function settingsInChartValues(scope: RenderScope): readonly LocatedField[] {
  const valuesOf = (installer: Manifest): readonly LocatedField[] =>
    kindOf(installer) === 'HelmRelease'
      ? [locatedAt(specOf(installer), 'values')]
      : installingSourcesOf(installer).flatMap((source) => installerValues(scope, source))
  return scope.declared
    .argoInstallers()
    .flatMap(valuesOf)
    .map((values) => locatedAt(values, 'configs', 'cm'))
    .filter(({ value }) => isMap(value))
}

const settingsInConfigMaps = ({ named }: KnownObjects): readonly LocatedField[] =>
  named('ConfigMap', SETTINGS_NAME).map((configMap) => locatedAt(locatedManifest(configMap), 'data'))

interface SettingsInRepository {
  readonly root: string
  readonly settings: readonly LocatedField[]
}

/** An Application asks for several settings. The input may have several repositories, and values files are relative to the root. */
const latestDeclaredSettings = weakCache<RenderScope['declared'], SettingsInRepository>()

function declaredSettings(scope: RenderScope): readonly LocatedField[] {
  const { declared, root } = scope
  const latest = latestDeclaredSettings.get(declared)
  if (latest?.root === root) return latest.settings
  const settings = [...settingsInChartValues(scope), ...settingsInConfigMaps(declared)]
  latestDeclaredSettings.set(declared, { root, settings })
  return settings
}

/** The settings that are written anywhere in the input, as plain data. A values file does not count as deployed because of this read. */
export function declaredSettingValues(scope: RenderScope): readonly unknown[] {
  const { files } = scope.context
  const context = { ...scope.context, files: files.unrecorded ?? files }
  return declaredSettings({ ...scope, context }).map(({ value }) => value)
}

/** A deployed `argocd-cm` replaces what is only written in the input, which may be a patch or belong to another cluster. */
export function argoSetting(scope: RenderScope, key: string): ArgoSetting {
  const deployed = settingsInConfigMaps(scope.deployed)
  const isDeployed = deployed.length > 0
  const settings = isDeployed ? deployed : declaredSettings(scope)
  const field = settings.map((data) => locatedAt(data, key)).findLast(({ value }) => value !== undefined)
  return { isKnown: settings.length > 0, isDeployed, field, text: field ? textOrEmptyAt(field) : '' }
}

/** The items of a setting whose text is a YAML list. Undefined if the input does not set the key. */
export function argoSettingItems(scope: RenderScope, key: string): readonly LocatedField[] | undefined {
  const { field } = argoSetting(scope, key)
  if (!field) return undefined
  const list = locatedYamlString(scope.context.files, field)
  return isFinding(list) ? [] : locatedItemsAt(list)
}
