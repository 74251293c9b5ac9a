/** Loads the Invariants tab when it is first shown. */
import type { JSX } from 'preact'
import { useLazyModule } from '../../platform/use-lazy-module.ts'
import { STRINGS } from '../../ui/strings.ts'
import type { InvariantsPaneProps } from './InvariantsPane.tsx'

export function LazyInvariantsPane(props: InvariantsPaneProps): JSX.Element | null {
  const code = useLazyModule(() => import('./InvariantsPane.tsx'))
  if (code === 'failed') return <p class="opening">{STRINGS[props.language].paneNotLoaded}</p>
  return code ? <code.InvariantsPane {...props} /> : null
}
