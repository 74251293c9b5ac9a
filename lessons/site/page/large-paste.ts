/**
 * Rejects oversized pastes before they are processed, because tens of megabytes would freeze the browser for minutes.
 */

export function refuseLargePastes(element: HTMLElement, most: number, refuse: (letters: number) => void): void {
  const look = (event: ClipboardEvent) => {
    const letters = event.clipboardData?.getData('text/plain').length ?? 0
    if (letters <= most) return
    event.preventDefault()
    event.stopPropagation()
    refuse(letters)
  }
  element.addEventListener('paste', look, { capture: true })
}
