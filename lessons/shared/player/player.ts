/**
 * The player of a recorded run, for the course and the HTML reports. It needs no engine, and it renders on a server too. The page supplies
 * `palette.css`, `shapes.css` and `player.css`.
 */
import { type ComponentChildren, h, type VNode } from 'preact'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { RunOrigin } from '#engine/check/model/recorded-run.ts'
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import { el } from '../markup.ts'
import { axisOf } from './axis.ts'
import { ChangeList } from './change-list.ts'
import { Cluster } from './cluster.ts'
import type { SourceTarget } from './lane.ts'
import type { EditFault } from './marker-rows.ts'
import { classes, withoutBackticks } from './parts.ts'
import { conclusion, type Headline, heading, headlineOf, momentList } from './story.ts'
import { PLAYER_STRINGS, type PlayerStrings } from './strings.ts'
import { timeline } from './timeline.ts'
import { type Cursor, type CursorProps, useCursor } from './use-cursor.ts'

/** A tool that the reader opens below the run, such as a terminal. */
interface Pane {
  readonly id: string
  readonly title: ComponentChildren
  /** It is open at first. */
  readonly isOpen?: boolean
  /** It opens when the reader asks for the source of something, and then gets that as its `target`. */
  readonly showsSource?: boolean
  readonly render: (frame: number, target?: SourceTarget) => ComponentChildren
}

/** The pane that the reader has opened. Without `id`, all are closed. */
interface PaneChoice {
  readonly id?: string
  readonly target?: SourceTarget
}

interface ToolsProps {
  readonly actions: ComponentChildren
  readonly panes: readonly Pane[]
  readonly openId: string | undefined
  readonly frame: number
  readonly choice: PaneChoice | undefined
  readonly choose: (choice: PaneChoice) => void
}

export interface PlayerProps extends CursorProps {
  readonly language: Language
  readonly origin?: RunOrigin | undefined
  readonly onEditFault?: EditFault | undefined
  /** The run is out of date, and a new one is on its way. */
  readonly isJudging?: boolean | undefined
  readonly actions?: ComponentChildren
  readonly panes?: readonly Pane[] | undefined
  /** Replaces the heading that the properties give. */
  readonly headline?: Headline
  /** Replaces the words on the tracks. */
  readonly stateNames?: PlayerStrings['states']
  /** Replaces the drawing of the cluster. */
  readonly picture?: (frame: number) => ComponentChildren
}

function stepWithArrows(event: KeyboardEvent, { toMoment, previous, moment }: Cursor): void {
  const target = { ArrowLeft: previous, ArrowRight: moment + 1 }[event.key]
  const isTaken = event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
  if (target === undefined || isTaken) return
  if ((event.target as Element).closest('.player-pane, .player-picture, select, textarea, input:not([type=checkbox])'))
    return
  event.preventDefault()
  toMoment(target)
}

function Tools({ actions, panes, openId, frame, choice, choose }: ToolsProps): ComponentChildren {
  const element = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (choice) element.current?.scrollIntoView({ block: 'nearest' })
  }, [choice])
  const open = panes.find(({ id }) => id === openId)
  const toggles = panes.map(({ id, title }) =>
    h(
      'button',
      { type: 'button', 'aria-expanded': id === openId, onClick: () => choose(id === openId ? {} : { id }) },
      title,
    ),
  )
  return [
    (actions || panes.length > 0) &&
      el('div.player-tools', el('div.player-actions', actions), el('div.player-actions', toggles)),
    open && h('div', { class: 'player-pane', key: open.id, ref: element }, open.render(frame, choice?.target)),
  ]
}

export function Player(props: PlayerProps): VNode {
  const { run, before, language, origin, onEditFault, isJudging = false, actions, panes = [], picture } = props
  const cursor = useCursor(props)
  const axis = useMemo(() => axisOf(before ? [run, before] : [run]), [run, before])
  const strings = { ...PLAYER_STRINGS[language], ...(props.stateNames && { states: props.stateNames }) }
  const [isStatic, setStatic] = useState(true)
  useLayoutEffect(() => setStatic(false), [])
  const [choice, choose] = useState<PaneChoice>()
  const openId = (choice ?? panes.find(({ isOpen }) => isOpen))?.id
  const files = panes.find(({ showsSource }) => showsSource)
  const showSource = files && ((target: SourceTarget): void => choose({ id: files.id, target }))
  const view = { run, before, axis, cursor, strings, isStatic, showSource }
  const changes = { id: 'changes', title: strings.allChanges, render: () => h(ChangeList, { view }) }
  const headline = props.headline ?? headlineOf(view, origin)
  return h(
    'div',
    {
      class: classes('player not-content', isJudging && 'is-judging', openId !== undefined && 'has-open-pane'),
      role: 'group',
      'aria-label': withoutBackticks(headline.title),
      // A click anywhere in the player gives it the arrow keys.
      tabIndex: -1,
      onKeyDown: (event: KeyboardEvent) => stepWithArrows(event, cursor),
    },
    heading(view, headline, isJudging),
    timeline(view, onEditFault, isJudging),
    el(
      'div.player-scene',
      momentList(view),
      picture ? el('div.player-picture', picture(cursor.frame)) : h(Cluster, { view }),
    ),
    conclusion(view),
    h(Tools, {
      actions,
      panes: isStatic || picture ? panes : [changes, ...panes],
      openId,
      frame: cursor.frame,
      choice,
      choose,
    }),
  ) as VNode
}
