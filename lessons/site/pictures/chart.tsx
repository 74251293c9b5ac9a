/** The parts that the charts share. */
import type { ComponentChildren } from 'preact'
import { countTicks } from './format.ts'
import { Scroll } from './Scroll.tsx'

/** An interval of a chart in pixels, during which a value is constant. */
export interface Span {
  readonly from: number
  readonly to: number
}

export const stepLine = <S extends Span>(spans: readonly S[], y: (span: S) => number): string =>
  spans.map((span, index) => `${index === 0 ? `M${span.from} ` : 'V'}${y(span)}H${span.to}`).join('')

export const stepArea = <S extends Span>(
  spans: readonly S[],
  low: (span: S) => number,
  high: (span: S) => number,
): string =>
  spans
    .filter((span) => low(span) !== high(span))
    .map((span) => `M${span.from} ${low(span)}V${high(span)}H${span.to}V${low(span)}Z`)
    .join('')

/** Selects the span under the pointer. */
export function pointerHandlers(spans: readonly Span[], select: (index: number) => void) {
  const choose = (event: PointerEvent) => {
    const x = event.clientX - (event.currentTarget as Element).getBoundingClientRect().left
    select(
      Math.max(
        0,
        spans.findLastIndex(({ from }) => from <= x),
      ),
    )
  }
  return { onPointerDown: choose, onPointerMove: (event: PointerEvent) => event.buttons > 0 && choose(event) }
}

interface CountAxisProps extends Span {
  readonly max: number
  readonly y: (count: number) => number
}

export const CountAxis = ({ from, to, max, y }: CountAxisProps) => (
  <g>
    {countTicks(max).map((count) => (
      <g key={count}>
        <path class="chart-grid" d={`M${from} ${y(count)}H${to}`} />
        <text x={from - 6} y={y(count)} dy="0.35em" text-anchor="end">
          {count}
        </text>
      </g>
    ))}
  </g>
)

export const Cursor = ({ x, top, bottom }: { readonly x: number; readonly top: number; readonly bottom: number }) => (
  <path class="chart-cursor" d={`M${x} ${bottom}V${top}l-4 -6h8l-4 6`} />
)

/** Each entry is a class name of the chart, a label, and the value at the selected step. */
export const Legend = ({
  entries,
}: {
  readonly entries: readonly (readonly [string, string, (string | number)?])[]
}) => (
  <ul class="chart-legend">
    {entries.map(([className, label, value]) => (
      <li key={className}>
        <svg width="16" height="12" aria-hidden="true">
          <path class={className} d={className.includes('line') ? 'M0 6H16' : 'M1 1H15V11H1Z'} />
        </svg>
        {label}
        {value !== undefined && <b>{value}</b>}
      </li>
    ))}
  </ul>
)

interface TableProps {
  readonly label: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly ComponentChildren[])[]
}

export const Table = ({ label, columns, rows }: TableProps) => (
  <Scroll label={label}>
    <table class="picture-table">
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((cells, row) => (
          <tr key={row}>
            {cells.map((cell, column) => (
              <td key={column}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </Scroll>
)
