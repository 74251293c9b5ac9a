/**
 * A panel with room for a search and its player. It is not modal, and leaves the terminal usable: it lies over the essay, or beside the
 * workspace on a page without one. A narrow screen shows it in place of the current pane. Only one is open at a time.
 */
import { type ComponentChildren, type JSX, render } from 'preact'
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { ICONS } from '../../ui/icons.tsx'
import styles from './player-panel.css?inline'

interface PlayerPanelProps {
  readonly title: string
  readonly language: Language
  readonly onClose: () => void
  readonly children: ComponentChildren
}

const CLOSE: Readonly<Record<Language, string>> = { en: 'Close', 'zh-cn': '关闭' }

const OPENED = 'kubefold-player-panel'

const Panel = ({ title, language, onClose, children }: PlayerPanelProps): JSX.Element => (
  <section
    class="player-panel not-content"
    role="dialog"
    aria-label={title}
    tabIndex={-1}
    onKeyDown={(event) => event.key === 'Escape' && !event.defaultPrevented && onClose()}
  >
    <style>{styles}</style>
    <div class="player-panel-bar">
      <h2>{title}</h2>
      <button type="button" onClick={onClose}>
        {CLOSE[language]} {ICONS.close}
      </button>
    </div>
    <div class="player-panel-body">{children}</div>
  </section>
)

/** It is rendered at the end of the page, so that the pane that opens it can neither clip nor hide it. */
export function PlayerPanel(props: PlayerPanelProps): null {
  const host = useMemo(() => document.createElement('div'), [])
  const latest = useRef(props)
  latest.current = props
  useLayoutEffect(() => {
    const opener = document.activeElement as HTMLElement | null
    const close = () => latest.current.onClose()
    const onClick = ({ target }: Event) => (target as Element).closest('.pane-bar') && close()
    dispatchEvent(new Event(OPENED))
    addEventListener(OPENED, close)
    addEventListener('click', onClick)
    document.body.append(host)
    render(<Panel {...props} />, host)
    // A command that opens the panel keeps the keyboard, for Ctrl-C.
    if (!opener?.closest('.xterm')) host.querySelector('section')!.focus()
    return () => {
      const hasFocus = host.contains(document.activeElement)
      removeEventListener(OPENED, close)
      removeEventListener('click', onClick)
      render(null, host)
      host.remove()
      if (hasFocus) opener?.focus({ preventScroll: true })
    }
  }, [])
  useLayoutEffect(() => render(<Panel {...props} />, host))
  return null
}
