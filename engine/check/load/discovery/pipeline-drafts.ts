/**
 * Loads the discovered sources as the commands of the repository deploy them.
 *
 * Two readings of a command are guesses: that a path with a variable, such as `values-$STAGE.yaml`, means each file or
 * folder that matches, and that a published chart such as `acme/shop` means the chart of that name in the repository.
 * Errors in what the command deploys stay warnings until `confirm` lists the chart or folder, or a folder above it.
 */
import type { FileTree } from '../../model/files/file-tree.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { commandFinder } from '../files/pipeline-commands.ts'
import { withoutOutlines } from '../outline/units.ts'
import { kustomizationDraftOf, type UnpreparedApplication } from './drafts.ts'
import { releaseDraftsOf } from './pipeline-releases.ts'
import { withPipelineSettings } from './pipeline-settings.ts'

/** A command whose path has a variable may be meant for another chart or kustomization. */
const namesOneSource = ({ type, paths }: SourceCommand): boolean => type === 'manifests' || paths.length === 1

/** The real paths that kustomizations include, without those that a command also deploys on their own. */
export function onlyIncluded(
  files: FileTree,
  used: ReadonlySet<string>,
  commands: readonly SourceCommand[],
): ReadonlySet<string> {
  const builds = commands.filter((command) => command.type === 'kustomize' && !command.isGuess)
  const deployed = new Set(builds.flatMap(({ paths }) => paths.map(files.realPath)))
  return deployed.size > 0 ? new Set([...used].filter((path) => !deployed.has(path))) : used
}

export function asDeployedByPipeline(
  context: DiscoveryContext,
  drafts: readonly UnpreparedApplication[],
  commands: readonly SourceCommand[],
): readonly UnpreparedApplication[] {
  const commandsOf = commandFinder(context.files, commands.filter(namesOneSource))
  return drafts.flatMap((draft) => {
    const { type, path, environment } = draft
    const own = environment === undefined ? commandsOf(draft) : []
    if (own.length === 0) return [draft]
    if (type === 'manifests') return [withPipelineSettings(draft, commandsOf)]
    if (type === 'helm') {
      const releases = releaseDraftsOf(context, path, own)
      return releases.length > 0 ? releases : [draft]
    }
    // Its result depends on the commands too, so an outline cannot stand for it.
    const built = draft.outline ? kustomizationDraftOf(withoutOutlines(context), path) : draft
    return [withPipelineSettings(built, commandsOf)]
  })
}
