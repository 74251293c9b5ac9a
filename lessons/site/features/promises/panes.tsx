/** What a promise offers behind More. */
import { CHECK_FILE, type Files, type PromiseTask } from '#exercises/promises/task.ts'
import { prose } from '#shared/markup.ts'
import type { Pane } from '#shared/player/card.ts'
import { FileListing } from '../player/parts.tsx'

export const textPanes = (title: string, ...texts: readonly (string | undefined)[]): readonly Pane[] =>
  texts.some(Boolean)
    ? [{ id: title, title, render: () => texts.map((text) => text && <p key={text}>{prose(text)}</p>) }]
    : []

/** Leaves out the Check and its Config. */
export const applicationFiles = ({ [CHECK_FILE]: _check, 'kubefold.yaml': _config, ...files }: Files): Files => files

/** The Check is shown without its guards, and only to a reader who has learned CEL. */
export function filesPane(title: string, { shownCheck }: PromiseTask, files: Files): Pane {
  const shown = Object.entries({ ...applicationFiles(files), [CHECK_FILE]: shownCheck })
  return {
    id: title,
    title,
    render: () => shown.map(([path, text]) => text && <FileListing key={path} title={path} text={text} />),
  }
}
