/** Tests whether a failure comes from a value that the failing template writes although the user has left it blank. */
import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import { mayEvaluateTo, type ValueTest } from '../../load/template-analysis/conditions.ts'
import { ANY_KEY, type ValueUse } from '../../load/template-analysis/use.ts'
import { valueUsesOf } from '../../load/template-analysis/uses.ts'
import { isBlank, startsWith, withOverrides } from '../../load/unused-values/overrides.ts'
import { templateNameOf, type ValueOverride, type ValuePath } from '../../model/findings/values-candidate.ts'
import { failingManifest, stageOf } from './failure.ts'
import { type FailureCase, isFixedBy } from './failure-case.ts'
import { faultyFieldOf } from './faulty-field.ts'

/** Each blank costs up to two renders. */
const MAX_BLANKS = 6

export function sampleValuesFor(blank: JsonValue | undefined): readonly JsonValue[] {
  if (isList(blank)) return [['example'], [{ name: 'example' }]]
  if (isMap(blank)) return [{ example: 'example' }]
  return ['example', 1]
}

/** These values are always optional, so a template must work without them. */
export const isOptionalKey = (path: ValuePath): boolean => /(?:Override|labels|annotations)$/i.test(path.at(-1)!)

export function usesOfFailingTemplate({ chart, candidate, failure, render }: FailureCase): readonly ValueUse[] {
  const { file } = (failingManifest(failure.finding, render(candidate).manifests) ?? failure.finding).place
  // Helm's path starts with the chart's name, which its folder need not have: `web/templates/service.yaml`.
  const isFailingTemplate = (helmPath: string): boolean => file.endsWith(helmPath.replace(/^[^/]*/, ''))
  return valueUsesOf(chart).filter(
    ({ renderedTemplate, place }) => isFailingTemplate(renderedTemplate) || isFailingTemplate(place.template),
  )
}

function candidateValueAt({ candidate, values }: FailureCase, path: ValuePath): JsonValue | undefined {
  const override = candidate.overrides.findLast((one) => startsWith(path, one.path))
  return override ? jsonAtPath(override.value, ...path.slice(override.path.length)) : jsonAtPath(values, ...path)
}

/** Whether the test holds with the values of the candidate. */
function holdsWith(failureCase: FailureCase, condition: ValueTest): boolean {
  const value = candidateValueAt(failureCase, condition.path)
  if (condition.type === 'equal') return jsonEquals(value, condition.value)
  const hasOverrideInside = failureCase.candidate.overrides.some(
    ({ path }) => path.length > condition.path.length && startsWith(path, condition.path),
  )
  return hasOverrideInside || (Boolean(value) && !isBlank(value))
}

function writtenBlanks(failureCase: FailureCase): readonly ValuePath[] {
  const { chart, candidate } = failureCase
  const uses = usesOfFailingTemplate(failureCase)
  const documentedKeys = new Set(chart.raw['values.yaml']?.match(/\b\w+(?=:)/g))
  // Any other path is misspelt, which is the template's fault.
  const isOffered = (path: ValuePath): boolean =>
    candidateValueAt(failureCase, path) !== undefined ||
    documentedKeys.has(path.at(-1)!) ||
    uses.some((use) => use.usage.type === 'tested' && jsonEquals(use.path, path))
  const paths = uses
    .filter(({ usage }) => ['printed', 'whole', 'ranged'].includes(usage.type))
    .filter(({ path }) => !path.includes(ANY_KEY) && isBlank(candidateValueAt(failureCase, path)))
    .filter(({ guards }) => guards.every((guard) => mayEvaluateTo(guard, true, (test) => holdsWith(failureCase, test))))
    // The deepest uses are the likeliest to have been reached only through the candidate.
    .toSorted((a, b) => b.guards.length - a.guards.length)
    .map(({ path }) => path)
    .filter((path) => !candidate.overrides.some((override) => startsWith(override.path, path)))
    .filter((path) => !isOptionalKey(path) && isOffered(path))
  return distinctBy(paths, (path) => path.join('.')).slice(0, MAX_BLANKS)
}

/** Whether the failure disappears once those values are filled in, singly or together. */
export function comesFromWrittenBlank(failureCase: FailureCase): boolean {
  const { candidate, failure, render } = failureCase
  const samples = writtenBlanks(failureCase).map((path) =>
    sampleValuesFor(candidateValueAt(failureCase, path)).map(
      (value): ValueOverride => ({ path, value, origin: 'generated' }),
    ),
  )
  if (samples.length === 0) return false
  const together = samples.map((ofBlank) => ofBlank[0]!)
  const attempts = [together, ...samples.flat().map((sample) => [sample])]
  if (stageOf(failure.finding) !== 'render') {
    const field = faultyFieldOf(failure.finding)
    return attempts.some((added) => isFixedBy(failureCase, withOverrides(candidate, ...added), field))
  }
  // The next template may fail for a blank of its own, and a sample need not be valid in its field.
  const alone = { ...candidate, onlyTemplates: templateNameOf(failure.finding.place.file) ?? '' }
  const failing = render(alone).hasFailed ? alone : candidate
  return attempts.some((added) => !render(withOverrides(failing, ...added)).hasFailed)
}
