/** The Pictures tab of the cluster panel, which shows one picture and a drop-down list to choose it. */
import { useEffect, useRef } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { useSignal } from '../../platform/use-signal.ts'
import { isEarlyLesson } from '../../session/early-lesson.ts'
import { PICTURE_NAMES, type PictureName } from './names.ts'
import { PictureFrame } from './PictureFrame.tsx'
import type { PictureOptions } from './picture.ts'
import { shownPicture, showPicture } from './shown-picture.ts'
import { PICTURE_STRINGS } from './strings.ts'

/** The options of the lesson's first inline picture with this name. */
const optionsInLesson = (name: PictureName): PictureOptions =>
  JSON.parse(document.querySelector<HTMLElement>(`[data-inline-picture="${name}"]`)?.dataset.options ?? '{}')

/** The picture of watches is offered once the course has explained them. */
const offeredPictures = (): readonly PictureName[] =>
  isEarlyLesson() ? PICTURE_NAMES.filter((name) => name !== 'watch') : PICTURE_NAMES

/**
 * Asks the stage for the height of the picture. The pane only grows, so that the terminal does not jump at every step.
 */
function growToFit(pane: HTMLElement): () => void {
  const { style } = pane.closest<HTMLElement>('.stage')!
  const picture = pane.firstElementChild!
  let tallest = 0
  let frame = 0
  const grow = () => {
    const tabsHeight = pane.closest('.upper')!.clientHeight - pane.clientHeight
    if (picture.clientHeight <= tallest) return
    tallest = picture.clientHeight
    style.setProperty('--upper-wanted', `${tabsHeight + tallest + 1}px`)
  }
  // A change of size within the observer's callback would be reported as an error.
  const observer = new ResizeObserver(() => (frame = requestAnimationFrame(() => pane.isConnected && grow())))
  observer.observe(picture)
  return () => {
    observer.disconnect()
    cancelAnimationFrame(frame)
    style.removeProperty('--upper-wanted')
  }
}

export function PicturesPane({ language }: { readonly language: Language }) {
  const strings = PICTURE_STRINGS[language]
  const picture = useSignal(shownPicture)
  const name = picture?.name ?? 'timeline'
  const options = picture?.options ?? optionsInLesson(name)
  const frameKey = name + JSON.stringify(options)
  const pane = useRef<HTMLDivElement>(null)
  useEffect(() => growToFit(pane.current!), [frameKey])
  const select = useRef<HTMLSelectElement>(null)
  const wasChosen = useRef(false)
  // Each picture gets a new frame, and so a new chooser, which takes over the focus.
  useEffect(() => {
    if (wasChosen.current) select.current?.focus()
    wasChosen.current = false
  }, [name])
  const chooser = (
    <select
      ref={select}
      aria-label={strings.choose}
      value={name}
      onChange={({ currentTarget }) => {
        wasChosen.current = true
        showPicture({ name: currentTarget.value as PictureName })
      }}
    >
      {offeredPictures().map((each) => (
        <option key={each} value={each}>
          {strings.titles[each]}
        </option>
      ))}
    </select>
  )
  return (
    <div class="pictures-pane" ref={pane}>
      <PictureFrame key={frameKey} {...{ name, language, options, chooser }} />
    </div>
  )
}
