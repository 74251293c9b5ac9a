/** Provisions a directory on a node for a claim, and removes it with its volume. */

import { type Draft, keyFor } from '../../api/object.ts'
import type {
  ConfigMap,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
} from '../../api/types.generated.ts'
import { HOSTNAME_LABEL, SELECTED_NODE_ANNOTATION } from '../../api/well-known-names.ts'
import type { Command, View } from '../../client/controller.ts'
import { quantityOf, valueOfQuantity } from '../../std/quantity.ts'
import { instantOf, seconds } from '../../std/time.ts'
import { create, record, remove } from '../requests.ts'
import { basePathOn, type HelperPodSpec, helperPodSpec } from './local-path-config.ts'
import { ANY_ACCESS_MODE, NAME, NAMESPACE } from './local-path-names.ts'
import {
  classToProvision,
  isRunning,
  type NewVolume,
  provisioningFailed,
  REQUEUE_LATER,
  REQUEUE_SOON,
  recordProvisioned,
  recordProvisioning,
  shouldDelete,
  VOLUMES,
  volumeFor,
  volumeNameFor,
} from './provisioning.ts'

const PROVISIONER_PODS = `${NAMESPACE}/app=local-path-provisioner`
const CONFIGURATION = 'local-path-config'

const configuration = (view: View): Readonly<Record<string, string>> =>
  view.get<ConfigMap>('configmaps', keyFor(NAMESPACE, CONFIGURATION))?.data ?? {}

type Action = 'create' | 'delete'

interface VolumeLocation {
  readonly volume: string
  readonly node: string
  readonly path: string
  readonly bytes: number
}

const helperName = (action: Action, volume: string): string => `helper-pod-${action}-${volume}`

function buildHelperPod(
  { containers, ...spec }: HelperPodSpec,
  action: Action,
  { volume, node, path, bytes }: VolumeLocation,
): Draft {
  const parent = path.slice(0, path.lastIndexOf('/'))
  const script = action === 'create' ? 'setup' : 'teardown'
  const container = {
    ...containers[0],
    command: ['/bin/sh', `/script/${script}`],
    args: ['-p', path, '-s', String(bytes), '-m', 'Filesystem', '-a', action],
    env: Object.entries({ VOL_DIR: path, VOL_MODE: 'Filesystem', VOL_SIZE_BYTES: String(bytes) }).map(
      ([name, value]) => ({ name, value }),
    ),
    volumeMounts: [
      { name: 'script', mountPath: '/script' },
      { name: 'data', mountPath: parent },
    ],
  }
  const items = ['setup', 'teardown'].map((key) => ({ key, path: key }))
  const volumes = [
    { name: 'data', hostPath: { path: parent, type: 'DirectoryOrCreate' } },
    { name: 'script', configMap: { name: CONFIGURATION, items } },
  ]
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: helperName(action, volume), namespace: NAMESPACE },
    spec: {
      ...spec,
      nodeName: node,
      restartPolicy: 'Never',
      serviceAccountName: 'local-path-provisioner-service-account',
      containers: [container],
      volumes,
    },
  }
}

const HELPER_TIMEOUT = seconds(120)

/** Runs a helper Pod. Returns `next` once it succeeds, or `fail` on timeout. */
function runHelperPod(
  view: View,
  action: Action,
  location: VolumeLocation,
  next: readonly Command[],
  fail: (reason: string) => readonly Command[],
): readonly Command[] {
  const pod = view.get<Pod>('pods', keyFor(NAMESPACE, helperName(action, location.volume)))
  if (!pod) {
    const spec = helperPodSpec(configuration(view)['helperPod.yaml'])
    if (typeof spec === 'string') return fail(spec)
    return [create('pods', NAMESPACE, buildHelperPod(spec, action, location)), REQUEUE_SOON]
  }
  if (pod.status?.phase === 'Succeeded') return [remove('pods', pod), ...next]
  if (view.now - (instantOf(pod.metadata.creationTimestamp) ?? 0) < HELPER_TIMEOUT) return [REQUEUE_SOON]
  const reason = `failed to ${action} volume ${location.volume}: create process timeout after 120 seconds`
  return [remove('pods', pod), ...fail(reason)]
}

