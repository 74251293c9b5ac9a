/** The buttons of a live player, and what they have to tell. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { RecordedRun } from '#engine/check/model/recorded-run.ts'
import { RUN_LINK_VERSION, type RunLink } from '#engine/check/model/run-link.ts'
import type { LivePlayerProps, ShownProps } from './LivePlayer.tsx'
import { ShareNotice } from './ShareNotice.tsx'
import { LIVE_STRINGS } from './strings.ts'
import type { Shown } from './use-live-run.ts'

interface ActionsProps extends ShownProps {
  readonly frame: number
  /** Set while the cure is hidden. */
  readonly showCure: (() => void) | undefined
}

function verdictOf({ properties }: RecordedRun): 'held' | 'broken' | 'undecided' {
  if (properties.some(({ verdict }) => verdict === 'broken')) return 'broken'
  return properties.every(({ verdict }) => verdict === 'held') ? 'held' : 'undecided'
}

function FixNotice({
  shown: { run, fix },
  language,
}: Pick<LivePlayerProps, 'language'> & { readonly shown: Shown }): JSX.Element {
  const strings = LIVE_STRINGS[language]
  if (!fix) return <p>{strings.noFix}</p>
  const verdict = verdictOf(run)
  return (
    <p>
      <strong>{strings.fixVerdicts[verdict]}</strong> {verdict === 'held' && strings.notProof}
    </p>
  )
}

export function Actions({ given, connection, live, shown, frame, showCure }: ActionsProps): JSX.Element {
  const { source, plan, origin, fixedSource, language, onApplyFix } = given
  const { view, change, isJudging } = live
  const { run, fix } = shown
  const strings = LIVE_STRINGS[language]
  const [link, setLink] = useState<RunLink>()
  // The link on the screen would no longer lead to what the player shows.
  useEffect(() => setLink(undefined), [shown, frame, view.conditions, isJudging])
  const share = (): void =>
    setLink({
      kubefoldRun: RUN_LINK_VERSION,
      source,
      plan,
      origin,
      fixedSource: showCure ? undefined : fixedSource,
      view: { ...view, frame },
    })
  const restore = ({ currentTarget }: { readonly currentTarget: HTMLElement }): void => {
    // The button is about to disappear.
    currentTarget.closest<HTMLElement>('.player')?.focus({ preventScroll: true })
    change({ edits: [], showsFix: false })
  }
  const hasFix = view.showsFix || (verdictOf(run) === 'broken' && (fixedSource !== undefined || run.cure?.isTried))
  return (
    <>
      {fix && onApplyFix && !isJudging && (
        <button type="button" class="main" onClick={() => onApplyFix(fix.source)}>
          {strings.applyFix}
        </button>
      )}
      {(hasFix || (showCure && run.cure)) && (
        <button
          type="button"
          class={showCure || view.showsFix ? '' : 'main'}
          onClick={showCure ?? (() => change({ showsFix: !view.showsFix }))}
        >
          {showCure ? strings.showCure : view.showsFix ? strings.hideFix : strings.tryFix}
        </button>
      )}
      {view.edits.length > 0 && (
        <button type="button" onClick={restore}>
          {strings.restore}
        </button>
      )}
      <button type="button" disabled={isJudging} onClick={share}>
        {strings.share}
      </button>
      <div class="live-notices" role="status">
        {view.edits.length > 0 && <p class="live-note">{strings.edited}</p>}
        {view.showsFix && !isJudging && <FixNotice shown={shown} language={language} />}
        {link && <ShareNotice link={link} connection={connection} language={language} />}
      </div>
    </>
  )
}
