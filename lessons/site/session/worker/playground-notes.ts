/** Adds the notes about what kubefold does not model to the playground's frames, and paces their output. The worker loads it on demand. */

import { foregroundPrompt, type Terminal } from '#engine/cluster/terminal/terminal.ts'
import type { World } from '#engine/cluster/world.ts'
import { getSorted, lastKey } from '#engine/std/sorted.ts'
import { type NoteReader, noteReader } from '#shared/notes/notes.ts'
import type { Frame, OutputChunk, TerminalFrame, TerminalName } from '../messages.ts'
import { outputPacer } from './output-pacing.ts'
import { type Session, terminalIn } from './session.ts'

/** Notes start on a new line, and the prompt of a shell in a container is repeated after them. */
function noteChunks(notes: string, terminal: Terminal): readonly OutputChunk[] {
  const lastText = getSorted(terminal.printed, lastKey(terminal.printed) ?? 0)?.text ?? '\n'
  return [
    { stream: 'note', text: lastText.endsWith('\n') ? notes : `\n${notes}` },
    { stream: 'stdout', text: foregroundPrompt(terminal) ?? '' },
  ]
}

export type NoteAdder = (frame: Frame, session: Session) => Frame

export function noteAdder(initial: World): NoteAdder {
  let readNotes: NoteReader | undefined

  function printedWithNotes({ printed }: TerminalFrame, session: Session, name: TerminalName): Pick<Frame, 'printed'> {
    const world = session.viewedWorld
    const notes = readNotes?.(world, name)
    if (!notes) return {}
    const pieces = [...(printed?.pieces ?? []), ...noteChunks(notes, terminalIn(world, name))]
    return { printed: { replacesOutput: false, pieces } }
  }

  let start = initial
  function withNotes(frame: Frame, session: Session): Frame {
    // After an undo or a seek, the notes begin again with the viewed world.
    if (frame.isViewingPast || frame.printed?.replacesOutput || frame.second.printed?.replacesOutput) {
      start = session.viewedWorld
      readNotes = undefined
      return frame
    }
    readNotes ??= noteReader(start, session.helpSettings?.language)
    const main = printedWithNotes(frame, session, 'main')
    return { ...frame, ...main, second: { ...frame.second, ...printedWithNotes(frame.second, session, 'second') } }
  }

  const paceMain = outputPacer()
  const paceSecond = outputPacer()
  return (frame, session) => {
    const noted = withNotes(frame, session)
    const isPaused = frame.speed === 0 || frame.isViewingPast
    return { ...paceMain(noted, isPaused), second: paceSecond(noted.second, isPaused) }
  }
}
