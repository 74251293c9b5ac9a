/** The words for claims that are not bound, and for volumes that do not reach a Pod. */

import type { MountProblem, StorageCause } from '../model/causes/storage.ts'
import { type CauseTexts, code, fullCode, type Language, named } from './cause-text.ts'
import { nearEn, nearZh } from './near-object.ts'
import {
  changeEn,
  changeZh,
  didYouMean,
  didYouMeanZh,
  listEn,
  listZh,
  placeOf,
  recreateEn,
  recreateZh,
} from './places.ts'

const MOUNT_FIXES: Readonly<Record<MountProblem, Record<Language, string>>> = {
  'host-path-type': {
    en: 'Correct the `path` or the `type`, or create the path on the node. With the type `DirectoryOrCreate`, the kubelet creates a missing directory.',
    'zh-cn': '请更正 `path` 或 `type`，或在节点上创建该路径。类型为 `DirectoryOrCreate` 时，kubelet 会创建缺少的目录。',
  },
  'local-path-missing': {
    en: 'Create the directory on the node, or replace the PersistentVolume with one whose path and node affinity are right.',
    'zh-cn': '请在节点上创建该目录，或换用路径和节点亲和性都正确的 PersistentVolume。',
  },
  'helper-missing': {
    en: 'Install the mount helper for this type of file system on each node. For NFS, it is in the package `nfs-common` or `nfs-utils`.',
    'zh-cn': '请在每个节点上安装这种文件系统的挂载辅助程序。NFS 的辅助程序在软件包 `nfs-common` 或 `nfs-utils` 中。',
  },
  'nfs-access-denied': {
    en: 'Check the path, and let the NFS server export it to the addresses of the nodes.',
    'zh-cn': '请检查路径，并让 NFS 服务器把它导出给各节点的地址。',
  },
  'nfs-path-missing': {
    en: 'Correct the path, or create and export it on the NFS server.',
    'zh-cn': '请更正路径，或在 NFS 服务器上创建并导出它。',
  },
  'nfs-unreachable': {
    en: 'Check the address of the NFS server, and that the node reaches its port 2049. A node cannot resolve the name of a Service.',
    'zh-cn': '请检查 NFS 服务器的地址，并确认节点能访问它的 2049 端口。节点无法解析 Service 的名称。',
  },
  'csi-driver-missing': {
    en: 'Check the name of the CSI driver, install the driver, and make sure that the Pod of its DaemonSet runs on this node.',
    'zh-cn': '请检查 CSI 驱动的名称，安装该驱动，并确认其 DaemonSet 的 Pod 正在此节点上运行。',
  },
}

