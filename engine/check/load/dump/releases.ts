/** Finds the Helm releases in a dump, which tell under which name and in which namespace a chart is installed. */

import { HELM_CHART_LABEL, HELM_RELEASE_SECRET_TYPE } from '../../../api/well-known-names.ts'
import { decodeRelease } from '../../../helm/storage.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { groupBy } from '../../../std/group-by.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import type { InstalledRelease } from '../../model/applications/cluster-snapshot.ts'
import type { ReleaseOwner } from '../../model/applications/delivery.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { labelText } from '../../model/objects/metadata.ts'
import type { RequestedRelease } from '../files/discovery-context.ts'
import { writtenNamespace } from '../files/links.ts'
import { lazyManifest } from '../files/positions.ts'
import { readManifests } from '../files/read-manifests.ts'
import { releaseOwning } from './ownership.ts'

export interface DumpedRelease extends InstalledRelease {
  /** What Helm last applied. Empty unless the dump has the Secret of the release. */
  readonly manifests: readonly Manifest[]
}

/** Decodes the Secret in which Helm stores the current revision of a release. Undefined for any other object. */
function storedRelease(secret: Manifest): DumpedRelease | undefined {
  const { object } = secret
  if (object.type !== HELM_RELEASE_SECRET_TYPE || labelText(secret.object, 'status') !== 'deployed') return undefined
  const release = catchTemplateOrLimitError(() => decodeRelease(jsonAtPath(object, 'data', 'release')))
  if (!release || isTemplateError(release)) return undefined
  const { manifests } = readManifests(String(release.manifest), secret.place.file)
  return {
    name: release.name,
    namespace: writtenNamespace(object) || 'default',
    charts: [release.chart.metadata.name],
    manifests: manifests.map((one) => lazyManifest(one.object, () => secret.place)),
  }
}

/** `web` for the label `helm.sh/chart: web-1.2.3`. */
const chartNamesInLabels = (manifest: Manifest): readonly string[] =>
  [HELM_CHART_LABEL, 'chart'].flatMap(
    (label) => labelText(manifest.object, label)?.replace(/-v?\d+\.\d+\.\d.*$/, '') ?? [],
  )

const releaseKey = ({ name, namespace }: ReleaseOwner): string => `${namespace}/${name}`

export function releasesIn(dump: readonly Manifest[]): readonly DumpedRelease[] {
  const owned = dump.filter((one) => releaseOwning(one) !== undefined)
  const annotated = [...groupBy(owned, (one) => releaseKey(releaseOwning(one)!)).values()].map((members) => ({
    ...releaseOwning(members[0]!)!,
    charts: [...new Set(members.flatMap(chartNamesInLabels))],
    manifests: [],
  }))
  const stored = dump.flatMap((one) => storedRelease(one) ?? [])
  return [...new Map([...annotated, ...stored].map((one) => [releaseKey(one), one])).values()]
}

/** Undefined if the chart is not installed. */
export function releaseOfChart(
  files: FileTree,
  releases: readonly InstalledRelease[],
  { chart, name, namespace, isOnlyChart }: RequestedRelease,
): ReleaseOwner | undefined {
  const possible = releases.filter((one) => (namespace ?? one.namespace) === one.namespace)
  // From the best evidence to the worst: the name of the chart, a release named like it, or the only release there is.
  const matchesByEvidence = [
    possible.filter((one) => one.charts.includes(chart)),
    possible.filter((one) => one.name === chart),
    possible.filter((one) => isOnlyChart && possible.length === 1 && one.charts.length === 0),
  ]
  const found =
    name === undefined
      ? matchesByEvidence.find(({ length }) => length > 0)
      : possible.filter((one) => one.name === name)
  if (!found || found.length <= 1) return found?.[0]
  return files.reject(
    `the cluster has several releases of the chart "${chart}": ${found.map(releaseKey).join(', ')}. Choose one with --namespace, or with "release" under "sources" in kubefold.yaml`,
  )
}
