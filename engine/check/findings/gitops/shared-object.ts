/** The rule `shared-object`. */
import { type Place, placeText } from '../../model/findings/finding.ts'
import type { FindingText, Rule } from '../rule.ts'

export interface SharedObjectCause {
  readonly type: 'managed-twice'
  /** The names of the two applications. */
  readonly applications: readonly [string, string]
  readonly otherPlace: Place
  readonly isIdentical: boolean
  /** One has Argo CD's sync option `FailOnSharedResource=true`, so it fails once the other has synced. */
  readonly failsSync: boolean
}

const FIX = 'Keep the object in one application only, or give each its own name.'

function consequenceText({ isIdentical, failsSync }: SharedObjectCause): string {
  if (failsSync) return 'with FailOnSharedResource=true, the second sync fails'
  return isIdentical ? 'removing it from one can delete it for both' : "they overwrite each other's changes"
}

function describeSharedObject(cause: SharedObjectCause): FindingText {
  const [first, second] = cause.applications
  return {
    ...(cause.failsSync && { severity: 'error' }),
    ...(cause.isIdentical && !cause.failsSync && { isAdvice: true }),
    message: `is managed by both ${first} and ${second}, so ${consequenceText(cause)}`,
    because: [`The other definition is at ${placeText(cause.otherPlace)}.`],
    fix: FIX,
  }
}

export const sharedObjectRule: Rule<SharedObjectCause> = {
  name: 'shared-object',
  severity: 'warning',
  description: 'Two applications that are deployed to the same cluster manage the same object.',
  why: 'Each of them, such as a Flux Kustomization or an Argo CD Application, takes the object over whenever it is reconciled. The current owner can also delete (prune) the object while the other still needs it.',
  fix: FIX,
  describe: describeSharedObject,
}
