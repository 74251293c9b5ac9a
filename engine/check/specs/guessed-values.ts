/**
 * Keeps a Check from failing because of a value that kubefold chose, such as the namespace `default` for objects that name none.
 *
 * If the Check fails, it is tried with the other plausible values (`rules/guesses/other-values.ts`). A failure that does not occur with
 * one of them becomes a warning, and the Check is inconclusive until the user states the fact.
 */
import { checkInconclusiveRule, inconclusiveReason } from '../findings/checks/check-inconclusive.ts'
import { checkNotStartedRule } from '../findings/checks/check-not-started.ts'
import { createFinding } from '../findings/rule.ts'
import { applicationAt, isImplausibleMove, withDefaultNamespace } from '../load/placement/other-placement.ts'
import type { CheckResult } from '../model/check-result.ts'
import type { Finding } from '../model/finding.ts'
import { type CheckWithValues, doubtsByOtherValues, withDoubtsOfValues } from '../rules/guesses/other-values.ts'
import { environmentWith, type Installed, variablesOf } from '../rules/guesses/variables.ts'
import { type CheckOptions, DEFAULT_ENVIRONMENT } from './check-options.ts'
import type { LoadedInputs } from './inputs/inputs.ts'
import { locatorFor, runCheck } from './run-check.ts'

/** Charts are rendered again. The objects of a source whose namespace is stated have it already, and stay there. */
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

/**
 * The steps and conditions of a Check may name its objects without a namespace, and then miss them in another one. So a Check that has
 * not started is compared only by its installation. One that has started must hold with the other values.
 */
function checkerWithValues(result: CheckResult, options: CheckOptions, inputs: LoadedInputs): CheckWithValues {
  const { environment = DEFAULT_ENVIRONMENT, scheduling } = options
  const isAboutCheck = ({ object }: Finding): boolean => object === locatorFor(options.manifest)().object
  return (values) => {
    const { namespace } = values
    if (isImplausibleMove(inputs, inputsIn(inputs, namespace), values)) return undefined
    const other = runCheck({
      ...options,
      inputsOf: (check) => inputsIn(options.inputsOf(check), namespace),
      environment: environmentWith(environment, values),
      installNamespace: namespace ?? options.installNamespace,
      scheduling: hasStarted(result) ? { ...scheduling } : { stopAfter: 1 },
      skipsFixTrials: true,
      recordsPlaybacks: false,
    })
    if (hasStarted(result)) return other.expectations.every(({ verdict }) => verdict === 'held') ? other : undefined
    return hasStarted(other) ? { ...other, findings: other.findings.filter((one) => !isAboutCheck(one)) } : other
  }
}

/** @param options Those of the Check, without an executor, because other threads and shards know nothing of these runs. */
export function withoutFailureByGuess(result: CheckResult, options: CheckOptions, inputs: LoadedInputs): CheckResult {
  const { manifest, installNamespace, environment = DEFAULT_ENVIRONMENT } = options
  const installed: Installed = {
    path: manifest.place.file,
    manifests: inputs.manifests,
    ...(installNamespace === undefined && { isNamespaceGuessed: true }),
  }
  const doubts = doubtsByOtherValues(
    result,
    () => variablesOf([installed], { environment }),
    checkerWithValues(result, options, inputs),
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
      createFinding(checkInconclusiveRule, locatorFor(manifest)(), cause),
    ],
  }
}
