/** The rule `scenario-rollback`. */
import type { FindingText, Rule } from '../rule.ts'

interface LostForGood {
  /** What has performed the change, such as `helm upgrade`. */
  readonly action: string
  /** Of the rollback. */
  readonly timeline: readonly string[]
}

export type RollbackCause =
  /** A rollback is simulated as a change back to the base. `failure` is the text of the finding of that change. */
  | { readonly type: 'rollback-rejected' | 'rollback-stuck'; readonly failure: FindingText }
  /** `claim` is its namespace and name. */
  | (LostForGood & { readonly type: 'claim-lost'; readonly claim: string; readonly isVolumeRetained: boolean })
  /** The change deletes their CRD. */
  | (LostForGood & { readonly type: 'custom-resources-lost' })

const describeLoss = ({ action, timeline }: LostForGood, lost: string, fix: string): FindingText => ({
  severity: 'warning',
  message: `a rollback does not bring back ${lost}`,
  because: [`${action} has deleted it before the rollback:`, ...timeline],
  fix,
})

function describeRollback(cause: RollbackCause): FindingText {
  if (cause.type === 'claim-lost') {
    const fix = cause.isVolumeRetained
      ? 'Its volume is retained. To use it again, remove its claimRef and name it in the volumeName of the new claim.'
      : 'Take a snapshot or a backup before the change.'
    return describeLoss(cause, `the data of PersistentVolumeClaim ${cause.claim}, which the change deletes`, fix)
  }
  if (cause.type === 'custom-resources-lost') {
    const lost = 'the custom resources that are deleted with it, unless the base holds them'
    return describeLoss(cause, lost, 'Export them before the change.')
  }
  const text = { ...cause.failure, message: `the change cannot be rolled back: ${cause.failure.message}` }
  if (cause.type === 'rollback-stuck') return text
  return { ...text, fix: 'Be ready to fix forward. To roll back the rest, revert the change except for this object.' }
}

export const scenarioRollbackRule: Rule<RollbackCause> = {
  name: 'scenario-rollback',
  severity: 'error',
  description: 'A change cannot be rolled back.',
  why: 'Applying the old revision again is rejected or gets stuck. If the rollback works but cannot restore deleted data, the finding is a warning.',
  fix: 'Split the change into steps that can each be undone, or prepare the manual steps and a backup before you deploy it.',
  requires: ['simulation', 'base'],
  describe: describeRollback,
}
