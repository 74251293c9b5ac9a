/** Loads the task bar once a narrow screen shows the stage in place of the tasks. */

import type { Language } from '../../platform/language.ts'
import { useLazyModule } from '../../platform/use-lazy-module.ts'
import { useMediaQuery } from '../../platform/use-media-query.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { useListedTasks } from '../tasks/listed-tasks.ts'
import type { TaskBarProps } from './TaskBar.tsx'

/** If the code cannot be loaded, the tasks are still in the page's text. */
function Loaded(props: TaskBarProps) {
  const module = useLazyModule(() => import('./TaskBar.tsx'))
  return typeof module === 'object' ? <module.TaskBar {...props} /> : null
}

export function LazyTaskBar({ language }: { readonly language: Language }) {
  const tasks = useListedTasks()
  const isNarrow = useMediaQuery('(max-width: 56rem)')
  const hidesText = useUiState(({ pane }) => pane !== 'lesson')
  return isNarrow && hidesText && tasks.length > 0 ? <Loaded tasks={tasks} language={language} /> : null
}
