/**
 * The Prometheus text exposition format.
 *
 * Upstream: github.com/prometheus/common/expfmt
 * Left out: histograms and summaries; the protobuf format.
 */
import { goFloat } from '../../std/go-value.ts'
import type { Millis } from '../../std/time.ts'

export type Labels = Readonly<Record<string, string>>

export interface Sample {
  readonly labels?: Labels
  readonly value: number
  /** The optional sample timestamp. */
  readonly at?: Millis
}

export interface MetricFamily {
  readonly name: string
  readonly type: 'counter' | 'gauge'
  readonly help: string
  readonly samples: readonly Sample[]
}

type FamilyBuilder = (name: string, help: string, samples: number | readonly Sample[]) => MetricFamily

const familyOf =
  (type: MetricFamily['type']): FamilyBuilder =>
  (name, help, samples) => ({ name, type, help, samples: typeof samples === 'number' ? [{ value: samples }] : samples })

export const gauge = familyOf('gauge')
export const counter = familyOf('counter')

/** Builds one sample per value of a label. */
export const byLabel = (label: string, values: Readonly<Record<string, number>>): readonly Sample[] =>
  Object.entries(values).map(([name, value]) => ({ labels: { [label]: name }, value }))

const escapeLabelValue = (text: string): string =>
  text.replace(/[\\\n"]/g, (one) => (one === '\n' ? '\\n' : `\\${one}`))

/** The decimal exponent from which numbers are printed in scientific notation. */
const EXPONENTS_FROM = 6

const sortedLabels = (labels: Labels = {}): readonly (readonly [string, string])[] =>
  Object.entries(labels).sort(([one], [other]) => (one < other ? -1 : 1))

function formatSample(name: string, { labels, value, at }: Sample): string {
  const pairs = sortedLabels(labels).map(([label, text]) => `${label}="${escapeLabelValue(text)}"`)
  const listed = pairs.length > 0 ? `{${pairs.join(',')}}` : ''
  return `${name}${listed} ${goFloat(value, EXPONENTS_FROM)}${at === undefined ? '' : ` ${at}`}\n`
}

/** Orders samples by their label values. */
function compareSamples(one: Sample, other: Sample): number {
  const others = sortedLabels(other.labels)
  for (const [i, [, text]] of sortedLabels(one.labels).entries()) {
    const against = others[i]?.[1] ?? ''
    if (text !== against) return text < against ? -1 : 1
  }
  return 0
}

function formatFamily({ name, type, help, samples }: MetricFamily): string {
  const values = samples.toSorted(compareSamples).map((sample) => formatSample(name, sample))
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${values.join('')}`
}

/** Formats the families in name order, omitting those without samples. */
export const formatExposition = (families: readonly MetricFamily[]): string =>
  families
    .filter(({ samples }) => samples.length > 0)
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    .map(formatFamily)
    .join('')
