/** The cause of lost files: a workload keeps a directory in storage that does not outlive its Pod, or that the next Pod does not mount. */

import { code, type Language, named } from '../../text/cause-text.ts'
import type { Definitions, NamedObject } from './definition.ts'
import { chineseParagraph, englishParagraph } from './phrases.ts'

export type DirectoryStorage = Readonly<
  | { medium: 'container' }
  | { medium: 'claim'; claim: NamedObject }
  /** It has a `claim` if the directory of the node is a PersistentVolume. */
  | { medium: 'hostPath'; node: string; claim: NamedObject | undefined }
  | { medium: 'emptyDir'; volume: string }
>

export interface LostDataCause {
  readonly type: 'data-not-persistent'
  readonly workload: NamedObject
  readonly directory: string
  readonly storage: DirectoryStorage
  /** The files still exist, but the new Pod mounts something else. */
  readonly isLeftBehind: boolean
  /** The mount of a claim that the container has at another path. */
  readonly misplacedMount: { readonly name: string; readonly mountPath: string } | undefined
}

interface StorageWords {
  readonly place: string
  /** Why files there get lost. */
  readonly lifetime: string
}

function storageWords(storage: DirectoryStorage): Readonly<Record<Language, StorageWords>> {
  switch (storage.medium) {
    case 'container':
      return {
        en: {
          place: "the container's own file system",
          lifetime: 'Every new or restarted container begins with a fresh copy of its image.',
        },
        'zh-cn': { place: '容器自身的文件系统', lifetime: '容器每次新建或重启，都会从镜像的全新副本开始。' },
      }
    case 'claim':
      return {
        en: { place: named(storage.claim), lifetime: 'That claim was deleted, and a new claim gets an empty volume.' },
        'zh-cn': { place: named(storage.claim), lifetime: '该申领已被删除，而新的申领只会得到空卷。' },
      }
    case 'hostPath':
      return {
        en: {
          place: `a \`hostPath\` of ${code(storage.node)}`,
          lifetime: 'The files stay on that node when the Pod moves to another.',
        },
        'zh-cn': { place: `${code(storage.node)}的\`hostPath\``, lifetime: 'Pod换到其他节点时，文件仍留在原节点上。' },
      }
    case 'emptyDir':
      return {
        en: {
          place: `the \`emptyDir\` volume ${code(storage.volume)}`,
          lifetime: 'Such a volume is deleted together with its Pod.',
        },
        'zh-cn': { place: `\`emptyDir\`卷${code(storage.volume)}`, lifetime: '这种卷会随Pod一起被删除。' },
      }
  }
}

/** The sentence that says where the directory is kept. The checker also uses it to begin its account of the failed run. */
export function storageStatement({ workload, directory, storage }: LostDataCause, language: Language): string {
  const { place } = storageWords(storage)[language]
  return language === 'en'
    ? `${named(workload)} keeps ${code(directory)} in ${place}.`
    : `${named(workload)}把${code(directory)}保存在${place}中。`
}

function fixOf({
  directory,
  storage,
  isLeftBehind,
  misplacedMount,
}: LostDataCause): Readonly<Record<Language, string>> {
  const path = code(directory)
  if (isLeftBehind)
    return {
      en: 'Keep the claim and the `subPath`, or move the files first.',
      'zh-cn': '保留原来的申领和`subPath`，或者先迁移文件。',
    }
  if (misplacedMount)
    return {
      en: `If nothing needs ${code(misplacedMount.name)} at its present path, mount it at ${path}. Otherwise add a second claim.`,
      'zh-cn': `如果原路径不再需要${code(misplacedMount.name)}，就把它挂载到${path}；否则再添加一个申领。`,
    }
  if (storage.medium === 'claim')
    return {
      en: 'Use a claim that outlives its Pods, and keep it. In a StatefulSet, set `persistentVolumeClaimRetentionPolicy` to `Retain`.',
      'zh-cn':
        '使用生命周期独立于Pod的申领，并保留它。对于StatefulSet，把`persistentVolumeClaimRetentionPolicy`设为`Retain`。',
    }
  if (storage.medium === 'hostPath' && storage.claim)
    return {
      en: `The PersistentVolume of ${named(storage.claim)} is only a directory of a node. Claim storage that can follow the Pod, such as a network disk.`,
      'zh-cn': `${named(storage.claim)}绑定的PersistentVolume只是节点上的一个目录。请申领能跟随Pod迁移的存储，例如网络磁盘。`,
    }
  return {
    en: `Mount a PersistentVolumeClaim at ${path}, so that the files outlive the Pod.`,
    'zh-cn': `在${path}挂载PersistentVolumeClaim，让文件不随Pod消失。`,
  }
}

export const LOST_DATA_CAUSES = {
  'data-not-persistent': {
    en: (cause) => {
      const { directory, storage, isLeftBehind, misplacedMount: mount } = cause
      return {
        statement: englishParagraph(
          mount &&
            `The persistent volume ${code(mount.name)} is mounted at ${code(mount.mountPath)}, which does not cover ${code(directory)}.`,
          storageStatement(cause, 'en'),
          isLeftBehind
            ? 'The new Pod mounts another volume or `subPath`, so it does not see the files.'
            : storageWords(storage).en.lifetime,
        ),
        fix: fixOf(cause).en,
      }
    },
    'zh-cn': (cause) => {
      const { directory, storage, isLeftBehind, misplacedMount: mount } = cause
      return {
        statement: chineseParagraph(
          mount && `持久卷${code(mount.name)}挂载在${code(mount.mountPath)}，并不包含${code(directory)}。`,
          storageStatement(cause, 'zh-cn'),
          isLeftBehind
            ? '新Pod挂载了其他的卷或`subPath`，因此看不到这些文件。'
            : storageWords(storage)['zh-cn'].lifetime,
        ),
        fix: fixOf(cause)['zh-cn'],
      }
    },
  },
} satisfies Definitions<LostDataCause>
