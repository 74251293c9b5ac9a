/** The parts of a chart that select a step. */
import type { Span } from '#shared/chart.ts'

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

export const Cursor = ({ x, top, bottom }: { readonly x: number; readonly top: number; readonly bottom: number }) => (
  <path class="chart-cursor" d={`M${x} ${bottom}V${top}l-4 -6h8l-4 6`} />
)
