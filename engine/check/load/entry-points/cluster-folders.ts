/**
 * Recognises a cluster whose Flux objects are spread over the folders below `clusters/NAME`, as in `clusters/prod/apps/web.yaml` and
 * `clusters/prod/infra/ingress.yaml`. Flux applies the whole folder, so they form one entry point.
 */

import { groupBy } from '../../../std/group-by.ts'
import { fluxObjectKey, isKustomization } from '../flux/objects.ts'
import type { DiscoveredSource } from './discovered-source.ts'

/**
 * Maps each plain manifest file to its `clusters/NAME` folder. A folder that defines a Kustomization twice or has a nested `flux-system`
 * holds several clusters, and is left out.
 */
export function clusterFolders(all: readonly DiscoveredSource[]): ReadonlyMap<DiscoveredSource, string> {
  const folderOf = ({ file }: DiscoveredSource): string => /^(.*\/)?clusters\/[^/]+(?=\/)/.exec(file)?.[0] ?? ''
  const isOneCluster = ([folder, sources]: readonly [string, readonly DiscoveredSource[]]): boolean => {
    const keys = sources.flatMap(({ manifests }) => manifests.filter(isKustomization).map(fluxObjectKey))
    const isNested = sources.some(({ file }) => /.\/flux-system\//.test(file.slice(folder.length)))
    return folder !== '' && keys.length > 0 && new Set(keys).size === keys.length && !isNested
  }
  const clusters = [...groupBy(all, folderOf)].filter(isOneCluster)
  // A source whose path is its file is a plain manifest file, not a kustomization or a chart.
  return new Map(
    clusters.flatMap(([folder, sources]) =>
      sources.filter(({ path, file }) => path === file).map((source) => [source, folder] as const),
    ),
  )
}
