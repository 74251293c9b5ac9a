/** The contents of the progress menu: exporting, importing and erasing progress, and handing in solutions. */
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Entry } from '../../platform/define-store.ts'
import { ConfirmButton } from '../../ui/ConfirmButton.tsx'
import { STRINGS, type Strings } from '../../ui/strings.ts'
import { downloadFile } from '../submission/file.ts'
import { SubmissionForm } from '../submission/SubmissionForm.tsx'
import { SUBMISSION_STRINGS } from '../submission/strings.ts'
import { ERASE_STRINGS } from './erase-strings.ts'
import { IMPORT_STRINGS } from './import-strings.ts'
import { eraseAllProgress, exportAllProgress, importAllProgress, readProgressFile } from './progress-file.ts'

const download = (): void => downloadFile({ fileName: 'kubefold-progress.json', text: exportAllProgress() })

async function erase(): Promise<void> {
  await eraseAllProgress()
  location.reload()
}

interface ProgressActionsProps {
  readonly strings: Strings
  /** Where the message of an import survives the reload. */
  readonly storedMessage: Entry<string>
}

export function ProgressActions({ strings, storedMessage }: ProgressActionsProps) {
  const file = useRef<HTMLInputElement>(null)
  const [message, setMessage] = useState('')
  const language = strings === STRINGS.en ? 'en' : 'zh-cn'
  useEffect(() => {
    setMessage(storedMessage.load() ?? '')
    storedMessage.save(undefined)
  }, [])
  const importFile = async () => {
    const selectedFile = file.current?.files?.[0]
    if (!selectedFile) return
    const text = await selectedFile.text()
    // Otherwise, choosing the same file again would not be a change.
    file.current!.value = ''
    const contents = readProgressFile(text)
    if (!contents) return setMessage(strings.invalidProgressFile)
    if (!importAllProgress(text)) return setMessage(IMPORT_STRINGS[language].notStored)
    const { exercises = 0, solutions = 0, practice: answers = 0, drills = 0 } = contents.counts
    storedMessage.save(IMPORT_STRINGS[language].imported({ exercises, solutions, answers, drills }))
    location.reload()
  }
  return (
    <div>
      <button type="button" onClick={download}>
        {strings.exportProgress}
      </button>
      <button type="button" onClick={() => file.current?.click()}>
        {strings.importProgress}
      </button>
      <input ref={file} type="file" accept="application/json" hidden onChange={() => void importFile()} />
      <p role="status">{message}</p>
      <p class="export-help">{SUBMISSION_STRINGS[language].exportHelp}</p>
      <SubmissionForm language={language} />
      <div class="erase">
        <ConfirmButton label={strings.eraseProgress} {...ERASE_STRINGS[language]} onConfirm={erase} />
      </div>
    </div>
  )
}
