/** Offers to save the lesson's files that a pasted or typed command needs. */

import { useEffect, useState } from 'preact/hooks'
import { sendCommand, sessionQueries } from '../../session/cluster-worker.ts'
import type { LessonFile } from '../../session/lesson-files.ts'
import { getState, notify, setFileOffer } from '../../session/state.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { Strings } from '../../ui/strings.ts'
import { fileStrings } from './strings.ts'

interface ComparedFile extends LessonFile {
  /** The text in the home directory, which a command may have written. */
  readonly current: string | undefined
}

const compareFile = async (file: LessonFile): Promise<ComparedFile> => ({
  ...file,
  current: await sessionQueries.file(file.name),
})

export function FileOfferNotice({ strings }: { readonly strings: Strings }) {
  const offer = useUiState((state) => state.fileOffer)
  const sessionChanges = useUiState((state) => state.sessionChanges)
  const [compared, setCompared] = useState<readonly ComparedFile[]>([])
  useEffect(() => void Promise.all(offer?.files.map(compareFile) ?? []).then(setCompared), [offer, sessionChanges])
  const files = compared.filter(({ text, current }) => text !== current)
  if (!offer || files.length === 0) return null
  const replaces = files.some(({ current }) => current !== undefined)
  const message = replaces ? fileStrings().fileDiffers : fileStrings().fileMissing
  const save = () => {
    if (getState().frame?.isViewingPast) return notify(strings.pastReadOnly)
    for (const { name, text } of files) sendCommand({ type: 'save', path: name, text })
    setFileOffer(undefined)
    suggestCommand(offer.command)
  }
  return (
    <div class="notice file-offer" role="status">
      <p>{message.replace('{names}', files.map(({ name }) => name).join(', '))}</p>
      <button type="button" onClick={save}>
        {replaces ? fileStrings().replaceFile : strings.saveFile}
      </button>
      <button type="button" onClick={() => setFileOffer(undefined)}>
        {strings.dismiss}
      </button>
    </div>
  )
}
