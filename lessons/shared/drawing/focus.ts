/** Moves the focus between the buttons of a drawing or of its menu. */

/** Left and right follow the order of reading. Up and down go to the nearest button in that direction, if there is one. */
export function moveFocus(event: KeyboardEvent): void {
  const from = event.target as HTMLButtonElement
  const all = [...(event.currentTarget as Element).querySelectorAll('button')]
  if (!event.key.startsWith('Arrow') || event.altKey || event.metaKey || !all.includes(from)) return
  event.preventDefault()
  event.stopPropagation()
  const step = event.key === 'ArrowLeft' || event.key === 'ArrowUp' ? -1 : 1
  const origin = from.getBoundingClientRect()
  const candidates = (event.key === 'ArrowUp' || event.key === 'ArrowDown' ? all : []).flatMap((button) => {
    const { x, top, bottom } = button.getBoundingClientRect()
    const gap = step > 0 ? top - origin.bottom : origin.top - bottom
    // Only buttons in that direction count, with a pixel of tolerance. The vertical distance weighs double, which favours the next row.
    return gap < -1 ? [] : { button, distance: 2 * gap + Math.abs(x - origin.x) }
  })
  const next = candidates.sort((a, b) => a.distance - b.distance)[0]?.button ?? all[all.indexOf(from) + step]
  next?.focus()
}
