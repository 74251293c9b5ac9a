/** The files of the run, with their secrets masked. */
import type { JSX } from 'preact'
import { useAnswer } from './connection.ts'
import { FileListing, type PaneProps, Waiting } from './parts.tsx'
import { LIVE_STRINGS } from './strings.ts'

export function FilesPane({ ask, language }: PaneProps): JSX.Element {
  const answer = useAnswer(() => ask('files'), [ask])
  if (!answer.value) return <Waiting answer={answer} language={language} />
  return (
    <div class="live-files" aria-busy={answer.isPending}>
      {answer.value.some(({ isMasked }) => isMasked) && <p class="live-note">{LIVE_STRINGS[language].masked}</p>}
      {answer.value.map(({ path, text }) => (
        <FileListing key={path} title={path} text={text} />
      ))}
    </div>
  )
}
