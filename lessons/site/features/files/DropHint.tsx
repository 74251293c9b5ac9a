/** Covers the page while files are dragged over it. */
import styles from './import.css?inline'
import { fileStrings } from './strings.ts'

export function DropHint() {
  const { dropHere, limit } = fileStrings()
  return (
    <div class="drop-hint">
      <style>{styles}</style>
      <strong>{dropHere}</strong>
      <span>{limit}</span>
    </div>
  )
}
