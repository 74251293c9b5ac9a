/**
 * Looks for evidence that the text of a template is at fault, whatever content the user supplies. The causes are the overrides without
 * which the failure does not occur.
 */
import { isList, isMap, jsonAtPath } from '../../../std/json-value.ts'
import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { apiErrorOf, unknownFieldOf } from '../../findings/manifests/api-errors.ts'
import { renamesObjects, startsWith, withoutOverride } from '../../load/unused-values/overrides.ts'
import type { ApiError } from '../../model/findings/api-error.ts'
import type { ValueOverride } from '../../model/findings/values-candidate.ts'
import { kindOf } from '../../model/objects/identity.ts'
import { failingManifest } from './failure.ts'
import type { FailureCase } from './failure-case.ts'
import { faultyFieldOf } from './faulty-field.ts'
import { isStructure } from './generated-values.ts'
import { usesOfFailingTemplate } from './written-blanks.ts'

const isInvented = (override: ValueOverride): boolean => override.origin === 'generated' && !renamesObjects(override)

/** `toYaml` gives valid YAML for any content, so if the value has the type of its default, only its position can break the syntax. */
export function isMisindented(failureCase: FailureCase, { path, value }: ValueOverride): boolean {
  if (helmFailureOf(failureCase.failure.finding)?.error.yamlLine === undefined || !isStructure(value)) return false
  const current = jsonAtPath(failureCase.values, ...path)
  const hasTypeOfDefault = isList(value) ? isList(current) : isMap(current)
  const writes = usesOfFailingTemplate(failureCase).filter(
    (use) => startsWith(use.path, path) && use.usage.type !== 'tested',
  )
  return hasTypeOfDefault && writes.length > 0 && writes.every(({ functions }) => functions.includes('toYaml'))
}

/** A key of a map lands outside the field that the map is meant for, which is left empty or has only the first entry. */
export function spillsOutOfField({ candidate, failure, render }: FailureCase, { path, value }: ValueOverride): boolean {
  const field = unknownFieldOf(failure.finding)
  if (field === undefined || !isMap(value)) return false
  if (Object.keys(value).indexOf(field) > 0) return true
  const object = failingManifest(failure.finding, render(candidate).manifests)?.object
  const keys = faultyFieldOf(failure.finding)
  return Object.hasOwn(value, keys.at(-1) ?? '') && jsonAtPath(object, ...keys.slice(0, -1), path.at(-1)!) === null
}

/** One cause chooses the kind of the object, and another one adds a field that only the default kind has. */
function isOptionOfOtherKind({ candidate, failure, render }: FailureCase, causes: readonly ValueOverride[]): boolean {
  const subject = failingManifest(failure.finding, render(candidate).manifests)
  if (!subject) return false
  const field = faultyFieldOf(failure.finding)
  const variants = causes
    .flatMap((cause) => render(withoutOverride(candidate, cause)).manifests)
    .filter(({ object }) => jsonAtPath(object, 'metadata', 'name') === jsonAtPath(subject.object, 'metadata', 'name'))
    .map((manifest) => ({
      isSameKind: kindOf(manifest) === kindOf(subject),
      hasField: jsonAtPath(manifest.object, ...field) !== undefined,
    }))
  return (
    variants.some(({ isSameKind, hasField }) => !isSameKind && hasField) &&
    variants.some(({ isSameKind, hasField }) => isSameKind && !hasField)
  )
}

/** The words of a command, unlike environment variables and annotations, rarely look like numbers. */
const needsUnlikelyText = ({ field, wrongType }: ApiError): boolean =>
  wrongType?.actual === 'number' && /\.command\[\d+\]$/.test(field)

/**
 * The template decides the position and the type of a field, and the values decide its content. So any other rejection, as of a range,
 * a format or a missing field, counts only if no cause is invented.
 */
export function rejectionBlamesTemplate(failureCase: FailureCase, causes: readonly ValueOverride[]): boolean {
  const error = apiErrorOf(failureCase.failure.finding)
  if (error?.type === 'unknown-field') return !isOptionOfOtherKind(failureCase, causes)
  if (error?.wrongType && !needsUnlikelyText(error)) return true
  return !causes.some(isInvented)
}
