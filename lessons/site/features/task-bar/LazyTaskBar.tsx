/** Loads the task bar once a narrow screen shows the workspace in place of the tasks. */

import type { Language } from '../../platform/language.ts'
import { useMediaQuery } from '../../platform/use-media-query.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { useListedTasks } from '../tasks/listed-tasks.ts'

/** If the code cannot be loaded, the tasks are still in the page's text. */
const TaskBar = lazyComponent(async () => (await import('./TaskBar.tsx')).TaskBar, { failed: () => null })

export function LazyTaskBar({ language }: { readonly language: Language }) {
  const tasks = useListedTasks()
  const isNarrow = useMediaQuery('(max-width: 56rem)')
  const hidesText = useUiState(({ pane }) => pane !== 'lesson')
  return isNarrow && hidesText && tasks.length > 0 ? <TaskBar tasks={tasks} language={language} /> : null
}
