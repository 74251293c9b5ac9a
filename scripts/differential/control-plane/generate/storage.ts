/** Volumes and claims. The control plane has no provisioner, so a history creates its own volumes. */

import fc, { type Arbitrary } from 'fast-check'
import { NO_PROVISIONER } from '../../../../engine/api/well-known-names.ts'
import { type Manifest, RUN } from '../history.ts'

const accessModes = ['ReadWriteOnce']

export const claimSpec = (storage: string): object => ({
  accessModes,
  storageClassName: RUN,
  resources: { requests: { storage } },
})

/** The sizes differ, so that a claim has one best volume. */
const volume = (gibibytes: number): Manifest => ({
  kind: 'PersistentVolume',
  metadata: { name: `${RUN}-${gibibytes}` },
  spec: { accessModes, storageClassName: RUN, capacity: { storage: `${gibibytes}Gi` }, hostPath: { path: '/data' } },
})

export const classAndVolumes: Arbitrary<readonly Manifest[]> = fc
  .constantFrom('Immediate', 'WaitForFirstConsumer')
  .map((volumeBindingMode) => [
    { kind: 'StorageClass', metadata: { name: RUN }, provisioner: NO_PROVISIONER, volumeBindingMode },
    volume(1),
    volume(2),
  ])
