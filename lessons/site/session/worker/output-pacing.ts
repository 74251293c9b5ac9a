/**
 * Joins the output of a command that prints without pause, such as a loop of requests. Each write makes the page draw
 * all rows of a scrolling terminal again, once for the screen and once for screen readers.
 */
import type { OutputChunk, TerminalFrame } from '../messages.ts'

/** Output is a stream once this many frames in a row have had some. */
const STREAM_FRAMES = 10
const FRAMES_PER_WRITE = 5

/** While the cluster is paused, no later frame would deliver the output, so none is held back. */
type OutputPacer = <Shown extends TerminalFrame>(frame: Shown, isPaused: boolean) => Shown

export function outputPacer(): OutputPacer {
  let held: readonly OutputChunk[] = []
  let printingFrames = 0
  return (frame, isPaused) => {
    const { printed, busy } = frame
    const pieces = [...(printed?.replacesOutput ? [] : held), ...(printed?.pieces ?? [])]
    const continues = printed && !printed.replacesOutput && printed.pieces.every(({ stream }) => stream !== 'typed')
    printingFrames = continues && busy && !isPaused ? printingFrames + 1 : 0
    const holdsBack = printingFrames > STREAM_FRAMES && printingFrames % FRAMES_PER_WRITE !== 0
    held = holdsBack ? pieces : []
    if (holdsBack) return { ...frame, printed: undefined }
    return pieces.length > 0 ? { ...frame, printed: { replacesOutput: false, ...printed, pieces } } : frame
  }
}
