/** Preact components for a scrollable table, which is the accessible text alternative to a chart or a diagram. */
import { type ComponentChildren, h } from 'preact'

/** A region for a long or wide table, which can be scrolled with the keyboard. */
export const Scroll = ({ label, children }: { readonly label: string; readonly children?: ComponentChildren }) =>
  h('section', { class: 'picture-scroll', tabIndex: 0, 'aria-label': label }, children)

interface TableProps {
  readonly label: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly ComponentChildren[])[]
}

export function Table({ label, columns, rows }: TableProps) {
  const header = columns.map((column) => h('th', { key: column, scope: 'col' }, column))
  const body = rows.map((cells, row) =>
    h(
      'tr',
      { key: row },
      cells.map((cell, column) => h('td', { key: column }, cell)),
    ),
  )
  return h(
    Scroll,
    { label },
    h('table', { class: 'picture-table' }, h('thead', null, h('tr', null, header)), h('tbody', null, body)),
  )
}
