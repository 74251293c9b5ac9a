/**
 * A Markdown plugin that prepares tables for narrow screens. A table with too much text for its columns is marked, so
 * that a phone shows each row as a list of labelled cells. All are focusable, so that the keyboard can scroll them.
 */
import type { HastNode, HastPluginDefinition } from 'satteri'
import { widthOf } from '#engine/std/cell-width.ts'

/** About as many characters as fit one line of a phone. */
const PHONE_COLUMNS = 40

const childElements = (node: HastNode): readonly HastNode[] =>
  'children' in node ? node.children.filter(({ type }) => type === 'element') : []

const displayWidth = (text: string): number => [...text].reduce((sum, character) => sum + widthOf(character), 0)

export const responsiveTables: HastPluginDefinition = {
  name: 'kubefold-tables',
  element: {
    filter: ['table'],
    visit: (table, context) => {
      context.setProperty(table, 'tabIndex', 0)
      const rows = childElements(table).flatMap(childElements).map(childElements)
      const texts = rows.map((cells) => cells.map((cell) => context.textContent(cell)))
      const [headings = []] = texts
      if (headings.length <= 2 || texts.every((row) => displayWidth(row.join('  ')) <= PHONE_COLUMNS)) return
      context.setProperty(table, 'className', ['stacked'])
      for (const cells of rows.slice(1))
        for (const [column, cell] of cells.entries()) context.setProperty(cell, 'data-label', headings[column] ?? '')
    },
  },
}
