/**
 * Draws the topic of `lostData` for the player (see `topic.ts`): where each replica of a workload keeps a directory,
 * and whether its data is still there. For example, a Pod that kept `/data` in an emptyDir and was replaced gets a box
 * that says "data lost".
 */
import type { PersistentVolume } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { type ReplicaData, replicaDataOf, storageOf } from '../../../../conditions/functions/lost-data.ts'
import { getObject } from '../../../../etcd/store.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { LinkState } from '../../../model/runs/run-frames.ts'
import { podsOfWorkloads } from '../../causes/words/pods.ts'
import { say } from '../../causes/words/sentences.ts'
import { untranslated } from '../properties/phrases.ts'
import { type Description, joinDescriptions, partIdFor, type Topic } from './topic.ts'

function mediumWords({ storage, pod: { spec } }: ReplicaData): Sentence {
  if (storage.medium === 'container') return say('In the container', '容器内部')
  if (storage.medium === 'hostPath') return say(`hostPath on ${spec.nodeName}`, `${spec.nodeName}上的hostPath`)
  if (storage.medium === 'claim') {
    const { name } = storage.claim.metadata
    return { en: `Disk of PVC ${name}`, 'zh-cn': `PVC ${name} 的磁盘` }
  }
  return untranslated(storage.medium === 'emptyDir' ? 'emptyDir' : storage.mount.name)
}

/**
 * The directory on the node, for a hostPath volume. The container's path would mislead under the caption "hostPath on
 * node-1".
 */
function hostPathOf({ server }: World, { storage, pod }: ReplicaData): string | undefined {
  if (storage.medium !== 'hostPath') return undefined
  const bound = getObject(server.store, 'persistentvolumes', storage.claim?.spec?.volumeName ?? '')
  const source =
    (bound as PersistentVolume | undefined)?.spec ?? pod.spec.volumes?.find(({ name }) => name === storage.mount.name)
  return source?.hostPath?.path
}

function dataWords({ isLost, isLeftBehind, storage }: ReplicaData): Sentence {
  if (!isLost) return say('has the data', '存有数据')
  return isLeftBehind || storage.medium === 'hostPath'
    ? say('data left behind', '数据被留在原处')
    : say('data lost', '数据已丢失')
}

export const diskTopic =
  (reference: string, container: string, directory: string): Topic =>
  ({ snapshot }) => {
    const { world } = snapshot
    const replicas = replicaDataOf(snapshot, reference, container, directory)
    const originals = replicas.map(({ pod }) => partIdFor(pod))
    const describe = (replica: ReplicaData): Description => {
      const { workload, pod, storage, isLost } = replica
      const id = `Volume ${partIdFor(storage.medium === 'claim' ? storage.claim : pod)} ${directory}`
      // A replacement is linked to the volume if it mounts the same claim, and with a broken link if the data is lost.
      const replacements = podsOfWorkloads(world, [workload]).filter((other) => {
        if (originals.includes(partIdFor(other))) return false
        const used = storageOf(world, other, container, directory)
        const hasSameClaim =
          used?.medium === 'claim' &&
          storage.medium === 'claim' &&
          used.claim.metadata.uid === storage.claim.metadata.uid
        return isLost || hasSameClaim
      })
      const title = untranslated(hostPathOf(world, replica) ?? directory)
      const words = { caption: mediumWords(replica), title, text: dataWords(replica) }
      return {
        parts: [{ id, kind: 'Volume', row: 'bottom', ...words, status: isLost ? 'bad' : 'good' }],
        links: [pod, ...replacements].map(
          (user): LinkState => ({ from: partIdFor(user), to: id, type: isLost ? 'broken' : 'mount' }),
        ),
      }
    }
    return joinDescriptions(replicas.map(describe))
  }
