/** Recognises settings that are incomplete: a user would set one more value (a companion), or would supply the object that they disabled. */

import { toJson } from '../../../lang/go-template/values.ts'
import { isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { apiErrorOf, lacksValue } from '../../findings/manifests/api-errors.ts'
import { valueUsesOf } from '../../load/template-analysis/uses.ts'
import {
  FEATURE_FLAG_KEYS,
  isBlank,
  leavesOf,
  overlaps,
  startsWith,
  withOverrides,
} from '../../load/unused-values/overrides.ts'
import type { ValueOverride, ValuePath } from '../../model/findings/values-candidate.ts'
import { stageOf } from './failure.ts'
import { type FailureCase, isFixedBy } from './failure-case.ts'
import { faultyFieldOf } from './faulty-field.ts'
import { mentionsKey } from './mentions.ts'
import { comesFromWrittenBlank, isOptionalKey, sampleValuesFor, usesOfFailingTemplate } from './written-blanks.ts'

/** Each companion costs a render. */
const MAX_COMPANIONS = 10

type ValueEntry = readonly [path: ValuePath, value: JsonValue]

/** The keys that values.yaml leaves out of their section, although a comment offers them or a template treats them as optional. */
function undeclaredValues({ chart, values }: Pick<FailureCase, 'chart' | 'values'>): readonly ValueEntry[] {
  const commented = new Set(chart.raw['values.yaml']?.match(/(?<=# {0,12})\w+(?=:)/g))
  const isInComment = (path: ValuePath): boolean => commented.has(path.at(-1) ?? '')
  const paths = valueUsesOf(chart)
    .filter(({ usage, path }) => usage.type === 'tested' || usage.type === 'ranged' || isInComment(path))
    .map(({ path }) => path)
    .filter((path) => jsonAtPath(values, ...path) === undefined && isMap(jsonAtPath(values, ...path.slice(0, -1))))
  return distinctBy(paths, (path) => path.join('.')).map((path) => [path, []])
}

/** Helm removes the defaults that are null, but a user can still set them. */
const allValues = ({ chart, values }: FailureCase): readonly ValueEntry[] => [
  ...leavesOf(values),
  ...leavesOf(toJson(chart.values)).filter(
    ([path, value]) => value === null && jsonAtPath(values, ...path) === undefined,
  ),
  ...undeclaredValues({ chart, values }),
]

/** The values beside the overrides, or up to `levels` further out, nearest first. Each section is searched two keys deep. */
function valuesNear(failureCase: FailureCase, levels: number): readonly ValueEntry[] {
  const overridden = failureCase.candidate.overrides.map(({ path }) => path)
  const unchanged = allValues(failureCase).filter(([path]) => !overridden.some((changed) => overlaps(path, changed)))
  const sectionsAt = (level: number): readonly ValuePath[] =>
    overridden.map((path) => path.slice(0, -1 - level)).sort((a, b) => b.length - a.length)
  const sections = Array.from({ length: levels + 1 }, (_, level) => sectionsAt(level)).flat()
  const valuesIn = (section: ValuePath): readonly ValueEntry[] =>
    unchanged.filter(([path]) => startsWith(path, section) && path.length <= section.length + 2)
  return [...new Set(sections.flatMap(valuesIn))]
}

/** Returns a test for whether the template with the failure reads a value. If its reads are unknown, every value passes. */
function readByFailingTemplate(failureCase: FailureCase): (path: ValuePath) => boolean {
  const uses = usesOfFailingTemplate(failureCase)
  return (path) => uses.length === 0 || uses.some((use) => startsWith(use.path, path))
}

/** A value such as `existingSecret` replaces a part of the chart, so it hides a bug in that part. */
const replacesPartOfChart = (path: ValuePath): boolean => /^(?:existing|custom|extra)/.test(path.at(-1)!)

/** Whether the failure disappears once one of these values is filled in. */
function isFixedByFilling(failureCase: FailureCase, blanks: readonly ValueEntry[]): boolean {
  const { candidate, failure } = failureCase
  const mentioned = blanks.filter(([path]) => mentionsKey(failure.finding, path.at(-1)!))
  const likeliest = [...new Set([...mentioned, ...blanks])].slice(0, MAX_COMPANIONS)
  const companions = likeliest.flatMap(([path, blank]) =>
    sampleValuesFor(blank).map((value): ValueOverride => ({ path, value, origin: 'generated' })),
  )
  // A certificate needs its key too, so the strings are also filled together.
  const allStrings = companions.filter(({ value }) => typeof value === 'string')
  const attempts = [...companions.map((companion) => [companion]), allStrings]
  const field = faultyFieldOf(failure.finding)
  return attempts.some((added) => isFixedBy(failureCase, withOverrides(candidate, ...added), field))
}

/** An empty value near the changed ones may explain the failure, as `ingress.hostname` does beside `ingress.enabled`. */
export function needsBlankValue(failureCase: FailureCase): boolean {
  const { finding } = failureCase.failure
  const stage = stageOf(finding)
  // A user who switches a part off is expected to name its replacement.
  const switchesOff = failureCase.candidate.overrides.some(({ value }) => value === false)
  const isUnset = ([path, value]: ValueEntry): boolean => isBlank(value) || /secret\.?name$/i.test(path.join('.'))
  const blanks = valuesNear(failureCase, 1).filter((entry) => isUnset(entry) && !isOptionalKey(entry[0]))
  const companions = blanks.filter(([path]) => switchesOff || !replacesPartOfChart(path))
  if (stage === 'cluster') return isFixedByFilling(failureCase, companions)

  const isRead = readByFailingTemplate(failureCase)
  const readBlanks = blanks.filter(([path]) => isRead(path))
  // No sample suits every field, so it is enough that something is missing and something is blank.
  if (lacksValue(finding)) return switchesOff || readBlanks.length > 0 || comesFromWrittenBlank(failureCase)
  const error = helmFailureOf(finding)?.error
  // A function that gets no value waits for the user's input. A nil pointer is more often a wrong path.
  if (error?.isAboutEmptyValue) return !error.isNilPointer || isFixedByFilling(failureCase, readBlanks)
  // A blank also leaves a fragment, such as the name `-tls` or `[]` before further items.
  if (comesFromWrittenBlank(failureCase)) return true
  if (stage === 'render') return false
  // An entry that another one refers to may be written only once its name is set.
  const strings = companions.filter(([path, value]) => isRead(path) && (value === '' || value === null))
  if (isFixedByFilling(failureCase, strings)) return true
  if (apiErrorOf(finding)?.type !== 'not-found') return false
  // Its source may also be a key that values.yaml leaves out, such as `license.file` beside `license.enabled`.
  const undeclared = companions.filter(
    ([path]) => isRead(path) && jsonAtPath(failureCase.values, ...path) === undefined,
  )
  return isFixedByFilling(
    failureCase,
    undeclared.map(([path]) => [path, '']),
  )
}

/** An object refers to a feature that is off by default and that the candidate did not switch on, as a ServiceMonitor does to metrics. */
export const needsOtherFeatureFlag = (failureCase: FailureCase): boolean =>
  valuesNear(failureCase, 2)
    .filter(([path, value]) => value === false && FEATURE_FLAG_KEYS.includes(path.at(-1)!))
    .slice(0, MAX_COMPANIONS)
    .some(([path]) =>
      isFixedBy(failureCase, withOverrides(failureCase.candidate, { path, value: true, origin: 'switch' })),
    )

/** What these rules report usually waits for a further setting: the workload to select, the sidecar that mounts a volume, a DNS policy. */
const UNFINISHED_RULES = ['policy-selects-no-pods', 'unknown-service-address', 'unmounted-volume']

export function needsCompanion(failureCase: FailureCase): boolean {
  const { finding } = failureCase.failure
  if (UNFINISHED_RULES.includes(finding.rule) || needsBlankValue(failureCase)) return true
  return stageOf(finding) === 'cluster' && needsOtherFeatureFlag(failureCase)
}

/**
 * The path of a switch that only decides whether the chart creates an object: `serviceAccount.create`, `tls.autoGenerated`,
 * `service.enabled`.
 */
const CREATES_OBJECT =
  /(?:^|\.)(?:create|install|(?:auto)?generate|manage)\w*$|(?:^|\.)(?:\w*(?:service|secret|configmap|serviceaccount|role|rolebinding|rbac|crds?)|cm|config)(?:\.enabled?)?$/i

/** What these rules report can follow from switching off any component, such as a bundled database that the user then runs elsewhere. */
const CONNECTION_RULES: ReadonlySet<string> = new Set([
  'blocked-connection',
  'blocked-port',
  'blocked-webhook',
  'not-ready',
  'unknown-service-address',
])

/** The key of a switch with the opposite sense: `skipCreation`, `useExistingSecret`. */
const SKIPS_OBJECT = /^(?:skip|(?:use)?existing|(?:use)?external)/i

/** The candidate switches off an object or a component that the user would then supply. */
export function leavesObjectToUser({ candidate, failure: { finding }, values }: FailureCase): boolean {
  if (stageOf(finding) !== 'cluster') return false
  return candidate.overrides.some(({ path, value }) => {
    if (value === true) return SKIPS_OBJECT.test(path.at(-1)!)
    if (value !== false || jsonAtPath(values, ...path) === false) return false
    // Without only some of its roles, the chart still means to grant what its workloads need.
    if (finding.rule === 'unreadable-custom-resources') return /(?:^|\.)rbac\.(?:create|enabled)$/i.test(path.join('.'))
    return CONNECTION_RULES.has(finding.rule) || CREATES_OBJECT.test(path.join('.'))
  })
}
