/** Reads the files `.argocd-source*.yaml` of a source whose Application is not in the input. Argo CD Image Updater keeps its images there. */
import { mergePatch } from '../../../api/merge-patch.ts'
import { type JsonValue, jsonAtPath, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { unlessFailing } from '../../../std/unless-failing.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { type FileTree, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { applySetFlag, type SetFlag } from '../../model/files/set-flags.ts'
import type { Place } from '../../model/findings/finding.ts'
import { startOf } from './positions.ts'
import { fileText } from './text.ts'

interface SourceOverrides {
  readonly set: readonly SetFlag[]
  /** Set if the chart gets parameters. */
  readonly parametersPlace?: Place
  /** Set if the images of a kustomization are replaced. */
  readonly imagesPlace?: Place
}

/** In the order in which Argo CD merges them. */
export const overrideFileNames = (application: string): readonly string[] => [
  '.argocd-source.yaml',
  `.argocd-source-${application.replaceAll('/', '')}.yaml`,
]

/** Argo CD escapes the commas of a value, unless it is a list such as {a,b}. */
export const escapedParameter = (value: string): string =>
  /^\{.*\}$/s.test(value) ? value : value.replace(/(?<!\\),/g, '\\,')

function setFlagOf(parameter: JsonValue): SetFlag {
  const isString = jsonAtPath(parameter, 'forceString') ?? jsonAtPath(parameter, 'forcestring')
  const value = String(jsonAtPath(parameter, 'value') ?? '')
  return {
    name: isString ? 'set-string' : 'set',
    argument: `${jsonTextAt(parameter, 'name')}=${escapedParameter(value)}`,
  }
}

/** The file of an Application is merged into the general one. Of those of several Applications, the first is used. */
export function sourceOverridesIn(files: FileTree, folder: string): SourceOverrides {
  const names = isFolder(files, folder) ? sortedNames(files, folder) : []
  const application = names.map((name) => /^\.argocd-source-(.+)\.yaml$/.exec(name)?.[1]).find(Boolean) ?? ''
  const paths = overrideFileNames(application)
    .filter((name) => names.includes(name))
    .map((name) => join(folder, name))
  const file = paths.at(-1)
  if (file === undefined) return { set: [] }
  const settings = paths.reduce<JsonValue>((merged, path) => {
    const parsed = parseYaml(fileText(files, path))
    return parsed.ok && parsed.value ? (mergePatch(merged as never, parsed.value as never) as JsonValue) : merged
  }, {})
  const flags = jsonListAt(settings, 'helm', 'parameters').map(setFlagOf)
  return {
    set: flags.filter((flag) => unlessFailing(() => applySetFlag({}, flag)) !== undefined),
    ...(flags.length > 0 && { parametersPlace: startOf(file) }),
    ...(jsonListAt(settings, 'kustomize', 'images').length > 0 && { imagesPlace: startOf(file) }),
  }
}
