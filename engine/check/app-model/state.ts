/** Infers which containers keep data, and which workloads need a quorum. */

import { containersOf } from '../../api/pod-template.ts'
import type { PersistentVolumeClaim, StatefulSet, VolumeMount } from '../../api/types.generated.ts'
import { isWithinNormalized, normalizePath } from '../../images/file-tree.ts'
import { imageNameOf, knownImageOf } from '../../images/products/recognize.ts'
import { traitsOf } from '../../images/products/traits.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'
import { volumesBelowMounts } from '../../images/registry/image-volumes.ts'
import { serverImageOf } from '../../images/registry/server-image.ts'
import type { Member } from '../checks/programs/calls/members.ts'
import { receivedContainerOf } from '../deploy/container/received-container.ts'
import type { ManifestIndex } from '../model/objects/inventory.ts'
import { isBatchWorkload } from '../model/objects/workload.ts'
import type { DataStore, Quorum } from '../model/risks/application-model.ts'
import { dataSignOf, usualDirectoryOf } from './data-signs.ts'
import { isOftenDisposable, keepsNothingOnDisk } from './disposable-data.ts'

interface Mounted {
  readonly mount: VolumeMount
  readonly medium: DataStore['medium']
}

/** The directory of a store that mounts nothing, and whose image is not known. */
export const UNKNOWN_DIRECTORY = '/data'

const DATA_WORD = /(?:^|[/_.-])(?:data|datadir|db|database|storage|uploads?|wal|journal)(?:$|[/_.-])/
const SCRATCH_WORD =
  /\/etc\b|cache|te?mp\b|scratch|\blogs?\b|\brun\b|sock|conf|secret|cert|\btls\b|shared|static|plugin|istio/

/** Volumes that a program cannot write, such as a ConfigMap, are left out. The deepest mount comes first. */
function writableMountsOf({ owner, spec }: Member): readonly Mounted[] {
  const templates = (owner.object as StatefulSet).spec?.volumeClaimTemplates ?? []
  const mounted = (spec.volumeMounts ?? []).flatMap((mount): readonly Mounted[] => {
    if (mount.readOnly) return []
    if (templates.some(({ metadata }) => metadata?.name === mount.name)) return [{ mount, medium: 'claim' }]
    const volume = owner.spec.volumes?.find(({ name }) => name === mount.name)
    if (!volume || volume.configMap || volume.secret || volume.projected || volume.downwardAPI) return []
    if (volume.hostPath) return [{ mount, medium: 'hostPath' }]
    // A generic ephemeral volume is deleted with its Pod, and a volume without a source is an emptyDir.
    const isDeletedWithPod = volume.emptyDir || volume.ephemeral || Object.keys(volume).length === 1
    return [{ mount, medium: isDeletedWithPod ? 'emptyDir' : 'claim' }]
  })
  return mounted.toSorted((one, other) => other.mount.mountPath.length - one.mount.mountPath.length)
}

function mountHolding({ spec }: Member, mounts: readonly Mounted[], directory: string): Mounted | undefined {
  const inside = mounts.find(({ mount }) => isWithinNormalized(mount.mountPath, directory))
  // The runtime puts an anonymous volume at an image's VOLUME, which hides a mount above it.
  const isHidden = volumesBelowMounts(serverImageOf(spec)?.volumes ?? [], spec).some((one) =>
    isWithinNormalized(directory, one),
  )
  return (isHidden ? undefined : mounts.find(({ mount }) => isWithinNormalized(directory, mount.mountPath))) ?? inside
}

/** Such a claim is a file system for all replicas, so it does not make one of them a store. */
function isSharedClaim({ owner }: Member, { mount }: Mounted, index: ManifestIndex): boolean {
  const volume = owner.spec.volumes?.find(({ name }) => name === mount.name)
  if (!volume) return false
  const name = volume.persistentVolumeClaim?.claimName
  const claim = index.find<PersistentVolumeClaim>('PersistentVolumeClaim', owner.namespace, name ?? '')
  return name === undefined || claim?.object.spec?.accessModes?.includes('ReadWriteMany') === true
}

/** The mount that looks most like a data directory. `isServer`: the container is known to keep data somewhere. */
function likelyDataMount(member: Member, isServer: boolean, index: ManifestIndex): Mounted | undefined {
  const mounts = writableMountsOf(member)
  const textOf = ({ mount }: Mounted): string => `${mount.name}/${mount.mountPath}`.toLowerCase()
  const looksLikeData = (one: Mounted): boolean =>
    (DATA_WORD.test(textOf(one)) || (isServer && one.mount.mountPath.startsWith('/var/lib/'))) &&
    !SCRATCH_WORD.test(textOf(one))
  const claims = mounts.filter((one) => one.medium === 'claim' && (isServer || !isSharedClaim(member, one, index)))
  if (claims.length > 0) return claims.find(looksLikeData) ?? claims[0]
  // An agent on each node reads the node's files, and what an init container fills is filled again in each new Pod.
  const isFilled = ({ mount }: Mounted): boolean =>
    (member.owner.spec.initContainers ?? []).some(({ volumeMounts }) =>
      volumeMounts?.some(({ name }) => name === mount.name),
    )
  const isOwn = (one: Mounted): boolean => member.isFirst && member.owner.kind !== 'DaemonSet' && !isFilled(one)
  return mounts.find((one) => one.medium !== 'claim' && looksLikeData(one) && (isServer || isOwn(one)))
}

