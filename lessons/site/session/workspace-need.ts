/** Decides from what is on the screen whether a lesson's workspace (the panel beside its text) should be open. */

/** The edges of an element, as fractions of the screen's height from its top. */
export interface Extent {
  readonly top: number
  readonly bottom: number
}

export interface Screen {
  /** Commands, files, pictures of the reader's cluster and the exercise. */
  readonly tasks: readonly Extent[]
  readonly figures: readonly Extent[]
  /** A command is running, an editor is open, or the exercise or the promise is shown. */
  readonly isInUse: boolean
}

/** What is nearer to an edge of the screen is not being read. */
export const READING_AREA: Extent = { top: 0.25, bottom: 0.85 }

/** A command at the very top may just have been run, and its output is still being read. */
const WHOLE_SCREEN: Extent = { top: 0.08, bottom: 1 }

const ABOUT_TO_BE_SEEN: Extent = { top: 0, bottom: 1.5 }

export const overlaps = (a: Extent, b: Extent): boolean => a.top < b.bottom && a.bottom > b.top

const anyIn = (area: Extent, extents: readonly Extent[]): boolean => extents.some((extent) => overlaps(extent, area))

/** Nothing changes while the screen shows both a figure and something to type, or neither. */
export function shouldBeOpen(isOpen: boolean, { tasks, figures, isInUse }: Screen): boolean {
  if (!isOpen) return anyIn(READING_AREA, tasks) && !anyIn(READING_AREA, figures)
  return isInUse || anyIn(WHOLE_SCREEN, tasks) || !anyIn(READING_AREA, figures)
}

export const needsClusterSoon = ({ tasks }: Screen): boolean => anyIn(ABOUT_TO_BE_SEEN, tasks)
