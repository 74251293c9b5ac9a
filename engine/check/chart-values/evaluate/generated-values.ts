/** Traces a failure back to the content of a value that the search supplied, and that the chart only passed on. */
import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { lintCauseOf } from '../../findings/lints/lint-cause.ts'
import { apiErrorOf, unknownFieldOf } from '../../findings/manifests/api-errors.ts'
import { duplicateKeyRule } from '../../findings/manifests/duplicate-key.ts'
import { causeUnder } from '../../findings/rule.ts'
import { isSameOutput } from '../../load/unused-values/outputs.ts'
import {
  isBlank,
  nestedValues,
  overlaps,
  renamesObjects,
  withOverrideValue,
  withoutOverride,
} from '../../load/unused-values/overrides.ts'
import type { WrongType } from '../../model/findings/api-error.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { ValueOverride } from '../../model/findings/values-candidate.ts'
import { fieldPath } from '../../model/objects/manifest.ts'
import { failingManifest, stageOf } from './failure.ts'
import { type FailureCase, isFixedBy } from './failure-case.ts'
import { faultyFieldOf } from './faulty-field.ts'
import { mentionedNames } from './mentions.ts'

/** The overrides that put content into the manifests, unlike a switch or a `nameOverride`. */
const contentOverrides = ({ candidate }: FailureCase): readonly ValueOverride[] =>
  candidate.overrides.filter((override) => typeof override.value !== 'boolean' && !renamesObjects(override))

/** The values of those overrides, and everything inside them. */
const suppliedValues = (failureCase: FailureCase): readonly JsonValue[] =>
  contentOverrides(failureCase).flatMap(({ value }) => nestedValues(value))

/** A list or a map that is not empty. */
export const isStructure = (value: JsonValue | undefined): boolean => typeof value === 'object' && !isBlank(value)

const isFixedByValue = (failureCase: FailureCase, override: ValueOverride, value: JsonValue): boolean =>
  isFixedBy(failureCase, withOverrideValue(failureCase.candidate, override, value))

/** The types of a value that the API server cannot decode. */
function undecodableType(finding: Finding): WrongType | undefined {
  const wrongType = apiErrorOf(finding)?.wrongType
  return wrongType?.foundBy === 'decoder' ? wrongType : undefined
}

/** A blank default does not say whether the template expects a map, a list or a block of YAML. */
function otherShapes(value: JsonValue): readonly JsonValue[] {
  const blocks = ['example: example', '- name: example']
  if (isList(value)) return [{ example: value[0] ?? 'example' }, value[0] ?? 'example', ['example'], ...blocks]
  if (isMap(value)) return [[value], { example: value }, { example: 'example' }, ...blocks]
  return [...blocks, { example: 'example' }, ['example'], [{ name: 'example' }]]
}

/** Another plausible value avoids the failure and still affects the output, as when `extraEnv: null` is meant to be a map and not a list. */
export function hasBetterValue(failureCase: FailureCase): boolean {
  const { candidate, failure, render } = failureCase
  const undecodable = undecodableType(failure.finding)?.actual ?? ''
  const mayHaveWrongShape =
    failure.finding.rule === 'helm-render' || ['array', 'object', 'string'].includes(undecodable)
  // If the string works in quotes, its shape is right, and the template lacks `quote`.
  const worksInQuotes = (override: ValueOverride): boolean =>
    typeof override.value === 'string' && isFixedByValue(failureCase, override, JSON.stringify(override.value))
  return candidate.overrides.some((override) => {
    const triesShapes = mayHaveWrongShape && override.origin === 'generated' && !worksInQuotes(override)
    const shapes = triesShapes ? otherShapes(override.value) : []
    return [...(override.alternatives ?? []), ...shapes].some((value) => {
      const changed = withOverrideValue(candidate, override, value)
      if (!isFixedBy(failureCase, changed)) return false
      return !isSameOutput(render(changed), render(withoutOverride(candidate, override)))
    })
  })
}

/** An expression that is only a value: `.Values.a.b`, `$.Values.a.b` or `$root.Values.a.b`. The group is its path. */
const VALUE_EXPRESSION = /^\$?\w*\.Values\.([\w.]+)$/

/** A template fails inside a value whose structure was guessed, as when it reads `.host` of an item that is a string. */
export function hasWrongStructure({ candidate, failure }: FailureCase): boolean {
  const error = helmFailureOf(failure.finding)?.error
  const generated = candidate.overrides.filter(
    (override) => override.origin === 'generated' && !renamesObjects(override),
  )
  if (!error?.isTypeError || generated.length === 0) return false
  const failedPath = VALUE_EXPRESSION.exec(error.expression ?? '')?.[1]?.split('.')
  if (!failedPath) return true
  // A subchart reads its values without the first keys of their path.
  return generated.some(({ path }) => path.some((_, start) => overlaps(path.slice(start), failedPath)))
}

/** The maps and lists around the faulty field, outermost first, and then its value if it has one. */
function valuesAlongField({ candidate, failure, render }: FailureCase): readonly (JsonValue | undefined)[] {
  const object = failingManifest(failure.finding, render(candidate).manifests)?.object
  const path = faultyFieldOf(failure.finding)
  if (!object || jsonAtPath(object, path[0] ?? '') === undefined) return []
  return path.map((_, index) => jsonAtPath(object, ...path.slice(0, index + 1)))
}

