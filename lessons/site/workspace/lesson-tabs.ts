/** Decides which tabs of the cluster panel a lesson shows. The other tabs are behind a button. */
import { PANES } from '../features/panes.ts'
import type { Pane } from '../session/state.ts'

/** A page that is not a lesson has all tabs. */
export const laterTabs = (lesson: number | undefined): readonly Pane[] =>
  PANES.filter(({ firstLesson }) => lesson !== undefined && lesson < firstLesson).map(({ name }) => name)
