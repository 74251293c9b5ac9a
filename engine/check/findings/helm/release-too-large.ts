/** The rule `release-too-large`. */

import { unseen, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { joinNames } from '../wording.ts'

export interface ReleaseTooLargeCause {
  readonly type: 'exceeds-secret-limit' | 'may-exceed-secret-limit'
  readonly secretName: string
  readonly estimatedBytes: number
  /** Only a part of the files was measured. */
  readonly isLowerBound: boolean
  readonly limit: number
  readonly largestFiles: readonly { readonly path: string; readonly bytes: number }[]
}

const kibibytes = (bytes: number): string => `${Math.ceil(bytes / 1024)} KiB`

/** The size is not in the message, so that a baseline survives a change of the chart. */
function describeReleaseTooLarge(cause: ReleaseTooLargeCause): FindingText {
  const isCertain = cause.type === 'exceeds-secret-limit'
  const files = cause.largestFiles.map(({ path, bytes }) => `${path} (${kibibytes(bytes)})`)
  const size = `${cause.isLowerBound ? 'at least' : 'about'} ${kibibytes(cause.estimatedBytes)}`
  return {
    doubt: !isCertain && withEvidence(unseen('the size is an estimate, and near the limit')),
    message: `the release ${isCertain ? 'is' : 'may be'} too large for the Secret in which Helm stores it`,
    because: [
      `The chart's files, the values and the rendered objects take ${size}, compressed and encoded.`,
      `Above ${kibibytes(cause.limit)}, Helm fails: Secret "${cause.secretName}" is invalid: data: Too long: may not be more than ${cause.limit} bytes`,
      `Largest files: ${joinNames(files)}.`,
    ],
    fix: 'List the files that no template needs in .helmignore, or move large objects to a chart of their own.',
  }
}

export const releaseTooLargeRule: Rule<ReleaseTooLargeCause> = {
  name: 'release-too-large',
  severity: 'error',
  description: 'A release does not fit into the Secret in which Helm stores it.',
  why: 'A Secret holds at most 1 MiB, so helm install and helm upgrade fail, although helm template works. A release that is close to the limit gets a warning.',
  fix: 'List the files that no template needs in .helmignore, or split the chart.',
  describe: describeReleaseTooLarge,
}
