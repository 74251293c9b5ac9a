/**
 * Finds the integers of a chart's values that its templates print into a string as Go prints a float64: `1.048576e+06`.
 *
 * Only the chart's own, editable templates are judged. Quantities and Prometheus rules are not reported, because they accept this notation.
 */
import { mergeMaps } from '../../../helm/chart/coalesce.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { scientificNotationRule } from '../../findings/helm/scientific-notation.ts'
import { createFinding } from '../../findings/rule.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type FieldPath, isBuiltIn, locationIn } from '../../model/objects/identity.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { ownTemplateOf, scalarsIn } from './chart-parts.ts'

const SMALLEST_WITH_EXPONENT = 1e6
const WITH_EXPONENT = /(?<![\d.])\d(?:\.\d{1,17})?e\+\d\d(?!\d)/g

/** In an embedded YAML file, `maxMsgs: 1e+06` is still a number. */
const YAML_NUMBER = /: -?\d(?:\.\d{1,17})?e\+\d\d$/gm

/** Quantities and PromQL allow an exponent, and people read the text of an alert. */
const KEYS_THAT_ALLOW_EXPONENT: ReadonlySet<unknown> = new Set([
  'requests',
  'limits',
  'hard',
  'sizeLimit',
  'averageValue',
  'expr',
  'groups',
])

interface PrintedNumber {
  readonly manifest: Manifest
  readonly field: FieldPath
  readonly text: string
}

function printedNumbersIn(manifest: Manifest): readonly PrintedNumber[] {
  if (isCrd(manifest)) return []
  const isSecret = isBuiltIn(manifest, 'Secret')
  return scalarsIn(manifest.object).flatMap(({ path, value }) => {
    if (typeof value !== 'string' || path.some((key) => KEYS_THAT_ALLOW_EXPONENT.has(key))) return []
    const content = isSecret && path[0] === 'data' ? textOfBase64(value) : value
    if (!content.includes('e+')) return []
    const isYamlFile = /\.ya?ml$/.test(String(path.at(-1)))
    const suspect = isYamlFile ? content.replace(YAML_NUMBER, '') : content
    return [...new Set(suspect.match(WITH_EXPONENT))].map((text) => ({ manifest, field: path, text }))
  })
}

/** Returns the check of one render, which gives at most one finding. `--set` gives an int64, so only values files matter. */
export function largeNumberCheck(release: RenderedRelease): (manifests: readonly Manifest[]) => readonly Finding[] {
  if (release.ownVersions.length === 0) return () => []
  const values = scalarsIn(mergeMaps(release.chart.values, release.values))
  const integers = values
    .filter(({ value }) => Number.isInteger(value))
    .map(({ path, value }) => ({ path, magnitude: Math.abs(Number(value)) }))
    .filter(({ magnitude }) => magnitude >= SMALLEST_WITH_EXPONENT)
  if (integers.length === 0) return () => []
  const magnitudes = new Set(integers.map(({ magnitude }) => magnitude))
  const writtenByUser = new Set(
    values.flatMap(({ value }) => (typeof value === 'string' && value.match(WITH_EXPONENT)) || []),
  )
  const isAccidental = ({ manifest, text }: PrintedNumber): boolean =>
    magnitudes.has(Number(text)) &&
    !writtenByUser.has(text) &&
    ownTemplateOf(release, manifest)?.includes(text) === false
  return (manifests) => {
    const printed = manifests.flatMap(printedNumbersIn).filter(isAccidental)
    const [first] = printed
    if (!first) return []
    const printedMagnitudes = new Set(printed.map(({ text }) => Number(text)))
    return [
      createFinding(scientificNotationRule, locationIn(first.manifest, first.field), {
        type: 'integer-printed-as-float',
        field: first.field,
        values: integers.filter(({ magnitude }) => printedMagnitudes.has(magnitude)).map(({ path }) => path),
      }),
    ]
  }
}
