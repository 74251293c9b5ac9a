/**
 * Renders the frame around a picture: the title, the graphic/text toggle, the selector of the subject (the object shown), the empty state
 * and the caption. A picture appears either in the lesson's text or in the workspace next to it.
 */

import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import { useSignal } from '../../platform/use-signal.ts'
import { showCluster } from '../../session/clusters.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { PictureName } from './names.ts'
import type { PictureOptions, PictureResult, PictureView, ViewProps } from './picture.ts'
import { shownPicture, showPicture } from './shown-picture.ts'
import { PICTURE_STRINGS } from './strings.ts'
import { usePictureData, useViewport } from './use-picture.ts'
import { loadPictureView } from './views.ts'

interface FrameProps {
  readonly name: PictureName
  readonly language: Language
  readonly options: PictureOptions
  readonly caption?: string
  /** In the workspace, the control that replaces the title. */
  readonly chooser?: ComponentChildren
}

function useView(name: PictureName, isWanted: boolean): PictureView<unknown> | 'failed' | undefined {
  const [view, setView] = useState<PictureView<unknown> | 'failed'>()
  useEffect(() => {
    if (isWanted) loadPictureView(name).then(setView, () => setView('failed'))
  }, [name, isWanted])
  return view
}

interface ContentProps extends Omit<ViewProps<unknown>, 'data'> {
  readonly view: PictureView<unknown>
  readonly result: PictureResult<unknown>
  readonly asText: boolean
  readonly isInEssay: boolean
}

function SubjectSelect({ view, result: { subjects = [], subject }, language, setOptions }: ContentProps) {
  if (subjects.length === 0) return null
  return (
    <label>
      <span>{view.subjectLabel?.[language] ?? PICTURE_STRINGS[language].subject}</span>
      <select value={subject} onChange={({ currentTarget }) => setOptions({ subject: currentTarget.value })}>
        {subjects.map(({ value, label }) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </label>
  )
}

function Empty({ view: { empty, emptyCommand }, language, isInEssay }: ContentProps) {
  const suggest = async (command: string): Promise<void> => {
    if (!isInEssay || (await showCluster('lesson'))) suggestCommand(command)
  }
  return (
    <div class="picture-empty">
      <p>{empty?.[language]}</p>
      {emptyCommand && (
        <button type="button" title={PICTURE_STRINGS[language].typeCommand} onClick={() => suggest(emptyCommand)}>
          <span aria-hidden="true">▸ </span>
          <code>{emptyCommand}</code>
        </button>
      )}
    </div>
  )
}

function Content({ hasSelector, ...props }: ContentProps & { readonly hasSelector: boolean }) {
  const { view, result, asText, ...shared } = props
  const Body = asText ? view.Text : view.Graphic
  return (
    <>
      <div class="picture-controls">
        {hasSelector && <SubjectSelect {...props} />}
        {view.Controls && <view.Controls {...shared} data={result.data} />}
      </div>
      {result.data === undefined ? <Empty {...props} /> : <Body {...shared} data={result.data} />}
    </>
  )
}

const MIN_WIDTH_FOR_ONE_ROW = 600

export function PictureFrame({ name, language, options: initial, caption, chooser }: FrameProps) {
  const strings = PICTURE_STRINGS[language]
  const body = useRef<HTMLDivElement>(null)
  const { width, isVisible } = useViewport(body)
  const [chosen, setChosen] = useState(initial)
  const [asText, setAsText] = useState(false)
  const options = { ...chosen, system: useUiState((state) => state.system) }
  const isPast = useUiState((state) => state.frame?.isViewingPast ?? false)
  const isShown = (useSignal(shownPicture)?.name ?? 'timeline') === name
  const isInWorkspace = useUiState(({ upper }) => upper === 'pictures') && isShown && !chooser
  const view = useView(name, isVisible)
  const { result, error } = usePictureData(name, options, isVisible && view !== 'failed')
  const setOptions = (change: PictureOptions) => setChosen((before) => ({ ...before, ...change }))
  const problem = view === 'failed' ? strings.notLoaded : error && `${strings.failed} ${error}`
  const content = view &&
    view !== 'failed' &&
    result && { view, result, asText, isInEssay: !chooser, language, options, setOptions, width }
  // The stage is short of height, so its selector shares the row of the chooser.
  const isSelectorInHead = chooser !== undefined && width >= MIN_WIDTH_FOR_ONE_ROW
  return (
    <figure
      class={`picture not-content${isInWorkspace ? ' on-stage' : ''}`}
      data-picture={name}
      aria-label={strings.titles[name]}
    >
      <div class="picture-head">
        {chooser ?? <strong>{strings.titles[name]}</strong>}
        {content && isSelectorInHead && <SubjectSelect {...content} />}
        <span class={isPast ? 'picture-time is-past' : 'picture-time'}>{isPast ? strings.past : strings.live}</span>
        <fieldset class="picture-toggle" aria-label={strings.showAs}>
          {[false, true].map((isText) => (
            <button key={isText} type="button" aria-pressed={asText === isText} onClick={() => setAsText(isText)}>
              {isText ? strings.text : strings.graphic}
            </button>
          ))}
        </fieldset>
        {!chooser && (
          <button
            type="button"
            class="picture-open"
            title={strings.openInWorkspace}
            aria-label={isInWorkspace ? strings.inWorkspace : strings.openInWorkspace}
            onClick={() => showPicture({ name, options: chosen })}
          >
            <span>{strings.inWorkspace}</span>
            <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
              <path d="M6 2H2v10h10V8M8.5 1.5h4v4M12.5 1.5 6.5 7.5" />
            </svg>
          </button>
        )}
      </div>
      <div class="picture-body" ref={body}>
        {content ? (
          <Content {...content} hasSelector={!isSelectorInHead} />
        ) : (
          <p class="picture-empty">{problem || strings.loading}</p>
        )}
      </div>
      {caption && <figcaption>{caption}</figcaption>}
    </figure>
  )
}
