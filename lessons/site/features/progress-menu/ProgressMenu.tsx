/** The menu for the user's progress. Its contents are loaded when it first opens. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { defineStore, readText, type Store } from '../../platform/define-store.ts'
import type { Strings } from '../../ui/strings.ts'

type Actions = typeof import('./ProgressActions.tsx')

export const importMessageStore: Store<string> = defineStore({
  key: 'import-message',
  area: 'sessionStorage',
  read: readText,
})

export function ProgressMenu({ strings }: { readonly strings: Strings }) {
  const [actions, setActions] = useState<Actions | 'failed' | undefined>(undefined)
  const load = () => void import('./ProgressActions.tsx').then(setActions, () => setActions('failed'))
  const menu = useRef<HTMLDetailsElement>(null)
  // An import reloads the page, and then says what it has imported.
  useEffect(() => {
    if (importMessageStore.load() !== undefined) menu.current!.open = true
  }, [])
  return (
    <details ref={menu} class="progress-menu" onToggle={load}>
      <summary>{strings.progress}</summary>
      {actions === 'failed' ? (
        <div role="alert">{strings.menuNotLoaded}</div>
      ) : (
        actions && <actions.ProgressActions strings={strings} storedMessage={importMessageStore} />
      )}
    </details>
  )
}
