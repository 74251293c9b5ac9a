/** The small elements that all sections of the page use. Preact escapes every string, and none of them sets raw HTML. */
import { type ComponentChildren, h, type VNode } from 'preact'
import { el } from '#shared/markup.ts'
import type { Tone } from '#shared/object-card.ts'
import { Table } from '#shared/table.ts'
import { type Place, placeText } from '../../../../engine/check/model/findings/finding.ts'
import type { Level } from '../../../../engine/check/model/findings/finding-level.ts'

export const LEVEL_TONES: Readonly<Record<Level, Tone>> = {
  error: 'bad',
  inconclusive: 'warning',
  warning: 'warning',
  note: 'neutral',
}

export const badge = (tone: Tone, text: string): VNode => el(`span.badge.tone-${tone}`, text)

export const placeOf = (place: Place): VNode => el('code.place', placeText(place))

export const link = (href: string, ...children: ComponentChildren[]): ComponentChildren => h('a', { href }, ...children)

/** Nothing if there are no items. */
export const list = (items: readonly ComponentChildren[]): VNode | false =>
  items.length > 0 && el('ul.lines', ...items.map((item) => el('li', item)))

/** Nothing if there are no rows. */
export const table = (
  label: string,
  columns: readonly string[],
  rows: readonly (readonly ComponentChildren[])[],
): ComponentChildren => rows.length > 0 && h(Table, { label, columns, rows })

/** A closed disclosure inside a panel. */
export const folded = (summary: string, ...children: ComponentChildren[]): VNode =>
  el('details.folded', el('summary', summary), ...children)

interface PanelOptions {
  readonly id?: string
  readonly tone?: Tone
  readonly isOpen: boolean
  readonly title: ComponentChildren
  /** A second, quieter line of the summary. */
  readonly aside?: ComponentChildren
}

export const panel = (
  { id, tone = 'neutral', isOpen, title, aside }: PanelOptions,
  ...children: ComponentChildren[]
): ComponentChildren =>
  h(
    'details',
    { class: `panel tone-${tone}`, open: isOpen },
    el('summary', el('span.title', title), aside && el('span.aside', aside)),
    // A browser opens the disclosures around the target of a link.
    h('div', { class: 'body', id }, ...children),
  )

export interface Section {
  readonly title: string
  /** The section is left out if this is zero. */
  readonly count: number
  /** It has something to say although its count is 0. */
  readonly isShownWithoutCount?: boolean
  readonly content: ComponentChildren
}
