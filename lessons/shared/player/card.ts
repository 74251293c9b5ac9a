/**
 * Lays out a player as a card: a title with its verdict, one sentence, a picture, a chart, and a row of controls. The button "More"
 * replaces the picture with tabs, which are called panes, such as the details of the run or a terminal.
 */
import { type ComponentChildren, h, type VNode } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { PropertyState } from '#engine/check/model/runs/recorded-run.ts'
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import { el, prose } from '../markup.ts'
import { withoutBackticks } from './parts.ts'
import { PLAYER_STRINGS } from './strings.ts'

/** A tab that the button "More" shows. */
export interface Pane {
  readonly id: string
  readonly title: string
  readonly render: (frame: number) => ComponentChildren
}

export interface CardProps {
  readonly language: Language
  readonly title: string
  readonly verdict?: { readonly look: PropertyState['type']; readonly text: string } | undefined
  /** The sentence under the title. */
  readonly lead: ComponentChildren
  /** The picture. */
  readonly children?: ComponentChildren
  readonly chart?: ComponentChildren
  readonly controls?: ComponentChildren
  /** A few words beside the controls. */
  readonly status?: ComponentChildren
  /** The buttons after More. */
  readonly actions?: ComponentChildren
  readonly panes?: readonly Pane[] | undefined
  /** The id of the pane that More opens. By default, it is the first. */
  readonly initialPane?: string | undefined
  /** The index of the recorded state of the cluster that the panes show. */
  readonly frame?: number | undefined
  /** Further buttons behind More. */
  readonly tools?: ComponentChildren
  readonly onKeyDown?: (event: KeyboardEvent) => void
}

/** What "More" opens: the tabs and the further buttons, above the pane that is open. */
function sheet({ panes = [], tools, frame = 0 }: CardProps, open: Pane, choose: (id: string) => void): VNode {
  const tabs = panes.map(({ id, title }) =>
    h('button', { type: 'button', 'aria-pressed': id === open.id, onClick: () => choose(id) }, title),
  )
  const attributes = { class: 'player-pane', key: open.id, role: 'group', 'aria-label': open.title, tabIndex: 0 }
  return el(
    'div.player-sheet',
    el('div.player-tabs', tabs, el('span.player-tools', tools)),
    h('div', attributes, open.render(frame)),
  )
}

export function Card(props: CardProps): ComponentChildren {
  const { language, title, verdict, lead, children, chart, controls, status, actions, panes = [] } = props
  const strings = PLAYER_STRINGS[language]
  const [openId, choose] = useState<string>()
  const open = panes.find(({ id }) => id === openId)
  const more = useRef<HTMLButtonElement>(null)
  const toggle = (): void => choose(open ? undefined : (props.initialPane ?? panes[0]!.id))
  function onKeyDown(event: KeyboardEvent): void {
    props.onKeyDown?.(event)
    if (event.key !== 'Escape' || !open || event.defaultPrevented) return
    event.preventDefault()
    event.stopPropagation()
    toggle()
    more.current!.focus()
  }
  return h(
    'div',
    // A click anywhere in the card gives it the keys.
    { class: 'player not-content', role: 'group', 'aria-label': withoutBackticks(title), tabIndex: -1, onKeyDown },
    h(
      'div',
      { class: 'player-heading', 'aria-live': 'polite' },
      el('p.player-title', prose(title)),
      verdict && el(`b.player-verdict.is-${verdict.look}`, verdict.text),
      el('p.player-lead', lead),
    ),
    h('div', { class: 'player-picture', inert: open !== undefined }, children),
    chart && el('div.player-charts', chart),
    el(
      'div.player-controls',
      controls,
      h('p', { class: 'player-status', role: 'status' }, status),
      el(
        'div.player-actions',
        panes.length > 0 &&
          h(
            'button',
            { type: 'button', ref: more, 'aria-expanded': open !== undefined, onClick: toggle },
            open ? strings.less : strings.more,
          ),
        actions,
      ),
    ),
    open && sheet(props, open, choose),
  )
}
