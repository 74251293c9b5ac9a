/** The data of a drill's database, and the local volumes that hold it. */
import { HOSTNAME_LABEL, NO_PROVISIONER } from '../../engine/api/well-known-names.ts'
import type { Manifest, Manifests } from './manifest-types.ts'
import { manifest } from './objects.ts'

export interface Database {
  readonly name: string
  readonly user: string
  readonly password: string
  readonly table: string
}

export interface NodeFile {
  readonly node: string
  readonly path: string
  readonly text: string
}

/** The directory of the database's volume on its node. */
export const DATA_PATH = '/mnt/disks/data'

/** A table that the briefing does not quote, so that retyping the record does not restore the data. */
export const ARCHIVE = { table: 'archive', record: 'Imported from the previous system' } as const

const tableWith = (name: string): object => ({ columns: ['id', 'name'], rows: [['1', name]] })

export const tablesOf = (table: string, record: string): object => ({
  [table]: tableWith(record),
  [ARCHIVE.table]: tableWith(ARCHIVE.record),
})

/** The file in which a modelled SQL server keeps its state. */
export const dataFile = (node: string, state: object): NodeFile => ({
  node,
  path: `${DATA_PATH}/kubefold.json`,
  text: JSON.stringify(state),
})

export const postgresFile = (node: string, { name, table, user, password }: Database, record: string): NodeFile =>
  dataFile(node, { databases: { postgres: {}, [name]: tablesOf(table, record) }, owner: user, password })

const STORAGE_CLASS = 'local-disks'

export const claimSpec = (): Manifests['db']['claim']['spec'] => ({
  accessModes: ['ReadWriteOnce'],
  storageClassName: STORAGE_CLASS,
  resources: { requests: { storage: '5Gi' } },
})

export const localStorageClass = (): Manifest =>
  manifest('storage.k8s.io/v1', 'StorageClass', undefined, STORAGE_CLASS, {
    provisioner: NO_PROVISIONER,
    volumeBindingMode: 'WaitForFirstConsumer',
  })

export function localVolume(name: string, node: string, path = DATA_PATH): Manifests['db']['volume'] {
  const spec: Manifests['db']['volume']['spec'] = {
    capacity: { storage: '5Gi' },
    accessModes: ['ReadWriteOnce'],
    persistentVolumeReclaimPolicy: 'Retain',
    storageClassName: STORAGE_CLASS,
    local: { path },
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: HOSTNAME_LABEL, operator: 'In', values: [node] }] }],
      },
    },
  }
  return manifest('v1', 'PersistentVolume', undefined, name, { spec })
}

export const claimOn = (volumeName: string, namespace: string, name: string): Manifests['db']['claim'] =>
  manifest('v1', 'PersistentVolumeClaim', namespace, name, { spec: { ...claimSpec(), volumeName } })
