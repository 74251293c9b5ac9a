/** The cluster runs, and the learner causes faults by clicking its parts. */
import type { ComponentChildren, JSX } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { PlannedFault } from '#engine/check/model/runs/run-plan.ts'
import { unique } from '#engine/std/lists.ts'
import type { Drawing } from '#shared/drawing/model.ts'
import { prose } from '#shared/markup.ts'
import { timeOnClock } from '#shared/player/axis.ts'
import { Card, type CardProps } from '#shared/player/card.ts'
import { brokenPropertyOf } from '#shared/player/run.ts'
import { RunChart } from '#shared/player/run-chart.ts'
import { RunPicture } from '#shared/player/run-picture.ts'
import { proseWithPods } from '#shared/player/short-names.ts'
import { causeOf, VERDICT_LOOKS } from '#shared/player/story.ts'
import { PLAYER_STRINGS } from '#shared/player/strings.ts'
import type { AttackedRun } from '../player/attacked-run.ts'
import { useAnswer } from '../player/connection.ts'
import { Waiting } from '../player/parts.tsx'
import { LIVE_STRINGS } from '../player/strings.ts'
import { guardSentence } from './breach.ts'
import { withLabels } from './labels.ts'
import { prepareAttack, recordAttack, usePreparedAttacks } from './recordings.ts'
import type { Setting } from './setting.ts'
import { PROMISE_STRINGS } from './strings.ts'
import { withMoves, withTargets } from './targets.ts'
import { type AttackState, useAttack } from './use-attack.ts'
import { verdictAt } from './verdict.ts'

type Heading = Pick<CardProps, 'verdict' | 'lead'>

export interface AttackProps {
  readonly setting: Setting
  readonly faults: readonly PlannedFault[]
  readonly setFaults: (faults: readonly PlannedFault[]) => void
  /** The run without faults, if the caller has it. */
  readonly opening?: AttackedRun | undefined
  /** Replaces what the attack itself has to say. */
  readonly heading?: Heading | undefined
  /** The run of the same faults before a repair. The chart shows both, and the time then waits for no further fault. */
  readonly before?: RecordedRun | undefined
  /** A fault has another target than it had in `before`. */
  readonly isRedirected?: boolean
  readonly actions: ComponentChildren
  /** They replace `actions` as soon as the learner has seen these faults break the promise. */
  readonly actionsWhenBroken?: ComponentChildren
}

type BoardProps = AttackProps & AttackedRun & { readonly isPending: boolean }

function invitation(
  { setting: { language, budget }, offers, faults, run }: BoardProps,
  { mode, time }: AttackState,
): string {
  const strings = PROMISE_STRINGS[language]
  const targets = unique(offers.flat().flatMap(({ targetType }) => strings.clickables[targetType] ?? strings.box))
  const list = new Intl.ListFormat(language, { type: 'disjunction' }).format(targets)
  if (mode !== 'playing' && time >= budget.period) return strings.lastMoment(list)
  if (mode !== 'playing' && run.markers.length > 0) return strings.yourTurn(list)
  return faults.length > 0 ? strings.watching : strings.invitation(budget.max, list)
}

function headingOf(props: BoardProps, state: AttackState): Heading {
  const { run, setting, faults } = props
  const { language, budget } = setting
  const strings = PROMISE_STRINGS[language]
  const { verdicts } = PLAYER_STRINGS[language]
  const promise = run.properties[0]!
  const guard = guardSentence(run, language)
  if (state.phase === 'broken')
    return {
      verdict: { look: 'broken', text: verdicts.broken },
      lead: [
        guard && <span class="player-preface">{prose(guard)}</span>,
        proseWithPods(causeOf(run, language) ?? '', run),
      ],
    }
  if (state.phase === 'ended')
    return {
      verdict: { look: VERDICT_LOOKS[promise.verdict], text: verdicts[promise.verdict] },
      lead: faults.length > 0 ? strings.survived : strings.tooLate(budget.period),
    }
  const isLate = faults.length < budget.max && !props.isPending
  const watching = isLate ? strings.tooLate(budget.period) : strings.watching
  return {
    verdict: verdictAt(run, state.frame, language),
    lead: state.phase === 'open' ? invitation(props, state) : watching,
  }
}

