/**
 * Corrects the results of a report once it is known which errors the user has accepted (with an ignore or a baseline,
 * for example) or lowered to a warning. Such an error no longer fails the run, but the objects that it stopped must not
 * count as checked.
 *
 * A lack is an error about a missing object, key or default StorageClass. The simulation makes one up and goes on, and
 * that outcome (`ifLacksAccepted`) is used only if no lack is still an error. After any other error nothing more was
 * simulated, so the objects that it stopped are listed as `unchecked`.
 */
import { unique } from '../../../std/lists.ts'
import { isConditionalVerdict } from '../../findings/checks/check-conditional.ts'
import { checkNotStartedRule, NOT_STARTED } from '../../findings/checks/check-not-started.ts'
import { warningClause } from '../../findings/checks/warning-wording.ts'
import { isAboutLack } from '../../findings/cluster/lack.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { ruleRequires } from '../../rules/rule-names.ts'
import { objectsWithUnfinishedChange } from './unfinished-change.ts'

const isError = (finding: Finding): boolean => levelOf(finding) === 'error'

const isLackError = (finding: Finding): boolean => isError(finding) && isAboutLack(finding)

const LACK_ACCEPTED = 'What these lack was assumed to exist, with made-up data, because the error is accepted.'

const lackAssumptions = ({ accepted = [] }: ApplicationResult | CheckResult): readonly Assumption[] =>
  accepted
    .filter(isLackError)
    .map(({ object = '', place }) => ({ topic: 'objects', subject: object, message: LACK_ACCEPTED, place }))

function withUncheckedObjects(application: ApplicationResult): ApplicationResult {
  const { objects, rejected = [] } = application
  const unchecked = unique([
    ...rejected,
    ...objects.filter(({ verdict }) => verdict === 'not ready').map(({ object }) => object),
    ...objectsWithUnfinishedChange(application),
  ])
  return unchecked.length > 0 ? { ...application, unchecked } : application
}

/** @param checkFindings The findings of all Checks. A finding that an application has too is listed only under the Check. */
function settleApplication(result: ApplicationResult, checkFindings: readonly Finding[]): ApplicationResult {
  const { ifLacksAccepted, ...application } = result
  const own = new Set([...application.objects.map(({ object }) => object), ...(application.rejected ?? [])])
  const findings = [...application.findings, ...checkFindings.filter(({ object = '' }) => own.has(object))]
  const areLacksAccepted = ifLacksAccepted !== undefined && !findings.some(isLackError)
  const settled = areLacksAccepted
    ? { ...application, ...ifLacksAccepted, assumptions: [...application.assumptions, ...lackAssumptions(application)] }
    : application
  // While an error or an undecided object remains, the application does not pass, and that may be why objects are not
  // ready.
  if (findings.some((finding) => isError(finding) || (finding.isInconclusive && finding.object))) return settled
  return withUncheckedObjects(settled)
}

/**
 * The result of a Check whose manifests cannot start as they are written. Its runs used a made-up object, so all that
 * they showed is discarded.
 */
function notStarted(check: CheckResult, lack: Finding): CheckResult {
  const {
    counterexample: _counterexample,
    playbacks: _playbacks,
    shared: _shared,
    traffic: _traffic,
    series: _series,
    isWaived: _isWaived,
    accepted,
    ...rest
  } = check
  const isFromDeployment = ({ rule }: Finding): boolean => !ruleRequires(rule, 'check-file')
  const note = createFinding(
    checkNotStartedRule,
    { place: check.place, object: `Check ${check.name}` },
    {
      type: 'deployment-failed',
      seed: undefined,
      subject: lack.object ?? lack.place.file,
      quotedMessage: lack.message,
    },
  )
  return {
    ...rest,
    runs: 0,
    expectations: check.expectations.map(({ name, says, because }) => ({
      ...(name !== undefined && { name }),
      says,
      ...(because !== undefined && { because }),
      verdict: 'undecided',
      reason: NOT_STARTED,
    })),
    findings: [...check.findings.filter(isFromDeployment), note],
    ...(accepted && { accepted: accepted.filter(isFromDeployment) }),
  }
}

/** A verdict no longer depends on a warning that the user has accepted. */
function withoutAcceptedWarnings(check: CheckResult): CheckResult {
  const accepted = (check.accepted ?? [])
    .filter(isConditionalVerdict)
    .flatMap(({ predictedBy = [], object }) => predictedBy.map((rule) => warningClause({ rule, object })))
  if (accepted.length === 0) return check
  const remainingOf = (onlyIf: readonly string[] = []): { readonly onlyIf?: readonly string[] } => {
    const remaining = onlyIf.filter((clause) => !accepted.includes(clause))
    return remaining.length > 0 ? { onlyIf: remaining } : {}
  }
  const expectations = check.expectations.map(({ onlyIf, ...result }) => ({ ...result, ...remainingOf(onlyIf) }))
  const { limit } = check
  if (!limit?.programTrials) return { ...check, expectations }
  const programTrials = limit.programTrials.map(({ onlyIf, ...trial }) => ({ ...trial, ...remainingOf(onlyIf) }))
  return { ...check, expectations, limit: { ...limit, programTrials } }
}

function settleCheck(check: CheckResult): CheckResult {
  if (check.runs === 0) return check
  const lack = check.findings.find(isLackError)
  return lack ? notStarted(check, lack) : { ...check, assumptions: [...check.assumptions, ...lackAssumptions(check)] }
}

export function settleBehindAccepted(report: Report): Report {
  const checkFindings = report.checks.flatMap(({ findings }) => findings)
  return {
    ...report,
    applications: report.applications.map((application) => settleApplication(application, checkFindings)),
    checks: report.checks.map(withoutAcceptedWarnings).map(settleCheck),
  }
}
