/** What a promise offers behind More. */
import { CHECK_FILE, type Files, type PromiseTask } from '#exercises/promises/task.ts'
import { prose } from '#shared/markup.ts'
import type { Pane } from '#shared/player/card.ts'
import { FileListing } from '../player/parts.tsx'

export const textPanes = (title: string, ...texts: readonly (string | undefined)[]): readonly Pane[] =>
  texts.some(Boolean)
    ? [{ id: title, title, render: () => texts.map((text) => text && <p key={text}>{prose(text)}</p>) }]
    : []

/** An author's Check and Config, which would give the guards away. */
const HIDDEN_FILES = [CHECK_FILE, 'kubefold.yaml']

export const applicationFiles = ({ editable }: PromiseTask, files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => editable.includes(path) || !HIDDEN_FILES.includes(path)))

/** The Check is shown without its guards, and only to a reader who has learned CEL. */
export function filesPane(title: string, task: PromiseTask, files: Files): Pane {
  const shown = Object.entries({
    ...applicationFiles(task, files),
    ...(task.shownCheck && { [CHECK_FILE]: task.shownCheck }),
  })
  return {
    id: title,
    title,
    render: () => shown.map(([path, text]) => text && <FileListing key={path} title={path} text={text} />),
  }
}
