/** The causes of `data-loss` in which a workload no longer mounts the storage that holds its data, and their text. */

import type { ToolName } from '../../model/applications/delivery.ts'
import type { Severity } from '../../model/findings/finding.ts'
import type { FindingText } from '../rule.ts'
import { claimsText, type DataFate, dataFateText, isDataLost, protectionAdvice } from './data-loss-wording.ts'

/** What the workload mounts instead. */
export type NewStorage =
  /** `restored`: from a data source. `unknown`: it may have been filled outside this change. */
  | { readonly claims: readonly string[]; readonly contents: 'empty' | 'restored' | 'unknown' }
  /** A volume without a claim, such as `emptyDir`. `temporary`: it lives as long as its Pod. */
  | { readonly volumeType: string; readonly contents: 'temporary' | 'unknown' }

export interface StorageSwitched {
  readonly type: 'storage-switched'
  readonly tool: ToolName
  readonly oldClaims: readonly string[]
  readonly fate: DataFate
  readonly newStorage: NewStorage
  /** The title of the old workload, if the new one has another name, kind or namespace. */
  readonly replaces: string | undefined
  /** Set if the workload moves to another namespace. */
  readonly oldNamespace: string | undefined
  readonly namespace: string
  /** Set if the old claims came from a claim template. */
  readonly oldTemplate: { readonly statefulSet: string; readonly name: string } | undefined
  readonly timeline: readonly string[]
}

/** The claim is the same, but the same path in the container now shows another directory of it. */
export interface SubPathChanged {
  readonly type: 'subpath-changed'
  readonly claims: readonly string[]
  /** Empty for the root of the volume. */
  readonly oldSubPath: string
  readonly newSubPath: string
  readonly timeline: readonly string[]
}

export function newStorageText(storage: NewStorage): string {
  if ('claims' in storage)
    return storage.contents === 'empty' ? `the new, empty ${claimsText(storage.claims)}` : claimsText(storage.claims)
  // The temporary types are emptyDir and ephemeral.
  const article = storage.contents === 'temporary' ? 'an' : 'a'
  return `${article} ${storage.volumeType} volume`
}

function switchSeverity({ newStorage: { contents }, fate }: StorageSwitched): Severity {
  if (contents === 'empty') return 'error'
  // A temporary volume is chosen on purpose, usually for scratch files. While the claim stays, a revert brings its data back.
  if (contents === 'temporary') return fate.isClaimDeleted ? 'error' : 'warning'
  return contents === 'restored' && !isDataLost(fate) ? 'note' : 'warning'
}

function switchFix({ tool, oldClaims, fate, newStorage, oldNamespace, oldTemplate }: StorageSwitched): string {
  const migrate = 'To move the data, copy it to the new storage before the workload switches'
  if (oldNamespace !== undefined) return `Keep the namespace "${oldNamespace}": claims do not move. ${migrate}.`
  if (oldTemplate) {
    const names = `the name "${oldTemplate.statefulSet}" and the claim template "${oldTemplate.name}"`
    return `Keep the StatefulSet with ${names}: the names of its claims are made from both and the ordinal. ${migrate}.`
  }
  const keep = 'claims' in newStorage ? `Keep the claim name "${oldClaims[0]}"` : `Keep mounting "${oldClaims[0]}"`
  return fate.isClaimDeleted
    ? `${keep}. To move the data instead, protect the old claim: ${protectionAdvice(tool)}.`
    : `${keep}. ${migrate}.`
}

export function describeStorageSwitched(cause: StorageSwitched): FindingText {
  const { oldClaims, fate, newStorage, replaces, oldNamespace, namespace, timeline } = cause
  const namesIn = (own: string | undefined, claims: readonly string[]): readonly string[] =>
    oldNamespace === undefined ? claims : claims.map((claim) => `${own}/${claim}`)
  const mounted: NewStorage =
    'claims' in newStorage ? { ...newStorage, claims: namesIn(namespace, newStorage.claims) } : newStorage
  const mounts = replaces ? `it replaces ${replaces} and mounts` : 'it now mounts'
  const whichIsDeleted = oldClaims.length > 1 ? ', which are deleted' : ', which is deleted'
  const oldStorage = claimsText(namesIn(oldNamespace, oldClaims)) + (fate.isClaimDeleted ? whichIsDeleted : '')
  return {
    severity: switchSeverity(cause),
    message: `${mounts} ${newStorageText(mounted)} in place of ${oldStorage}. ${dataFateText(fate)}`,
    because: timeline,
    fix: switchFix(cause),
  }
}

export const subPathText = (subPath: string): string => (subPath ? `subPath "${subPath}"` : 'the root')

export const describeSubPathChanged = ({ claims, oldSubPath, newSubPath, timeline }: SubPathChanged): FindingText => ({
  severity: 'warning',
  message: `it now mounts ${subPathText(newSubPath)} of ${claimsText(claims)} in place of ${subPathText(oldSubPath)}, so it does not find its files`,
  because: timeline,
  fix: 'Keep the subPath as it was, or move the files in an init container.',
})
