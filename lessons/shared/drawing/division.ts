/** Draws the panel around the records of the API server, and the headings that set them apart from what really runs. */
import { type ComponentChildren, h } from 'preact'
import { type Canvas, percentOf } from './canvas.ts'
import { DIVISION_TEXTS } from './descriptions.ts'
import { isArea } from './model.ts'
import { GAP } from './sizes.ts'

/** From the top of a section to the baseline of its heading. */
const BASELINE = 16

/** Explains the hatching, while a record has it. */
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
