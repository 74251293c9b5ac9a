/** The rule `change-not-checked`. */
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { FindingText, Rule } from '../rule.ts'

/** The finding that says why a revision lacks objects. */
type RenderProblem = Pick<Finding, 'place' | 'message'>

interface IncompleteRendering {
  readonly type: 'not-rendered'
  readonly application: string
  /** The new revision does not have the application. */
  readonly isRemoval: boolean
  /** The revision that lacks objects. */
  readonly revision: 'base' | 'new' | 'both'
  readonly problem: RenderProblem
  /** The flag or command that would cover the missing objects. */
  readonly remedy: string | undefined
}

export type ChangeNotCheckedCause =
  | IncompleteRendering
  /** The change corrects the errors for which the base could not be rendered. */
  | { readonly type: 'base-repaired'; readonly application: string; readonly problem: RenderProblem }
  /** The API server rejects the old version of the object, so the simulated cluster had nothing to update. */
  | { readonly type: 'rejected-in-base' }
  /** The tool stopped at an object that fails in both revisions. `action` is its command, such as `helm upgrade`. */
  | { readonly type: 'broken-in-base'; readonly action: string }
  /** A rollout did not finish, and could not be judged. `reason` is the clause that says why. */
  | { readonly type: 'rollout-undecided'; readonly reason: string; readonly fix: string }

const REVISION_NAMES: Readonly<Record<IncompleteRendering['revision'], string>> = {
  base: 'the base',
  new: 'the new revision',
  both: 'either revision',
}

const problemLine = ({ place, message }: RenderProblem): string => `${placeText(place)}: ${message}`

function renderingFix({ revision, remedy }: IncompleteRendering): string {
  if (remedy) return `To check it, ${remedy}.`
  if (revision === 'base') return 'Compare with a revision that renders, or pass --allow-inconclusive.'
  return 'Correct that error.'
}

function describeIncompleteRendering(cause: IncompleteRendering): FindingText {
  const operation = cause.isRemoval ? 'removal' : 'change'
  const reason = `it could not be rendered completely in ${REVISION_NAMES[cause.revision]}`
  return {
    severity: 'warning',
    isInconclusive: true,
    message: `the ${operation} of ${cause.application} was not fully checked, because ${reason}`,
    fix: renderingFix(cause),
    because: [problemLine(cause.problem)],
  }
}

function describeUncheckedChange(cause: ChangeNotCheckedCause): FindingText {
  switch (cause.type) {
    case 'not-rendered':
      return describeIncompleteRendering(cause)
    case 'base-repaired':
      return {
        message: `what the change repairs in ${cause.application} was checked as a first installation, because the base cannot be rendered`,
        fix: 'If your cluster runs an older revision, pass that revision or a dump of the cluster to --base.',
        because: [problemLine(cause.problem)],
      }
    case 'rejected-in-base':
      return {
        message:
          'its update could not be judged, because the API server rejects it in the base, so it was created instead',
        fix: 'If your cluster has an older version of it, pass a dump of the cluster to --base.',
      }
    case 'broken-in-base':
      return {
        message: `${cause.action} fails on this object, which is broken in the base too, so the rest of the change was not fully checked`,
        fix: 'Run kubefold check without --base, and correct what it reports about this object.',
      }
    case 'rollout-undecided':
      return { message: `its rollout did not finish and could not be judged, because ${cause.reason}`, fix: cause.fix }
  }
}

export const changeNotCheckedRule: Rule<ChangeNotCheckedCause> = {
  name: 'change-not-checked',
  severity: 'note',
  description:
    'A change was not fully checked. Either the old or the new manifests could not be rendered, or the old manifests do not run in the simulated cluster.',
  why: 'The change may have effects that the report does not show. If a revision could not be rendered, the result can be inconclusive.',
  fix: 'Remove the cause that the message names, or pass the revision that your cluster runs to --base.',
  requires: ['base'],
  describe: describeUncheckedChange,
}
