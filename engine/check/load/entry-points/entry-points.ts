/**
 * Finds the entry points of a GitOps repository, such as `clusters/prod`, and renders everything that each one deploys, directly or
 * indirectly. Each folder with Flux or Argo CD objects is a candidate, until another one turns out to deploy it.
 */

import { groupBy } from '../../../std/group-by.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { clean, join, parentOf, segmentsOf } from '../../model/files/paths.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { withReadListener } from '../../queries/reads.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { type UnitKey, unitLoader } from '../outline/units.ts'
import { clusterFolders } from './cluster-folders.ts'
import type { DiscoveredSource } from './discovered-source.ts'
import { declaredObjectsOf } from './known-objects.ts'
import { type RenderedEntry, renderOrOutline } from './outlined-entry.ts'
import type { EntryScope, IndexPermission } from './render-object.ts'
import { gitOpsToolOf } from './tools.ts'

export interface EntryPoint extends RenderedEntry {
  /** Usually a folder, such as `clusters/prod`. */
  readonly label: string
  /** The name of its environment, if that comes from a values file. */
  readonly environment?: string
  readonly sources: readonly DiscoveredSource[]
  /** The sources without GitOps objects in the same folder. */
  readonly siblings?: readonly DiscoveredSource[]
  /** The real paths of the files that its GitOps objects read. */
  readonly filesRead: ReadonlySet<string>
}

/** The root of the work tree. Without one, the outermost folder that may be read. */
export function repositoryRoot(files: FileTree, folder: string): string {
  const parent = parentOf(folder)
  const isTop = files.realPath(parent) === files.realPath(folder) || !isFolder(files, parent)
  // A tree without `refusal` does not restrict reads, so the search stops at the working directory.
  const isWorkingDirectory = !files.refusal && files.realPath(folder) === files.realPath('.')
  return isTop || isWorkingDirectory || files.stat(join(folder, '.git')) ? clean(folder) : repositoryRoot(files, parent)
}

/** `flux bootstrap` writes its own objects to `flux-system` in the folder of the cluster. */
const labelOf = (files: FileTree, { path }: DiscoveredSource): string =>
  (isFolder(files, path) ? path : parentOf(path)).replace(/(^|\/)flux-system$/, '') || '.'

const hasRelease = ({ manifests }: DiscoveredSource): boolean =>
  manifests.some((manifest) => kindOf(manifest) === 'HelmRelease')

/**
 * Likely entry points rank lowest and are rendered first, so that what they deploy is not also rendered on its own. A folder with a
 * HelmRelease, such as `apps/web`, is nearly always deployed by another one. Then folders with a usual name, such as `clusters/prod` or
 * `bootstrap`, come before the others, and shallow ones before deep ones.
 */
function entryPointRank([label, sources]: readonly [string, readonly DiscoveredSource[]]): number {
  const hasUsualName = /(^|\/)(clusters?|bootstrap)(\/|$)/.test(label)
  return (sources.some(hasRelease) ? 1000 : 0) + (hasUsualName ? 0 : 100) + segmentsOf(label).length
}

interface EntryKey {
  readonly label: string
  readonly manifests: readonly Manifest[]
}

type EntryResult = RenderedEntry & Pick<EntryPoint, 'filesRead'>

function renderEntryPoint(
  context: DiscoveryContext,
  key: EntryKey & UnitKey,
  { declared, indexPermission }: Pick<EntryScope, 'declared' | 'indexPermission'>,
): EntryResult {
  const { files } = context
  const filesRead = new Set<string>()
  const deploying = withReadListener(files, ({ path, purpose }) => {
    if (purpose !== 'scan') filesRead.add(files.realPath(path))
  })
  const entry = renderOrOutline(key.manifests, {
    context: { ...context, files: { ...deploying, unrecorded: files } },
    root: repositoryRoot(files, key.label),
    declared,
    entry: { unit: key.unit, isOutline: key.isOutline, label: key.label },
    indexPermission,
  })
  // What is read later, such as for the place of a finding, is not deployed.
  return { ...entry, filesRead: new Set(filesRead) }
}

const loadEntryPoint = unitLoader('entry point', ({ label }: EntryKey) => label, renderEntryPoint)

const indexPermissionOf = ({ options: { outlining } }: DiscoveryContext): IndexPermission | undefined =>
  outlining && { mayUseIndexFor: (unit) => !outlining.renderedUnits.has(unit) }

/** Only `roots` can become entry points. */
export function renderEntryPoints(
  outer: DiscoveryContext,
  all: readonly DiscoveredSource[],
  roots = all,
): readonly EntryPoint[] {
  const { files } = outer
  const candidates = roots.filter(({ manifests }) => manifests.some(gitOpsToolOf))
  if (candidates.length === 0) return []
  const inputs = { declared: declaredObjectsOf(all), indexPermission: indexPermissionOf(outer) }
  const isUsedBy = ({ filesRead }: EntryPoint, { file }: DiscoveredSource): boolean =>
    filesRead.has(files.realPath(file))
  const clusters = clusterFolders(all)
  const folderOf = (source: DiscoveredSource): string => clusters.get(source) ?? labelOf(files, source)
  const byLabel = groupBy(all, folderOf)
  let entries: readonly EntryPoint[] = []
  const candidatesByFolder = [...groupBy(candidates, folderOf)].sort((a, b) => entryPointRank(a) - entryPointRank(b))
  for (const [label, group] of candidatesByFolder) {
    const sources = group.filter((source) => !entries.some((entry) => isUsedBy(entry, source)))
    if (sources.length === 0) continue
    const siblings = (byLabel.get(label) ?? []).filter((source) => !group.includes(source))
    const manifests = [...siblings, ...sources].flatMap((source) => source.manifests)
    // The installations of an app-of-apps chart share a label, and each has the place of its values file.
    const names = [label, manifests.find(gitOpsToolOf)!.place.file]
    const entry = { label, sources, siblings, ...loadEntryPoint(outer, names, { label, manifests }, inputs) }
    // An earlier candidate that this one deploys is not an entry point after all.
    const remaining = entries.filter((earlier) => !earlier.sources.every((source) => isUsedBy(entry, source)))
    entries = [...remaining, entry]
  }
  return entries
}
