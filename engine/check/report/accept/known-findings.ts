/** Determines which findings of the new revision also occur in the base, so that `--base` reports only new problems. */

import { unreadyStateText } from '../../../diagnosis/readiness/unready-state.ts'
import { groupBy } from '../../../std/group-by.ts'
import { notReadyRule } from '../../findings/cluster/not-ready.ts'
import { causeUnder } from '../../findings/rule.ts'
import type { Config } from '../../model/applications/config.ts'
import { baseName } from '../../model/files/paths.ts'
import { isDiagnosed } from '../../model/findings/baseline-id.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { bySeverity, findingKey, LEVELS, levelOf } from '../../model/findings/finding-level.ts'
import { guessesOf } from '../../model/findings/grade.ts'
import { stableMessage, stableTitle } from '../../model/findings/stable-text.ts'
import type { Report } from '../../model/results/report.ts'

export interface BaseFindings {
  readonly config: Config
  /** For each application of the Report, in the same order. */
  readonly applications: readonly (readonly Finding[])[]
  /** Those of Checks, and those that belong to nothing. */
  readonly others: readonly Finding[]
}

interface Matching {
  /** A finding without an object is otherwise told from another by the name of its file. */
  readonly ignoresFileName?: boolean
}

/** An IP address is not a version. */
const VERSION = /(?<![\d.])\d+\.\d+\.\d+(?!\.?\d)/g

/** A count that `stableMessage` has masked, with the words that agree with it: `N replicas` or `N run was`. */
const COUNTED_NOUN = /\bN ([A-Za-z]+?)s?\b(?: (?:is|are|was|were|has|have)\b)?/g

/** The stable message, made the same for a count of one and of several. */
function messageForAnyCount(finding: Finding): string {
  const cause = causeUnder(notReadyRule, finding)
  const state = cause && 'state' in cause ? cause.state : undefined
  // A Service with a single Pod has a sentence of its own.
  const message =
    state?.type === 'selected-pods-not-ready'
      ? finding.message.replace(unreadyStateText(state), unreadyStateText({ ...state, count: 2 }))
      : finding.message
  return stableMessage({ ...finding, message }).replace(COUNTED_NOUN, 'N $1')
}

/** The tag of a quoted image that has no digest. */
const IMAGE_TAG = /(?<="[^\s"@]+):[\w.-]+(?=")/

/**
 * An image that cannot be pulled is the same problem under another tag. If the tag itself is wrong, the reason names it again, and so still
 * differs. Only the type of the cause is left after masking.
 */
const withoutImageTag = (finding: Finding): Finding =>
  finding.cause?.type === 'unpullable-image' ? { ...finding, message: finding.message.replace(IMAGE_TAG, '') } : finding

/** The same for one problem in two revisions, although its file, its line, its index in a list or its chart's version differs. */
function problemKey(finding: Finding, { ignoresFileName }: Matching): string {
  const { object, place } = finding
  const message = messageForAnyCount(withoutImageTag(finding))
    .replace(VERSION, 'N')
    .replace(/\[\d+\]/g, '[N]')
  const fileName = ignoresFileName ? '' : baseName(place.pathInChange ?? place.file)
  const subject = object === undefined ? fileName : stableTitle(object)
  return [finding.rule, subject, isDiagnosed(finding) ? finding.baselineId : message].join('\0')
}

/** An error is not new because the change states the fact that was guessed in the base. */
const isNoWorse = (finding: Finding, earlier: Finding): boolean =>
  guessesOf(earlier).length > 0 || LEVELS.indexOf(levelOf(finding)) >= LEVELS.indexOf(levelOf(earlier))

/** Groups duplicate findings, the most severe first. */
const instancesOf = (findings: readonly Finding[]): readonly (readonly Finding[])[] => [
  ...groupBy(bySeverity(findings), findingKey).values(),
]

/**
 * Returns the findings that the base has too. Each finding of the base matches at most one, preferably with the same
 * message.
 *
 * These never fail the run, even with `--strict`. A finding is new if it is more severe than in the base, or if it
 * occurs more often. If a scenario already causes an outage in the base, a longer outage is not new.
 */
export function findingsAlsoInBase(
  findings: readonly Finding[],
  base: readonly Finding[],
  matching: Matching = {},
): readonly Finding[] {
  const keyOf = (finding: Finding): string => problemKey(finding, matching)
  const earlier = instancesOf(base).map(([first]) => first!)
  const unmatched = new Map([...groupBy(earlier, keyOf)].map(([key, same]) => [key, [...same]]))
  // Uses up a matching finding of the base, and tells whether there was one.
  const take = (finding: Finding, { isExact }: { readonly isExact: boolean }): boolean => {
    const candidates = unmatched.get(keyOf(finding)) ?? []
    const index = candidates.findIndex(
      (one) => isNoWorse(finding, one) && (!isExact || one.message === finding.message),
    )
    return index >= 0 && candidates.splice(index, 1).length > 0
  }
  const instances = instancesOf(findings)
  const exact = new Set(instances.filter(([first]) => take(first!, { isExact: true })))
  return instances.filter((same) => exact.has(same) || take(same[0]!, { isExact: false })).flat()
}

export function knownFindings(report: Report, base: BaseFindings): ReadonlySet<Finding> {
  const others = [report, ...report.checks].flatMap(({ findings }) => findings)
  return new Set([
    // If the problem of an unchanged application is in another file now, that file was renamed.
    ...report.applications.flatMap(({ findings, change }, index) =>
      findingsAlsoInBase(findings, base.applications[index]!, { ignoresFileName: change?.status === 'unchanged' }),
    ),
    ...findingsAlsoInBase(others, base.others),
  ])
}
