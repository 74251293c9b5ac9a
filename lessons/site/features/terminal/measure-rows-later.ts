/**
 * xterm.js keeps a hidden copy of each row for screen readers. It measures each one right after writing it, so one scroll of the terminal
 * makes the browser lay out the page once for every row. Measuring them after all are written leaves one such layout.
 *
 * xterm.js has no option for this, so it replaces a private method. Without that method, the terminal is only slower.
 */
import type { Terminal } from '@xterm/xterm'

interface AccessibilityManager {
  _alignRowWidth?: (row: HTMLElement) => void
}

interface Internals {
  readonly _core?: { readonly _accessibilityManager?: { readonly value?: AccessibilityManager } }
}

/** The terminal must be open. */
export function measureRowsLater(terminal: Terminal): void {
  const manager = (terminal as Internals)._core?._accessibilityManager?.value
  if (!manager?._alignRowWidth) return
  const measure = manager._alignRowWidth.bind(manager)
  manager._alignRowWidth = (row) => queueMicrotask(() => measure(row))
}
