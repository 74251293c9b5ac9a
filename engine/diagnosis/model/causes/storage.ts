/** Why a PersistentVolumeClaim is not bound, or its volume does not reach a Pod. */

import type { NearObject } from '../near-object.ts'

export type VolumeProperty = 'storageClassName' | 'capacity' | 'accessModes' | 'volumeMode' | 'labels'

export type MountProblem =
  | 'host-path-type'
  | 'local-path-missing'
  | 'helper-missing'
  | 'nfs-access-denied'
  | 'nfs-path-missing'
  | 'nfs-unreachable'
  | 'csi-driver-missing'

export type StorageCause =
  | { readonly type: 'claim-not-bound' }
  | { readonly type: 'claim-being-bound' }
  | {
      readonly type: 'pod-claim-missing'
      readonly claim: string
      readonly near: NearObject | undefined
    }
  | { readonly type: 'pod-claim-terminating' }
  | { readonly type: 'claim-volume-missing'; readonly volume: string; readonly similar: string | undefined }
  | {
      readonly type: 'unknown-storage-class'
      readonly storageClass: string
      readonly similar: string | undefined
      readonly existing: readonly string[]
    }
  | { readonly type: 'claim-without-class'; readonly isExplicit: boolean }
  | { readonly type: 'no-volume-of-class'; readonly storageClass: string }
  | {
      readonly type: 'volume-differs'
      readonly volume: string
      readonly property: VolumeProperty
      readonly wanted: string
      readonly offered: string
    }
  | { readonly type: 'volume-released'; readonly claim: string }
  | { readonly type: 'volume-taken'; readonly volume: string; readonly claim: string }
  | { readonly type: 'provisioning-failed'; readonly provisioner: string; readonly message: string }
  | { readonly type: 'provisioner-silent'; readonly provisioner: string }
  | { readonly type: 'claim-consumer-skips-scheduler'; readonly claim: string; readonly node: string }
  | { readonly type: 'claim-used-by-one-pod'; readonly claim: string; readonly pod: string }
  | { readonly type: 'volume-attached-elsewhere'; readonly claim: string; readonly node: string }
  /** `text` is the part of a real kubelet's message that shows the problem. */
  | {
      readonly type: 'volume-mount-fails'
      readonly volume: string
      readonly node: string
      readonly problem: MountProblem
      readonly text: string
    }
  | { readonly type: 'claim-mount-failed'; readonly claim: string; readonly message: string }