const MODES: readonly string[] = ['ReadWriteOnce', 'ReadWriteOncePod']

function validateClaim(
  { spec }: PersistentVolumeClaim,
  { metadata }: StorageClass,
  node: string | undefined,
): string | undefined {
  if (spec?.selector) return 'claim.Spec.Selector is not supported'
  if (metadata.annotations?.[ANY_ACCESS_MODE] !== 'true' && spec?.accessModes?.some((mode) => !MODES.includes(mode)))
    return 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes'
  return node === undefined ? 'configuration error, no node was specified' : undefined
}

function volumeAt(claim: PersistentVolumeClaim, storageClass: StorageClass, { node, path }: VolumeLocation): NewVolume {
  const onNode = { key: HOSTNAME_LABEL, operator: 'In' as const, values: [node] }
  return volumeFor(
    claim,
    storageClass,
    { 'local.path.provisioner/selected-node': node },
    {
      hostPath: { path, type: 'DirectoryOrCreate' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [onNode] }] } },
      volumeMode: 'Filesystem',
    },
  )
}

function provision(view: View, claim: PersistentVolumeClaim, storageClass: StorageClass): readonly Command[] {
  const { name, namespace, annotations } = claim.metadata
  const node = annotations?.[SELECTED_NODE_ANNOTATION]
  const reason = validateClaim(claim, storageClass, node)
  const base = reason ?? basePathOn(node!, configuration(view)['config.json'])
  if (typeof base === 'string') return [recordProvisioning(claim), ...provisioningFailed(claim, base)]
  const volume = volumeNameFor(claim)
  const bytes = valueOfQuantity(quantityOf(claim.spec?.resources?.requests?.storage ?? '0'))
  const location: VolumeLocation = { volume, node: node!, path: `${base.path}/${volume}_${namespace}_${name}`, bytes }
  const onSuccess = [create(VOLUMES, undefined, volumeAt(claim, storageClass, location)), recordProvisioned(claim)]
  const isNew = !view.get('pods', keyFor(NAMESPACE, helperName('create', volume)))
  const steps = runHelperPod(view, 'create', location, onSuccess, (message) => provisioningFailed(claim, message))
  return isNew ? [recordProvisioning(claim), ...steps] : steps
}

export function syncClaim(view: View, claim: PersistentVolumeClaim): readonly Command[] {
  const storageClass = classToProvision(view, claim, NAME)
  if (!storageClass || view.get(VOLUMES, volumeNameFor(claim))) return []
  return isRunning(view, PROVISIONER_PODS) ? provision(view, claim, storageClass) : [REQUEUE_LATER]
}

export function syncVolume(view: View, volume: PersistentVolume): readonly Command[] {
  if (!shouldDelete(volume, NAME) || volume.metadata.deletionTimestamp) return []
  if (!isRunning(view, PROVISIONER_PODS)) return [REQUEUE_LATER]
  const node = volume.metadata.annotations?.['local.path.provisioner/selected-node'] ?? ''
  const deleteVolume = remove(VOLUMES, volume)
  if (!view.get('nodes', node)) return [deleteVolume]
  const path = volume.spec?.hostPath?.path ?? ''
  const bytes = valueOfQuantity(quantityOf(volume.spec?.capacity?.storage ?? '0'))
  const location: VolumeLocation = { volume: volume.metadata.name, node, path, bytes }
  return runHelperPod(view, 'delete', location, [deleteVolume], (reason) => [
    record(volume, 'Warning', 'VolumeFailedDelete', `failed to delete volume ${location.volume}: ${reason}`),
    { kind: 'requeue' },
  ])
}
