/**
 * Formats the in-tree vendor volume sources for `kubectl describe`. Each has a description and a list of
 * `Title=field[default]` entries, where the default is printed if the field is missing.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */
import { isMap, type JsonObject, type JsonValue } from '../../std/json-value.ts'

type Fields = readonly (readonly [title: string, value: string])[]

const BLOCK_FIELDS = 'FSType=fsType ReadOnly=readOnly[false]'
const HOST = "on the host that shares a pod's lifetime"

const SOURCES: Readonly<Record<string, readonly [about: string, fields: string]>> = {
  iscsi: [
    "ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod)",
    `TargetPortal=targetPortal IQN=iqn Lun=lun[0] ISCSIInterface=iscsiInterface ${BLOCK_FIELDS} Portals=portals[[]] DiscoveryCHAPAuth=chapAuthDiscovery[false] SessionCHAPAuth=chapAuthSession[false] SecretRef=secretRef[nil] InitiatorName=initiatorName[<none>]`,
  ],
  fc: ['FC (a Fibre Channel disk)', `TargetWWNs=targetWWNs LUN=lun[<none>] ${BLOCK_FIELDS}`],
  cephfs: [
    `CephFS (a CephFS mount ${HOST})`,
    'Monitors=monitors[[]] Path=path User=user SecretFile=secretFile SecretRef=secretRef[nil] ReadOnly=readOnly[false]',
  ],
  rbd: [
    `RBD (a Rados Block Device mount ${HOST})`,
    'CephMonitors=monitors[[]] RBDImage=image FSType=fsType RBDPool=pool RadosUser=user Keyring=keyring SecretRef=secretRef[nil] ReadOnly=readOnly[false]',
  ],
  glusterfs: [`Glusterfs (a Glusterfs mount ${HOST})`, 'EndpointsName=endpoints Path=path ReadOnly=readOnly[false]'],
  flexVolume: [
    'FlexVolume (a generic volume resource that is provisioned/attached using an exec based plugin)',
    'Driver=driver FSType=fsType SecretRef=secretRef[nil] ReadOnly=readOnly[false] Options=options[map[]]',
  ],
  gcePersistentDisk: [
    'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)',
    'PDName=pdName FSType=fsType Partition=partition[0] ReadOnly=readOnly[false]',
  ],
  awsElasticBlockStore: [
    'AWSElasticBlockStore (a Persistent Disk resource in AWS)',
    'VolumeID=volumeID FSType=fsType Partition=partition[0] ReadOnly=readOnly[false]',
  ],
  azureDisk: [
    'AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)',
    'DiskName=diskName DiskURI=diskURI Kind=kind FSType=fsType CachingMode=cachingMode ReadOnly=readOnly[false]',
  ],
  azureFile: [
    'AzureFile (an Azure File Service mount on the host and bind mount to the pod)',
    'SecretName=secretName ShareName=shareName ReadOnly=readOnly[false]',
  ],
  cinder: [
    'Cinder (a Persistent Disk resource in OpenStack)',
    'VolumeID=volumeID FSType=fsType ReadOnly=readOnly[false] SecretRef=secretRef[nil]',
  ],
  gitRepo: [
    'GitRepo (a volume that is pulled from git when the pod is created)',
    'Repository=repository Revision=revision',
  ],
  portworxVolume: ['PortworxVolume (a Portworx Volume resource)', 'VolumeID=volumeID'],
  scaleIO: [
    'ScaleIO (a persistent volume backed by a block device in ScaleIO)',
    `Gateway=gateway System=system Protection_Domain=protectionDomain Storage_Pool=storagePool Storage_Mode=storageMode VolumeName=volumeName ${BLOCK_FIELDS}`,
  ],
  storageos: [
    'StorageOS (a StorageOS Persistent Disk resource)',
    `VolumeName=volumeName VolumeNamespace=volumeNamespace ${BLOCK_FIELDS}`,
  ],
  quobyte: [`Quobyte (a Quobyte mount ${HOST})`, 'Registry=registry Volume=volume ReadOnly=readOnly[false]'],
  photonPersistentDisk: [
    'PhotonPersistentDisk (a Persistent Disk resource in photon platform)',
    'PdID=pdID FSType=fsType',
  ],
  vsphereVolume: [
    'vSphereVolume (a Persistent Disk resource in vSphere)',
    'VolumePath=volumePath FSType=fsType StoragePolicyName=storagePolicyName',
  ],
  flocker: [
    'Flocker (a Flocker volume mounted by the Flocker agent)',
    'DatasetName=datasetName DatasetUUID=datasetUUID',
  ],
}

/** The PersistentVolume variants, which also print the namespace of their references. */
const PERSISTENT_VOLUME_FIELDS: Readonly<Record<string, string>> = {
  glusterfs:
    'EndpointsName=endpoints EndpointsNamespace=endpointsNamespace[<unset>] Path=path ReadOnly=readOnly[false]',
  azureFile: 'SecretName=secretName SecretNamespace=secretNamespace ShareName=shareName ReadOnly=readOnly[false]',
}

const pairs = (map: JsonObject, separator: string): readonly string[] =>
  Object.keys(map)
    .sort()
    .map((key) => `${key}${separator}${map[key]}`)

/** Formats a value as Go prints it. A secret reference includes its type and field names. */
function formatValue(name: string, value: JsonValue): string {
  if (Array.isArray(value)) return name === 'targetWWNs' ? value.join(', ') : `[${value.join(' ')}]`
  if (!isMap(value)) return String(value)
  if (name !== 'secretRef') return `map[${pairs(value, ':').join(' ')}]`
  const { name: secret, namespace } = value
  return `&${namespace === undefined ? 'LocalObjectReference' : 'SecretReference'}{Name:${secret},${namespace === undefined ? '' : `Namespace:${namespace},`}}`
}

/** Returns undefined for other sources. `volume` is a Pod volume or a PersistentVolume spec. */
export function vendorSource(volume: JsonObject): Fields | undefined {
  const kind = Object.keys(SOURCES).find((name) => isMap(volume[name]))
  if (!kind) return undefined
  const [description, defaultFields] = SOURCES[kind]!
  const fields = (volume.accessModes && PERSISTENT_VOLUME_FIELDS[kind]) || defaultFields
  const source = volume[kind] as JsonObject
  const rows = fields.split(' ').map((text): [string, string] => {
    const [, title, name, fallback = ''] = /^(.*?)=(\w+)(?:\[(.*)\])?$/.exec(text)!
    const value = source[name!] ?? undefined
    return [title!.replace('_', ' '), value === undefined ? fallback : formatValue(name!, value)]
  })
  return [['Type', description], ...rows]
}
