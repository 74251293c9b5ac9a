/** Turns the checker's results and events into what the page shows. Everything passes through here to have its secrets masked. */

import type { SearchEvent } from '#engine/check/checks/search/progress.ts'
import { checkBrokenRule } from '#engine/check/findings/checks/check-broken.ts'
import { withoutConditionalPass } from '#engine/check/findings/checks/check-conditional.ts'
import { faultCoverageLines } from '#engine/check/findings/checks/fault-coverage-text.ts'
import { heldTrafficLines } from '#engine/check/findings/checks/traffic-results.ts'
import { type Finding, headline, isFixUntried } from '#engine/check/model/findings/finding.ts'
import type { Secrets } from '#engine/check/model/objects/secrets.ts'
import {
  type CheckOutcome,
  type ExpectationResult,
  onlyIfText,
  valueVerdictLines,
} from '#engine/check/model/results/check-result.ts'
import type { ManifestsResult } from '#engine/check/plain-check/check-manifests.ts'
import { maskResult } from '#engine/check/report/mask/mask-results.ts'
import { sum } from '#engine/std/lists.ts'
import type { Bound, SearchOutcome, ShownFinding, ShownResult, ShownRun } from '../state.ts'

function roleOf({ rule, severity, isInconclusive }: Finding): ShownFinding['role'] {
  if (rule === checkBrokenRule.name) return 'violation'
  return severity === 'error' || isInconclusive ? 'obstacle' : 'advice'
}

const shownFindingOf = (finding: Finding): ShownFinding => ({
  severity: finding.severity,
  role: roleOf(finding),
  file: finding.place.file,
  line: finding.place.line,
  headline: headline(finding),
  details: finding.because ?? [],
  ...(finding.fix && { fix: finding.fix, isFixUntried: isFixUntried(finding) }),
})

/** The argument is masked already. */
export const resultWithoutVerdicts = ({
  findings = [],
  assumptions = [],
  summary,
}: Partial<ManifestsResult>): ShownResult => ({
  outcome: 'inconclusive',
  ...(summary !== undefined && { summary }),
  expectations: [],
  findings: findings.map(shownFindingOf),
  details: [],
  assumptions: assumptions.map(({ subject, message }) => ({ subject, message })),
  playbacks: [],
})

function outcomeOf({ expectations, findings }: CheckOutcome): SearchOutcome {
  if (expectations.some(({ verdict }) => verdict === 'broken')) return 'broken'
  const haveAllHeld = expectations.length > 0 && expectations.every(({ verdict }) => verdict === 'held')
  return haveAllHeld && findings.every((finding) => roleOf(finding) === 'advice') ? 'held' : 'inconclusive'
}

/** `maxFaults` is what some run really had, which may be less than the Check allows. */
function boundOf({ runs, faultCoverage: coverage }: CheckOutcome): Bound {
  const maxFaults = coverage?.leftOut.find((omission) => omission.type === 'more-faults')?.most
  if (!coverage || !maxFaults) return { type: 'steps', count: runs, maxFaults: 0, kinds: [] }
  const kinds = coverage.kinds.flatMap((one) => (one.runs > 0 ? one.kind : []))
  const { cases } = coverage
  if (!cases) return { type: 'random', count: runs, maxFaults, kinds }
  const count = sum(cases.map(({ decided, skipped = 0 }) => decided - skipped))
  const isComplete = count >= sum(cases.map(({ total }) => total)) && !cases.some((one) => one.isTotalEstimated)
  return { type: isComplete ? 'all-cases' : 'tried-cases', count, maxFaults, kinds }
}

/** Moves the condition of a pass into its reason, which the page shows. */
function withConditionAsReason({ onlyIf, ...expectation }: ExpectationResult): ExpectationResult {
  return onlyIf ? { ...expectation, reason: `it held ${onlyIfText(onlyIf)}` } : expectation
}

/** For a search that accepts no pass that rests on a guess about a program. */
export const strictOutcomeOf = (outcome: CheckOutcome): CheckOutcome => ({
  ...outcome,
  findings: outcome.findings.map(withoutConditionalPass),
  expectations: outcome.expectations.map((one) => (one.onlyIf ? { ...one, verdict: 'undecided' } : one)),
})

export function shownResultOf({ playbacks = [], ...unmasked }: CheckOutcome, secrets: Secrets): ShownResult {
  const result = maskResult(unmasked, secrets)
  const { expectations, toleratedFailures = [] } = result
  return {
    ...resultWithoutVerdicts(result),
    outcome: outcomeOf(result),
    bound: boundOf(result),
    expectations: expectations.map(withConditionAsReason),
    details: [
      ...expectations.filter(({ values }) => values).map((one) => `${one.says}: ${valueVerdictLines(one).join('; ')}`),
      ...toleratedFailures.map(({ message }) => message),
      ...heldTrafficLines(result),
      ...faultCoverageLines(result),
    ],
    playbacks: playbacks.map((one) => ({ ...one, run: maskResult(one.run, secrets) })),
  }
}

export function shownEventOf(event: SearchEvent, { mask }: Secrets): SearchEvent {
  if (event.type === 'search') return { ...event, values: event.values.map((value) => mask(value)) }
  const { faults } = event.run.plan
  const maskedTargets = faults.map(({ target }) => mask(target))
  if (faults.every(({ target }, index) => target === maskedTargets[index])) return event
  const run: ShownRun = { ...event.run, maskedTargets }
  return { ...event, run }
}
