/** The workspace's one bar of tabs: above the panes on a wide screen, and at the bottom of a phone. */
import type { JSX } from 'preact'
import { isAssessment } from '../session/page-kind.ts'
import { showPane } from '../session/panes.ts'
import { showPromise } from '../session/shown-promise.ts'
import { useUiState } from '../session/use-ui-state.ts'
import { useTabs } from './use-panes.ts'
import type { SectionProps } from './workspace-props.ts'

/** In a strict exam, the only tab also closes its pane. */
export function Tabs({ isFolded, ...props }: SectionProps & { readonly isFolded: boolean }): JSX.Element | null {
  const upper = useUiState((state) => state.upper)
  const tabs = useTabs(props, false)
  const closes = props.kind === 'strict-exam' && !isFolded
  if (tabs.length === 1 && !isFolded && !closes) return null
  return (
    <nav class="tabs" aria-label={props.strings.views}>
      {tabs.map(({ name, label }) => (
        <button
          key={name}
          type="button"
          aria-pressed={name === upper && !isFolded}
          onClick={() => showPane(closes ? 'terminal' : name)}
        >
          {label[props.language]}
        </button>
      ))}
    </nav>
  )
}

export function PaneBar(props: SectionProps): JSX.Element {
  const { strings, kind, language, textTab = isAssessment(kind) ? strings.question : strings.lesson } = props
  const current = useUiState(({ pane, isPromiseShown }) => (isPromiseShown && pane !== 'lesson' ? 'promise' : pane))
  const hasPromise = useUiState((state) => state.isPromiseShown !== undefined)
  const tab = (name: string, label: string, show = () => showPane(name)): JSX.Element => (
    <button key={name} type="button" aria-pressed={name === current} onClick={show}>
      {label}
    </button>
  )
  const tabs = useTabs(props, true)
  return (
    <nav class="pane-bar" aria-label={strings.views}>
      {kind !== 'playground' && tab('lesson', textTab)}
      {tab('terminal', strings.terminal)}
      {tabs.map(({ name, label }) => tab(name, label[language]))}
      {hasPromise && tab('promise', strings.promise, showPromise)}
    </nav>
  )
}
