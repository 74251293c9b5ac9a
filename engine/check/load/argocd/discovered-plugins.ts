/**
 * A config management plugin with a `discover` rule takes over each source that names no tool and that the rule matches. kubefold does not
 * run the plugin, so it does not know what such a source deploys.
 */

import { isLimitError } from '../../../std/budget.ts'
import { isMap } from '../../../std/json-value.ts'
import type { Application } from '../../model/applications/application.ts'
import { type FileTree, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import {
  fieldPlace,
  isFinding,
  type LocatedField,
  locatedAt,
  locatedFile,
  locatedManifest,
  locatedYamlString,
  textOrEmptyAt,
} from './field.ts'
import { namedTools } from './render-source.ts'
import { sourcesOf } from './repositories.ts'
import { entriesBelow, pathMatcher } from './tree.ts'

const childrenOf = (field: LocatedField): readonly LocatedField[] =>
  Object.keys(isMap(field.value) ? field.value : {}).map((key) => locatedAt(field, key))

const pluginsInConfigMaps = (files: FileTree, { manifests }: Application): readonly LocatedField[] =>
  manifests
    .filter((manifest) => kindOf(manifest) === 'ConfigMap')
    .flatMap((manifest) => childrenOf(locatedAt(locatedManifest(manifest), 'data')))
    .filter((entry) => textOrEmptyAt(entry).includes('ConfigManagementPlugin'))
    .map((entry) => locatedYamlString(files, entry))
    .flatMap((plugin) => (isFinding(plugin) ? [] : [locatedAt(plugin, 'spec')]))

/** The argo-cd chart is usually remote and not rendered, so its values files are read. */
function pluginsInValues(files: FileTree, { path }: Application): readonly LocatedField[] {
  if (!/argo-?cd/.test(path) || !isFolder(files, path)) return []
  return sortedNames(files, path)
    .filter((name) => /values.*\.ya?ml$/.test(name))
    .map((name) => locatedFile(files, join(path, name)))
    .flatMap((values) => (isFinding(values) ? [] : [values, locatedAt(values, 'argo-cd')]))
    .flatMap((values) => childrenOf(locatedAt(values, 'configs', 'cmp', 'plugins')))
}

/** Only a rule that looks for files is evaluated, and only for one source in a folder of the repository. */
function mayMatch(files: FileTree, rule: LocatedField, sources: readonly LocatedField[], folder: string): boolean {
  const deploying = sources.filter((source) => textOrEmptyAt(source, 'path') || textOrEmptyAt(source, 'chart'))
  if (deploying.every((source) => namedTools(source).length > 0)) return false
  const pattern = (textOrEmptyAt(rule, 'fileName') || textOrEmptyAt(rule, 'find', 'glob')).replace(/^\.\//, '')
  if (pattern === '' || deploying.length > 1 || !isFolder(files, folder)) return true
  const matches = pathMatcher(pattern.replaceAll('**/', '{,**/}'))
  const depth = pattern.includes('**') ? undefined : pattern.split('/').length
  try {
    return entriesBelow(files, folder, depth).some(({ path }) => matches(path))
  } catch (thrown) {
    // A folder that is too large to search may hold such a file.
    if (isLimitError(thrown)) return true
    throw thrown
  }
}

const argoSourcesOf = ({ deployedBy }: Application): readonly LocatedField[] =>
  deployedBy && kindOf(deployedBy) === 'Application' ? sourcesOf(locatedManifest(deployedBy)) : []

const pluginDoubt = (rule: LocatedField): Doubt => ({
  about: 'content',
  reason: 'an Argo CD plugin with a discovery rule may generate its manifests',
  place: fieldPlace(rule),
})

export function withPluginDoubts(files: FileTree, applications: readonly Application[]): readonly Application[] {
  if (!applications.some((one) => argoSourcesOf(one).length > 0)) return applications
  const rules = applications
    .flatMap((one) => [...pluginsInConfigMaps(files, one), ...pluginsInValues(files, one)])
    .map((plugin) => locatedAt(plugin, 'discover'))
    .filter((discover) => childrenOf(discover).length > 0)
  if (rules.length === 0) return applications
  // Each application comes after the one that deploys its Application.
  const rulesOfChildren = new Map<string, LocatedField>()
  return applications.map((application) => {
    const { deployedBy, entryPoint, path, manifests, doubts = [] } = application
    if (!deployedBy) return application
    const sources = argoSourcesOf(application)
    const rule =
      rulesOfChildren.get(`${entryPoint} ${titleOf(deployedBy)}`) ??
      rules.find((one) => mayMatch(files, one, sources, path))
    if (!rule) return application
    for (const child of manifests) rulesOfChildren.set(`${entryPoint} ${titleOf(child)}`, rule)
    return { ...application, doubts: [...doubts, pluginDoubt(rule)] }
  })
}
