/**
 * Draws the division of a drawing into two sections. A panel at the top, "What Kubernetes knows", has the records in the API server, and
 * "What really runs" is below it. A drawing without `knowledge` has no division.
 */
import { type ComponentChildren, h } from 'preact'
import { type Canvas, percentOf } from './canvas.ts'
import { DIVISION_TEXTS } from './descriptions.ts'
import { isArea } from './model.ts'
import { GAP } from './sizes.ts'

/** From the top of a section to the baseline of its heading. */
const BASELINE = 16

/** The legend that explains the hatching of a record that is out of date. It appears only while there is such a record. */
function legend({ layout, language }: Canvas): ComponentChildren {
  const hasOutdated = [...layout.places.values()].some(({ item }) => !isArea(item) && item.isOutdated)
  const attributes = { class: 'drawing-section is-legend', x: percentOf(layout, layout.width - GAP), y: BASELINE }
  return hasOutdated && h('text', attributes, `▨ ${DIVISION_TEXTS.outdated[language]}`)
}

export function drawDivision(canvas: Canvas): ComponentChildren {
  const { panelBottom } = canvas.layout
  if (panelBottom === undefined) return null
  const { known, real } = DIVISION_TEXTS
  return h(
    'g',
    null,
    h('rect', { class: 'drawing-panel', width: '100%', height: panelBottom, rx: 3 }),
    h('text', { class: 'drawing-section', x: GAP, y: BASELINE }, known[canvas.language]),
    legend(canvas),
    h('text', { class: 'drawing-section', x: GAP, y: panelBottom + BASELINE }, real[canvas.language]),
  )
}
