/**
 * Describes a violation of `lostData`: where a directory was stored, and why that storage is gone. For example, a StatefulSet keeps
 * `/data` in an emptyDir, which is deleted with its Pod. The cause blames that volume, and its fix replaces it with a claim.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { StatefulSet, VolumeMount } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { type DataLoss, findDataLoss } from '../../../../conditions/functions/lost-data.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import {
  type DirectoryStorage,
  type LostDataCause,
  storageStatement,
} from '../../../../diagnosis/causes/runs/lost-data.ts'
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { appendTo, containerField, fieldOf, nameOf, type ObjectField, podField, setTo } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Breach } from '../words/model.ts'
import { say, subjectFor } from '../words/sentences.ts'

function directoryStorageOf({ storage, pod }: DataLoss): DirectoryStorage {
  switch (storage.medium) {
    case 'container':
      return { medium: 'container' }
    case 'claim':
      return { medium: 'claim', claim: nameOf(storage.claim) }
    case 'hostPath':
      return { medium: 'hostPath', node: pod.spec.nodeName!, claim: storage.claim && nameOf(storage.claim) }
    default:
      return { medium: 'emptyDir', volume: storage.mount.name }
  }
}

/** If the directory was in no volume, finds a writable claim that the container mounts at another path, probably by mistake. */
function misplacedClaimOf(
  world: World,
  { pod, storage }: DataLoss,
  container: string,
): { readonly mount: VolumeMount; readonly mountPath: ObjectField } | undefined {
  const { containers, volumes } = pod.spec
  const owner = containers.find(({ name }) => name === container)
  const mounts = owner?.volumeMounts ?? []
  const mount = mounts.find(
    ({ name, readOnly }) =>
      !readOnly && volumes?.some((volume) => volume.name === name && volume.persistentVolumeClaim),
  )
  if (!owner || !mount || storage.medium !== 'container') return undefined
  return {
    mountPath: containerField(world, pod, owner, 'volumeMounts', mounts.indexOf(mount), 'mountPath'),
    mount,
  }
}

const NEW_CLAIM_SPEC = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

/**
 * Returns the edits that make the volume of this name a claim, whether or not it exists yet. There are none unless the workload is a
 * StatefulSet, or a Deployment with one replica. The replicas of a larger Deployment cannot each have a claim.
 */
function claimEdits({ workload }: DataLoss, name: string): readonly Edit[] {
  const { spec, metadata } = workload as StatefulSet
  const volumes = fieldOf(workload, 'spec', 'template', 'spec', 'volumes')
  const existing = spec.template?.spec?.volumes ?? []
  const index = existing.findIndex((volume) => volume.name === name)
  if (workload.kind === 'StatefulSet')
    return [
      appendTo(workload, ['spec', 'volumeClaimTemplates'], { metadata: { name }, spec: NEW_CLAIM_SPEC }),
      ...(index < 0 ? [] : [setTo(volumes, undefined, index)]),
    ]
  if (workload.kind !== 'Deployment' || spec.replicas !== 1) return []
  const claimName = `${metadata.name}-${name}`
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: claimName, namespace: metadata.namespace },
    spec: NEW_CLAIM_SPEC,
  }
  const volume = { name, persistentVolumeClaim: { claimName } }
  return [
    { type: 'add', object: claim as unknown as KubeObject, beside: volumes.object },
    index < 0 ? appendTo(workload, volumes.field, volume) : setTo(volumes, volume, index),
    // In a rolling update, the new Pod would wait for the volume of the old one.
    setTo(fieldOf(workload, 'spec', 'strategy'), { type: 'Recreate' }),
  ]
}

/**
 * Returns the field to blame and its fix, by where the directory was:
 *
 * - In a claim, it blames a retention policy of `Delete`, and sets it to `Retain`. Without such a policy, there is no fix.
 * - In another volume, such as an emptyDir, it blames that volume, and replaces it with a claim.
 * - In the container itself, it blames `volumeMounts`, and adds a claim and a mount.
 */
function storageChange(
  world: World,
  loss: DataLoss,
  container: string,
  mountPath: string,
): Pick<DetectedCause, 'object' | 'field' | 'edits'> {
  const { workload, pod, storage } = loss
  const retention = fieldOf(workload, 'spec', 'persistentVolumeClaimRetentionPolicy')
  if (storage.medium === 'claim')
    return Object.values(jsonAtPath(workload, ...retention.field) ?? {}).includes('Delete')
      ? { ...retention, edits: [[setTo(retention, { whenDeleted: 'Retain', whenScaled: 'Retain' })]] }
      : fieldOf(loss.isLeftBehind ? workload : storage.claim)
  const name = 'mount' in storage ? storage.mount.name : 'persistent-data'
  const edits = claimEdits(loss, name)
  if ('mount' in storage)
    return {
      ...podField(
        world,
        pod,
        'volumes',
        pod.spec.volumes!.findIndex((volume) => volume.name === name),
      ),
      edits: edits.length > 0 ? [edits] : [],
    }
  const mounts = podField(
    world,
    pod,
    'containers',
    pod.spec.containers.findIndex((one) => one.name === container),
    'volumeMounts',
  )
  return {
    ...mounts,
    edits: edits.length > 0 ? [[...edits, appendTo(workload, mounts.field, { name, mountPath })]] : [],
  }
}

export function dataBreach(snapshot: Snapshot, reference: string, container: string, directory: string): Breach {
  const loss = findDataLoss(snapshot, reference, container, directory)!
  const { workload, pod, storage } = loss
  const path = code(directory)
  const world = snapshot.start ?? snapshot.world
  const misplaced = misplacedClaimOf(world, loss, container)
  const cause: LostDataCause = {
    type: 'data-not-persistent',
    workload: nameOf(workload),
    directory,
    storage: directoryStorageOf(loss),
    isLeftBehind: loss.isLeftBehind === true,
    misplacedMount: misplaced?.mount,
  }
  const change = storageChange(world, loss, container, directory)
  // The first fix mounts the existing claim at the directory. A second claim is tried only if the Check does not pass with that.
  const move = misplaced && {
    ...misplaced.mountPath,
    edits: [[setTo(misplaced.mountPath, directory)], ...(change.edits ?? [])],
  }
  return {
    type: 'rule',
    sentence: say(
      `Everything that ${code(pod.metadata.name)} had written to ${path} is lost.`,
      `${code(pod.metadata.name)}写入${path}的所有数据都丢失了。`,
    ),
    setup: say(storageStatement(cause, 'en'), storageStatement(cause, 'zh-cn')),
    objects: 'claim' in storage && storage.claim ? [workload, storage.claim] : [workload],
    subjects: [subjectFor(pod)],
    cause: {
      ...detected(cause),
      ...(move ?? change),
      subjects: [subjectFor(workload, `${directory}: ${storage.medium}`)],
    },
  }
}
