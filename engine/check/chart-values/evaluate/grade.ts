/**
 * Grades the evidence that a failure is the chart's fault. It is a bug only if the chart vouches for every setting that
 * causes it, if the template's own text is to blame, and if the settings are complete and agree with each other. A
 * setting, or override, is a Helm value that the search has set. The chart vouches for it unless it is a guess of the
 * search or removes a default.
 */
import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { apiErrorOf, mayBeFieldOfNewerOperator } from '../../findings/manifests/api-errors.ts'
import { withoutOverride } from '../../load/unused-values/overrides.ts'
import { provenanceOf, type ValueOverride } from '../../model/findings/values-candidate.ts'
import { kindInTitle } from '../../model/objects/identity.ts'
import { leavesObjectToUser, needsCompanion } from './companions.ts'
import { isMisindented, rejectionBlamesTemplate, spillsOutOfField } from './evidence.ts'
import { type Grade, stageOf } from './failure.ts'
import type { FailureCase } from './failure-case.ts'
import { isAboutSuppliedValue, isStructure, mayBeAboutSuppliedValue } from './generated-values.ts'
import { callsUndefinedTemplate, failsInsideRefusal } from './template-calls.ts'

/** The settings that cause the failure. One that the chart demands, as with `required`, only lets it render. */
const causesOf = ({ candidate, render }: FailureCase): readonly ValueOverride[] =>
  candidate.overrides.filter(
    (override) => render(withoutOverride(candidate, override)).rendered.rejection === undefined,
  )

const isUnvouched = (override: ValueOverride): boolean => ['guess', 'removal'].includes(provenanceOf(override))

/** The settings may exclude each other or a default, and the chart need not support that. */
function mayConflict({ failure: { finding } }: FailureCase, causes: readonly ValueOverride[]): boolean {
  const error = apiErrorOf(finding)
  if (error?.conflictsWithOtherField && !error.lacksValue) return true
  // A list or a map may lack its counterpart, as a mount lacks its volume, or repeat an entry of the chart.
  if (error?.isInconsistent || error?.isRepeated) return causes.some(({ value }) => isStructure(value))
  if (causes.length < 2) return false
  // Two alternatives write the same object or key.
  if (finding.rule === 'duplicate-object' || finding.rule === 'duplicate-key') return true
  // One setting enables something for a component that another one disables.
  return stageOf(finding) === 'cluster' && causes.some(({ value }) => value === false)
}

/** The candidate switches on a dependency that is absent, and a template calls one of its named templates: `redis.fullname`. */
function needsSubchart({ candidate, chart, failure }: FailureCase): boolean {
  const name = helmFailureOf(failure.finding)?.error.missingTemplatePrefix
  if (name === undefined) return false
  return (
    candidate.overrides.some(({ path, value }) => value === true && path.join('.') === `${name}.enabled`) &&
    !chart.subcharts.some(({ metadata }) => metadata.name === name) &&
    !Object.values(chart.templates).some((text) => text.includes(`define "${name}.`))
  )
}

/** The settings are meant for an older cluster, a newer operator or a dependency that is absent. */
function isForOtherSetup(failureCase: FailureCase): boolean {
  const { finding } = failureCase.failure
  const isRetiredKind = kindInTitle(finding.object) === 'PodSecurityPolicy'
  return isRetiredKind || mayBeFieldOfNewerOperator(finding) || needsSubchart(failureCase)
}

export function gradeOf(failureCase: FailureCase): Grade {
  const { candidate, failure, render } = failureCase
  // A chart that refuses values through `required`, `fail` or its schema works as intended.
  if (render(candidate).rendered.rejection !== undefined) return 'expected'
  if (failure.finding.rule === 'too-large') return 'suggestion'
  // These occur whatever the value is: no template writes it, or one reads `.Values` inside `range` without `$`.
  if (failure.finding.rule === 'ignored-value' || helmFailureOf(failure.finding)?.error.hasLostRootContext) return 'bug'
  if (leavesObjectToUser(failureCase) || isAboutSuppliedValue(failureCase)) return 'expected'
  if (failsInsideRefusal(failureCase)) return 'suggestion'
  if (callsUndefinedTemplate(failureCase) && !needsSubchart(failureCase)) return 'bug'
  return gradeByCauses(failureCase)
}

/**
 * The grade of a failure that either the template or the settings could explain.
 *
 * The `Provenance` of the values matters. With a `guess` or a `removal`, the failure is only a suggestion, unless the
 * template indents the value wrongly. A suggestion never fails the run, even with `--strict`. A failure is not reported
 * at all if the fault is in the invented value itself, such as a wrong structure.
 */
function gradeByCauses(failureCase: FailureCase): Grade {
  const { candidate, failure } = failureCase
  const causes = causesOf(failureCase)
  if (causes.some((cause) => isUnvouched(cause) && !isMisindented(failureCase, cause))) return 'suggestion'
  if (causes.some((cause) => spillsOutOfField(failureCase, cause))) return 'bug'
  if (stageOf(failure.finding) === 'validation' && !rejectionBlamesTemplate(failureCase, causes)) return 'suggestion'
  const isInDoubt =
    mayBeAboutSuppliedValue(failureCase) ||
    isForOtherSetup(failureCase) ||
    (candidate.releaseName === undefined && (mayConflict(failureCase, causes) || needsCompanion(failureCase)))
  return isInDoubt ? 'suggestion' : 'bug'
}
