/** Holds the cards of a promise, which replace each other. If the focus was in the one that goes, the next one gets it. */
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import STYLE from './game.css?inline'

export function Surface({ children, ...attributes }: JSX.HTMLAttributes<HTMLDivElement>): JSX.Element {
  const element = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const root = element.current!
    let focused: Element | undefined
    const remember = ({ target }: Event): void => {
      focused = root.contains(target as Element) ? (target as Element) : undefined
    }
    const observer = new MutationObserver(() => {
      if (focused?.isConnected !== false) return
      // A counterexample plays by itself, so the next thing to do is its main button.
      const next =
        root.querySelector<HTMLElement>('.live-player .player-actions .main') ?? root.querySelector('.player')
      next?.focus({ preventScroll: true })
    })
    observer.observe(root, { childList: true, subtree: true })
    document.addEventListener('focusin', remember)
    return () => {
      observer.disconnect()
      document.removeEventListener('focusin', remember)
    }
  }, [])
  return (
    <div class="promise-game" ref={element} {...attributes}>
      {/* A server would escape the text of a child. */}
      <style dangerouslySetInnerHTML={{ __html: STYLE }} />
      {children}
    </div>
  )
}
