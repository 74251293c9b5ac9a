/** A sentence about the essay's steps, with its buttons. */
import type { JSX } from 'preact'
import { askWhy } from '../../session/panes.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import type { Advice } from './advice.ts'

/** The pressed button disappears, so the terminal takes the focus. On a touch screen, that would open the keyboard. */
function choose(act: () => void): void {
  askWhy(undefined)
  if (matchMedia('(pointer: fine)').matches)
    document.querySelector<HTMLElement>('.screen.active .xterm-helper-textarea')?.focus({ preventScroll: true })
  act()
}

export const AdviceView = ({ text, actions, isWarning }: Advice & { readonly isWarning?: boolean }): JSX.Element => (
  <div class={isWarning ? 'notice step-notice warning' : 'notice step-notice'}>
    <p>
      <InlineCode text={text} />
    </p>
    {actions.map(([label, act]) => (
      <button key={label} type="button" onClick={() => choose(act)}>
        {label}
      </button>
    ))}
  </div>
)
