/**
 * The player of a recorded run, for the course and the HTML reports. It shows the verdict, a drawing of the cluster, and a chart of the
 * expectation that broke. Its buttons step through the moments, which are the few points of the run that tell its story, such as "node-1
 * loses power".
 *
 * It needs no engine, and it renders on a server too. The page supplies `palette.css` and `player.css`.
 */
import { type ComponentChildren, h } from 'preact'
import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { RecordedRun, RunOrigin } from '#engine/check/model/runs/recorded-run.ts'
import { el, prose } from '../markup.ts'
import { axisOf, nearestFrame } from './axis.ts'
import { Card, type CardProps } from './card.ts'
import { details } from './details.ts'
import { timeText } from './parts.ts'
import { chartedPropertyOf } from './run.ts'
import { RunChart } from './run-chart.ts'
import { RunPicture } from './run-picture.ts'
import { proseWithPods } from './short-names.ts'
import { causeOf, type Headline, headlineOf, VERDICT_LOOKS } from './story.ts'
import { PLAYER_STRINGS, type PlayerStrings } from './strings.ts'
import { type Cursor, type CursorProps, useCursor } from './use-cursor.ts'

export interface PlayerProps
  extends CursorProps,
    Pick<CardProps, 'language' | 'actions' | 'panes' | 'initialPane' | 'tools'> {
  /** How the search found this run. */
  readonly origin?: RunOrigin | undefined
  /** The run is out of date, and a new one is on its way. */
  readonly isJudging?: boolean | undefined
  /** Precedes the sentence under the title. */
  readonly preface?: string | undefined
  /** Follows the sentence under the title. */
  readonly note?: string | undefined
  /** Replaces the title, the verdict and the summary, which otherwise come from the run's expectations. */
  readonly headline?: Headline
  /** Replaces the words for the states of a property. */
  readonly stateNames?: PlayerStrings['states']
  /** The width in pixels for which the cluster is laid out until a script has measured it. */
  readonly expectedWidth?: number
  /** Replaces the drawing of the cluster. */
  readonly picture?: (frame: number) => ComponentChildren
}

function stepWithArrows(event: KeyboardEvent, { toMoment, previous, moment }: Cursor): void {
  const target = { ArrowLeft: previous, ArrowRight: moment + 1 }[event.key]
  const isTaken = event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
  if (target === undefined || isTaken || (event.target as Element).closest('.player-pane, .player-picture')) return
  event.preventDefault()
  toMoment(target)
}

function steppers({ moments }: RecordedRun, cursor: Cursor, strings: PlayerStrings): ComponentChildren {
  const stepper = (moment: number, key: string, name: string, sign: string): ComponentChildren =>
    h(
      'button',
      {
        type: 'button',
        class: 'player-stepper',
        title: name,
        'aria-label': name,
        // A button that is `disabled` would lose the focus.
        'aria-disabled': !moments[moment],
        'aria-keyshortcuts': key,
        onClick: () => cursor.toMoment(moment),
      },
      sign,
    )
  return [
    stepper(cursor.previous, 'ArrowLeft', strings.back, '‹'),
    stepper(cursor.moment + 1, 'ArrowRight', strings.next, '›'),
  ]
}

function momentText(run: RecordedRun, index: number, strings: PlayerStrings): ComponentChildren {
  const moment = run.moments[index]
  if (!moment) return undefined
  return el(
    `span.player-moment.is-${moment.type}`,
    `${strings.position(index + 1, run.moments.length)} · `,
    el('span.player-sentence', proseWithPods(moment.sentence[strings.language], run)),
  )
}

export function Player(props: PlayerProps): ComponentChildren {
  const { run, before, language, origin, isJudging, note, actions, tools, panes = [], picture, expectedWidth } = props
  const cursor = useCursor(props)
  const { frame, instant, now } = cursor
  const axis = useMemo(() => axisOf(before ? [run, before] : [run]), [run, before])
  const strings = { ...PLAYER_STRINGS[language], ...(props.stateNames && { states: props.stateNames }) }
  // Without a script, buttons would do nothing. So until one has run, there are none, and the story and the details are plain text.
  const [isStatic, setStatic] = useState(true)
  useLayoutEffect(() => setStatic(false), [])
  const { title, verdict, verdictText, summary } = props.headline ?? headlineOf(run, before, origin, strings)
  const cause = causeOf(run, language)
  const render = (): ComponentChildren => details({ run, before, frame, strings, summary: cause && summary })
  const scrubber = {
    toPosition: (position: number): void => cursor.toFrame(nearestFrame(axis, run, position)),
    step: (steps: number): void => cursor.toFrame(frame + steps),
  }
  const charts = [chartedPropertyOf(run, before), ...run.properties.filter(({ isWatch }) => isWatch)].map(
    (property) =>
      property && h(RunChart, { run, before, property, axis, instant, strings, ...(!isStatic && { scrubber }) }),
  )
  const story = run.moments.map((_moment, index) => el('p', momentText(run, index, strings)))
  const preface = props.preface && el('span.player-preface', prose(props.preface))
  const label = strings.clusterAt(timeText(now, language))
  return h(
    Card,
    {
      language,
      title,
      verdict: isJudging
        ? { look: 'idle', text: strings.judging }
        : { look: VERDICT_LOOKS[verdict], text: verdictText },
      lead: !isJudging && [preface, proseWithPods(cause ?? summary, run), note && el('small', note)],
      chart: [charts, isStatic && el('div.player-static', story, render())],
      controls: !isStatic && steppers(run, cursor, strings),
      status: !isStatic && momentText(run, cursor.moment, strings),
      panes: isStatic ? [] : [{ id: 'details', title: strings.details, render }, ...panes],
      initialPane: props.initialPane,
      frame,
      actions,
      tools,
      onKeyDown: (event) => stepWithArrows(event, cursor),
    },
    picture
      ? picture(frame)
      : h(RunPicture, {
          run,
          frame,
          now,
          language,
          label,
          expectedWidth,
          onTime: isStatic ? undefined : cursor.toTime,
        }),
  )
}
