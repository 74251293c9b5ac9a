/** The contents of the progress menu: exporting, importing and erasing progress, and handing in solutions. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { load, store } from '../../platform/storage.ts'
import { ConfirmButton } from '../../ui/ConfirmButton.tsx'
import { STRINGS, type Strings } from '../../ui/strings.ts'
import { downloadFile } from '../submission/file.ts'
import { SubmissionForm } from '../submission/SubmissionForm.tsx'
import { SUBMISSION_STRINGS } from '../submission/strings.ts'
import { ERASE_STRINGS } from './erase-strings.ts'
import { IMPORT_STRINGS, type ImportCounts } from './import-strings.ts'
import {
  eraseAllProgress,
  exportAllProgress,
  importAllProgress,
  type ProgressFile,
  readProgressFile,
} from './progress-file.ts'

const download = (): void => downloadFile({ fileName: 'kubefold-progress.json', text: exportAllProgress() })

async function erase(): Promise<void> {
  // A stored search has a copy of the learner's repair. The rest is erased even if the browser blocks its database.
  await import('../search/store.ts').then(({ eraseSearches }) => eraseSearches()).catch(() => {})
  eraseAllProgress()
  location.reload()
}

const countsOf = ({ progress, solutions, practice, drills }: ProgressFile): ImportCounts => ({
  exercises: Object.keys(progress.exercises).length,
  solutions: new Set(Object.values(solutions).map(({ session }) => session.preset)).size,
  answers: practice ? practice.answers.length + practice.quizzes.length : 0,
  drills: drills.length,
})

interface ProgressActionsProps {
  readonly strings: Strings
  /** The key in sessionStorage under which the message of an import survives the reload. */
  readonly messageKey: string
}

export function ProgressActions({ strings, messageKey }: ProgressActionsProps) {
  const file = useRef<HTMLInputElement>(null)
  const [message, setMessage] = useState('')
  const language = strings === STRINGS.en ? 'en' : 'zh-cn'
  useEffect(() => {
    setMessage(load<string>('sessionStorage', messageKey) ?? '')
    store('sessionStorage', messageKey, undefined)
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
    store('sessionStorage', messageKey, IMPORT_STRINGS[language].imported(countsOf(contents)))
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
