/** The rule `sync-blocked`. */
import { unseen } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'

interface ClaimBeforeConsumer {
  readonly type: 'claim-before-consumer'
  /** The title of the first workload that mounts the claim. */
  readonly consumer: string
  /** The input shows that the StorageClass waits for the first consumer. */
  readonly isBindingModeKnown: boolean
}

export type SyncBlockedCause =
  | { readonly type: 'no-namespace'; readonly application: string; readonly otherObjectCount: number }
  | { readonly type: 'generate-name' | 'too-large-for-client-side-apply' }
  | ClaimBeforeConsumer

function describeClaimBeforeConsumer({ consumer, isBindingModeKnown }: ClaimBeforeConsumer): FindingText {
  const condition = isBindingModeKnown ? 'because' : 'if'
  return {
    doubt: !isBindingModeKnown && unseen('the input does not show the volumeBindingMode of the StorageClass'),
    message: `a new claim stays Pending and blocks the sync, ${condition} its StorageClass has volumeBindingMode WaitForFirstConsumer`,
    because: [`Argo CD applies ${consumer}, which mounts the claim, only after the claim is bound.`],
    fix: `Put the claim in the same phase and sync wave as ${consumer}.`,
  }
}

function describeSyncBlocked(cause: SyncBlockedCause): FindingText {
  switch (cause.type) {
    case 'no-namespace':
      return {
        message: 'metadata.namespace is not set, and the destination has no namespace, so Argo CD syncs nothing',
        ...(cause.otherObjectCount > 0 && { because: [`Other objects without one: ${cause.otherObjectCount}.`] }),
        fix: `Set it, or set spec.destination.namespace in ${cause.application}.`,
      }
    case 'generate-name':
      return {
        message: 'Argo CD cannot apply an object that has generateName and no name, unless it is a hook',
        fix: 'Set metadata.name, or add the annotation argocd.argoproj.io/hook.',
      }
    case 'too-large-for-client-side-apply':
      return {
        message: 'the object is too large for the 256 KiB annotation in which client-side apply stores a copy of it',
        fix: 'Add the sync option ServerSideApply=true.',
      }
    case 'claim-before-consumer':
      return describeClaimBeforeConsumer(cause)
  }
}

export const syncBlockedRule: Rule<SyncBlockedCause> = {
  name: 'sync-blocked',
  severity: 'error',
  description: 'An object is valid, but Argo CD cannot sync it.',
  why: 'One such object fails or stalls the sync of its whole Application.',
  fix: 'Give each object a name and a namespace. For a very large object, add the sync option ServerSideApply=true. Put a PersistentVolumeClaim in the same sync wave as the first workload that mounts it.',
  describe: describeSyncBlocked,
}
