/**
 * Keeps a Check from failing because of a value that kubefold chose, such as the namespace `default` for objects that name none.
 *
 * If the Check fails, it is tried with the other plausible values (`rules/guesses/other-values.ts`). A failure that does not occur with
 * one of them becomes a warning, and the Check is inconclusive until the user states the fact.
 *
 * A warning about the manifests that the Config would make an error is tested too. That needs only their installation, and no run.
 */
import { lazy } from '../../std/cache.ts'
import { checkInconclusiveRule, inconclusiveReason } from '../findings/checks/check-inconclusive.ts'
import { checkNotStartedRule } from '../findings/checks/check-not-started.ts'
import { createFinding } from '../findings/rule.ts'
import { applicationAt, isImplausibleMove, withDefaultNamespace } from '../load/install-target/other-target.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { type Finding, isError, placeText } from '../model/findings/finding.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import {
  type CheckWithValues,
  doubtsByOtherValues,
  isRaisedToError,
  type Outcome,
  withDoubtsOfValues,
} from '../rules/guesses/other-values.ts'
import {
  environmentWith,
  type Installed,
  type OtherValues,
  type Variable,
  variablesOf,
} from '../rules/guesses/variables.ts'
import { findLints } from '../rules/run-lints.ts'
import { type CheckOptions, DEFAULT_ENVIRONMENT, environmentOfCheck } from './check-options.ts'
import type { CheckFile } from './file/check-file.ts'
import { cachedDeployBySeed } from './initial-state.ts'
import type { LoadedInputs } from './inputs/inputs.ts'
import { lintChoicesOf, lintInputOf } from './lint-input.ts'
import { locatorFor, readCheck, runCheck } from './run-check.ts'

/**
 * Returns the inputs as they would be if they were installed in another namespace. Charts are rendered again. The
 * objects of a source whose namespace is stated have it already, and stay there.
 */
function inputsIn(inputs: LoadedInputs, namespace: string | undefined): LoadedInputs {
  if (namespace === undefined) return inputs
  const { manifests, releases = [] } = inputs
  const rendered = new Set(releases.flatMap((release) => release.manifests))
  const moved = releases.map((release) => applicationAt(release, { namespace }))
  const others = manifests.filter((manifest) => !rendered.has(manifest))
  return {
    ...inputs,
    manifests: [...withDefaultNamespace(others, namespace), ...moved.flatMap((release) => release.manifests)],
    releases: moved,
  }
}

const hasStarted = ({ findings }: CheckResult): boolean =>
  findings.every(({ rule }) => rule !== checkNotStartedRule.name)

const optionsWith = (values: OtherValues, options: CheckOptions): CheckOptions => ({
  ...options,
  inputsOf: (check) => inputsIn(options.inputsOf(check), values.namespace),
  environment: environmentWith(options.environment ?? DEFAULT_ENVIRONMENT, values),
  installNamespace: values.namespace ?? options.installNamespace,
})

/**
 * Runs the Check with other values. No time budget ends this search, so it has the Check's own `runs` in place of those of `--runs` or
 * `--time`. It also ends after the required faults, and tries only the plain stand-ins.
 */
function repeatWith(values: OtherValues, options: CheckOptions, stopAfter?: number): CheckResult {
  const { runs: _, ...rest } = optionsWith(values, options)
  return runCheck({
    ...rest,
    scheduling: { stopAfter, endsAfterRequiredFaults: true },
    keepsPlainStandIns: true,
    skipsFixTrials: true,
    recordsPlaybacks: false,
  })
}

const errorPlacesOf = ({ findings }: CheckResult): readonly string[] =>
  findings.filter(isError).map(({ place }) => placeText(place))

/**
 * Returns a function that tries the Check with other values. It gives the result to compare with, or undefined if those
 * values excuse nothing.
 *
 * If the Check has started, it must hold with the other values. That is tested with a short search, so it proves
 * something only if the same short search does find the failure with kubefold's own values.
 *
 * If the Check has not started, because its manifests did not become ready, only the installation is compared. Its
 * steps and conditions may name objects without a namespace, and would miss them in another one.
 */
function checkerWithValues(result: CheckResult, options: CheckOptions, inputs: LoadedInputs): CheckWithValues {
  const isAboutCheck = ({ object }: Finding): boolean => object === locatorFor(options.manifest)().object
  const errorsOfShortSearch = lazy(() => errorPlacesOf(repeatWith({}, options)))
  const failsInShortSearch = (): boolean =>
    errorPlacesOf(result).every((place) => errorsOfShortSearch().includes(place))
  return (values) => {
    if (isImplausibleMove(inputs, inputsIn(inputs, values.namespace), values)) return undefined
    if (hasStarted(result)) {
      const other = repeatWith(values, options)
      return other.expectations.every(({ verdict }) => verdict === 'held') && failsInShortSearch() ? other : undefined
    }
    const other = repeatWith(values, options, 1)
    return hasStarted(other) ? { ...other, findings: other.findings.filter((one) => !isAboutCheck(one)) } : other
  }
}

