/** Names the option of `cluster()` that a test probably lacks. The usual diagnosis gives the fix for a real cluster, which has no such options. */
import type { PersistentVolumeClaim, Pod } from '../api/types.generated.ts'
import { imageSettingsOf } from '../cluster/configure-images.ts'
import { hasUnenforcedPolicies } from '../cluster/policy-agents.ts'
import type { World } from '../cluster/world.ts'
import { listObjects } from '../etcd/store.ts'
import type { FailedCalls } from './failed-calls.ts'

/** How kubectl, Helm and the shell's tools report a missing file. */
const MISSING_FILE = /path "[^"]*" (?:does not exist|not found)|no such file or directory|non-absolute URLs/i

const filesHint = ({ commands }: FailedCalls): string | false =>
  [...commands.values()].some((text) => MISSING_FILE.test(text)) &&
  `Commands do not see your disk. cluster({ files: '.' }) copies the contents of a folder into their working directory, and run('ls').out shows what is there.`

function imageHint(world: World): string | false {
  if (imageSettingsOf(world)?.unknownImages === 'stand-in') return false
  const waiting = (listObjects(world.server.store, 'pods') as readonly Pod[])
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
    .find(({ state }) => ['ErrImagePull', 'ImagePullBackOff'].includes(state?.waiting?.reason ?? ''))
  return (
    waiting !== undefined &&
    `kubefold downloads no images. If ${waiting.image} is your own, run a stand-in for it with cluster({ unknownImages: 'stand-in' }), or describe it in the option "images".`
  )
}

function storageHint({ server: { store } }: World): string | false {
  const claims = listObjects(store, 'persistentvolumeclaims') as readonly PersistentVolumeClaim[]
  return (
    claims.some(({ spec, status }) => status?.phase === 'Pending' && spec?.storageClassName === undefined) &&
    listObjects(store, 'storageclasses.storage.k8s.io').length === 0 &&
    `This cluster has no StorageClass. cluster({ addOns: ['local-path-storage'] }) installs a default one.`
  )
}

const policyHint = (world: World): string | false =>
  hasUnenforcedPolicies(world) &&
  `Nothing enforces the NetworkPolicies of this cluster. cluster({ addOns: ['kube-network-policies'] }) installs an agent that does.`

export const optionHints = (world: World, failedCalls: FailedCalls): readonly string[] =>
  [filesHint(failedCalls), imageHint(world), storageHint(world), policyHint(world)].flatMap((hint) =>
    hint ? `Hint: ${hint}` : [],
  )
