/**
 * Tests whether a chart that fails to render would also fail with the values that only the pipeline knows.
 *
 * Suppose that the pipeline runs `helm upgrade --set image.tag=$TAG`, and that the chart fails here. The failure may be kubefold's own
 * fault, because it does not know `$TAG`, so it starts as a warning with a doubt. This renders the chart again with `image.tag=other`,
 * `image.tag=99.0.0` and so on. If it fails in the same way each time, the tag is not the reason, and the failure is an error.
 *
 * Trying values proves nothing if the chart needs one particular value, as `index .Values.regions .Values.region` does. The doubt then
 * remains.
 */

import { unique } from '../../../std/lists.ts'
import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import type { ChartFile, Release } from '../../model/applications/helm-release.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { SetFlag } from '../../model/files/set-flags.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { rejectsValues } from '../../model/findings/helm-error.ts'
import { cachedChart } from '../charts/chart-cache.ts'
import { type LoadedChart, loadChart } from '../helm/helm.ts'
import { isReleaseName } from '../helm/release-name.ts'

/** What the deploy command passes to Helm with a value that kubefold cannot know. */
export interface Unknowns {
  /** The keys of `--set`. */
  readonly keys: readonly string[]
  /** The name or the namespace of the release. */
  readonly fields: readonly ('name' | 'namespace')[]
}

/** A value of each type that `--set` can give. */
const TYPICAL_VALUES = ['other', '99.0.0', 'true', 'false', '0', '1000', '{other}']

/** A test that would need more renders is not made, and the doubt remains. */
const MAX_RENDERS = 100

/**
 * Matches the template functions that look a value up or take it apart. A value that works with them cannot be found by
 * trying.
 */
const NEEDS_EXACT_VALUE = /\b(?:index|get|dig|pluck|has|hasKey|Files|regex\w+|split\w*|from[A-Z]\w+|b64dec|len)\b/

/**
 * Matches the template functions that test the form of a value, or pass it on under another name. A chart that uses
 * them may refuse every value that is tried.
 */
const MAY_VALIDATE = /\b(?:contains|hasPrefix|hasSuffix|urlParse|semver\w*|must\w+|with|range|include|template)\b/

/** Returns the template actions (`{{ … }}`) that read a field with one of these names, directly or through a variable. */
function actionsReading(text: string, names: readonly string[]): readonly string[] {
  const words = new Set(names)
  return (text.match(/\{\{[^{}]*\}\}/g) ?? []).filter((action) => {
    const isReading = action.split(/[^\w$]+/).some((word) => words.has(word))
    const variable = /(\$\w+) *:?=/.exec(action)?.[1]
    if (isReading && variable) words.add(variable)
    return isReading
  })
}

/** The helper `fullname` of `helm create` has this condition, and prints the name of the release either way. */
const FULLNAME_CONDITION = /\bif contains \$\w+ \S*(?:Release\.|release)Name\b/

/** Whether a template may do more with the name of the release than print it. */
export const mayDecideByName = (files: ReadonlyMap<string, ChartFile>): boolean =>
  [...files.values()]
    .flatMap(({ text }) => actionsReading(text, ['Release']))
    .filter((action) => !FULLNAME_CONDITION.test(action))
    .some((action) => NEEDS_EXACT_VALUE.test(action) || /\b(?:if|with|eq|ne|ternary)\b/.test(action))

/** Returns the releases to render. For each value, one gives it to each unknown alone, and one to all unknowns together. */
function variantsOf(release: Release, { keys, fields }: Unknowns, values: readonly string[]): readonly Release[] {
  const groups: readonly Unknowns[] = [
    ...keys.map((key) => ({ keys: [key], fields: [] })),
    ...fields.map((field) => ({ keys: [], fields: [field] })),
    ...(keys.length + fields.length > 1 ? [{ keys, fields }] : []),
  ]
  return values.flatMap((value) =>
    groups.map((group) => ({
      ...release,
      ...(isReleaseName(value) && Object.fromEntries(group.fields.map((field) => [field, value]))),
      set: [...release.set, ...group.keys.map((key): SetFlag => ({ name: 'set', argument: `${key}=${value}` }))],
    })),
  )
}

/** The same for two renders that fail at the same place for the same reason. */
function failureIdentity(finding: Finding): string {
  const { summaryWithoutLine, violations } = helmFailureOf(finding)!.error
  return JSON.stringify([placeText(finding.place), summaryWithoutLine, violations])
}

/** The template actions of the chart that read one of the unknowns, such as `{{ .Values.image.tag | quote }}`. */
function actionsReadingUnknowns(files: FileTree, chart: string, { keys, fields }: Unknowns): readonly string[] {
  const names = [
    ...keys.map((key) => key.split('.').at(-1)!),
    ...fields.map((field) => (field === 'name' ? 'Name' : 'Namespace')),
  ]
  return [...cachedChart(files, chart).files.values()].flatMap(({ text }) => actionsReading(text, names))
}

/** The strings and numbers in an action, such as `prod` in `{{ if eq .Values.stage "prod" }}`. Each may lead into another branch. */
const literalsIn = (action: string): readonly string[] => action.match(/(?<=")[\w.-]+(?=")|(?<= )\d+\b/g) ?? []

/** Whether the chart fails as in `loaded` with every value of the unknowns that it accepts. It is false if that cannot be tested. */
export function failsWithOtherValues(
  files: FileTree,
  chart: string,
  release: Release,
  unknowns: Unknowns,
  loaded: Pick<LoadedChart, 'findings'>,
): boolean {
  const failure = loaded.findings.find((finding) => helmFailureOf(finding)?.type === 'helm-error')
  if (!failure || unknowns.keys.length + unknowns.fields.length === 0) return false
  const { error } = helmFailureOf(failure)!
  const { violations, renderedTemplate, position } = error
  const schemaRejectsUnknown = violations?.paths.some((path) => unknowns.keys.includes(path.join('.')))
  if (schemaRejectsUnknown) return false
  // Without a template or a schema to blame, Helm could not even read the chart or its values.
  if (!violations && !renderedTemplate && !position) return true
  const actions = actionsReadingUnknowns(files, chart, unknowns)
  if (actions.some((action) => NEEDS_EXACT_VALUE.test(action))) return false
  if (error.kind === 'required-or-fail' && actions.some((action) => MAY_VALIDATE.test(action))) return false
  const variants = variantsOf(release, unknowns, unique([...TYPICAL_VALUES, ...actions.flatMap(literalsIn)]))
  return variants.length <= MAX_RENDERS && isRepeatedBy(files, chart, variants, failure)
}

/**
 * Whether at least one variant has the same failure, and none renders or fails for another reason. A variant whose value the chart
 * refuses, such as a list in place of a number, says nothing about the failure, and is ignored.
 */
function isRepeatedBy(files: FileTree, chart: string, variants: readonly Release[], failure: Finding): boolean {
  let isRepeated = false
  for (const variant of variants) {
    const other = loadChart(files, chart, variant).findings.find(helmFailureOf)
    if (!other) return false
    const { error } = helmFailureOf(other)!
    const isValueRefused = rejectsValues(error) || (error.isTypeError && !error.isNilPointer)
    if (failureIdentity(other) === failureIdentity(failure)) isRepeated = true
    else if (!isValueRefused) return false
  }
  return isRepeated
}
