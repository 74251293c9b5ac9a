/** The player with a simulator behind it. A given run is shown at once, and the worker starts with the first question about it. */
import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { RecordedRun, RunOrigin } from '#engine/check/model/recorded-run.ts'
import type { RunView } from '#engine/check/model/run-link.ts'
import type { CheckSource, RunPlan } from '#engine/check/model/run-plan.ts'
import playerStyles from '#shared/player/player.css?inline'
import { Player } from '#shared/player/player.ts'
import type { Language } from '../../platform/language.ts'
import { Actions } from './Actions.tsx'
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
  /** The cure is behind a button, so that the learner can think first. */
  readonly hidesCure?: boolean | undefined
  /** For a caller that asks the same worker. */
  readonly connection?: Connection | undefined
  /** What the player opens with. */
  readonly view?: RunView | undefined
  /** Gets each run of `source` that is shown, with the plan as the reader has edited it. */
  readonly onPlayed?: ((run: RecordedRun, plan: RunPlan) => void) | undefined
  readonly onApplyFix?: ((source: CheckSource) => void) | undefined
}

export interface ShownProps {
  readonly given: LivePlayerProps
  readonly connection: Connection
  readonly live: LiveRun
  readonly shown: Shown
}

function ShownRun(props: ShownProps): JSX.Element {
  const { given, live, shown } = props
  const { language, origin, hidesCure } = given
  const [frame, setFrame] = useFrame(shown, given.view?.frame)
  const [wantsCure, setWantsCure] = useState(false)
  const isCureHidden = hidesCure && !wantsCure
  const { panes, tracks } = usePanes(shown, live, language)
  const run = useMemo(() => {
    const { cure, ...rest } = shown.run
    return { ...rest, ...(cure && !isCureHidden && { cure }), properties: [...rest.properties, ...tracks] }
  }, [shown.run, tracks, isCureHidden])
  return (
    <Player
      run={run}
      language={language}
      origin={live.view.edits.length === 0 && !live.view.showsFix ? origin : undefined}
      before={shown.before}
      frame={frame}
      onFrame={setFrame}
      onEditFault={live.editFault}
      isJudging={live.isJudging}
      actions={<Actions {...props} frame={frame} showCure={isCureHidden ? () => setWantsCure(true) : undefined} />}
      panes={panes}
    />
  )
}

export function LivePlayer(given: LivePlayerProps): JSX.Element {
  const strings = LIVE_STRINGS[given.language]
  const own = useConnection(given.language)
  const { connection = own } = given
  const live = useLiveRun(connection, given)
  const { shown, error, view, change } = live
  return (
    <div class="live-player not-content">
      <style>{playerStyles + styles}</style>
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
