/** Decides which of a lesson's file blocks must be saved before one of its commands can run. */

export interface LessonFile {
  /** Relative to the home directory. */
  readonly name: string
  readonly text: string
}

/** The texts that were saved under a name in this session, oldest first. */
export type SavedVersions = (name: string) => readonly string[]

const wordsIn = (text: string): readonly string[] => text.split(/[^\w.-]+/)

/** `ls`, a glob, and the current or home directory as an argument can refer to any file. */
const USES_ANY_FILE = /(^|\s)(ls|\.{1,2}\/?|~\/?)(\s|$)|\*/

/** The files that the text names, directly or by a directory, and the files that those name in turn. */
function filesNamedIn(text: string, files: readonly LessonFile[]): readonly LessonFile[] {
  const words = wordsIn(text)
  const named = files.filter(({ name }) => name.split('/').some((part) => words.includes(part)))
  if (named.length === 0) return []
  const others = files.filter((file) => !named.includes(file))
  return [...named, ...filesNamedIn(named.map((file) => file.text).join('\n'), others)]
}

/**
 * Whether to save the file. The learner's edits are overwritten only by a later version from the lesson that was never
 * saved.
 */
function needsSaving(file: LessonFile, all: readonly LessonFile[], saved: readonly string[]): boolean {
  const current = saved.at(-1)
  const versions = all.filter(({ name }) => name === file.name)
  if (current === file.text) return false
  if (current === undefined || versions.some(({ text }) => text === current)) return true
  return versions[0] !== file && !saved.includes(file.text)
}

/** `all` are the lesson's file blocks in order, of which the first `earlier` precede the command. */
export function filesToSave(
  command: string,
  all: readonly LessonFile[],
  earlier: number,
  saved: SavedVersions,
): readonly LessonFile[] {
  const latest = [...new Map(all.slice(0, earlier).map((file) => [file.name, file])).values()]
  const needed = USES_ANY_FILE.test(command) ? latest : filesNamedIn(command, latest)
  return needed.filter((file) => needsSaving(file, all, saved(file.name)))
}
