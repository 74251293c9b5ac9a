/** The rule `assumed-release-name`. */
import { mayBeMeant } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { joinNames, quote } from '../wording.ts'

export interface AssumedReleaseNameCause {
  readonly type: 'breaks-in-other-release'
  /** `spec.scaleTargetRef.name`, or `variable DB_URL of container "web"`. */
  readonly subject: string
  /** What the reference finds under the chart's own name: `Deployment "shop"`, `its Pods`. */
  readonly target: string
  readonly releaseName: string
  readonly otherReleaseName: string
  /** The other references that break, each with its object. */
  readonly others: readonly string[]
  /** The name is a default in values.yaml, which a user can override. */
  readonly isFromDefaults: boolean
}

function describeAssumedReleaseName(cause: AssumedReleaseNameCause): FindingText {
  const { subject, target, releaseName, otherReleaseName, others } = cause
  return {
    doubt: cause.isFromDefaults && mayBeMeant('the name is a default in values.yaml, which users can override'),
    message: `${subject} finds ${target} in a release named ${quote(releaseName)}, but not in one named ${quote(otherReleaseName)}`,
    ...(others.length > 0 && { because: [`Also affected: ${joinNames(others)}.`] }),
    fix: `Build the reference and its target from the same expression, such as the chart's fullname helper. If the release is always named ${quote(releaseName)}, pass --release ${releaseName}.`,
  }
}

export const assumedReleaseNameRule: Rule<AssumedReleaseNameCause> = {
  name: 'assumed-release-name',
  severity: 'warning',
  description: 'A reference between the objects of a chart works only if the release has the name of the chart.',
  why: 'Suppose that the chart shop names a Service after the release, but refers to it by the name of the chart. That works in a release named shop, and breaks in a release with any other name.',
  fix: "Build the reference and its target from the same expression, such as the chart's fullname helper.",
  describe: describeAssumedReleaseName,
}
