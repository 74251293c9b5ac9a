/** The tabs of the workspace, and the pane above the terminal. */
import { useRef } from 'preact/hooks'
import { MapPane } from '../features/map/MapPane.tsx'
import { FilesPane, PANES } from '../features/panes.ts'
import { isAssessment } from '../session/page-kind.ts'
import { showPane } from '../session/panes.ts'
import { type Pane, showSystem } from '../session/state.ts'
import { useUiState } from '../session/use-ui-state.ts'
import { lazyComponent } from '../ui/lazy-component.tsx'
import type { StringKey, Strings } from '../ui/strings.ts'
import { FoldButton } from './FoldButton.tsx'
import { PresetSelect } from './PresetSelect.tsx'
import type { StageProps } from './stage-props.ts'
import type { HiddenTabs } from './use-hidden-tabs.ts'

const NARROW_PANES: readonly StringKey[] = ['lesson', 'map', 'terminal', 'files', 'log']
const STRICT_PANES: readonly StringKey[] = ['lesson', 'terminal', 'files']

const hasNarrowTab = (pane: Pane): boolean => NARROW_PANES.some((name) => name === pane)

const Inspector = lazyComponent(async () => (await import('../features/inspector/Inspector.tsx')).Inspector)

/** It then stays, so that it keeps its tab for the next object. */
function InspectorOnceNeeded({ strings }: { readonly strings: Strings }) {
  const hasSelection = useUiState((state) => state.selected !== undefined)
  const wasNeeded = useRef(false)
  wasNeeded.current ||= hasSelection
  return wasNeeded.current ? <Inspector strings={strings} /> : null
}

type SectionProps = StageProps &
  HiddenTabs & { readonly strings: Strings; readonly withMap: boolean; readonly isFolded: boolean }

export function UpperSection({ strings, hiddenTabs, showAllTabs, withMap, isFolded, ...props }: SectionProps) {
  const upper = useUiState((state) => state.upper)
  const system = useUiState((state) => state.system)
  // A text, because a new list would render the section again for each frame.
  const applicable = useUiState((state) =>
    PANES.flatMap(({ name, applies }) => ((applies?.(state) ?? true) ? name : [])).join(' '),
  ).split(' ')
  const tabs = PANES.filter(
    ({ name, isHiddenInAssessments }) =>
      applicable.includes(name) && !(isHiddenInAssessments && isAssessment(props.kind)),
  )
  const { View, label } = PANES.find(({ name }) => name === upper)!
  const shown = tabs.filter(({ name }) => !hiddenTabs.includes(name))
  const showMore = ({ currentTarget }: { readonly currentTarget: HTMLElement }) => {
    currentTarget.parentElement!.querySelector<HTMLElement>(isFolded ? 'button' : '[aria-pressed="true"]')?.focus()
    showAllTabs()
  }
  return (
    <section class="upper" aria-label={withMap ? strings.map : label[props.language]}>
      <div class="tabs">
        {shown.map(({ name: tab, label }) => (
          <button
            key={tab}
            type="button"
            class={hasNarrowTab(tab) && tab !== 'map' ? 'below-too' : ''}
            aria-pressed={tab === upper && !isFolded}
            onClick={() => showPane(tab)}
          >
            {label[props.language]}
          </button>
        ))}
        {shown.length < tabs.length && (
          <button type="button" class="more" title={strings.moreTabsHint} onClick={showMore}>
            {strings.moreTabs}…
          </button>
        )}
        <label class="system">
          <input type="checkbox" checked={system} onChange={({ currentTarget }) => showSystem(currentTarget.checked)} />
          {strings.system}
        </label>
        {props.kind === 'playground' && <PresetSelect strings={strings} preset={props.origin.preset} />}
        {props.kind !== 'embed' && <FoldButton isFolded={isFolded} strings={strings} />}
      </div>
      <div class="upper-body" hidden={isFolded}>
        {!(isFolded && upper === 'map') && <View {...props} strings={strings} />}
        {/* The other pane stays mounted, so that the editor keeps its unsaved text. */}
        {withMap && upper !== 'map' && <MapPane {...props} />}
        {(withMap || upper !== 'files') && <InspectorOnceNeeded strings={strings} />}
      </div>
    </section>
  )
}

/** The only upper pane of a strict exam. Its tab opens and closes it. */
export function StrictSection({ isOpen, ...props }: SectionProps & { readonly isOpen: boolean }) {
  const { strings } = props
  return (
    <section class="upper" aria-label={strings.files}>
      <div class="tabs">
        <button
          type="button"
          class="below-too"
          aria-pressed={isOpen}
          onClick={() => showPane(isOpen ? 'terminal' : 'files')}
        >
          {strings.files}
        </button>
      </div>
      <div class="upper-body">{isOpen && <FilesPane {...props} />}</div>
    </section>
  )
}

/** The tabs of the narrow layout. */
export function PaneBar({ strings, kind, hiddenTabs, textTab }: SectionProps) {
  const pane = useUiState((state) => state.pane)
  const tabs =
    kind === 'strict-exam'
      ? STRICT_PANES
      : kind === 'playground'
        ? NARROW_PANES.slice(1)
        : NARROW_PANES.filter((tab) => !hiddenTabs.includes(tab))
  return (
    <nav class="pane-bar" aria-label={strings.lesson}>
      {tabs.map((tab) => (
        <button
          key={tab}
          type="button"
          aria-pressed={tab === pane || (tab === 'map' && !hasNarrowTab(pane))}
          onClick={() => showPane(tab)}
        >
          {(tab === 'lesson' && textTab) ||
            strings[tab === 'log' ? 'logShort' : tab === 'lesson' && isAssessment(kind) ? 'question' : tab]}
        </button>
      ))}
    </nav>
  )
}
