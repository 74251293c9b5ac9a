/**
 * The Pictures tab of the cluster panel, which shows one picture and a drop-down list to choose it. A picture is a live
 * diagram of the simulated cluster in a lesson.
 */
import { useEffect, useRef } from 'preact/hooks'
import { getState, showPicture } from '../page/connection.ts'
import type { Language } from '../page/strings.ts'
import { useUiState } from '../page/use-ui-state.ts'
import type { PictureName } from './names.ts'
import { PictureFrame } from './PictureFrame.tsx'
import type { PictureOptions } from './picture.ts'
import { PICTURE_STRINGS } from './strings.ts'
import { AVAILABLE_PICTURES } from './views.ts'

/** The options of the lesson's first inline picture with this name. */
const optionsInLesson = (name: PictureName): PictureOptions =>
  JSON.parse(document.querySelector<HTMLElement>(`[data-inline-picture="${name}"]`)?.dataset.options ?? '{}')

export function PicturesPane({ language }: { readonly language: Language }) {
  const strings = PICTURE_STRINGS[language]
  const picture = useUiState((state) => state.picture) ?? getState().picture
  const name = picture?.name ?? 'timeline'
  const options = picture?.options ?? optionsInLesson(name)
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
      {AVAILABLE_PICTURES.map((each) => (
        <option key={each} value={each}>
          {strings.titles[each]}
        </option>
      ))}
    </select>
  )
  return (
    <div class="pictures-pane">
      <PictureFrame key={name + JSON.stringify(options)} {...{ name, language, options, chooser }} />
    </div>
  )
}
