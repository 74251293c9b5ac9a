/** The rule `fixed-name`. */

import { mayBeMeant } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { joinNames } from '../wording.ts'

export interface FixedNameCause {
  readonly type: 'name-ignores-release'
  /** The titles of the chart's other objects with a fixed name. */
  readonly others: readonly string[]
}

const describeFixedName = ({ others }: FixedNameCause): FindingText => ({
  doubt: mayBeMeant('most charts are installed once in a namespace'),
  message: 'metadata.name is the same in every release, so Helm refuses a second release in the namespace',
  because: [
    "The names of the chart's workloads do depend on the release.",
    ...(others.length > 0 ? [`Also fixed: ${joinNames(others)}.`] : []),
  ],
  fix: "Build the name from .Release.Name or the chart's fullname helper. An upgrade then replaces the object.",
})

export const fixedNameRule: Rule<FixedNameCause> = {
  name: 'fixed-name',
  severity: 'warning',
  description: 'A chart names its workloads after the release, but gives another object a fixed name.',
  why: 'The object belongs to the first release, so Helm refuses to install a second release of the chart beside the first.',
  fix: "Build the name from .Release.Name or the chart's fullname helper.",
  describe: describeFixedName,
}