/** Returns the values that kubefold had to guess for this Check, such as its namespace, each with its alternatives. */
function variablesOfCheck(options: CheckOptions, inputs: LoadedInputs): readonly Variable[] {
  const { manifest, installNamespace, environment = DEFAULT_ENVIRONMENT } = options
  const installed: Installed = {
    path: manifest.place.file,
    manifests: inputs.manifests,
    ...(installNamespace === undefined && { isNamespaceGuessed: true }),
  }
  return variablesOf([installed], { environment })
}

/**
 * Adds a doubt to each error that does not occur with other values, which turns it into a warning. If no error is left, the verdict
 * `broken` becomes `undecided`.
 */
function withDoubtedErrors(result: CheckResult, options: CheckOptions, inputs: LoadedInputs): CheckResult {
  const doubts = doubtsByOtherValues(
    result,
    () => variablesOfCheck(options, inputs),
    checkerWithValues(result, options, inputs),
    // The warnings that the Config raises are left to `withDoubtedWarnings`, because they do not make the Check inconclusive.
    DEFAULT_CONFIG,
  )
  const [doubt] = [...doubts.values()].flat()
  if (!doubt) return result
  const findings = result.findings.map((finding) => withDoubtsOfValues(finding, doubts.get(finding)))
  if (findings.some(({ severity }) => severity === 'error')) return { ...result, findings }
  const cause = { type: 'rests-on-guess', subject: doubt.guessedSubject!, question: doubt.question! } as const
  const reason = inconclusiveReason(cause).message
  return {
    ...result,
    expectations: result.expectations.map((one) =>
      one.verdict === 'broken' ? { ...one, verdict: 'undecided', reason } : one,
    ),
    findings: [
      ...findings.filter(({ rule }) => rule !== checkNotStartedRule.name),
      createFinding(checkInconclusiveRule, locatorFor(options.manifest)(), cause),
    ],
  }
}

/** What the installation of the manifests and the lints report. */
function installationOf(check: CheckFile, given: CheckOptions): Outcome {
  const options: CheckOptions = { ...given, environment: environmentOfCheck(check, given.environment) }
  const inputs = options.inputsOf(check)
  const deployed = cachedDeployBySeed(check, inputs, options)(options.seed)
  const deployment = { check, inputs, options, deployed }
  const lints = findLints(lintInputOf(deployment), lintChoicesOf(deployment))
  return { findings: [...deployed.findings, ...lints], assumptions: deployed.assumptions }
}

const keyOf = ({ rule, place, object }: Finding): string => `${rule} ${placeText(place)} ${object}`

/** Keeps the Config's `severity` from making an error of a warning that does not occur with other values. */
function withDoubtedWarnings(result: CheckResult, options: CheckOptions, inputs: LoadedInputs): CheckResult {
  const { config } = options.environment ?? DEFAULT_ENVIRONMENT
  const isCandidate = (finding: Finding): boolean =>
    isRaisedToError(finding, config) && !finding.doubts?.some(({ isCuredByOtherValue }) => isCuredByOtherValue)
  const wasInstalled = result.linted.length > 0
  if (!wasInstalled || !result.findings.some(isCandidate)) return result
  const variables = variablesOfCheck(options, inputs)
  const { check } = readCheck(options.manifest)
  if (!check || variables.flat().length === 0) return result
  const installWith: CheckWithValues = (values) =>
    isImplausibleMove(inputs, inputsIn(inputs, values.namespace), values)
      ? undefined
      : installationOf(check, optionsWith(values, options))
  const doubts = doubtsByOtherValues(installationOf(check, options), () => variables, installWith, config)
  const doubtsByKey = new Map([...doubts].map(([finding, itsDoubts]) => [keyOf(finding), itsDoubts]))
  const findings = result.findings.map((finding) =>
    isCandidate(finding) ? withDoubtsOfValues(finding, doubtsByKey.get(keyOf(finding))) : finding,
  )
  return { ...result, findings }
}

/**
 * Tests both the errors and the raised warnings of a Check with other values. Those runs are made on this thread, because other threads
 * and shards know nothing of them.
 */
export const withoutFailureByGuess = (result: CheckResult, options: CheckOptions, inputs: LoadedInputs): CheckResult =>
  withDoubtedWarnings(withDoubtedErrors(result, options, inputs), options, inputs)
