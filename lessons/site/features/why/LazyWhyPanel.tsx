/** Shows the "Why?" panel while a question is open. Its code is loaded on first use. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import { askWhy } from '../../session/panes.ts'
import { notify } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { STRINGS } from '../../ui/strings.ts'
import type { WhyPanelProps } from './WhyPanel.tsx'

export function LazyWhyPanel(props: Omit<WhyPanelProps, 'question'>) {
  const question = useUiState((state) => state.whyQuestion)
  const [panel, setPanel] = useState<typeof import('./WhyPanel.tsx') | undefined>(undefined)
  // Each press of a button begins a new panel, also for the same question: the terminal may have another failed line.
  const key = useMemo(() => Symbol(), [question])
  useEffect(() => {
    if (!question) return
    import('./WhyPanel.tsx').then(setPanel, () => {
      askWhy(undefined)
      notify(STRINGS[props.language].paneNotLoaded)
    })
  }, [question])
  if (!question || !panel) return null
  return <panel.WhyPanel key={key} question={question} {...props} />
}
