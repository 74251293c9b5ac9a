/** Lays out one frame of a figure. It has no connection to the worker. */
import type { JSX, Ref } from 'preact'
import { useState } from 'preact/hooks'
import { ActClock } from '#shared/drawing/acts/act-clock.ts'
import { ActList } from '#shared/drawing/acts/act-list.ts'
import { ClusterDrawing } from '#shared/drawing/drawing.ts'
import type { Language } from '../../../platform/language.ts'
import type { PictureView } from '../../pictures/picture.ts'
import { type Figure, showsBoard, showsTimeline, textIn } from '../file/figure.ts'
import { Controls } from './Controls.tsx'
import { Counters, Results } from './Counters.tsx'
import { Code, Narration } from './Explanation.tsx'
import { FigurePicture } from './FigurePicture.tsx'
import { castOf } from './figure-actors.ts'
import { figureDrawing } from './figure-drawing.ts'
import { IconButton } from './IconButton.tsx'
import { MemberLogs } from './MemberLogs.tsx'
import { RequestDots } from './RequestDots.tsx'
import { Steps } from './Steps.tsx'
import { FIGURE_STRINGS } from './strings.ts'
import { TextTwin } from './TextTwin.tsx'
import { TimelineChart } from './TimelineChart.tsx'
import type { Player } from './use-player.ts'
import { inputText, type ViewProps } from './wording.ts'

interface PartProps extends ViewProps {
  readonly player: Player
  readonly pictureView: PictureView<unknown> | undefined
}

function StatusBar({ figure, frame, strings, translate, perform, player }: PartProps): JSX.Element {
  const { state, togglePause } = player
  return (
    <div class="live-bar">
      <b>{translate(figure.title)}</b>
      <small class="live-state">
        {state === 'live' && frame.speed !== 1 ? strings.speed(frame.speed) : strings.states[state]}
      </small>
      {frame.replays > 0 && (
        <div key={frame.replays} class="live-replay" aria-hidden="true">
          {strings.replayed}
        </div>
      )}
      <IconButton
        name={state === 'live' || state === 'loading' ? 'pause' : 'play'}
        strings={strings}
        onClick={togglePause}
      />
      <IconButton name="reset" strings={strings} onClick={() => perform({ type: 'reset' })} />
    </div>
  )
}

function Clock(props: PartProps): JSX.Element | null {
  const { figure, frame, language, player } = props
  if (!frame.activity) return null
  const name = String(frame.measures.after)
  return (
    <ActClock
      language={language}
      activity={frame.activity}
      origin={frame.activity.origin}
      input={name === 'start' ? undefined : inputText(props, { name, choices: frame.choices })}
      isNewRun={figure.settings.some((setting) => setting.name === name && setting.restart)}
      onPrevious={player.toPreviousAct}
      onNext={player.toNextAct}
    />
  )
}

const Board = (props: PartProps): JSX.Element => (
  <ClusterDrawing
    drawing={figureDrawing(props)}
    label={props.strings.cluster}
    language={props.language}
    onAction={(pod, control) => props.perform({ type: 'press', control, pod })}
    overlay={(layout) => showsBoard(props.figure) && <RequestDots {...props} layout={layout} />}
  />
)

type Panel = 'asText' | 'manifest'

function Footer(props: PartProps): JSX.Element {
  const { figure, frame, strings, player, language, pictureView } = props
  const [open, setOpen] = useState<Panel>()
  const toggle = (panel: Panel): JSX.Element => (
    <button type="button" aria-expanded={open === panel} onClick={() => setOpen(open === panel ? undefined : panel)}>
      {strings[panel]}
    </button>
  )
  return (
    <>
      <div class="live-footer">
        {toggle('asText')}
        {frame.manifest !== '' && toggle('manifest')}
        <button type="button" onClick={player.openInTerminal}>
          {strings.openInTerminal}
          <span class="visually-hidden"> {strings.newTab}</span>
        </button>
      </div>
      {open === 'asText' && (showsBoard(figure) || !frame.picture) && <TextTwin {...props} />}
      {open === 'asText' && frame.picture && (
        <FigurePicture frame={frame} language={language} view={pictureView} asText />
      )}
      {open === 'manifest' && <pre class="live-code live-manifest">{frame.manifest}</pre>}
    </>
  )
}

export interface FigureViewProps {
  readonly figure: Figure
  readonly language: Language
  readonly player: Player
  /** The components of `show.picture`, once they have loaded. */
  readonly pictureView?: PictureView<unknown> | undefined
  readonly element?: Ref<HTMLFieldSetElement>
}

export function FigureView({ figure, language, player, pictureView, element = null }: FigureViewProps): JSX.Element {
  const { frame, state, error, perform } = player
  const strings = FIGURE_STRINGS[language]
  const props: PartProps = {
    figure,
    frame,
    strings,
    perform,
    player,
    language,
    pictureView,
    translate: (text) => textIn(text, language),
  }
  const cast = castOf(props)
  return (
    <fieldset
      class="live not-content"
      ref={element}
      aria-label={props.translate(figure.title)}
      data-state={state}
      data-recorded={player.isRecorded || undefined}
      data-outdated={player.isOutdated || undefined}
      disabled={state === 'broken'}
    >
      <StatusBar {...props} />
      {error === undefined ? (
        <Narration {...props} />
      ) : (
        <p class="is-bad" role="alert">{`${strings.broken} (${error})`}</p>
      )}
      <div class="live-body">
        <div class="live-scene">
          <Clock {...props} />
          {figure.show.steps.length > 0 && <Steps {...props} />}
          {(showsBoard(figure) || (cast && !figure.show.picture)) && <Board {...props} />}
          {frame.picture && (
            <FigurePicture
              frame={frame}
              language={language}
              view={pictureView}
              cast={showsBoard(figure) ? undefined : cast}
              minHeight={figure.show.picture?.height}
            />
          )}
          {figure.show.members === 'logs' && <MemberLogs {...props} />}
          {showsTimeline(figure) && <TimelineChart {...props} />}
        </div>
        <div class="live-panel">
          <Counters {...props} />
          <Controls {...props} />
          <Code {...props} />
          <Results {...props} />
        </div>
      </div>
      <Footer {...props} />
      {/* It grows, so it stands below all controls. A figure that plays by itself does not interrupt a screen reader. */}
      {cast && <ActList {...cast} isAnnounced={frame.measures.after !== 'start' || state === 'paused'} />}
    </fieldset>
  )
}
