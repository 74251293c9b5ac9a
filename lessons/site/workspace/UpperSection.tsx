/** The pane above the terminal. */
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { MapPane } from '../features/map/MapPane.tsx'
import { PANES } from '../features/panes.ts'
import { useUiState } from '../session/use-ui-state.ts'
import { lazyComponent } from '../ui/lazy-component.tsx'
import type { Strings } from '../ui/strings.ts'
import type { SectionProps } from './workspace-props.ts'

const Inspector = lazyComponent(async () => (await import('../features/inspector/Inspector.tsx')).Inspector)

/** It then stays, so that it keeps its tab for the next object. */
function InspectorOnceNeeded({ strings }: { readonly strings: Strings }): JSX.Element | null {
  const hasSelection = useUiState((state) => state.selected !== undefined)
  const wasNeeded = useRef(false)
  wasNeeded.current ||= hasSelection
  return wasNeeded.current ? <Inspector strings={strings} /> : null
}

interface UpperProps extends SectionProps {
  readonly withMap: boolean
  readonly isFolded: boolean
}

export function UpperSection({ withMap, isFolded, ...props }: UpperProps): JSX.Element {
  const isStrict = props.kind === 'strict-exam'
  const chosen = useUiState((state) => state.upper)
  const upper = isStrict ? 'files' : chosen
  const { View, label } = PANES.find(({ name }) => name === upper)!
  return (
    <section class="upper" aria-label={withMap ? props.strings.map : label[props.language]}>
      <div class="upper-body" hidden={isFolded}>
        {!(isFolded && (isStrict || upper === 'map')) && <View {...props} />}
        {/* The other pane stays mounted, so that the editor keeps its unsaved text. */}
        {withMap && upper !== 'map' && <MapPane {...props} />}
        {(withMap || upper !== 'files') && <InspectorOnceNeeded strings={props.strings} />}
      </div>
    </section>
  )
}
