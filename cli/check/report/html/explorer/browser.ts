/**
 * The only script of the HTML report. It moves each explorer of a counterexample to the frame that the reader chooses, and
 * writes every string as text. `scripts/build/report-script.js` bundles it.
 */
import { captionOf, type ExplorerData, markedFrameOf } from './explorer-data.ts'
import { frameView, type ViewElement } from './frame-view.ts'
import { framePositionText, frameTimeText } from './frame-wording.ts'
import { scrollWithin } from './scroll-within.ts'

function domNodeOf(content: ViewElement | string): Node {
  if (typeof content === 'string') return document.createTextNode(content)
  const [tag, ...classes] = content.selector.split('.')
  const element = document.createElement(tag!)
  element.className = classes.join(' ')
  element.append(...content.children.map(domNodeOf))
  return element
}

function activateExplorer(explorer: Element): void {
  const part = (name: string): HTMLElement => explorer.querySelector(`.explorer-${name}`)!
  const data: ExplorerData = JSON.parse(part('data').textContent!)
  const { frames, entries } = data
  const slider = part('slider') as HTMLInputElement
  const rows = [...part('timeline').querySelectorAll('li')]
  const lastFrame = frames.times.length - 1

  function markEntries(frame: number): void {
    const markedFrame = markedFrameOf(data, frame)
    for (const [index, row] of rows.entries()) {
      const isMarked = entries[index]!.frame === markedFrame
      row.setAttribute('aria-current', String(isMarked))
      if (isMarked) scrollWithin(part('timeline'), row)
    }
  }

  function show(wanted: number): void {
    const frame = Math.max(0, Math.min(lastFrame, wanted))
    const time = frameTimeText(frames, frame)
    const position = framePositionText(frames, frame)
    slider.valueAsNumber = frame
    slider.setAttribute('aria-valuetext', `${time}, ${position}`)
    part('time').textContent = time
    part('position').textContent = position
    part('caption').textContent = captionOf(data, frame)
    part('frame').replaceChildren(...frameView(frames, frame).map(domNodeOf))
    // A button that is `disabled` would lose the focus.
    part('previous').setAttribute('aria-disabled', String(frame === 0))
    part('next').setAttribute('aria-disabled', String(frame === lastFrame))
    explorer.classList.toggle('is-at-violation', frame === frames.violationFrame)
    markEntries(frame)
  }

  slider.addEventListener('input', () => show(slider.valueAsNumber))
  part('previous').addEventListener('click', () => show(slider.valueAsNumber - 1))
  part('next').addEventListener('click', () => show(slider.valueAsNumber + 1))
  part('violation').addEventListener('click', () => show(frames.violationFrame))
  for (const [index, row] of rows.entries()) row.addEventListener('click', () => show(entries[index]!.frame))
  // In a closed panel, the timeline cannot be scrolled to its marked entry.
  explorer.closest('details')?.addEventListener('toggle', () => markEntries(slider.valueAsNumber))
  explorer.classList.add('is-interactive')
  show(frames.violationFrame)
  // Only now, so that a screen reader does not announce every explorer while the page loads.
  part('caption').setAttribute('aria-live', 'polite')
}

for (const explorer of document.querySelectorAll('.explorer')) activateExplorer(explorer)
