/** A sentence about the essay's steps, with its buttons. */
import type { JSX } from 'preact'
import { askWhy } from '../../session/panes.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import type { Advice } from './advice.ts'

interface Props extends Advice {
  readonly isWarning?: boolean
  /** The pressed button disappears, so this element takes the focus. By default, the terminal does. */
  readonly takesFocus?: HTMLElement
}

/** On a touch screen, the focus would open the keyboard. */
const terminalField = (): HTMLElement | null =>
  matchMedia('(pointer: fine)').matches ? document.querySelector('.screen.active .xterm-helper-textarea') : null

function choose(act: () => void, takesFocus: HTMLElement | null): void {
  askWhy(undefined)
  takesFocus?.focus({ preventScroll: true })
  act()
}

export const AdviceView = ({ text, actions, isWarning, takesFocus }: Props): JSX.Element => (
  <div class={isWarning ? 'notice step-notice warning' : 'notice step-notice'}>
    <p>
      <InlineCode text={text} />
    </p>
    {actions.map(([label, act]) => (
      <button key={label} type="button" onClick={() => choose(act, takesFocus ?? terminalField())}>
        {label}
      </button>
    ))}
  </div>
)
