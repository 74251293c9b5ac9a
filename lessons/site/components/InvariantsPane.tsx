/** The cluster invariants, evaluated live, with the objects that violate them. */
import { useEffect, useState } from 'preact/hooks'
import { queryWorker } from '../page/connection.ts'
import type { Strings } from '../page/strings.ts'
import { useUiState } from '../page/use-ui-state.ts'
import type { Invariant } from '../worker/invariants.ts'
import { ICONS } from './icons.tsx'

export function InvariantsPane({ strings }: { readonly strings: Strings }) {
  const revision = useUiState((state) => state.scene?.revision)
  const [invariants, setInvariants] = useState<readonly Invariant[]>([])
  useEffect(() => {
    let isCurrent = true
    void queryWorker({ type: 'invariants' }).then((result) => isCurrent && setInvariants(result))
    return () => {
      isCurrent = false
    }
  }, [revision])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a list that scrolls must be reachable by keyboard
    <ul class="invariants" tabIndex={0} aria-label={strings.invariants}>
      {invariants.map(({ description: sentence, because, kind, violations: broken }) => (
        <li key={sentence} class={broken.length > 0 ? (kind === 'always' ? 'broken' : 'open') : 'holds'}>
          <span class="invariant-icon">{broken.length > 0 ? '○' : ICONS.check}</span>
          <div>
            <strong>{sentence}</strong>{' '}
            <em>
              {strings.because} {because}
            </em>
            {broken.map(({ object, message }) => (
              <div key={object} class="breach">
                {object}: {message}
              </div>
            ))}
          </div>
        </li>
      ))}
    </ul>
  )
}
