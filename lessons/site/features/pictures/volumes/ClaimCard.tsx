/** The card of a PersistentVolumeClaim in both drawings of volumes. */
import type { ComponentChildren } from 'preact'
import { ObjectCard } from '../ObjectCard.tsx'
import type { Claim } from './data.ts'
import type { VolumeStrings } from './strings.ts'
import { toneOf } from './wording.ts'

interface ClaimProps {
  readonly claim: Claim | undefined
  readonly strings: VolumeStrings
  /** The details, which are drawn only if the claim exists. */
  readonly children: ComponentChildren
}

export function ClaimCard({ claim, strings, children }: ClaimProps) {
  if (!claim) return <ObjectCard kind="PVC" name={strings.noClaim} isMissing />
  if (!claim.phase) return <ObjectCard kind="PVC" name={claim.name} status={strings.notFound} tone="bad" isMissing />
  return (
    <ObjectCard kind="PVC" name={claim.name} status={claim.phase} tone={toneOf(claim.phase)}>
      {children}
    </ObjectCard>
  )
}