function storeAt(member: Member, directory: string, mounted: Mounted | undefined, isGuess: boolean): DataStore {
  const { owner, workload, spec, path } = member
  const volume = (owner.spec.volumes ?? []).findIndex(({ name }) => name === mounted?.mount.name)
  const field = volume < 0 ? path : [...owner.specPath, 'volumes', volume]
  const place = owner.manifest.placeOf(field.map(String))
  return { workload, container: spec.name, directory, medium: mounted?.medium ?? 'container', isGuess, place }
}

type Traits = ReturnType<typeof traitsOf>

const settingsOf = ({ spec: { command = [], args = [] } }: Member): string => [...command, ...args].join(' ')

function certainlyKeepsData(member: Member, { stated, product, keepsData }: Traits): boolean {
  const isDisposable = isOftenDisposable(product) && !/appendonly\W+yes/.test(settingsOf(member))
  // With a command of its own, the image of a database may run only a client.
  const isServer = keepsData === true && product?.by === 'repository' && !member.spec.command
  return Boolean(stated.keepsData) || (isServer && !isDisposable)
}

/** Whether `envFrom` has keys that the manifests do not show, sets the variable for the data directory, or names the mount. */
function mayMoveByEnvFrom({ owner, spec }: Member, { mount }: Mounted, index: ManifestIndex): boolean {
  if (!spec.envFrom) return false
  const placed = containersOf(owner).find(({ container }) => container === spec)!
  const { variables, hasUnknownVariables } = receivedContainerOf(owner, placed, [index])
  const variable = knownImageOf(spec.image ?? '')?.data?.variable
  const path = normalizePath(mount.mountPath)
  return hasUnknownVariables || [...variables].some(([name, { text }]) => name === variable || text.includes(path))
}

/** The directory that a rule states, or that the image has, unless the container's settings may move the data to `likely`. */
function storeInKnownDirectory(
  member: Member,
  traits: Traits,
  likely: Mounted | undefined,
  index: ManifestIndex,
): DataStore | undefined {
  const { spec, isFirst } = member
  const isStated = typeof traits.stated.keepsData === 'string'
  const variable = isStated ? undefined : knownImageOf(spec.image ?? '')?.data?.variable
  const directory = spec.env?.findLast(({ name }) => name === variable)?.value ?? traits.dataDirectory
  if (!directory?.startsWith('/')) return undefined
  const mounts = writableMountsOf(member)
  const holding = mountHolding(member, mounts, directory)
  const isCertain = certainlyKeepsData(member, traits)
  const hasSettings = settingsOf(member) !== '' || (spec.volumeMounts ?? []).length > mounts.length
  const mayBeMoved = likely && (hasSettings || mayMoveByEnvFrom(member, likely, index))
  const isUsed = holding || isStated || (!mayBeMoved && (isFirst || isCertain))
  return isUsed ? storeAt(member, directory, holding, !isCertain) : undefined
}

function storeWithoutDataMount(
  member: Member,
  { stated, keepsData }: Traits,
  index: ManifestIndex,
): DataStore | undefined {
  const sign = member.isFirst ? dataSignOf(member.owner, index) : undefined
  const directory = sign?.directory ?? usualDirectoryOf(member.spec) ?? UNKNOWN_DIRECTORY
  const holding = mountHolding(member, writableMountsOf(member), directory)
  const isMounted =
    holding || member.spec.volumeMounts?.some(({ mountPath }) => isWithinNormalized(directory, mountPath))
  // Any other volume is read-only, shared or that of the node.
  const isOwn = !isMounted || holding?.medium === 'emptyDir'
  return keepsData || (sign && isOwn) ? storeAt(member, directory, holding, !stated.keepsData) : undefined
}

export function storeOf(member: Member, rules: readonly ImageRule[], index: ManifestIndex): DataStore | undefined {
  const traits = traitsOf(member.spec, rules)
  const { stated, keepsData } = traits
  if (keepsData === false || isBatchWorkload(member.owner)) return undefined
  if (!stated.keepsData && keepsNothingOnDisk(member, traits.product, index)) return undefined
  const likely = likelyDataMount(member, keepsData === true, index)
  const known = storeInKnownDirectory(member, traits, likely, index)
  if (known) return known
  if (likely) return storeAt(member, likely.mount.mountPath, likely, !certainlyKeepsData(member, traits))
  // A proxy or a connection pooler has the port of its server.
  const isProxy = !member.isFirst || /proxy|bouncer|pool|router/.test(imageNameOf(member.spec))
  return isProxy && !stated.keepsData ? undefined : storeWithoutDataMount(member, traits, index)
}

const CONSENSUS_WORD = /\braft\b|quorum|initial.cluster|sentinel|bootstrap.expect|galera|paxos/i

export function quorumOf({ owner, workload, spec, isFirst }: Member, rules: readonly ImageRule[]): Quorum | undefined {
  const { stated, product, needsQuorum } = traitsOf(spec, rules)
  const { replicas: members, kind, manifest } = owner
  if (needsQuorum === false || members < 2 || isBatchWorkload(owner)) return undefined
  const settings = JSON.stringify([spec.name, spec.command, spec.args, spec.ports, spec.env?.map(({ name }) => name)])
  const isNamed = needsQuorum === true && isFirst && product?.by !== 'port'
  const isSuggested = (needsQuorum !== undefined && isFirst) || CONSENSUS_WORD.test(settings.replaceAll('_', ' '))
  if (!stated.needsQuorum && !isNamed && !(isSuggested && kind === 'StatefulSet' && members >= 3)) return undefined
  const isGuess = !stated.needsQuorum && !(isNamed && product?.by === 'repository' && kind === 'StatefulSet')
  const place = manifest.placeOf(['spec', 'replicas'])
  return { workload, members, needed: Math.floor(members / 2) + 1, isGuess, place }
}
