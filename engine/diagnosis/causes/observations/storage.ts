/** What is valid about claims and volumes, and may still surprise. `diagnose` does not report these as problems. */

import { code } from '../../text/cause-text.ts'
import { listEn, listZh } from '../../text/places.ts'
import type { CauseDefinitions, Of } from '../definition.ts'
import { observation } from './observation.ts'

export type StorageObservationCause =
  | Of<'observed-host-path', { path: string }>
  | Of<'observed-claim-on-several-nodes', { claim: string; path: string; nodes: readonly string[] }>
  | Of<'observed-claim-awaits-pod', { storageClass: string }>
  | Of<'observed-default-class-skips-volume', { storageClass: string; volume: string }>
  | Of<'observed-volume-released'>
  | Of<'observed-volume-not-mounted', { volume: string }>
  | Of<'observed-mount-hides-file', { volume: string; mountPath: string; path: string }>
  | Of<'observed-claim-shared-in-rollout', { claim: string; pod: string }>

export const STORAGE_OBSERVATION_CAUSES: CauseDefinitions<StorageObservationCause> = {
  'observed-claim-awaits-pod': {
    ...observation('storage/classes-and-recovery', ({ it }, { storageClass }) => ({
      en: [
        `${it} stays Pending until a Pod uses it, because StorageClass ${code(storageClass)} has the binding mode \`WaitForFirstConsumer\`.`,
        'Create a Pod that names the claim under `volumes`. The claim is bound when that Pod is scheduled.',
      ],
      'zh-cn': [
        `StorageClass ${code(storageClass)} 的绑定模式是 \`WaitForFirstConsumer\`，所以 ${it} 在有 Pod 使用它之前保持 Pending。`,
        '创建一个在 `volumes` 中引用该申领的 Pod。该 Pod 被调度时，申领就会绑定。',
      ],
    })),
    remark: { reason: 'surprising' },
  },
  'observed-default-class-skips-volume': observation(
    'storage/classes-and-recovery',
    ({ it }, { storageClass, volume }) => ({
      en: [
        `${it} will not bind to PersistentVolume ${code(volume)}, which has no class, because the claim has the default StorageClass ${code(storageClass)}. It uses a volume of that class instead.`,
        `To use ${code(volume)}, delete the claim and create it again with \`storageClassName: ""\`. Otherwise it is bound once a Pod names it.`,
      ],
      'zh-cn': [
        `${it} 使用默认的 StorageClass ${code(storageClass)}，所以不会绑定到没有存储类的 PersistentVolume ${code(volume)}。它会改用该存储类的卷。`,
        `要使用 ${code(volume)}，请删除申领，再用 \`storageClassName: ""\` 重新创建。否则，它会在有 Pod 引用它之后完成绑定。`,
      ],
    }),
  ),
  'observed-volume-released': observation('storage/volumes-and-claims', ({ it, kubectl }) => {
    const patch = kubectl('patch', `-p '{"spec":{"claimRef":null}}'`)
    return {
      en: [
        `${it} is Released: its claim was deleted, and no new claim can bind it while it has the old \`claimRef\`.`,
        `To offer it again with its data, run ${patch}.`,
      ],
      'zh-cn': [
        `${it} 处于 Released 状态：它的申领已被删除，只要旧的 \`claimRef\` 还在，新的申领就无法绑定它。`,
        `要连同数据再次提供该卷，运行 ${patch}。`,
      ],
    }
  }),
  'observed-mount-hides-file': observation('storage/volumes', ({ it }, { volume, mountPath, path }) => ({
    en: [
      `${it} mounts the emptyDir volume ${code(volume)} at ${code(mountPath)}, which hides the files that the image has there. The program does not find ${code(path)}.`,
      'If the file comes from the image, mount the volume at another path, or let an init container copy the files into the volume.',
    ],
    'zh-cn': [
      `${it} 把 emptyDir 卷 ${code(volume)} 挂载到 ${code(mountPath)}，这会遮盖镜像在该目录下的文件。程序找不到 ${code(path)}。`,
      '如果该文件来自镜像，请把卷挂载到其他路径，或用 Init 容器把文件复制到卷中。',
    ],
  })),
  'observed-claim-shared-in-rollout': observation('workloads/rollouts', ({ it }, { claim, pod }) => ({
    en: [
      `The older Pod ${code(pod)} of ${it} still runs with the same PersistentVolumeClaim ${code(claim)}. If the program locks its data, the new Pod cannot start, and the rolling update does not stop the old one.`,
      'If only one Pod may use the data, set `strategy.type: Recreate` and remove `strategy.rollingUpdate`. Each update then causes a short outage. Do not delete a lock that the old Pod holds.',
    ],
    'zh-cn': [
      `${it} 的旧 Pod ${code(pod)} 仍在运行，并使用同一个 PersistentVolumeClaim ${code(claim)}。如果程序会锁定数据，新 Pod 就无法启动，而滚动更新也不会停止旧 Pod。`,
      '如果数据只能由一个 Pod 使用，请设置 `strategy.type: Recreate` 并去掉 `strategy.rollingUpdate`。此后每次更新都会短暂中断服务。不要删除旧 Pod 持有的锁。',
    ],
  })),
  'observed-host-path': observation('storage/volumes', ({ it }, { path }) => ({
    en: [
      `${it} uses the hostPath ${code(path)}, which is a separate directory on each node, so a Pod on another node finds other files.`,
      'Keep the Pods on one node with a `nodeSelector`, or use a volume that a StorageClass provides.',
    ],
    'zh-cn': [
      `${it} 使用 hostPath ${code(path)}，它在每个节点上都是独立的目录，所以其他节点上的 Pod 会看到不同的文件。`,
      '请用 `nodeSelector` 把 Pod 固定在一个节点上，或使用 StorageClass 提供的卷。',
    ],
  })),
  'observed-claim-on-several-nodes': observation('storage/volumes-and-claims', ({ it }, { claim, path, nodes }) => ({
    en: [
      `The Pods that use PersistentVolumeClaim ${code(claim)} run on different nodes (${listEn(nodes)}), and do not share their files. ${it} is the hostPath ${code(path)}, which is a separate directory on each node.`,
      'Run these Pods on one node, or use storage that several nodes can mount, such as NFS.',
    ],
    'zh-cn': [
      `使用 PersistentVolumeClaim ${code(claim)} 的 Pod 运行在不同的节点上（${listZh(nodes)}），它们并不共享文件。${it} 是 hostPath ${code(path)}，它在每个节点上都是独立的目录。`,
      '请让这些 Pod 运行在同一个节点上，或使用多个节点都能挂载的存储，例如 NFS。',
    ],
  })),
  'observed-volume-not-mounted': observation('storage/volumes', ({ it }, { volume }) => ({
    en: [
      `${it} has the volume ${code(volume)}, but no container mounts it, so no container sees its files.`,
      'Add the volume to the `volumeMounts` of the container.',
    ],
    'zh-cn': [
      `${it} 定义了卷 ${code(volume)}，但没有容器挂载它，所以容器看不到其中的文件。`,
      '请把该卷添加到容器的 `volumeMounts` 中。',
    ],
  })),
}
