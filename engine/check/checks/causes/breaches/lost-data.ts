/** Tells where a directory was stored, and why that storage is gone. */

import type { KubeObject } from '../../../../api/object.ts'
import type { StatefulSet } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { type DataLoss, findDataLoss } from '../../../../conditions/functions/lost-data.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { appendTo, containerField, fieldOf, type ObjectField, podField, setTo } from '../words/causes.ts'
import type { Breach } from '../words/model.ts'
import { kindAndName, paragraph, say, subjectFor, zh } from '../words/sentences.ts'

function storageWords({ storage, pod }: DataLoss): readonly [place: Sentence, lifetime: Sentence] {
  switch (storage.medium) {
    case 'container':
      return [
        say("the container's own file system", '容器自身的文件系统'),
        say(
          'Every new or restarted container begins with a fresh copy of its image.',
          '容器每次新建或重启，都会从镜像的全新副本开始。',
        ),
      ]
    case 'claim':
      return [
        say(kindAndName(storage.claim), kindAndName(storage.claim)),
        say(
          'That claim was deleted, and a new claim gets an empty volume.',
          '该申领已被删除，而新的申领只会得到空卷。',
        ),
      ]
    case 'hostPath':
      return [
        say(`a \`hostPath\` of ${code(pod.spec.nodeName!)}`, `${code(pod.spec.nodeName!)}的\`hostPath\``),
        say('The files stay on that node when the Pod moves to another.', 'Pod换到其他节点时，文件仍留在原节点上。'),
      ]
    default:
      return [
        say(`the \`emptyDir\` volume ${code(storage.mount.name)}`, `\`emptyDir\`卷${code(storage.mount.name)}`),
        say('Such a volume is deleted together with its Pod.', '这种卷会随Pod一起被删除。'),
      ]
  }
}

/** The container has a claim, but at another path. */
function misplacedClaimCause(
  world: World,
  { pod, storage }: DataLoss,
  container: string,
  directory: string,
): (Pick<RunCause, 'sentence' | 'cure'> & { readonly mountPath: ObjectField }) | undefined {
  const { containers, volumes } = pod.spec
  const owner = containers.find(({ name }) => name === container)
  const mounts = owner?.volumeMounts ?? []
  const mount = mounts.find(
    ({ name, readOnly }) =>
      !readOnly && volumes?.some((volume) => volume.name === name && volume.persistentVolumeClaim),
  )
  if (!owner || !mount || storage.medium !== 'container') return undefined
  const volume = code(mount.name)
  const path = code(directory)
  return {
    mountPath: containerField(world, pod, owner, 'volumeMounts', mounts.indexOf(mount), 'mountPath'),
    sentence: say(
      `The persistent volume ${volume} is mounted at ${code(mount.mountPath)}, which does not cover ${path}.`,
      `持久卷${volume}挂载在${code(mount.mountPath)}，并不包含${path}。`,
    ),
    cure: say(
      `If nothing needs ${volume} at its present path, mount it at ${path}. Otherwise add a second claim.`,
      `如果原路径不再需要${volume}，就把它挂载到${path}；否则再添加一个申领。`,
    ),
  }
}

const LEFT_BEHIND = {
  sentence: say(
    'The new Pod mounts another volume or `subPath`, so it does not see the files.',
    '新Pod挂载了其他的卷或`subPath`，因此看不到这些文件。',
  ),
  cure: say(
    'Keep the claim and the `subPath`, or move the files first.',
    '保留原来的申领和`subPath`，或者先迁移文件。',
  ),
}

const NEW_CLAIM_SPEC = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

/** Replaces the volume of this name, or adds it. The replicas of a Deployment cannot each have a claim. */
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

function storageChange(
  world: World,
  loss: DataLoss,
  container: string,
  mountPath: string,
): Pick<RunCause, 'object' | 'field' | 'edits'> {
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

function storageCure({ storage }: DataLoss, path: string): Sentence {
  if (storage.medium === 'claim')
    return say(
      'Use a claim that outlives its Pods, and keep it. In a StatefulSet, set `persistentVolumeClaimRetentionPolicy` to `Retain`.',
      '使用生命周期独立于Pod的申领，并保留它。对于StatefulSet，把`persistentVolumeClaimRetentionPolicy`设为`Retain`。',
    )
  if (storage.medium === 'hostPath' && storage.claim)
    return say(
      `The PersistentVolume of ${kindAndName(storage.claim)} is only a directory of a node. Claim storage that can follow the Pod, such as a network disk.`,
      `${kindAndName(storage.claim)}绑定的PersistentVolume只是节点上的一个目录。请申领能跟随Pod迁移的存储，例如网络磁盘。`,
    )
  return say(
    `Mount a PersistentVolumeClaim at ${path}, so that the files outlive the Pod.`,
    `在${path}挂载PersistentVolumeClaim，让文件不随Pod消失。`,
  )
}

export function dataBreach(snapshot: Snapshot, reference: string, container: string, directory: string): Breach {
  const loss = findDataLoss(snapshot, reference, container, directory)!
  const { workload, pod, storage } = loss
  const [place, lifetime] = storageWords(loss)
  const path = code(directory)
  const setup = say(
    `${kindAndName(workload)} keeps ${path} in ${place.en}.`,
    `${kindAndName(workload)}把${path}保存在${zh(place)}中。`,
  )
  const world = snapshot.start ?? snapshot.world
  const misplaced = misplacedClaimCause(world, loss, container, directory)
  const change = storageChange(world, loss, container, directory)
  // A second claim is tried only if the Check does not pass with the first one moved.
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
    setup,
    objects: 'claim' in storage && storage.claim ? [workload, storage.claim] : [workload],
    subjects: [subjectFor(pod)],
    cause: {
      type: 'data-not-persistent',
      ...(move ?? change),
      sentence: paragraph(misplaced?.sentence, setup, loss.isLeftBehind ? LEFT_BEHIND.sentence : lifetime),
      cure: loss.isLeftBehind ? LEFT_BEHIND.cure : (misplaced?.cure ?? storageCure(loss, path)),
      subjects: [subjectFor(workload, `${directory}: ${storage.medium}`)],
    },
  }
}
