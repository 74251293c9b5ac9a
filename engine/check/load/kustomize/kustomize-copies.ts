/** Gives a kustomize build the local copies of its remote parts. */
import type { Client } from '../../../kubectl/client.ts'
import type { LocalCopies } from '../../../kubectl/kustomize/loader.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import { chartSourceOf, type KustomizationReference } from '../files/kustomize-references.ts'
import { offlineClient } from '../files/offline-client.ts'
import { confinedTo, downloadedCopyOf, downloadOf } from '../files/remote-parts.ts'

/**
 * A reference is an entry of a kustomization. Its `state` is `fetched` if it has a local copy, and `remote` if it has none; null then
 * tells the build to leave it out. `seed` decides the random values and the time that charts see.
 */
export function localCopies(
  files: FileTree,
  root: string,
  references: readonly KustomizationReference[],
  seed?: number,
): LocalCopies {
  const remote = references.filter(({ source }) => source)
  const charts = remote.filter(({ field, state }) => field === 'helmCharts' && state === 'fetched')
  const clientIn = (path: string): Client =>
    offlineClient(confinedTo(files, [downloadOf(path), ...charts.map((chart) => chart.path)]), root, seed)
  return {
    isPartial: remote.some(({ state }) => state === 'remote'),
    pathOf: (entry) => {
      const found = remote.find((reference) => reference.entry === entry && reference.source?.type !== 'chart')
      return found && (found.state === 'fetched' ? found.path : null)
    },
    chartOf: (config) => downloadedCopyOf(files, chartSourceOf(config)) ?? null,
    clientIn: (path) => (isRemotePath(path) ? clientIn(path) : undefined),
  }
}
