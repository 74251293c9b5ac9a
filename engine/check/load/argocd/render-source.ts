/**
 * Renders one source of an Argo CD Application: validates its fields, finds its folder, and runs Helm or kustomize or reads the plain
 * manifests.
 *
 * Upstream: github.com/argoproj/argo-cd/reposerver/repository
 * Left out: config management plugins.
 */
import { type ArgoSourceProblem, invalidSourceRule } from '../../findings/gitops/invalid-source.ts'
import { notRenderedRule } from '../../findings/gitops/not-rendered.ts'
import { createFinding } from '../../findings/rule.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import { type FileTree, isFile, isFolder } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { pathInSource } from '../gitops/repository.ts'
import type { RenderedApplication } from '../gitops/tool.ts'
import type { LoadedChart } from '../helm/helm.ts'
import type { BuiltKustomization } from '../kustomize/kustomize-charts.ts'
import { loadDirectorySource } from './directory-source.ts'
import { isFinding, type LocatedField, locatedAt, locationOfField, textOrEmptyAt } from './field.ts'
import { loadHelmSource } from './helm-source.ts'
import { loadKustomizeSource } from './kustomize-source.ts'
import { missingPathInRepository } from './missing-path.ts'
import { type ArgoContext, isChartSource, locateRepository } from './repositories.ts'
import { type ArgoSource, withSourceOverrideFiles } from './source.ts'
import { invalidHelmOption, invalidLocation } from './source-fields.ts'

/** The manifests and findings of a source, and what is needed to render it again for an upgrade. */
export type RenderedSource = SourceLoadResult &
  Pick<BuiltKustomization, 'repeatableBuild'> &
  Partial<Pick<RenderedApplication, 'type' | 'path' | 'missedApiVersions'>> &
  Pick<LoadedChart, 'rendered' | 'needsValues'>

const SOURCE_TOOLS = ['helm', 'kustomize', 'directory', 'plugin'] as const

type SourceTool = (typeof SOURCE_TOOLS)[number]

export const invalidSource = (
  { title }: ArgoContext,
  field: LocatedField,
  problem: ArgoSourceProblem,
): RenderedSource =>
  failedLoad([createFinding(invalidSourceRule, locationOfField(field), { ...problem, application: title })])

function pluginSource({ title }: ArgoContext, settings: LocatedField): RenderedSource {
  const cause = { type: 'config-management-plugin', application: title } as const
  return failedLoad([createFinding(notRenderedRule, locationOfField(settings, 'plugin'), cause)])
}

/** The tool that Argo CD chooses for a folder if the source names none. */
function detectedTool(files: FileTree, folder: string): SourceTool {
  if (kustomizationFile(files, folder)) return 'kustomize'
  return isFile(files, join(folder, 'Chart.yaml')) ? 'helm' : 'directory'
}

const isEmptySetting = (value: unknown): boolean =>
  !value || (typeof value === 'object' && Object.values(value).every(isEmptySetting))

/** Settings for a tool select that tool, whatever the folder holds. Argo CD drops settings that are empty, except `plugin: {}`. */
export const namedTools = (settings: LocatedField): readonly SourceTool[] =>
  SOURCE_TOOLS.filter((tool) => {
    const { value } = locatedAt(settings, tool)
    return tool === 'plugin' ? value !== undefined : !isEmptySetting(value)
  })

const usesPlugin = (settings: LocatedField): boolean => namedTools(settings).includes('plugin')

function renderWithTool(source: ArgoSource): RenderedSource {
  const { scope, settings, folder } = source
  const { files } = scope.context
  const [tool = detectedTool(files, folder), otherTool] = namedTools(settings)
  if (otherTool) return invalidSource(source, locatedAt(settings, otherTool), { type: 'two-tools', tool, otherTool })
  const folderLacks = (fileName: string): RenderedSource =>
    invalidSource(source, locatedAt(settings, 'path'), { type: 'folder-lacks-tool-file', tool, fileName })
  const localPath = isRemotePath(folder) ? {} : { path: folder }
  if (tool === 'helm') {
    if (!isFile(files, join(folder, 'Chart.yaml'))) return folderLacks('Chart.yaml')
    const invalid = invalidHelmOption(source.application, settings)
    if (invalid) return invalidSource(source, invalid.field, invalid.problem)
    return { ...loadHelmSource(source), type: 'helm', ...localPath }
  }
  if (tool === 'kustomize') {
    if (!kustomizationFile(files, folder)) return folderLacks('kustomization.yaml')
    return { ...loadKustomizeSource(source), type: 'kustomize', ...localPath }
  }
  return { ...loadDirectorySource(source), type: 'manifests', ...localPath }
}

/** @param written The entry of `source` or `sources`, as the Application has it. */
export function renderArgoSource(
  context: ArgoContext,
  application: LocatedField,
  written: LocatedField,
): RenderedSource {
  const { files } = context.scope.context
  const path = textOrEmptyAt(written, 'path')
  const pathField = locatedAt(written, 'path')
  const hasChart = textOrEmptyAt(written, 'chart') !== ''
  const needsHelm = hasChart && !usesPlugin(written)
  const invalid =
    invalidLocation(application, written) ?? (needsHelm ? invalidHelmOption(application, written) : undefined)
  if (invalid) return invalidSource(context, invalid.field, invalid.problem)
  // A source with only a `ref` supplies values files to the other sources, and deploys nothing.
  if (!path && !hasChart) return failedLoad([])

  const root = locateRepository(context, written)
  // Fetching the repository would not help with a plugin, so the plugin is what is reported.
  if (isFinding(root)) return usesPlugin(written) ? pluginSource(context, written) : failedLoad([root])
  const folder = isChartSource(written) ? root : pathInSource(root, path)
  if (!isFolder(files, folder)) {
    const missing = { repository: written, folder: root, prefix: '', written: path }
    return failedLoad([missingPathInRepository(context, { ...missing, expected: 'folder', field: pathField })])
  }

  const settings = withSourceOverrideFiles(files, folder, textOrEmptyAt(application, 'metadata', 'name'), written)
  if (isFinding(settings)) return failedLoad([settings])
  if (usesPlugin(settings)) return pluginSource(context, settings)
  return renderWithTool({ ...context, application, settings, root, folder })
}
