/** The workspace's notices about its session: a crash, a failed download, a restored session and a conflict with another tab. */
import type { LoadError } from '../session/messages.ts'
import { lastSession } from '../session/recording.ts'
import { copyLink } from '../session/share.ts'
import { dismissNotice, getState, notify } from '../session/state.ts'
import { useIsDump, useUiState } from '../session/use-ui-state.ts'
import { keepThisSession, loadSavedSession, reopenWithoutLast, retryDownload } from '../session/workspace-session.ts'
import { lazyComponent } from '../ui/lazy-component.tsx'
import { ReloadButton } from '../ui/NotLoaded.tsx'
import type { StringKey, Strings } from '../ui/strings.ts'

const StartOver = lazyComponent(async () => (await import('./StartOver.tsx')).StartOver)

const LOAD_ERROR_MESSAGES: Readonly<Record<LoadError, StringKey>> = {
  cut: 'linkCut',
  'other-version': 'linkOtherVersion',
  edited: 'linkEdited',
  'no-such-cluster': 'noSuchCluster',
  'no-texts': 'noTexts',
}

async function copyCrashLink(strings: Strings): Promise<void> {
  const session = lastSession()
  if (session)
    notify(await copyLink({ ...session, until: Math.max(session.until, getState().frame?.end ?? 0) + 1000 }, strings))
}

export function SessionNotice({ strings }: { readonly strings: Strings }) {
  const notice = useUiState((state) => state.notice)
  const loadError = useUiState((state) => state.loadError)
  const restored = useUiState((state) => state.restored)
  const isResumed = useUiState((state) => state.isResumed)
  const isOutdated = useUiState((state) => state.isOutdated)
  const crashed = useUiState((state) => state.crashed)
  const isDump = useIsDump()
  // A dump has no session to replay, so only the error is shown.
  if (crashed !== undefined && !isDump)
    return (
      <div class="notice crashed" role="alert">
        <p>
          <strong>{strings.crashed}</strong> {strings.crashedHelp} <code>{crashed}</code> {notice}
        </p>
        <button type="button" onClick={() => copyCrashLink(strings)}>
          {strings.copyReplayLink}
        </button>
        <button type="button" onClick={reopenWithoutLast}>
          {strings.goOn}
        </button>
        <StartOver label={strings.startOver} />
      </div>
    )
  const howRestored = isResumed ? strings.resumed : restored ? strings.restored : undefined
  const aboutSession = isOutdated ? strings.outdated : howRestored
  const message =
    (crashed && `${strings.crashed} ${crashed}`) ??
    notice ??
    (loadError ? strings[LOAD_ERROR_MESSAGES[loadError]] : aboutSession)
  if (message === undefined) return null
  return (
    <div class={message === strings.restored ? 'notice restored' : 'notice'} role="status">
      <p>{message}</p>
      {isOutdated && <StartOver label={strings.startOver} />}
      <button type="button" onClick={dismissNotice}>
        {strings.dismiss}
      </button>
    </div>
  )
}

export function ConflictNotice({ strings }: { readonly strings: Strings }) {
  if (!useUiState((state) => state.hasConflict)) return null
  return (
    <div class="notice warning conflict" role="alert">
      <p>{strings.conflict}</p>
      <button type="button" onClick={loadSavedSession}>
        {strings.loadSaved}
      </button>
      <button type="button" onClick={keepThisSession}>
        {strings.keepThis}
      </button>
    </div>
  )
}

export function DownloadNotice({ strings }: { readonly strings: Strings }) {
  const isDump = useIsDump()
  if (!useUiState((state) => state.hasDownloadFailed)) return null
  return (
    <div class="notice warning download-failed" role="alert">
      <p>{strings.downloadFailed}</p>
      {!isDump && (
        <button type="button" onClick={retryDownload}>
          {strings.tryAgain}
        </button>
      )}
      <ReloadButton />
    </div>
  )
}
