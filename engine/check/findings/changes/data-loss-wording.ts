/** Phrases that the messages of the rule `data-loss` share. */

import type { ToolName } from '../../model/applications/delivery.ts'
import { joinNames, quote } from '../wording.ts'

/** The deployment tool that performs a change. */
export interface DeployingTool {
  readonly tool: ToolName
  /** Such as `helm upgrade`. */
  readonly actionName: string
}

/** What becomes of the data of a PersistentVolumeClaim. */
export interface DataFate {
  readonly isClaimDeleted: boolean
  /** Of the volume of a deleted claim. Undefined if the input has neither the volume nor the StorageClass. */
  readonly reclaimPolicy?: string | undefined
}

/** The claim is deleted, and its volume is not known to be retained. */
export const isDataLost = ({ isClaimDeleted, reclaimPolicy }: DataFate): boolean =>
  isClaimDeleted && reclaimPolicy !== 'Retain'

/** A sentence without its full stop. */
export function dataFateText({ isClaimDeleted, reclaimPolicy }: DataFate): string {
  if (!isClaimDeleted) return 'The old data stays in the cluster, unused'
  if (reclaimPolicy === 'Retain') return 'The old data stays on a released volume, whose reclaim policy is Retain'
  if (reclaimPolicy) return `The data is lost, because the reclaim policy is ${reclaimPolicy}`
  return 'The data is lost, unless the StorageClass has the reclaim policy Retain'
}

/** `PersistentVolumeClaim "data"`, `PersistentVolumeClaims "data-db-0" and "data-db-1"` */
export function claimsText(claims: readonly string[]): string {
  const kind = claims.length > 1 ? 'PersistentVolumeClaims' : 'PersistentVolumeClaim'
  return `${kind} ${joinNames(claims.map(quote))}`
}

const PROTECTING_ANNOTATIONS: Readonly<Record<Exclude<ToolName, 'kubectl'>, string>> = {
  Helm: 'helm.sh/resource-policy: keep',
  Flux: 'kustomize.toolkit.fluxcd.io/prune: disabled',
  'Argo CD': 'argocd.argoproj.io/sync-options: Prune=false,Delete=false',
}

/** The tools read the annotation from the object in the cluster, so it must be deployed before the removal. */
export const protectionAdvice = (tool: ToolName): string =>
  tool === 'kubectl'
    ? 'keep it in the manifests'
    : `annotate it with "${PROTECTING_ANNOTATIONS[tool]}" and deploy that before this change`

const WAYS_TO_AVOID_RECREATION: Readonly<Record<ToolName, string>> = {
  kubectl: 'do not apply it with --force',
  Helm: 'do not make it a hook of the upgrade',
  Flux: 'turn off spec.force and kustomize.toolkit.fluxcd.io/force for it',
  'Argo CD': 'remove the sync option Force=true and any hook annotation from it',
}

export const recreationFix = (tool: ToolName): string =>
  `Leave its immutable fields as they were, and ${WAYS_TO_AVOID_RECREATION[tool]}.`