export const STORAGE_TEXTS: CauseTexts<StorageCause> = {
  'claim-not-bound': {
    lesson: 'storage/volumes-and-claims',
    en: (_, { object }) => ({
      statement: `${named(object!)} is not bound to a volume.`,
    }),
    'zh-cn': (_, { object }) => ({
      statement: `${named(object!)} 没有绑定到卷。`,
    }),
  },
  'claim-being-bound': {
    lesson: 'storage/volumes-and-claims',
    en: (_, { object }) => ({
      statement: `${named(object!)} is about to get its volume.`,
    }),
    'zh-cn': (_, { object }) => ({
      statement: `${named(object!)} 即将获得卷。`,
    }),
  },
  'pod-claim-missing': {
    lesson: 'storage/volumes-and-claims',
    en: ({ claim, near }, link) => ({
      statement: `${named(link.object!)} uses the PersistentVolumeClaim ${code(claim)}, which does not exist in its namespace.${nearEn(near)}`,
      fix: `Create the claim, or correct ${placeOf(link)}.${recreateEn(link)}`,
    }),
    'zh-cn': ({ claim, near }, link) => ({
      statement: `${named(link.object!)} 使用的 PersistentVolumeClaim ${code(claim)} 在它的命名空间中不存在。${nearZh(near)}`,
      fix: `创建该申领，或改正 ${placeOf(link)}。${recreateZh(link)}`,
    }),
  },
  'pod-claim-terminating': {
    lesson: 'storage/volumes-and-claims',
    en: (_, { object }) => ({
      statement: `${named(object!)} is being deleted, so a new Pod cannot use it.`,
    }),
    'zh-cn': (_, { object }) => ({
      statement: `${named(object!)} 正在被删除，新的 Pod 不能使用它。`,
    }),
  },
  'claim-volume-missing': {
    lesson: 'storage/volumes-and-claims',
    en: ({ volume, similar }, { object }) => ({
      statement: `${named(object!)} names the PersistentVolume ${code(volume)}, which does not exist.`,
      fix: `Create that volume, or create the claim again with another \`spec.volumeName\`.${didYouMean(similar)}`,
    }),
    'zh-cn': ({ volume, similar }, { object }) => ({
      statement: `${named(object!)} 指定的 PersistentVolume ${code(volume)} 不存在。`,
      fix: `创建该卷，或用其他 \`spec.volumeName\` 重新创建申领。${didYouMeanZh(similar)}`,
    }),
  },
  'unknown-storage-class': {
    lesson: 'storage/classes-and-recovery',
    en: ({ storageClass, similar, existing }, { object }) => ({
      statement: `${named(object!)} asks for the storage class ${code(storageClass)}, but no StorageClass has that name and no PersistentVolume has that class.`,
      fix: `The class of a claim cannot be changed. Delete the claim, and create it with ${existing.length > 0 ? `a class that exists: ${listEn(existing)}` : 'a class that you have created'}. For a StatefulSet, correct \`volumeClaimTemplates\` too.${didYouMean(similar)}`,
    }),
    'zh-cn': ({ storageClass, similar, existing }, { object }) => ({
      statement: `${named(object!)} 要求存储类 ${code(storageClass)}，但没有同名的 StorageClass，也没有属于该类的 PersistentVolume。`,
      fix: `申领的存储类不能修改。删除申领，再用${existing.length > 0 ? `已有的存储类重新创建：${listZh(existing)}` : '你创建的存储类重新创建'}。如果是 StatefulSet，还要改正 \`volumeClaimTemplates\`。${didYouMeanZh(similar)}`,
    }),
  },
  'claim-without-class': {
    lesson: 'storage/classes-and-recovery',
    en: ({ isExplicit }, { object }) => ({
      statement: `${named(object!)} ${isExplicit ? 'asks for a volume without a storage class' : 'names no storage class, the cluster has no default one'}, and no PersistentVolume without a class exists.`,
      fix: `Create a matching PersistentVolume, or create the claim again with a \`storageClassName\`.${isExplicit ? '' : ' You can also mark a StorageClass as the default.'}`,
    }),
    'zh-cn': ({ isExplicit }, { object }) => ({
      statement: `${named(object!)} ${isExplicit ? '要求不属于任何存储类的卷' : '没有指定存储类，集群也没有默认存储类'}，而且不存在没有存储类的 PersistentVolume。`,
      fix: `创建匹配的 PersistentVolume，或指定 \`storageClassName\` 重新创建申领。${isExplicit ? '' : '也可以把一个 StorageClass 设为默认。'}`,
    }),
  },
  'no-volume-of-class': {
    lesson: 'storage/volumes-and-claims',
    en: ({ storageClass }, { object }) => ({
      statement: `StorageClass ${code(storageClass)} does not create volumes, and no PersistentVolume of that class exists for ${named(object!)}.`,
      fix: `Create a PersistentVolume with ${code(`storageClassName: ${storageClass}`)} that is large enough and has the access modes of the claim.`,
    }),
    'zh-cn': ({ storageClass }, { object }) => ({
      statement: `StorageClass ${code(storageClass)} 不会创建卷，也没有该类的 PersistentVolume 可供 ${named(object!)} 使用。`,
      fix: `创建一个带有 ${code(`storageClassName: ${storageClass}`)} 的 PersistentVolume，容量和访问模式要满足申领。`,
    }),
  },
  'volume-differs': {
    lesson: 'storage/volumes-and-claims',
    en: ({ volume, property, wanted, offered }, link) => ({
      statement: `${named(link.object!)} matches no volume: it asks for ${code(property === 'capacity' ? 'storage' : property)} ${code(wanted || '""')}, and the closest PersistentVolume, ${code(volume)}, has ${code(offered || '""')}.`,
      fix: `Create the claim again with ${placeOf(link)} matching the volume, or provide a volume that matches the claim.`,
    }),
    'zh-cn': ({ volume, property, wanted, offered }, link) => ({
      statement: `${named(link.object!)} 没有匹配的卷：它要求 ${code(property === 'capacity' ? 'storage' : property)} 为 ${code(wanted || '""')}，而最接近的 PersistentVolume ${code(volume)} 是 ${code(offered || '""')}。`,
      fix: `重新创建申领，使 ${placeOf(link)} 与卷匹配；或提供一个与申领匹配的卷。`,
    }),
  },
  'volume-released': {
    lesson: 'storage/classes-and-recovery',
    en: ({ claim }, { object }) => ({
      statement: `${named(object!)} is Released: it is still reserved for an earlier claim ${code(claim)} that was deleted, so no new claim can bind to it.`,
      fix: `If the data may be used again, run ${fullCode(`kubectl patch pv ${object!.name} -p '{"spec":{"claimRef":null}}'`)}.`,
    }),
    'zh-cn': ({ claim }, { object }) => ({
      statement: `${named(object!)} 处于 Released 状态：它仍为已删除的旧申领 ${code(claim)} 保留，新的申领无法绑定它。`,
      fix: `如果数据可以再次使用，运行 ${fullCode(`kubectl patch pv ${object!.name} -p '{"spec":{"claimRef":null}}'`)}。`,
    }),
  },
  'volume-taken': {
    lesson: 'storage/volumes-and-claims',
    en: ({ volume, claim }, { object }) => ({
      statement: `No volume is free for ${named(object!)}: the closest PersistentVolume, ${code(volume)}, belongs to the claim ${code(claim)}.`,
      fix: 'Create another PersistentVolume. Each volume is bound to only one claim.',
    }),
    'zh-cn': ({ volume, claim }, { object }) => ({
      statement: `没有空闲的卷可供 ${named(object!)} 使用：最接近的 PersistentVolume ${code(volume)} 属于申领 ${code(claim)}。`,
      fix: '再创建一个 PersistentVolume。每个卷只能绑定一个申领。',
    }),
  },
  'provisioning-failed': {
    lesson: 'storage/classes-and-recovery',
    en: ({ provisioner, message }, { object }) => ({
      statement: `The provisioner ${code(provisioner)} cannot create a volume for ${named(object!)}: ${code(message)}.`,
      fix: 'Create the claim again with settings that the provisioner supports, or use another StorageClass.',
    }),
    'zh-cn': ({ provisioner, message }, { object }) => ({
      statement: `制备器 ${code(provisioner)} 无法为 ${named(object!)} 创建卷：${code(message)}。`,
      fix: '用制备器支持的设置重新创建申领，或改用其他 StorageClass。',
    }),
  },
  'provisioner-silent': {
    lesson: 'storage/classes-and-recovery',
    en: ({ provisioner }, link) => ({
      statement: `${named(link.object!)} names the provisioner ${code(provisioner)}, but no provisioner of that name has responded to the claim.`,
      fix: `Check that the provisioner is installed and its Pods are running, and that ${placeOf(link)} is spelled correctly.`,
    }),
    'zh-cn': ({ provisioner }, link) => ({
      statement: `${named(link.object!)} 指定了制备器 ${code(provisioner)}，但没有同名的制备器响应申领。`,
      fix: `确认制备器已安装、它的 Pod 正在运行，并检查 ${placeOf(link)} 的拼写。`,
    }),
  },
  'claim-consumer-skips-scheduler': {
    lesson: 'storage/classes-and-recovery',
    en: ({ claim, node }, link) => ({
      statement: `${named(link.object!)} sets \`nodeName\` and so bypasses the scheduler, but the class of claim ${code(claim)} has \`WaitForFirstConsumer\`, which binds a volume only when the scheduler places a Pod.`,
      fix: `Replace ${placeOf(link)} with the \`nodeSelector\` ${code(`kubernetes.io/hostname: ${node}`)}.${recreateEn(link)}`,
    }),
    'zh-cn': ({ claim, node }, link) => ({
      statement: `${named(link.object!)} 设置了 \`nodeName\`，因而绕过了调度器；但申领 ${code(claim)} 的存储类使用 \`WaitForFirstConsumer\`，只有调度器调度 Pod 时才会绑定卷。`,
      fix: `请把 ${placeOf(link)} 换成 \`nodeSelector\` ${code(`kubernetes.io/hostname: ${node}`)}。${recreateZh(link)}`,
    }),
  },
  'claim-used-by-one-pod': {
    lesson: 'storage/volumes-and-claims',
    en: ({ claim, pod }) => ({
      statement: `PersistentVolumeClaim ${code(claim)} has the access mode ReadWriteOncePod, and Pod ${code(pod)} already uses it.`,
      fix: 'Give each Pod its own claim, or stop the other Pod first. For a Deployment, use the `Recreate` strategy.',
    }),
    'zh-cn': ({ claim, pod }) => ({
      statement: `PersistentVolumeClaim ${code(claim)} 的访问模式是 ReadWriteOncePod，而 Pod ${code(pod)} 已在使用它。`,
      fix: '为每个 Pod 提供单独的申领，或先停止另一个 Pod。对于 Deployment，使用 `Recreate` 策略。',
    }),
  },
  'volume-attached-elsewhere': {
    lesson: 'storage/classes-and-recovery',
    en: ({ claim, node }) => ({
      statement: `The volume of claim ${code(claim)} can be attached to only one node, and it is attached to ${code(node)}.`,
      fix: 'Run the Pods that share the claim on one node, or give each its own claim. For a Deployment with one replica, use the `Recreate` strategy.',
    }),
    'zh-cn': ({ claim, node }) => ({
      statement: `申领 ${code(claim)} 的卷只能挂接到一个节点，而它已挂接到 ${code(node)}。`,
      fix: '让共用该申领的 Pod 运行在同一节点上，或为每个 Pod 提供单独的申领。对于单副本的 Deployment，使用 `Recreate` 策略。',
    }),
  },
  'volume-mount-fails': {
    lesson: 'storage/volumes',
    en: ({ volume, node, problem, text }, link) => ({
      statement: `The kubelet of node ${code(node)} cannot mount the volume ${code(volume)}: ${code(text)}.`,
      fix: problem === 'host-path-type' ? changeEn(MOUNT_FIXES[problem].en, link) : MOUNT_FIXES[problem].en,
    }),
    'zh-cn': ({ volume, node, problem, text }, link) => ({
      statement: `节点 ${code(node)} 的 kubelet 无法挂载卷 ${code(volume)}：${code(text)}。`,
      fix: problem === 'host-path-type' ? changeZh(MOUNT_FIXES[problem]['zh-cn'], link) : MOUNT_FIXES[problem]['zh-cn'],
    }),
  },
  'claim-mount-failed': {
    lesson: 'storage/volumes-and-claims',
    en: ({ claim, message }) => ({
      statement: `The kubelet cannot mount the volume of claim ${code(claim)}: ${code(message)}.`,
    }),
    'zh-cn': ({ claim, message }) => ({
      statement: `kubelet 无法挂载申领 ${code(claim)} 的卷：${code(message)}。`,
    }),
  },
}
