/** Decides which tabs of the cluster panel a lesson shows. The other tabs are behind a button. */
import type { Pane } from '../session/connection.ts'

/** The number of the first lesson that needs each tab. */
const FIRST_LESSON: readonly (readonly [Pane, number])[] = [
  ['files', 1],
  ['browser', 1],
  ['pictures', 4],
  ['table', 8],
  ['log', 10],
  ['invariants', 13],
  ['members', 48],
]

/** A page that is not a lesson has all tabs. */
export const laterTabs = (lesson: number | undefined): readonly Pane[] =>
  FIRST_LESSON.filter(([, first]) => lesson !== undefined && lesson < first).map(([pane]) => pane)
