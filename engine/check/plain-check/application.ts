/** Checks a first installation of one application (a "plain check"), and lowers the errors that rest on a guess. */

import type { ApplicationOptions, ResultWithInstallation } from '../deploy/cluster/installation.ts'
import { downgradeBlankValueError } from '../load/helm/chart-defaults.ts'
import { applicationAt, isImplausibleMove } from '../load/install-target/other-target.ts'
import { judgesEncryptedValue } from '../load/prepare/dummy-value-guesses.ts'
import { type Application, leavesInputUnread } from '../model/applications/application.ts'
import { type Finding, isBlockingError, placeText } from '../model/findings/finding.ts'
import { dummyValueFieldsOf } from '../model/objects/assumption.ts'
import { titleOf } from '../model/objects/identity.ts'
import type { ApplicationResult } from '../model/results/report.ts'
import { chartFindings } from '../rules/charts/chart-findings.ts'
import { embeddedFindings } from '../rules/embedded/embedded-findings.ts'
import { byChecking, downgradeIfGuessed } from '../rules/guesses/guessed-findings.ts'
import { doubtsByOtherValues, withDoubtsOfValues } from '../rules/guesses/other-values.ts'
import { environmentWith, variablesOf } from '../rules/guesses/variables.ts'
import { type InstallOutcome, validateOrSimulate } from './first-install.ts'
import { tooManyPodsFinding } from './too-many-pods.ts'

/** A lint about a field that already has an error adds nothing. */
function withoutRepeatedLints(findings: readonly Finding[]): readonly Finding[] {
  const fieldOf = ({ object, place }: Finding): string => `${object} ${placeText(place)}`
  const failed = new Set(findings.filter(isBlockingError).map(fieldOf))
  return failed.size === 0 ? findings : findings.filter((one) => !one.isLint || !failed.has(fieldOf(one)))
}

const EMPTY_OUTCOME: InstallOutcome = {
  nodes: 0,
  readyAfter: undefined,
  objects: [],
  findings: [],
  assumptions: [],
  scenarios: [],
}

/** Checks the application as if all its guesses were right. */
function checkAsGuessed(application: Application, options: ApplicationOptions): InstallOutcome {
  const { manifests, builtImages } = application
  const hasUnreadInput = application.findings.some(leavesInputUnread)
  const isIncomplete = hasUnreadInput || application.needsUnbuiltObjects === true
  const unexplainedNames = hasUnreadInput ? undefined : application.unexplainedNames
  const standInFields = dummyValueFieldsOf(application.assumptions)
  const overLimit = options.isStatic ? undefined : tooManyPodsFinding(manifests)
  const isStatic = options.isStatic === true || overLimit !== undefined
  const outcome =
    manifests.length === 0
      ? EMPTY_OUTCOME
      : validateOrSimulate(
          application,
          { ...options, isIncomplete, unexplainedNames, builtImages, standInFields },
          isStatic,
        )
  const findings = [
    ...application.findings,
    ...(overLimit ? [overLimit] : []),
    ...withoutRepeatedLints(outcome.findings),
    ...chartFindings(application),
    ...embeddedFindings(application, options),
  ]
  // An error stays, because it stops the simulation. It is lowered later, as one that rests on a guess.
  const meaningful = findings.filter((one) => one.severity === 'error' || !judgesEncryptedValue(application, one))
  return { ...outcome, findings: meaningful.map((one) => downgradeBlankValueError(application, one)) }
}

export function checkAndInstallApplication(
  application: Application,
  options: ApplicationOptions,
): ResultWithInstallation {
  const { name, type, path, environment, deployedBy, builtImages } = application
  const { installation, ...outcome } = checkAsGuessed(application, options)
  // If the guess that several folders are deployed together is wrong, each must not see the objects of the others (`neighbours`).
  const optionsForOtherReading = deployedBy ? options : { ...options, neighbours: undefined }
  const occursInOtherReading = byChecking(
    outcome.findings,
    (other) =>
      checkAsGuessed({ ...other, environment, deployedBy, ...(builtImages && { builtImages }) }, optionsForOtherReading)
        .findings,
  )
  const doubts = doubtsByOtherValues(
    outcome,
    () => variablesOf([application], options),
    (values) => {
      const moved = applicationAt(application, values)
      if (isImplausibleMove(application, moved, values)) return undefined
      return checkAsGuessed(moved, { ...options, environment: environmentWith(options.environment, values) })
    },
    options.environment.config,
  )
  const graded = (finding: Finding): Finding =>
    withDoubtsOfValues(downgradeIfGuessed(application, finding, occursInOtherReading), doubts.get(finding))
  const result = {
    ...outcome,
    name,
    type,
    path,
    ...(environment !== undefined && { environment }),
    ...(deployedBy && { deployedBy: titleOf(deployedBy) }),
    findings: outcome.findings.map(graded),
    assumptions: [...application.assumptions, ...outcome.assumptions],
  }
  return { result, installation }
}

export const checkApplication = (application: Application, options: ApplicationOptions): ApplicationResult =>
  checkAndInstallApplication(application, options).result
