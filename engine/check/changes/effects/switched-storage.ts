/** Workloads that keep running after a change, but no longer mount the storage that holds their data. */
import { keyFor } from '../../../api/object.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/types.generated.ts'
import { jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { Finding, Severity } from '../../manifests/finding.ts'
import { findingAt, kindOf, objectIdOf, titleOf } from '../../manifests/identity.ts'
import type { Entry, Workload } from '../../manifests/inventory.ts'
import { type Change, timeline, writeMoment } from './change.ts'
import {
  boundVolumeName,
  claimsText,
  declaredVolume,
  type Fate,
  fateOfClaim,
  fateOfTemplate,
  templateSpecOf,
} from './claim-fate.ts'
import { type Mount, mountsOf, successorOf } from './mounts.ts'
import { protectionAdvice } from './protection.ts'

export interface SwitchedStorage {
  /** The keys of the old claims that this accounts for. */
  readonly claims: readonly string[]
  /** Absent if the workload still finds its data. */
  readonly finding?: Finding
}

/** One mount of a workload, before and after the change. */
interface Pair {
  readonly from: Workload
  readonly to: Workload
  readonly was: Mount
  readonly is: Mount
}

/** What the workload mounts instead. */
interface Replacement {
  readonly text: string
  /** `restored`: from a data source. `unknown`: it may have been filled outside this change. */
  readonly contents: 'empty' | 'restored' | 'unknown'
}

function replacementOf({ old, next, others }: Change, { to, is }: Pair): Replacement {
  const [name] = is.claims
  if (name === undefined) {
    const type = Object.keys(is.volume ?? {}).find((key) => key !== 'name') ?? 'emptyDir'
    const isTemporary = type === 'emptyDir' || type === 'ephemeral'
    return { text: `${isTemporary ? 'an' : 'a'} ${type} volume`, contents: isTemporary ? 'empty' : 'unknown' }
  }
  const text = claimsText(is.claims)
  const declared = next.find<PersistentVolumeClaim>('PersistentVolumeClaim', to.namespace, name)
  const spec = declared?.object.spec ?? (is.volume ? undefined : templateSpecOf(to, is.mount.name))
  const exists = [old, others].some((inventory) => inventory.find('PersistentVolumeClaim', to.namespace, name))
  if (!spec || exists) return { text, contents: 'unknown' }
  if (spec.dataSource ?? spec.dataSourceRef) return { text, contents: 'restored' }
  const isStatic = Boolean(spec.volumeName ?? spec.selector) || spec.storageClassName === ''
  return isStatic ? { text, contents: 'unknown' } : { text: `the new, empty ${text}`, contents: 'empty' }
}

const VOLUME_SOURCES = [['nfs'], ['hostPath', 'path'], ['local', 'path'], ['iscsi'], ['csi', 'volumeHandle']]

function staticVolume(change: Change, side: 'before' | 'after', { namespace }: Workload, { claims }: Mount) {
  const inventory = side === 'before' ? change.old : change.next
  const claim = { namespace, name: claims[0] ?? '' }
  const named = inventory.find<PersistentVolumeClaim>('PersistentVolumeClaim', namespace, claim.name)?.object.spec
  return declaredVolume([inventory, change.others], claim, named?.volumeName ?? boundVolumeName(change, side, claim))
}

/** Another claim, or an inline volume, can lead to the same directory or disk. */
function isSameStorage(change: Change, { from, to, was, is }: Pair): boolean {
  const before: Entry<PersistentVolume> | undefined = staticVolume(change, 'before', from, was)
  const after = staticVolume(change, 'after', to, is)?.object.spec ?? is.volume
  return VOLUME_SOURCES.some((path) => {
    const source = jsonAtPath(before?.object.spec, ...path)
    return source !== undefined && jsonEquals(source, jsonAtPath(after, ...path))
  })
}

const isRenamed = ({ from, to }: Pair): boolean => objectIdOf(from.manifest) !== objectIdOf(to.manifest)

function switchFix(change: Change, pair: Pair, { deletion }: Fate): string {
  const { from, to, was, is } = pair
  const migrate = 'To move the data, copy it to the new storage before the workload switches'
  if (from.namespace !== to.namespace) return `Keep the namespace "${from.namespace}": claims do not move. ${migrate}.`
  if (!was.volume) {
    const names = `the name "${from.name}" and the claim template "${was.mount.name}"`
    return `Keep the StatefulSet with ${names}: the names of its claims are made from both and the ordinal. ${migrate}.`
  }
  const keep = is.claims.length > 0 ? `Keep the claim name "${was.claims[0]}"` : `Keep mounting "${was.claims[0]}"`
  return deletion
    ? `${keep}. To move the data instead, protect the old claim: ${protectionAdvice(change)}.`
    : `${keep}. ${migrate}.`
}

function severityOf({ contents }: Replacement, { isLost }: Fate): Severity {
  if (contents === 'empty') return 'error'
  return contents === 'restored' && !isLost ? 'note' : 'warning'
}

const OUTCOMES: Readonly<Record<Replacement['contents'], string>> = {
  empty: 'is empty',
  restored: 'has only what the data source of the new claim provides',
  unknown: 'has the old data only if you have copied it',
}

function switchFinding(change: Change, pair: Pair, fate: Fate): Finding {
  const { from, to, was, is } = pair
  const replacement = replacementOf(change, pair)
  const subject = isRenamed(pair) ? `it replaces ${titleOf(from.manifest)} and mounts` : 'it now mounts'
  const deleted = fate.deletion ? `, which ${was.claims.length > 1 ? 'are' : 'is'} deleted` : ''
  const written = writeMoment(change, to.manifest, `${titleOf(to.manifest)} is applied with ${replacement.text}`)
  const outcome = `${is.mount.mountPath} in the new Pods ${OUTCOMES[replacement.contents]}`
  const field = isRenamed(pair) && !is.volume ? ['metadata', 'name'] : is.field
  return findingAt(to.manifest, field, severityOf(replacement, fate), {
    rule: 'data-loss',
    message: `${subject} ${replacement.text} in place of ${claimsText(was.claims)}${deleted}. ${fate.text}`,
    because: timeline(change, [written, ...(fate.deletion ? [fate.deletion] : [])], outcome),
    fix: switchFix(change, pair, fate),
  })
}

const directoryOf = ({ mount }: Mount): string => mount.subPath || mount.subPathExpr || ''

const directoryText = (mount: Mount): string => (directoryOf(mount) ? `subPath "${directoryOf(mount)}"` : 'the root')

/** The claim is the same, but the same path in the container now shows another directory of it. */
function subPathFinding(change: Change, { to, was }: Omit<Pair, 'is'>, kept: readonly Mount[]): Finding | undefined {
  const is = kept.find(({ mount }) => mount.mountPath === was.mount.mountPath)
  if (!is || kept.some((one) => directoryOf(one) === directoryOf(was))) return undefined
  const written = writeMoment(change, to.manifest, `${titleOf(to.manifest)} is applied with ${directoryText(is)}`)
  return findingAt(to.manifest, [...is.mountField, 'subPath'], 'warning', {
    rule: 'data-loss',
    message: `it now mounts ${directoryText(is)} of ${claimsText(was.claims)} in place of ${directoryText(was)}, so it does not find its files`,
    because: timeline(change, [written], `${is.mount.mountPath} in the new Pods is another directory of the volume`),
    fix: 'Keep the subPath as it was, or move the files in an init container.',
  })
}

function judgeMount(change: Change, from: Workload, to: Workload, was: Mount): readonly SwitchedStorage[] {
  const mounts = mountsOf(to)
  const kept = mounts.filter(
    ({ claims }) => to.namespace === from.namespace && claims.some((one) => was.claims.includes(one)),
  )
  if (kept.length > 0) {
    const finding = subPathFinding(change, { from, to, was }, kept)
    return finding ? [{ claims: [], finding }] : []
  }
  const is =
    mounts.find(({ mount }) => mount.mountPath === was.mount.mountPath) ??
    mounts.find(({ mount }) => mount.name === was.mount.name)
  if (!is) return []
  const pair = { from, to, was, is }
  const fate = was.volume
    ? fateOfClaim(change, from.namespace, was.claims[0]!)
    : fateOfTemplate(change, from, was.mount.name)
  const claims = was.claims.map((name) => keyFor(from.namespace, name))
  const isIntact = !fate.isLost && isSameStorage(change, pair)
  return [isIntact ? { claims } : { claims, finding: switchFinding(change, pair, fate) }]
}

export const switchedStorage = (change: Change): readonly SwitchedStorage[] =>
  change.old.workloads.flatMap((from) => {
    const persistent = mountsOf(from).filter(({ claims, mount }) => claims.length > 0 && !mount.readOnly)
    const to = persistent.length > 0 && kindOf(from.manifest) !== 'Job' ? successorOf(change, from) : undefined
    if (!to) return []
    const byVolume = new Map(persistent.toReversed().map((was) => [was.mount.name, was]))
    return [...byVolume.values()].reverse().flatMap((was) => judgeMount(change, from, to, was))
  })
