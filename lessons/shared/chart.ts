/** The parts of a chart that need no interaction: lines and areas of steps, the vertical axis, and the legend. */
import { h, type VNode } from 'preact'
import { countTicks } from './format.ts'

/** An interval of a chart in pixels, during which a value is constant. */
export interface Span {
  readonly from: number
  readonly to: number
}

/** The SVG path of a line that is level during each span, and jumps vertically to the next. */
export const stepLine = <S extends Span>(spans: readonly S[], y: (span: S) => number): string =>
  spans.map((span, index) => `${index === 0 ? `M${span.from} ` : 'V'}${y(span)}H${span.to}`).join('')

/** The SVG path of one rectangle for each span, between the heights `low` and `high`. */
export const stepArea = <S extends Span>(
  spans: readonly S[],
  low: (span: S) => number,
  high: (span: S) => number,
): string =>
  spans
    .filter((span) => low(span) !== high(span))
    .map((span) => `M${span.from} ${low(span)}V${high(span)}H${span.to}V${low(span)}Z`)
    .join('')

interface CountAxisProps extends Span {
  readonly max: number
  readonly y: (count: number) => number
}

export const CountAxis = ({ from, to, max, y }: CountAxisProps): VNode =>
  h(
    'g',
    null,
    countTicks(max).map((count) =>
      h(
        'g',
        { key: count },
        h('path', { class: 'chart-grid', d: `M${from} ${y(count)}H${to}` }),
        h('text', { x: from - 6, y: y(count), dy: '0.35em', 'text-anchor': 'end' }, count),
      ),
    ),
  )

/** A class name of the chart, a label, and the value at the selected step. */
type LegendEntry = readonly [string, string, (string | number)?]

const sample = (className: string) =>
  h(
    'svg',
    { width: 16, height: 12, 'aria-hidden': true },
    h('path', { class: className, d: className.includes('line') ? 'M0 6H16' : 'M1 1H15V11H1Z' }),
  )

export const Legend = ({ entries }: { readonly entries: readonly LegendEntry[] }) =>
  h(
    'ul',
    { class: 'chart-legend' },
    entries.map(([className, label, value]) =>
      h('li', { key: className }, sample(className), label, value !== undefined && h('b', null, value)),
    ),
  )
