/** The menu for exporting, importing and erasing the user's progress. */
import { useRef, useState } from 'preact/hooks'
import { eraseProgress, exportProgress, importProgress } from '../page/progress.ts'
import type { Strings } from '../page/strings.ts'

function download(): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([exportProgress()], { type: 'application/json' }))
  link.download = 'kubefold-progress.json'
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 1000)
}

export function ProgressMenu({ strings }: { readonly strings: Strings }) {
  const file = useRef<HTMLInputElement>(null)
  const [message, setMessage] = useState('')
  const importFile = async () => {
    const selectedFile = file.current?.files?.[0]
    if (!selectedFile) return
    if (importProgress(await selectedFile.text())) location.reload()
    else setMessage(strings.invalidProgressFile)
  }
  return (
    <details class="progress-menu">
      <summary>{strings.progress}</summary>
      <div>
        <button type="button" onClick={download}>
          {strings.exportProgress}
        </button>
        <button type="button" onClick={() => file.current?.click()}>
          {strings.importProgress}
        </button>
        <button
          type="button"
          onClick={() => {
            eraseProgress()
            location.reload()
          }}
        >
          {strings.eraseProgress}
        </button>
        <input ref={file} type="file" accept="application/json" hidden onChange={() => void importFile()} />
        <p role="status">{message}</p>
      </div>
    </details>
  )
}
