/** The rule `check-not-started`: the manifests of a Check did not become ready. */
import type { FindingText, Rule } from '../rule.ts'

/** `seed` is undefined if it is the seed that the user asked for. */
export type NotStartedCause = { readonly seed: number | undefined } & (
  | { readonly type: 'manifests-not-ready' }
  | {
      /** Another finding gives the cause, and is quoted. `subject` is its object or its file. */
      readonly type: 'deployment-failed'
      readonly subject: string
      readonly quotedMessage: string
    }
)

/** The reason of each verdict of such a Check. */
export const NOT_STARTED = 'the Check could not start'

function describeNotStarted(cause: NotStartedCause): FindingText {
  const start = cause.seed === undefined ? 'could not start' : `could not start with --seed ${cause.seed}`
  if (cause.type === 'deployment-failed') return { message: `${start}: ${cause.subject}: ${cause.quotedMessage}` }
  return { severity: 'error', message: `${start}: its manifests did not become ready` }
}

export const checkNotStartedRule: Rule<NotStartedCause> = {
  name: 'check-not-started',
  severity: 'note',
  description: 'The manifests of a Check did not become ready, so it could not start.',
  why: 'No step ran, and no expectation was tested. Usually another finding says why the manifests are not ready. If none does, this finding is an error.',
  fix: "Correct the findings of the Check's manifests first.",
  requires: ['check-file'],
  describe: describeNotStarted,
}