/** A number or a boolean is in a field that takes a string, or a list or a map of strings. */
function lacksQuotes(finding: Finding): boolean {
  const { actual, expected = '' } = undecodableType(finding) ?? {}
  return (actual === 'number' || actual === 'boolean') && expected.endsWith('string')
}

/** The faulty field holds a value of the candidate that the template only copied. */
export function rejectsCandidateValue(failureCase: FailureCase): boolean {
  const { candidate, failure, values } = failureCase
  const around = valuesAlongField(failureCase)
  const supplied = suppliedValues(failureCase)
  const isCopiedStructure = (value: JsonValue | undefined): boolean =>
    isStructure(value) && supplied.some((part) => jsonEquals(part, value))
  if (around.some(isCopiedStructure)) return true

  const unknownField = unknownFieldOf(failure.finding)
  if (unknownField !== undefined) {
    // A block with too little indentation leaves the key before it empty, and that is a bug of the template.
    const parent = around.at(-2)
    const isMisplaced = isMap(parent) && Object.values(parent).includes(null)
    const unknownKey = fieldPath(unknownField).at(-1)!
    return !isMisplaced && supplied.some((part) => isMap(part) && Object.hasOwn(part, unknownKey))
  }

  const rejectedValue = around.at(-1)
  if (lacksQuotes(failure.finding)) {
    // If the default has the same type as the override, the template lacks `quote`.
    const changesType = ({ path, value }: ValueOverride): boolean => typeof jsonAtPath(values, ...path) !== typeof value
    return candidate.overrides.some(
      (override) => nestedValues(override.value).includes(rejectedValue!) && changesType(override),
    )
  }

  return supplied.some((part) => typeof part !== 'object' && part === rejectedValue)
}

/** A shorter string, such as `80`, would be found in a finding by chance. */
const MIN_NAME_LENGTH = 3

/** The finding names a made-up string: an object that is meant to exist, or a key or port that it is meant to have. */
export function namesCandidateValue(failureCase: FailureCase): boolean {
  const isMentioned = mentionedNames(failureCase.failure.finding)
  // Made-up keys look like `example.com/extra-7a`. Other keys, such as `name`, are fields that any finding may mention.
  const madeUpKeys = (map: object): readonly string[] => Object.keys(map).filter((key) => key.includes('example'))
  return suppliedValues(failureCase)
    .flatMap((part): readonly JsonValue[] => (isMap(part) ? madeUpKeys(part) : [part]))
    .some((name) => typeof name === 'string' && name.length >= MIN_NAME_LENGTH && isMentioned(name))
}

/** A manifest as a map, or as a block of YAML. */
function isWholeManifest(value: JsonValue): boolean {
  if (typeof value === 'string') return /^kind: /m.test(value)
  return isMap(value) && 'kind' in value && 'metadata' in value
}

/** The candidate supplies whole manifests, as through `extraObjects`. The chart is not to blame for their content. */
export const suppliesObjects = (failureCase: FailureCase): boolean => suppliedValues(failureCase).some(isWholeManifest)

/** The failure says nothing about the chart, because it is about the supplied value itself. */
export function isAboutSuppliedValue(failureCase: FailureCase): boolean {
  const stage = stageOf(failureCase.failure.finding)
  if (stage === 'render') return hasWrongStructure(failureCase) || hasBetterValue(failureCase)
  if (stage === 'cluster' && namesCandidateValue(failureCase)) return true
  return suppliesObjects(failureCase) || rejectsCandidateValue(failureCase) || hasBetterValue(failureCase)
}

/** A value of the right type may still have unsuitable content, such as a port that nothing serves or a part of a name that is too long. */
export function mayBeAboutSuppliedValue(failureCase: FailureCase): boolean {
  const { finding } = failureCase.failure
  const supplied = suppliedValues(failureCase)
  const stage = stageOf(finding)
  if (stage === 'render') return isInvalidInQuotes(failureCase)
  if (stage === 'cluster') return supplied.some(isStructure) || supplied.some((part) => isUnservedPort(finding, part))
  const repeatedKey = causeUnder(duplicateKeyRule, finding)?.key
  if (repeatedKey !== undefined)
    return contentOverrides(failureCase).some(({ value }) => isMap(value) && Object.hasOwn(value, repeatedKey))
  const error = apiErrorOf(finding)
  // A default of `false` may stand for a number or a map that is not set.
  if (error?.wrongType?.actual === 'boolean') return !error.wrongType.expected.endsWith('string')
  // A field that the template misplaces or does not quote is wrong with any content.
  if (error?.wrongType || error?.type === 'unknown-field') return false
  const isInRejectedString = (part: JsonValue): boolean =>
    typeof part === 'string' && part.length >= MIN_NAME_LENGTH && error?.invalidString?.includes(part) === true
  return supplied.some(isInRejectedString) || namesCandidateValue(failureCase)
}

function isUnservedPort(finding: Finding, value: JsonValue): boolean {
  const cause = lintCauseOf(finding)
  return cause?.type === 'unserved-port' && cause.port === value
}

/** A string breaks the YAML because the template does not quote it, but its field would not accept it in quotes either. */
function isInvalidInQuotes({ candidate, render, failuresOf }: FailureCase): boolean {
  return candidate.overrides
    .filter(({ value, origin }) => origin === 'generated' && typeof value === 'string')
    .map((override) => withOverrideValue(candidate, override, JSON.stringify(override.value)))
    .some(
      (quoted) => !render(quoted).hasFailed && failuresOf(quoted).some(({ finding }) => finding.severity === 'error'),
    )
}