function statusOf({ setting, faults, before, isRedirected }: BoardProps, { phase }: AttackState): string {
  const { language, budget } = setting
  const strings = PROMISE_STRINGS[language]
  if (phase === 'broken' && faults.length > 0) return strings.youBrokeIt
  if (before && phase === 'ended') return faults.length > 0 ? strings.heldThisTime : strings.heldWithoutFault
  if (before) return isRedirected ? strings.similarAttack : strings.sameAttack
  return strings.faultsLeft(budget.max - faults.length)
}

const PREPARED_MENU_ITEMS = 3

/** While the learner reads an open menu, the worker already records the runs that it leads to. */
function prepareMoves(setting: Setting, { moves, faultsAfter }: AttackState, drawing: Element): void {
  const id = drawing.querySelector('[aria-expanded=true]')?.closest('[data-id]')?.getAttribute('data-id')
  for (const move of moves.filter(({ part }) => part === id).slice(0, PREPARED_MENU_ITEMS))
    void prepareAttack(setting, faultsAfter(move))
}

function Board(props: BoardProps): JSX.Element {
  const { setting, run, offers, faults, heading, before, actions, actionsWhenBroken } = props
  const { language, showsConditions } = setting
  const strings = PROMISE_STRINGS[language]
  const budget = before ? { ...setting.budget, max: faults.length } : setting.budget
  const play = useRef<HTMLButtonElement>(null)
  // The time also waits while the card is hidden, or has an open menu.
  const isHeld = (): boolean =>
    !play.current?.offsetParent || play.current.closest('.player')!.querySelector('[aria-expanded=true]') !== null
  const state = useAttack({ ...props, budget, strings, isHeld })
  const { time, mode, axis, frame, phase, moves, pending, scrubber } = state
  const isBroken = phase === 'broken'
  const seenBroken = useRef<RecordedRun>()
  if (isBroken) seenBroken.current = run
  const isWon = seenBroken.current === run && !props.isPending
  usePreparedAttacks(setting, setting.isDormant ? [] : moves.map(state.faultsAfter))
  const adapt = (drawing: Drawing): Drawing => withMoves(withTargets(drawing, offers[0] ?? [], strings), moves, pending)
  const onAction = (_part: string, id: string): void => {
    state.make(moves.find((move) => move.id === id)!)
    // The target may stop being a button.
    play.current!.focus({ preventScroll: true })
  }
  const property = (isBroken && brokenPropertyOf(run)) || run.properties[0]!
  const chart = { run, before, property, axis, scrubber, instant: time, hidesFuture: !isBroken && phase !== 'ended' }
  return (
    <Card
      {...setting}
      {...(heading ?? headingOf(props, state))}
      chart={
        <>
          {showsConditions && property === run.properties[0] && <code class="promise-says">{property.says}</code>}
          <RunChart {...chart} strings={PLAYER_STRINGS[language]} />
        </>
      }
      controls={
        <>
          <button type="button" ref={play} onClick={state.togglePlay}>
            {mode === 'playing' ? strings.pause : strings.play}
          </button>
          <button type="button" aria-disabled={faults.length === 0} onClick={state.undo}>
            {strings.undo}
          </button>
        </>
      }
      status={statusOf(props, state)}
      actions={(isWon && actionsWhenBroken) || actions}
    >
      <div onFocusIn={({ currentTarget }) => prepareMoves(setting, state, currentTarget)}>
        <RunPicture
          {...{ run, frame, language, adapt, onAction }}
          now={timeOnClock(run, frame, time)}
          onTime={state.toAct}
          label={strings.cluster}
          isPaused={mode === 'paused'}
          keepsRoom
        />
      </div>
    </Card>
  )
}

export function Attack(props: AttackProps): JSX.Element {
  const { setting, faults, setFaults, opening, heading, actions } = props
  const { language } = setting
  const given = faults.length === 0 ? opening : undefined
  const answer = useAnswer(async () => given ?? recordAttack(setting, faults), [faults])
  const shown = given ?? answer.value
  const run = useMemo(() => shown && withLabels(shown.run, setting.labels), [shown])
  const before = useMemo(() => props.before && withLabels(props.before, setting.labels), [props.before])
  if (shown && run)
    return <Board {...props} {...{ run, before }} offers={shown.offers} isPending={!given && answer.isPending} />
  const retry = answer.error !== undefined && (
    <button type="button" onClick={() => setFaults([])}>
      {LIVE_STRINGS[language].retry}
    </button>
  )
  return (
    <Card {...setting} lead="" {...heading} controls={retry} actions={actions}>
      <Waiting answer={answer} language={language} />
    </Card>
  )
}
