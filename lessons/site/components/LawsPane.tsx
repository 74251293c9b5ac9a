/** The cluster invariants, evaluated live, with the objects that violate them. */
import { useEffect, useState } from 'preact/hooks'
import { queryWorker } from '../page/connection.ts'
import type { Strings } from '../page/strings.ts'
import { useUiState } from '../page/use-shown.ts'
import type { Invariant } from '../worker/laws.ts'
import { ICONS } from './icons.tsx'

export function LawsPane({ words }: { readonly words: Strings }) {
  const revision = useUiState((shown) => shown.scene?.revision)
  const [invariants, setInvariants] = useState<readonly Invariant[]>([])
  useEffect(() => {
    let isCurrent = true
    void queryWorker({ asks: 'laws' }).then((result) => isCurrent && setInvariants(result))
    return () => {
      isCurrent = false
    }
  }, [revision])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a list that scrolls must be reachable by keyboard
    <ul class="laws" tabIndex={0} aria-label={words.laws}>
      {invariants.map(({ sentence, because, kind, broken }) => (
        <li key={sentence} class={broken.length > 0 ? (kind === 'always' ? 'broken' : 'open') : 'holds'}>
          <span class="law-sign">{broken.length > 0 ? '○' : ICONS.check}</span>
          <div>
            <strong>{sentence}</strong>{' '}
            <em>
              {words.because} {because}
            </em>
            {broken.map(({ object, says }) => (
              <div key={object} class="breach">
                {object}: {says}
              </div>
            ))}
          </div>
        </li>
      ))}
    </ul>
  )
}
