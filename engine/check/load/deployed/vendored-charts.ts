/** Recognises a vendored chart, which was copied from another repository. */
import { type JsonValue, jsonListAt } from '../../../std/json-value.ts'
import { parseYaml } from '../../../std/yaml.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { baseName, join, relative } from '../../model/files/paths.ts'
import { fileText } from '../files/text.ts'
import { repositoryKey } from '../gitops/repository.ts'

const VENDOR_FOLDER = /(?:^|\/)(?:vendor(?:ed)?|third[-_]party)\//
/** `https://github.com/acme/REPOSITORY/tree/main/FOLDER` */
const FOLDER_URL = /\/([^/]+)\/tree\/[^/]+\/(.+?)\/?$/

/** Whether `sources` in Chart.yaml puts the chart in another folder of a repository with another name. */
function namesOtherOrigin(files: FileTree, root: string, chart: string): boolean {
  const remotes = (files.gitRemotes?.(root) ?? []).map((url) => baseName(repositoryKey(url)))
  const parsed = parseYaml(fileText(files, join(chart, 'Chart.yaml')), { allowsRepeated: true })
  if (remotes.length === 0 || !parsed.ok) return false
  return jsonListAt(parsed.value as JsonValue, 'sources').some((url) => {
    const [, repository, folder] = (typeof url === 'string' && FOLDER_URL.exec(url)) || []
    if (!repository || !folder || baseName(folder) !== baseName(chart)) return false
    return !remotes.includes(repository.toLowerCase()) && folder !== relative(root, chart)
  })
}

/** @param roots The checked paths. The folders in these paths themselves say nothing. */
export const isVendoredChart = (files: FileTree, roots: readonly string[], chart: string): boolean =>
  roots
    .filter((root) => relative(root, chart) !== '' && !relative(root, chart).startsWith('..'))
    .some((root) => VENDOR_FOLDER.test(relative(root, chart)) || namesOtherOrigin(files, root, chart))
