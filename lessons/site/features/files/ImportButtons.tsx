/** Opens the browser's dialogs for files and for a folder, for those who do not drag, and offers the download. */
import { useRef } from 'preact/hooks'
import { setDroppedFiles } from '../../session/state.ts'
import { DownloadButton } from './DownloadButton.tsx'
import { fileStrings } from './strings.ts'

interface ImportButtonProps {
  readonly label: string
  readonly isFolder: boolean
  /** By default, the files are added to the cluster's home directory. */
  readonly onChosen?: (files: readonly File[]) => void
}

export function ImportButton({ label, isFolder, onChosen = setDroppedFiles }: ImportButtonProps) {
  const input = useRef<HTMLInputElement>(null)
  const open = () => {
    input.current!.webkitdirectory = isFolder
    input.current!.click()
  }
  const add = () => {
    const files = [...input.current!.files!]
    if (files.length > 0) onChosen(files)
    // The same file can then be chosen again.
    input.current!.value = ''
  }
  return (
    <>
      <button type="button" title={`${fileStrings().dropAnywhere} ${fileStrings().limit}`} onClick={open}>
        {label}
      </button>
      <input ref={input} type="file" multiple hidden onChange={add} />
    </>
  )
}

export function ImportButtons() {
  const { addFiles, addFolder } = fileStrings()
  return (
    <>
      <ImportButton label={addFiles} isFolder={false} />
      <ImportButton label={addFolder} isFolder />
      <DownloadButton />
    </>
  )
}
