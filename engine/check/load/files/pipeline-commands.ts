/** Finds the commands of a pipeline that name an application. */

import { groupBy } from '../../../std/group-by.ts'
import { isWithin } from '../../../std/paths.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { parentOf } from '../../model/files/paths.ts'
import type { SourceCommand } from '../../model/files/pipeline.ts'
import type { DeploymentEvidence } from '../../model/findings/deployment-evidence.ts'
import type { Place } from '../../model/findings/finding.ts'
import { referenceFinder } from './kustomize-references.ts'

export type NamedSource = Pick<Application, 'type' | 'path' | 'manifests' | 'findings' | 'copiedFromOthers'>

export type CommandFinder = (source: NamedSource) => readonly SourceCommand[]

/** Whether the command shows how something is really deployed. A dry run shows only that its source is in use. */
export const isDeployment = ({ isDryRun }: SourceCommand): boolean => !isDryRun

/** The files of an application of plain manifests, including those that could not be parsed. */
export function manifestFilesOf({ manifests, findings, copiedFromOthers = [] }: NamedSource): readonly string[] {
  const own = manifests.filter((manifest) => !copiedFromOthers.includes(manifest))
  return [...new Set([...own, ...findings].map(({ place }) => place.file))]
}

/** The part of an application of plain manifests that stands in one file. */
export function onlyFile(source: NamedSource, file: string): NamedSource {
  const isInFile = ({ place }: { readonly place: Place }): boolean => place.file === file
  return { ...source, manifests: source.manifests.filter(isInFile), findings: source.findings.filter(isInFile) }
}

/** One file is enough: a pipeline often applies only the Deployment, and the other files of its folder were applied once by hand. */
export function commandFinder(files: FileTree, commands: readonly SourceCommand[]): CommandFinder {
  if (commands.length === 0) return () => []
  const entries = commands.flatMap((command) => command.paths.map((path) => ({ command, path: files.realPath(path) })))
  const byPath = groupBy(entries, ({ path }) => path)
  const recursive = entries.filter(({ command }) => command.type === 'manifests' && command.isRecursive)
  const referencesOf = referenceFinder(files)
  const naming = (realPath: string, type: SourceCommand['type']): readonly SourceCommand[] =>
    (byPath.get(realPath) ?? []).map(({ command }) => command).filter((command) => command.type === type)
  const applying = (file: string): readonly SourceCommand[] => {
    const path = files.realPath(file)
    return [
      ...naming(path, 'manifests'),
      ...naming(parentOf(path), 'manifests'),
      ...recursive.filter((folder) => isWithin(path, folder.path)).map(({ command }) => command),
    ]
  }
  return (source) => {
    const { type, path } = source
    if (type === 'manifests') return [...new Set(manifestFilesOf(source).flatMap(applying))]
    const own = naming(files.realPath(path), type)
    if (type === 'helm') return own
    // The files of a kustomization are checked only as a part of it, even if `kubectl apply -f` names them.
    const present = referencesOf(path).filter(({ state }) => state === 'present')
    return [...new Set([...own, ...present.flatMap((reference) => applying(reference.path))])]
  }
}

export const evidenceOfCommand = ({ name, place, isDryRun }: SourceCommand): DeploymentEvidence => ({
  type: 'command',
  name,
  place,
  ...(isDryRun && { isDryRun }),
})
