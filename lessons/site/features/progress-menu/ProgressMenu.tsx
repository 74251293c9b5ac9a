/** The menu for the user's progress. Its contents are loaded when it first opens. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { loadText } from '../../platform/storage.ts'
import type { Strings } from '../../ui/strings.ts'

type Actions = typeof import('./ProgressActions.tsx')

const IMPORT_MESSAGE = 'import-message'

export function ProgressMenu({ strings }: { readonly strings: Strings }) {
  const [actions, setActions] = useState<Actions | 'failed' | undefined>(undefined)
  const load = () => void import('./ProgressActions.tsx').then(setActions, () => setActions('failed'))
  const menu = useRef<HTMLDetailsElement>(null)
  // An import reloads the page, and then says what it has imported.
  useEffect(() => {
    if (loadText('sessionStorage', IMPORT_MESSAGE) !== undefined) menu.current!.open = true
  }, [])
  return (
    <details ref={menu} class="progress-menu" onToggle={load}>
      <summary>{strings.progress}</summary>
      {actions === 'failed' ? (
        <div role="alert">{strings.menuNotLoaded}</div>
      ) : (
        actions && <actions.ProgressActions strings={strings} messageKey={IMPORT_MESSAGE} />
      )}
    </details>
  )
}
