/** The player with a simulator behind it. A given run is shown at once, and the worker starts with the first question about it. */
import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import type { RecordedRun, RunOrigin } from '#engine/check/model/runs/recorded-run.ts'
import type { RunView } from '#engine/check/model/runs/run-link.ts'
import type { CheckSource, RunPlan } from '#engine/check/model/runs/run-plan.ts'
import { Player, type PlayerProps } from '#shared/player/player.ts'
import type { Language } from '../../platform/language.ts'
import { type Connection, useConnection } from './connection.ts'
import styles from './live.css?inline'
import { Waiting } from './parts.tsx'
import { LIVE_STRINGS } from './strings.ts'
import { type LiveRun, type Shown, useFrame, useLiveRun } from './use-live-run.ts'
import { usePanes } from './use-panes.tsx'

export interface LivePlayerProps {
  readonly source: CheckSource
  readonly plan: RunPlan
  readonly language: Language
  readonly origin?: RunOrigin | undefined
  /** The recording of `plan`, if the caller has it. */
  readonly run?: RecordedRun | undefined
  /** "Try the fix" plays these files, and not the fix that kubefold finds. */
  readonly fixedSource?: CheckSource | undefined
  /** For a caller that asks the same worker. */
  readonly connection?: Connection | undefined
  /** What the player opens with. */
  readonly view?: RunView | undefined
  /** Changes what the player shows and offers. */
  readonly adapt?: ((props: PlayerProps) => PlayerProps) | undefined
  readonly onApplyFix?: ((source: CheckSource) => void) | undefined
}

export interface ShownProps {
  readonly given: LivePlayerProps
  readonly connection: Connection
  readonly live: LiveRun
  readonly shown: Shown
}

function verdictOf({ properties }: RecordedRun): 'held' | 'broken' | 'undecided' {
  if (properties.some(({ verdict }) => verdict === 'broken')) return 'broken'
  return properties.every(({ verdict }) => verdict === 'held') ? 'held' : 'undecided'
}

/** Says how the run differs from the given one. */
function noteOf({ given, live: { view }, shown: { run, fix } }: ShownProps): string {
  const strings = LIVE_STRINGS[given.language]
  const aboutFix = fix ? strings.fixVerdicts[verdictOf(run)] : strings.noFix
  return [view.edits.length > 0 && strings.edited, view.showsFix && aboutFix].filter(Boolean).join(' ')
}

function FixButtons({ given, live: { view, change, isJudging }, shown: { run, fix } }: ShownProps): JSX.Element {
  const { language, fixedSource, onApplyFix } = given
  const strings = LIVE_STRINGS[language]
  const hasFix = view.showsFix || (verdictOf(run) === 'broken' && (fixedSource !== undefined || run.cure?.isTried))
  return (
    <>
      {hasFix && (
        <button type="button" class={view.showsFix ? '' : 'main'} onClick={() => change({ showsFix: !view.showsFix })}>
          {view.showsFix ? strings.hideFix : strings.tryFix}
        </button>
      )}
      {fix && onApplyFix && !isJudging && (
        <button type="button" class="main" onClick={() => onApplyFix(fix.source)}>
          {strings.applyFix}
        </button>
      )}
    </>
  )
}

function ShownRun(props: ShownProps): JSX.Element {
  const { given, live, shown } = props
  const [frame, onFrame] = useFrame(shown, given.view?.frame)
  const { panes, tracks } = usePanes(props)
  const run = useMemo(() => ({ ...shown.run, properties: [...shown.run.properties, ...tracks] }), [shown.run, tracks])
  const note = noteOf(props)
  const player: PlayerProps = {
    run,
    language: given.language,
    origin: note === '' ? given.origin : undefined,
    before: shown.before,
    isJudging: live.isJudging,
    actions: <FixButtons {...props} />,
    frame,
    onFrame,
    note,
    panes,
  }
  return <Player {...(given.adapt?.(player) ?? player)} />
}

export function LivePlayer(given: LivePlayerProps): JSX.Element {
  const strings = LIVE_STRINGS[given.language]
  const own = useConnection(given.language)
  const { connection = own } = given
  const live = useLiveRun(connection, given)
  const { shown, error, view, change } = live
  return (
    <div class="live-player not-content">
      <style>{styles}</style>
      {shown ? (
        <ShownRun given={given} connection={connection} live={live} shown={shown} />
      ) : (
        <Waiting answer={{ error: error && `${strings.notPlayed}\n${error}` }} language={given.language} />
      )}
      {error !== undefined && (
        <div class="live-row">
          <button type="button" onClick={() => change({ edits: [...view.edits] })}>
            {strings.retry}
          </button>
          {(view.showsFix || view.edits.length > 0) && (
            <button type="button" onClick={() => change({ edits: [], showsFix: false })}>
              {strings.restore}
            </button>
          )}
        </div>
      )}
    </div>
  )
}
