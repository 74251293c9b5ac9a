/** Asks the user before a command in the terminal fetches a real URL. */
import type { JSX } from 'preact'
import { answerFetchRequest } from '../../session/cluster-worker.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { Strings } from '../../ui/strings.ts'

export function FetchNotice({ strings }: { readonly strings: Strings }): JSX.Element | null {
  const url = useUiState((state) => state.requestedUrl)
  if (url === undefined) return null
  return (
    <div class="notice warning fetch" role="alert">
      <p>
        {strings.fetchRequest} <code>{url}</code>
      </p>
      <button type="button" onClick={() => answerFetchRequest('once')}>
        {strings.fetchOnce}
      </button>
      <button type="button" onClick={() => answerFetchRequest('host')}>
        {strings.fetchFromHost}
      </button>
      <button type="button" onClick={() => answerFetchRequest('deny')}>
        {strings.denyFetch}
      </button>
    </div>
  )
}
