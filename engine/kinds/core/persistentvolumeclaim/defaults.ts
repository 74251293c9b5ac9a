/**
 * Defaults for PersistentVolumeClaims, including keeping `dataSource` and `dataSourceRef` in sync.
 *
 * Upstream: pkg/registry/core/persistentvolumeclaim (NormalizeDataSources), pkg/apis/core/v1/defaults.go
 */
import { roundedAmounts } from '../../../api/amounts.ts'
import { type Fill, filling, withField } from '../../../api/filling.ts'
import type { PersistentVolumeClaimSpec, TypedLocalObjectReference } from '../../../api/types.generated.ts'

export const defaultClaimSpec = filling<PersistentVolumeClaimSpec>(
  { volumeMode: 'Filesystem' },
  { resources: filling({}, { limits: roundedAmounts, requests: roundedAmounts }) },
)

const isKnown = ({ apiGroup, kind }: TypedLocalObjectReference): boolean =>
  apiGroup ? apiGroup === 'snapshot.storage.k8s.io' && kind === 'VolumeSnapshot' : kind === 'PersistentVolumeClaim'

/**
 * Drops a lone `dataSource` that is not a PVC or VolumeSnapshot, and a cross-namespace `dataSourceRef`, whose feature
 * gate is off.
 */
const knownSources: Fill<PersistentVolumeClaimSpec> = (said) => {
  const near = said.dataSourceRef?.namespace ? withField(said, 'dataSourceRef', undefined) : said
  const isAlone = near.dataSource && !near.dataSourceRef
  return isAlone && !isKnown(near.dataSource!) ? withField(near, 'dataSource', undefined) : near
}

const hasSource = ({ dataSource, dataSourceRef }: PersistentVolumeClaimSpec): boolean =>
  dataSource !== undefined || dataSourceRef !== undefined

/** If the old claim had a source, nothing is dropped, so validation reports the change. */
export const withBothSources =
  (old: PersistentVolumeClaimSpec = {}): Fill<PersistentVolumeClaimSpec> =>
  (said) => {
    const spec = hasSource(old) ? said : knownSources(said)
    const { dataSource, dataSourceRef } = spec
    if (dataSourceRef?.namespace) return spec
    if (dataSource && !dataSourceRef) return { ...spec, dataSourceRef: dataSource }
    return dataSourceRef && !dataSource ? { ...spec, dataSource: dataSourceRef } : spec
  }
