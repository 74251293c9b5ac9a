/** A summary is valid for the files of its unit. This finds those that no longer fit the rest of the input, whose units must be rendered. */

import { groupBy } from '../../../std/group-by.ts'
import { outlinesOf } from '../../load/outline/outlines.ts'
import { isAdmissionPolicyOrBinding } from '../../load/references/admission-policies.ts'
import type { Revision } from '../../load/revision.ts'
import { renderedHaveUseFor, summaryHasUseFor, unreadKeysOf } from '../../load/unused-values/summarised-values.ts'
import type { Application } from '../../model/application.ts'
import type { Outline } from '../../model/outline.ts'
import type { UnreadKeySummary } from '../../model/summary.ts'
import { environmentDigestFinder } from '../summaries/digests.ts'

/** Its findings about conflicts and policies would need the objects of the summarised applications. */
const needsItsEnvironment = ({ outline, deployedBy, manifests }: Application): boolean =>
  !outline && (deployedBy !== undefined || manifests.some(isAdmissionPolicyOrBinding))

function withOtherEnvironment({ files, applications }: Revision): readonly Outline[] {
  const digestOf = environmentDigestFinder(files.queries!.recording!.cache, applications)
  const environments = groupBy(applications, ({ environment }) => environment ?? '')
  const needed = new Set(
    [...environments].flatMap(([name, members]) => (name && members.some(needsItsEnvironment) ? name : [])),
  )
  const fits = (one: Application): boolean =>
    !needed.has(one.environment ?? '') && one.unchangedResult?.environmentDigest === digestOf(one)
  return outlinesOf(applications.filter((one) => one.outline && !fits(one)))
}

/** The units that cannot tell whether they have a use for a key, and those whose own key has gained or lost its use elsewhere. */
function withOtherUnreadKeys({ files, applications, sources }: Revision): readonly Outline[] {
  const outlines = outlinesOf(applications)
  const rendered = [...applications, ...sources.emptyCharts].filter(({ release }) => release)
  const answersFor = (key: UnreadKeySummary): readonly (boolean | undefined)[] =>
    outlines.map(({ summary }) => summaryHasUseFor(files, summary!, key))
  const reported = unreadKeysOf(files, rendered).filter(({ isReported }) => isReported)
  const undecided = reported.flatMap((key) =>
    answersFor(key).flatMap((answer, index) => (answer === undefined ? outlines[index]! : [])),
  )
  const isReportedAsBefore = (key: UnreadKeySummary): boolean => {
    const answers = answersFor(key)
    if (answers.includes(true) || renderedHaveUseFor(files, rendered, key)) return !key.isReported
    return key.isReported && !answers.includes(undefined)
  }
  return [...undecided, ...outlines.filter(({ summary }) => !summary!.unreadKeys.every(isReportedAsBefore))]
}

export const outdatedSummaries = (revision: Revision): readonly Outline[] =>
  revision.applications.some(({ outline }) => outline?.summary)
    ? [...withOtherEnvironment(revision), ...withOtherUnreadKeys(revision)]
    : []
