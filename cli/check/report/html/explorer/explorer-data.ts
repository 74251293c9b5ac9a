/** What the explorer of a counterexample hands to the script of the page, and what both derive from it for a frame. */
import type { RunFrames } from '../../../../../engine/check/model/run-frames.ts'
import { changesText } from './frame-wording.ts'

export interface ExplorerData {
  readonly frames: RunFrames
  /** The entries of the timeline, each with its frame. */
  readonly entries: readonly {
    readonly frame: number
    readonly message: string
    readonly isViolation?: boolean | undefined
  }[]
}

/** The frame of the entries to mark: the latest that has any. It is -1 before the first entry. */
export const markedFrameOf = ({ entries }: ExplorerData, frame: number): number =>
  entries.findLast((entry) => entry.frame <= frame)?.frame ?? -1

/** What happens in a frame, in a sentence or a few. */
export function captionOf({ frames, entries }: ExplorerData, frame: number): string {
  const inFrame = entries.filter((entry) => entry.frame === frame)
  // Later entries of the same instant share the frame of the violation.
  const message = (inFrame.find(({ isViolation }) => isViolation) ?? inFrame.at(-1))?.message
  if (frame === frames.violationFrame) return `Violation: ${message}`
  const description = changesText(frames, frame) || message
  if (description) return description
  if (frame === frames.times.length - 1) return 'The recording ends.'
  return frames.sources.length > 0 ? 'The traffic changes.' : 'The Pods behind a Service change.'
}
