/** What the build, the page and the worker agree on about a figure's recorded opening. */

/** Ten seconds. */
export const OPENING_TICKS = 80

/** Advances a figure that has just been opened by the ticks that the page has played from the recording. */
export interface CatchUp {
  readonly type: 'catch-up'
  readonly ticks: number
}
