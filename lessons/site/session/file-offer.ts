/** Finds the file blocks that a lesson's command needs, when the reader pastes or types it instead of pressing its button. */
import { countRuns } from './command-runs.ts'
import type { LessonFile } from './lesson-files.ts'
import { setFileOffer } from './state.ts'

interface LessonCommand {
  readonly command: string
  readonly line: Element
  readonly unsavedFiles: () => readonly LessonFile[]
}

const lessonCommands: LessonCommand[] = []

export const registerLessonCommand = (command: LessonCommand): void => void lessonCommands.push(command)

const distanceFromView = ({ line }: LessonCommand): number =>
  Math.abs(line.getBoundingClientRect().top - innerHeight / 2)

export function offerFilesFor(text: string): void {
  const withoutPrompts = text.replace(/^\$ /gm, '')
  const matches = lessonCommands.filter(({ command }) => countRuns([command], [withoutPrompts]) > 0)
  // A lesson may repeat a command for each version of a file. The one that the reader is looking at wins.
  matches.sort((a, b) => distanceFromView(b) - distanceFromView(a))
  const nearest = new Map(matches.map((match) => [match.command, match]))
  const needed = [...nearest.values()].flatMap(({ unsavedFiles }) => unsavedFiles())
  const files = [...new Map(needed.map((file) => [file.name, file])).values()]
  setFileOffer(files.length > 0 ? { files, command: text } : undefined)
}
