/** Accepts files that are dropped anywhere on the page. */
import { useEffect, useState } from 'preact/hooks'

export type DroppedItems = readonly (FileSystemEntry | File)[]

/** A browser repeats `dragover` at least this often, and may send no event when the drag is cancelled. */
const DRAG_PAUSE_MS = 600

/** Returns whether files are being dragged. It keeps the first `onDrop`. */
export function useFileDrop(onDrop: (items: DroppedItems) => void, isRefused = false): boolean {
  const [isDragging, setDragging] = useState(false)
  useEffect(() => {
    const listening = new AbortController()
    const options = { capture: true, signal: listening.signal }
    let timer: ReturnType<typeof setTimeout> | undefined
    // An image of the page itself is dragged as a file too.
    let isFromPage = false
    const accept = (event: DragEvent): void => {
      if (isFromPage || !event.dataTransfer?.types.includes('Files')) return
      // Otherwise the browser would leave the page for the file, or the editor would insert it.
      event.preventDefault()
      event.stopPropagation()
      if (isRefused) {
        event.dataTransfer.dropEffect = 'none'
        return
      }
      clearTimeout(timer)
      timer = setTimeout(setDragging, DRAG_PAUSE_MS, false)
      setDragging(event.type !== 'drop')
      if (event.type !== 'drop') return
      const items = [...event.dataTransfer.items].flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? [])
      onDrop(items)
    }
    for (const type of ['dragenter', 'dragover', 'drop'] as const) addEventListener(type, accept, options)
    for (const type of ['dragstart', 'dragend', 'pointerover'])
      addEventListener(type, () => (isFromPage = type === 'dragstart'), options)
    return () => listening.abort()
  }, [isRefused])
  return isDragging
}
