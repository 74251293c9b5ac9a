/** Reads the files `.argocd-source*.yaml` of a source whose Application is not in the input. Argo CD Image Updater keeps its images there. */
import { type JsonValue, jsonAtPath, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { unlessFailing } from '../../../std/unless-failing.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { type FileTree, isFolder, sortedNames } from '../../model/file-tree.ts'
import type { Place } from '../../model/finding.ts'
import { join } from '../../model/paths.ts'
import { applySetFlag, type SetFlag } from '../../model/set-flags.ts'
import { startOf } from './positions.ts'
import { fileText } from './text.ts'

interface SourceOverrides {
  readonly set: readonly SetFlag[]
  /** Set if the images of a kustomization are replaced. */
  readonly imagesPlace?: Place
}

function setFlagOf(parameter: JsonValue): SetFlag {
  const isString = jsonAtPath(parameter, 'forceString') ?? jsonAtPath(parameter, 'forcestring')
  const value = String(jsonAtPath(parameter, 'value') ?? '')
  const escaped = value.startsWith('{') ? value : value.replace(/(?<!\\),/g, '\\,')
  return { name: isString ? 'set-string' : 'set', argument: `${jsonTextAt(parameter, 'name')}=${escaped}` }
}

/** The file of an Application wins over the general one. Of those of several Applications, the first is used. */
export function sourceOverridesIn(files: FileTree, folder: string): SourceOverrides {
  const names = isFolder(files, folder) ? sortedNames(files, folder) : []
  const name =
    names.find((one) => /^\.argocd-source-.+\.yaml$/.test(one)) ?? names.find((one) => one === '.argocd-source.yaml')
  if (name === undefined) return { set: [] }
  const file = join(folder, name)
  const parsed = parseYaml(fileText(files, file))
  const settings = parsed.ok ? (parsed.value as JsonValue) : {}
  const flags = jsonListAt(settings, 'helm', 'parameters').map(setFlagOf)
  return {
    set: flags.filter((flag) => unlessFailing(() => applySetFlag({}, flag)) !== undefined),
    ...(jsonListAt(settings, 'kustomize', 'images').length > 0 && { imagesPlace: startOf(file) }),
  }
}
