/** The file editor. Saving writes the same files that `cat` and `kubectl apply -f` read in the terminal. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { notify, queryWorker, sendCommand, showPane, suggestCommand } from '../page/connection.ts'
import { rejectLargePastes } from '../page/large-paste.ts'
import type { Strings } from '../page/strings.ts'
import { useUiState } from '../page/use-ui-state.ts'
import type { YamlEditor } from '../page/yaml-editor.ts'
import type { FileProblem } from '../worker/problems.ts'

interface FileEditorProps {
  readonly path: string
  readonly strings: Strings
  /** A terminal command, such as `kubectl edit`, is waiting for the editor to close. */
  readonly waits: boolean
  readonly close: () => void
}

function Problems({ problems, strings }: { readonly problems: readonly FileProblem[]; readonly strings: Strings }) {
  if (problems.length === 0) return <p class="quiet">{strings.noProblems}</p>
  return (
    <ul class="problems">
      {problems.map(({ line, message: label }) => (
        <li key={`${line} ${label}`}>
          <b>{line}</b> {label}
        </li>
      ))}
    </ul>
  )
}

/** Matches the API server's request size limit. */
const MAX_FILE_SIZE = 3 * 1024 * 1024

interface EditorState {
  readonly element: { readonly current: HTMLDivElement | null }
  readonly problems: readonly FileProblem[]
  readonly isDirty: boolean
  /** Returns false if the text is too large to save. */
  readonly save: () => boolean
}

/** Opens an editor for the file while the component is mounted. */
function useEditor({ path, strings, waits }: FileEditorProps): EditorState {
  const element = useRef<HTMLDivElement>(null)
  const editor = useRef<YamlEditor | undefined>(undefined)
  const [problems, setProblems] = useState<readonly FileProblem[]>([])
  const [isDirty, setDirty] = useState(false)
  const check = async (text: string) => {
    const isManifest = /\.ya?ml$|^\/tmp\//.test(path) || waits
    const found = isManifest && text.length <= MAX_FILE_SIZE ? await queryWorker({ type: 'problems', text }) : []
    setProblems(found)
    return found
  }
  const warnTooLarge = (characters: number) => notify(strings.tooLarge.replace('{size}', megabytes(characters)))
  const save = () => {
    const text = editor.current?.text() ?? ''
    if (text.length > MAX_FILE_SIZE) warnTooLarge(text.length)
    else if (editor.current) sendCommand({ type: 'save', path, text })
    setDirty(text.length > MAX_FILE_SIZE)
    return text.length <= MAX_FILE_SIZE
  }
  useEffect(() => {
    let isUnmounted = false
    rejectLargePastes(element.current!, MAX_FILE_SIZE, warnTooLarge)
    void Promise.all([import('../page/yaml-editor.ts'), queryWorker({ type: 'file', path })]).then(
      ([{ openYamlEditor }, text]) => {
        if (isUnmounted) return
        const host = { label: path, save: () => void save(), changed: () => setDirty(true), problems: check }
        editor.current = openYamlEditor(element.current!, text ?? '', host)
        if (waits) editor.current.focus()
      },
    )
    return () => {
      isUnmounted = true
      editor.current?.dispose()
    }
  }, [path])
  return { element, problems, isDirty, save }
}

const megabytes = (characters: number): string => (characters / 1024 / 1024).toFixed(1)

/** Save and apply buttons, or buttons that return to the waiting terminal command. */
function FileEditorButtons({ path, strings, waits, close, save }: FileEditorProps & Pick<EditorState, 'save'>) {
  const finish = (shouldSave: boolean) => {
    if (shouldSave && !save()) return
    sendCommand({ type: 'press', press: 'endOfInput' })
    close()
  }
  const buttons = waits
    ? [
        { label: strings.closeEditor, onClick: () => finish(true) },
        { label: strings.quitEditor, onClick: () => finish(false) },
      ]
    : [
        { label: strings.applyIt, onClick: () => save() && suggestCommand(`kubectl apply -f ${path}`) },
        { label: strings.save, onClick: save },
      ]
  return (
    <>
      {buttons.map(({ label, onClick }, at) => (
        <button key={label} type="button" class={at === 0 ? 'main' : ''} onClick={onClick}>
          {label}
        </button>
      ))}
    </>
  )
}

function FileEditor(props: FileEditorProps) {
  const { element, problems, isDirty, save } = useEditor(props)
  const { path, strings } = props
  return (
    <div class="editing">
      <div class="editing-bar">
        <strong>{path}</strong>
        <span class="quiet" aria-live="polite">
          {isDirty ? strings.unsaved : ''}
        </span>
        <FileEditorButtons {...props} save={save} />
      </div>
      <div class="editor" ref={element} />
      <Problems problems={problems} strings={strings} />
    </div>
  )
}

function useFiles(): readonly [files: readonly string[], refresh: () => void] {
  const refreshKey = useUiState((state) =>
    state.frame?.busy ? -1 : state.frame?.prompt === undefined ? 0 : state.frame.end - (state.frame.end % 2000),
  )
  const [files, setFiles] = useState<readonly string[]>([])
  const refresh = () => void queryWorker({ type: 'files' }).then(setFiles)
  useEffect(refresh, [refreshKey])
  return [files, refresh]
}

export function FilesPane({ strings }: { readonly strings: Strings }) {
  const [files, refresh] = useFiles()
  const [selectedPath, setSelectedPath] = useState<string | undefined>(undefined)
  const terminalEditPath = useUiState((state) => state.frame?.editing)
  const path = terminalEditPath ?? selectedPath ?? files[0]
  const add = (event: Event) => {
    event.preventDefault()
    const input = (event.currentTarget as HTMLFormElement).elements.namedItem('name') as HTMLInputElement
    const name = input.value.trim()
    if (name === '') return
    if (!files.includes(name)) sendCommand({ type: 'save', path: name, text: '' })
    input.value = ''
    setSelectedPath(name)
    refresh()
  }
  return (
    <div class="files">
      <nav class="file-list" aria-label={strings.files}>
        {files.length === 0 && <p class="quiet">{strings.noFiles}</p>}
        <ul>
          {files.map((file) => (
            <li key={file}>
              <button
                type="button"
                aria-current={file === path ? 'true' : undefined}
                onClick={() => setSelectedPath(file)}
                disabled={terminalEditPath !== undefined}
              >
                {file}
              </button>
            </li>
          ))}
        </ul>
        <form onSubmit={add}>
          <input
            name="name"
            aria-label={strings.fileName}
            placeholder={strings.newFile}
            autocomplete="off"
            spellcheck={false}
          />
        </form>
      </nav>
      {path !== undefined && (
        <FileEditor
          key={path}
          path={path}
          strings={strings}
          waits={terminalEditPath !== undefined}
          close={() => showPane('terminal')}
        />
      )}
    </div>
  )
}
