/**
 * Rejects oversized pastes before they are processed, because tens of megabytes would freeze the browser for minutes.
 */

export function rejectLargePastes(element: HTMLElement, maxLength: number, onReject: (length: number) => void): void {
  const handlePaste = (event: ClipboardEvent) => {
    const length = event.clipboardData?.getData('text/plain').length ?? 0
    if (length <= maxLength) return
    event.preventDefault()
    event.stopPropagation()
    onReject(length)
  }
  element.addEventListener('paste', handlePaste, { capture: true })
}
