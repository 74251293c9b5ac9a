/**
 * Merges the bugs that `--search-values` has found in a chart, so that each cause is reported once.
 *
 * A `Bug` is a failure, together with the fewest changes to the values or the release name that show it. Suppose that a long release name
 * makes the names of two Services invalid. The search finds two bugs, and the report gets one finding, whose details mention the other.
 *
 * `mergedBugs` sorts the bugs, the most severe first, and puts each into the first group whose first bug has the same cause.
 */

import { missingObjectRule } from '../findings/cluster/missing-object.ts'
import { apiErrorOf } from '../findings/manifests/api-errors.ts'
import { causeUnder } from '../findings/rule.ts'
import { sameCauseDetail } from '../findings/values/search-text.ts'
import type { Doubt } from '../model/findings/doubt.ts'
import { type Finding, placeText } from '../model/findings/finding.ts'
import { withDoubts } from '../model/findings/grade.ts'
import { stableMessage, withoutValues } from '../model/findings/stable-text.ts'
import { ONCE_PER_CHART } from '../rules/charts/chart-findings.ts'
import type { Bug } from './triage.ts'
import { candidateOf, includesAllChanges } from './trials.ts'

/** One line of a template that fails in one way, whichever objects and values show it. */
const failingLineKey = (finding: Finding): string =>
  `${placeText(finding.place)} ${withoutValues(stableMessage(finding))}`

/** The value that is invalid, or the object that is missing. */
function invalidValueOf(finding: Finding): string | undefined {
  const missing = causeUnder(missingObjectRule, finding)
  if (missing?.type === 'missing-release-object') return missing.target
  return apiErrorOf(finding)?.invalidString
}

/** The length of the release name that the bug needs, or 0. */
const nameLengthOf = ({ changes }: Bug): number => candidateOf(changes).releaseName?.length ?? 0

/** The paths of the values that the bug needs changed, as one text that can be compared: `ingress.enabled,service.type`. */
const changedPathsOf = ({ changes }: Bug): string =>
  candidateOf(changes)
    .overrides.map(({ path }) => path.join('.'))
    .sort()
    .join()

/**
 * Whether two errors come from the same settings, and either lie in one template or have the same message. The settings count as the same
 * if both bugs change the same paths, or if `later` only adds changes to those of `first`, which then merely show another symptom.
 */
function isSameRejection(first: Bug, later: Bug): boolean {
  const firstFinding = first.failure.finding
  const laterFinding = later.failure.finding
  const hasSameSettings =
    changedPathsOf(first) === changedPathsOf(later) || includesAllChanges(later.changes, first.changes)
  if (firstFinding.severity !== 'error' || laterFinding.severity !== 'error' || !hasSameSettings) return false
  // All templates of an archived subchart share one place, so there only the object tells them apart.
  const isOneTemplate = firstFinding.place.file.includes('templates/') || firstFinding.object === laterFinding.object
  if (firstFinding.place.file === laterFinding.place.file && isOneTemplate) return true
  return withoutValues(stableMessage(firstFinding)) === withoutValues(stableMessage(laterFinding))
}

/**
 * Whether `later` belongs to the group of `first`. With any rules, it does if:
 * - both need a long release name;
 * - both are at one place and change the same paths, and `later` is only a suggestion;
 * - `isSameRejection` holds.
 *
 * With the same rule, it also does if:
 * - their failures have the same key, or the rule is reported only once for a chart;
 * - `later` has all changes of `first`, and is about the same invalid value or missing object, or about another object at the same place.
 *   An example is an invalid name and the references to it;
 * - the same line fails with the same message, apart from the values in it.
 */
function haveSameCause(first: Bug, later: Bug): boolean {
  if (nameLengthOf(first) > 0 && nameLengthOf(later) > 0) return true
  const firstFinding = first.failure.finding
  const laterFinding = later.failure.finding
  const isSamePlace = placeText(firstFinding.place) === placeText(laterFinding.place)
  if (isSamePlace && later.grade === 'suggestion' && changedPathsOf(first) === changedPathsOf(later)) return true
  if (isSameRejection(first, later)) return true
  if (firstFinding.rule !== laterFinding.rule) return false
  if (first.failure.key === later.failure.key) return true
  if (ONCE_PER_CHART.has(firstFinding.rule)) return true
  const value = invalidValueOf(firstFinding)
  const hasSameValue = value !== undefined && value === invalidValueOf(laterFinding)
  const isOtherObject = isSamePlace && firstFinding.object !== laterFinding.object
  const followsFromSameChanges = (hasSameValue || isOtherObject) && includesAllChanges(later.changes, first.changes)
  return followsFromSameChanges || failingLineKey(firstFinding) === failingLineKey(laterFinding)
}

/** The first bug of a group, with a detail that lists the others. */
function representativeOf(group: readonly Bug[]): Bug {
  const first = group[0]!
  const { finding } = first.failure
  const detail = sameCauseDetail(
    finding,
    group.slice(1).map(({ failure }) => failure.finding),
  )
  if (detail === undefined) return first
  const because = [...(finding.because ?? []), detail]
  return { ...first, failure: { ...first.failure, finding: { ...finding, because } } }
}

function bySourceLine(a: Bug, b: Bug): number {
  const placeA = a.failure.finding.place
  const placeB = b.failure.finding.place
  if (placeA.file === placeB.file) return placeA.line - placeB.line
  return placeA.file < placeB.file ? -1 : 1
}

const MAY_BE_MISUSE: Doubt = { about: 'tried-values', reason: 'the chart may not be meant for these values' }

const RARE_NAME: Doubt = {
  about: 'tried-values',
  reason: 'few users choose a release name that is long enough to fail',
  hasEvidence: true,
}

/**
 * The finding of a bug, with a doubt if the values may be a misuse of the chart or if it needs a long release name. A doubt turns an error
 * into a warning.
 */
export function gradedFinding(bug: Bug): Finding {
  const { finding } = bug.failure
  if (bug.grade === 'suggestion') return withDoubts(finding, [MAY_BE_MISUSE])
  return withDoubts(finding, nameLengthOf(bug) > 0 ? [RARE_NAME] : [])
}

const severityRank = (bug: Bug): number => ['error', 'warning', 'note'].indexOf(gradedFinding(bug).severity)

/** Puts first a finding that was an error before `gradedFinding` added its doubts. */
const rejectionRank = ({ failure }: Bug): number => (failure.finding.severity === 'error' ? 0 : 1)

const byErrorsThenFewestChanges = (a: Bug, b: Bug): number =>
  severityRank(a) - severityRank(b) ||
  rejectionRank(a) - rejectionRank(b) ||
  a.changes.length - b.changes.length ||
  nameLengthOf(a) - nameLengthOf(b)

/**
 * Returns one bug for each cause: the most severe one, and among those the one with the fewest changes. The position in the source breaks
 * ties, because the order of the search may vary.
 */
export function mergedBugs(bugs: readonly Bug[]): readonly Bug[] {
  const groups: Bug[][] = []
  for (const bug of bugs.toSorted((a, b) => byErrorsThenFewestChanges(a, b) || bySourceLine(a, b))) {
    const group = groups.find(([first]) => haveSameCause(first!, bug))
    if (group) group.push(bug)
    else groups.push([bug])
  }
  return groups.map(representativeOf)
}
