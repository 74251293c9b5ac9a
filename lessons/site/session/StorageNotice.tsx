/** Tells the user that the browser does not store their work, and what they can do about it. */
import { useEffect, useState } from 'preact/hooks'
import { type StorageProblem, watchStorageProblem } from '../platform/storage.ts'
import type { Strings } from '../ui/strings.ts'
import { deleteOtherSessions } from './saved-session.ts'

/** `page` is the page whose session must be kept when space is freed. */
export function StorageNotice({ strings, page }: { readonly strings: Strings; readonly page?: string }) {
  const [problem, setProblem] = useState<StorageProblem | undefined>(undefined)
  const [isDismissed, setDismissed] = useState(false)
  useEffect(() => watchStorageProblem(setProblem), [])
  if (problem === undefined || isDismissed) return null
  return (
    <div class="notice warning" role="alert">
      <p>{problem === 'full' ? strings.storageFull : strings.storageBlocked}</p>
      {problem === 'full' && (
        <button type="button" onClick={() => deleteOtherSessions(page)}>
          {strings.freeStorage}
        </button>
      )}
      <button type="button" onClick={() => setDismissed(true)}>
        {strings.dismiss}
      </button>
    </div>
  )
}
