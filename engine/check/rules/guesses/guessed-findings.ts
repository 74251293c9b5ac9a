/**
 * Gives a doubt to each error that rests on a guess (see `model/applications/guess.ts`). An error that also occurs if the
 * guess is wrong does not rest on it.
 */
import { jsonEquals } from '../../../std/json-value.ts'
import { objectNotInInput } from '../../findings/cluster/missing-object.ts'
import { downgradeBlankValueError } from '../../load/helm/chart-defaults.ts'
import { dummyValueGuesses } from '../../load/prepare/dummy-value-guesses.ts'
import type { Application } from '../../model/applications/application.ts'
import { failsToBuild, type Guess } from '../../model/applications/guess.ts'
import { baseName, parentOf } from '../../model/files/paths.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { type Finding, type Gap, placeText } from '../../model/findings/finding.ts'
import { withDoubts } from '../../model/findings/grade.ts'
import { titleOf } from '../../model/objects/identity.ts'

/** Whether the problem also occurs in `other`, which is the application under another reading. */
export type OccursIn = (other: Application, finding: Finding, renamesObjects?: boolean) => boolean

const isSameProblem = (one: Finding, other: Finding): boolean =>
  one.rule === other.rule &&
  one.object === other.object &&
  (one.message === other.message || placeText(one.place) === placeText(other.place))

/** A missing object counts even as a warning: under the other reading, the evidence for an error may be elsewhere. */
const isFailure = (finding: Finding): boolean => finding.severity === 'error' || objectNotInInput(finding) !== undefined

/**
 * Compares by checking the other reading. An object that fails there for another reason fails under either reading: a Pod that lacks a key
 * of a ConfigMap does not start without that ConfigMap either.
 */
export function byChecking(findings: readonly Finding[], check: (other: Application) => readonly Finding[]): OccursIn {
  const checked = new Map<Application, readonly Finding[]>()
  return (other, finding, renamesObjects) => {
    const errors = checked.get(other) ?? check(other).filter(isFailure)
    checked.set(other, errors)
    if (renamesObjects && errors.some(({ place }) => placeText(place) === placeText(finding.place))) return true
    const failsInstead = (error: Finding): boolean =>
      error.object !== undefined &&
      error.object === finding.object &&
      !findings.some((one) => isSameProblem(one, error))
    return errors.some((error) => isSameProblem(error, finding) || failsInstead(error))
  }
}

/** For the findings of an upgrade, which is not simulated again: the problem occurs wherever its object is the same. */
export function byObject(application: Application): OccursIn {
  return (other, finding, renamesObjects) => {
    // Without the same names there is nothing to compare, and the error stays.
    if (renamesObjects) return true
    const objectIn = ({ manifests }: Application) => manifests.find((one) => titleOf(one) === finding.object)?.object
    return jsonEquals(objectIn(application) ?? null, objectIn(other) ?? null)
  }
}

const notBuiltGap = ({ place }: Finding): Gap => ({
  reason: 'an application does not build as kubefold read it',
  remedy: `correct the error at ${placeText(place)}, or answer the question that it awaits`,
})

const doubtOf = ({ assumption: { subject, message, place }, answer }: Guess): Doubt => ({
  about: 'content',
  reason: message,
  place,
  question: { text: `Has kubefold read ${subject} correctly?`, ...answer },
  guessedSubject: subject,
  ...(!answer && { confirmedBy: baseName(place.file) === 'Chart.yaml' ? parentOf(place.file) : place.file }),
})

export function downgradeIfGuessed(application: Application, finding: Finding, occursIn: OccursIn): Finding {
  if (finding.severity !== 'error') return finding
  const guesses = [...(application.guesses ?? []), ...dummyValueGuesses(application)]
  // The error does not rest on a guess whose other reading has the error too, or does not build at all.
  const isCause = ({ mayCause, otherReading, renamesObjects }: Guess): boolean =>
    mayCause?.(finding) === true &&
    !otherReading?.(finding).some((other) => failsToBuild(other) || occursIn(other, finding, renamesObjects))
  const bySubject = new Map(guesses.filter(isCause).map((guess) => [guess.assumption.subject, guess]))
  const doubts = [...bySubject.values()].map(doubtOf)
  if (doubts.length === 0) return finding
  return withDoubts({ ...finding, ...(failsToBuild(application) && { gap: notBuiltGap(finding) }) }, doubts)
}

/** Lowers an error by one guess alone, which has no other reading to compare with. */
export const downgradeIfCausedBy = (guess: Guess, application: Application, finding: Finding): Finding =>
  downgradeIfGuessed({ ...application, assumptions: [], guesses: [guess] }, finding, () => false)

/** Lowers the severity of a finding of an upgrade that rests on a guess, or on a chart's blank default values. */
export const downgradeUpgradeFinding = (application: Application, finding: Finding): Finding =>
  downgradeIfGuessed(application, downgradeBlankValueError(application, finding), byObject(application))
