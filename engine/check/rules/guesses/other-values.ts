/**
 * Tests whether an error rests on a value that kubefold had to choose, by checking again with the other plausible values.
 *
 * Suppose that a Deployment names no namespace, and its Service names `shop`. kubefold puts the Deployment into `default`, where the
 * Service does not find it. With `shop` in place of `default` everything works, so the error becomes a warning that asks for the namespace.
 *
 * One choice of values must explain the errors, and must break nothing else. If a second Service of that Deployment names `store`, no
 * namespace suits both, and one error stays. `variables.ts` lists what is varied.
 */

import { isDanglingReference } from '../../findings/cluster/lack.ts'
import { objectNotInInput } from '../../findings/cluster/missing-object.ts'
import type { Config } from '../../model/applications/config.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { type Finding, isError, placeText } from '../../model/findings/finding.ts'
import { withDoubts } from '../../model/findings/grade.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { severitySettingOf } from '../configured-severity.ts'
import type { OtherValue, OtherValues, Variable } from './variables.ts'

export interface Outcome {
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
}

/** Checks the input again with other values. It returns undefined if it turns out that the user cannot have meant those values. */
export type CheckWithValues = (values: OtherValues) => Outcome | undefined

export const isRaisedToError = (finding: Finding, config: Config): boolean =>
  finding.severity === 'warning' && severitySettingOf(finding, config)?.severity === 'error'

/** An error, or a warning that the Config will make one. */
const failsUnder =
  (config: Config) =>
  (finding: Finding): boolean =>
    isError(finding) || isRaisedToError(finding, config)

const isNamespaceTitle = (title: string): boolean => title.startsWith('Namespace ')

/**
 * Identifies a problem in a way that is the same in both checks. An object such as `Service default/web` is called differently in another
 * namespace, so this is normally its place in the files. A missing Namespace is reported at its first use, which may move, so it is
 * identified as `Namespace shop`.
 */
function siteOf(finding: Finding): string {
  const missing = objectNotInInput(finding)
  return missing !== undefined && isNamespaceTitle(missing) ? missing : placeText(finding.place)
}

const isBrokenLink = (finding: Finding): boolean =>
  isDanglingReference(finding) && !isNamespaceTitle(objectNotInInput(finding) ?? '')

/**
 * The sites (see `siteOf`) at which something fails, or refers to an object that is not there.
 *
 * A missing object counts even if it is no error, because a move to another namespace can lower an error without curing it. If a Pod
 * misspells the name of a Secret, the move takes away that Secret, which showed the mistake. For the same reason, a connection between
 * workloads that fails counts even as a warning.
 */
function problemSites({ findings, assumptions }: Outcome, config: Config): ReadonlySet<string> {
  const isProblem = (finding: Finding): boolean =>
    failsUnder(config)(finding) || isBrokenLink(finding) || finding.cause.type === 'failed-call'
  const isAssumedTarget = ({ type, subject }: Assumption): boolean =>
    (type === 'assumed-to-exist' || type === 'target-assumed-to-exist') && !isNamespaceTitle(subject)
  return new Set([
    ...findings.filter(isProblem).map(siteOf),
    ...assumptions.filter(isAssumedTarget).map(({ place }) => placeText(place)),
  ])
}

/**
 * The errors that go away with the other values. There are none if those values cause a new problem, since they are then wrong too.
 * @param outcome The result with kubefold's own choices.
 * @param other The result with the values of `choice`.
 */
function curedErrors(
  outcome: Outcome,
  other: Outcome,
  choice: readonly OtherValue[],
  config: Config,
): readonly Finding[] {
  const known = new Set([...problemSites(outcome, config), ...outcome.findings.map(siteOf)])
  const remaining = problemSites(other, config)
  const hasNewProblem = [...remaining].some((site) => !known.has(site))
  if (hasNewProblem) return []
  const cured = outcome.findings.filter((finding) => !remaining.has(siteOf(finding)))
  const errors = cured.filter(failsUnder(config))
  // A reference that finds its target in the other namespace is a sign that the objects belong there.
  if (cured.some(isBrokenLink)) return errors
  // Two kinds of error go away with any such move, and so are no sign. A policy that admits the namespace lets the Pods through, and
  // self-contained files need not define the Namespace of their installation.
  const evadesPolicy = choice.some((value) => value.evadesPolicy)
  const lacksOnlyNamespace = errors.every((error) => isNamespaceTitle(siteOf(error)))
  return evadesPolicy || lacksOnlyNamespace ? [] : errors
}

/** Every choice of at most one other value for each variable, with the smallest choices first. */
function choicesOf(variables: readonly Variable[]): readonly (readonly OtherValue[])[] {
  const choices: (readonly OtherValue[])[] = [[]]
  for (const values of variables)
    choices.push(...choices.flatMap((choice) => values.map((value) => [...choice, value])))
  return choices.slice(1).toSorted((one, other) => one.length - other.length)
}

/** The result of checking again with one choice of other values: the errors that have gone away. */
interface Trial {
  readonly choice: readonly OtherValue[]
  readonly cured: readonly Finding[]
}

/**
 * Finds the choice of other values that cures the most errors. For each of those errors, it returns the doubts, which tell the user which
 * value kubefold had to guess. `variablesOf` is called only if there is an error.
 */
export function doubtsByOtherValues(
  outcome: Outcome,
  variablesOf: () => readonly Variable[],
  check: CheckWithValues,
  config: Config,
): ReadonlyMap<Finding, readonly Doubt[]> {
  const errorCount = outcome.findings.filter(failsUnder(config)).length
  const trials: Trial[] = []
  for (const choice of errorCount > 0 ? choicesOf(variablesOf()) : []) {
    const other = check(Object.assign({}, ...choice.map(({ values }) => values)))
    const cured = other ? curedErrors(outcome, other, choice, config) : []
    trials.push({ choice, cured })
    if (cured.length === errorCount) break
  }
  const [best] = trials.toSorted((one, other) => other.cured.length - one.cured.length)
  if (!best) return new Map()
  // The best choice may change both the namespace and the release name, while one of its errors goes away with the namespace alone. That
  // error gets only the doubt about the namespace. The smallest choices were tried first, so the first one that cures it is taken.
  const partsOfBest = trials.filter(({ choice }) => choice.every((value) => best.choice.includes(value)))
  const doubtsOf = (error: Finding): readonly Doubt[] =>
    partsOfBest
      .find(({ cured }) => cured.includes(error))!
      .choice.map(({ doubt }) => ({ ...doubt, isCuredByOtherValue: true }))
  return new Map(best.cured.map((error) => [error, doubtsOf(error)]))
}

/**
 * Adds the doubts to an error, which makes it a warning. The error may be inconclusive, such as that of a Pod which was still waiting when the
 * simulation ended. It loses that mark, because the Pod starts with the other values, and so the cause of the wait is known.
 */
export function withDoubtsOfValues(finding: Finding, doubts: readonly Doubt[] | undefined): Finding {
  if (!doubts) return finding
  const { isInconclusive: _, ...decided } = finding
  return withDoubts(decided, doubts)
}
