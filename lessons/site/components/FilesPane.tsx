/** The file editor. Saving writes the same files that `cat` and `kubectl apply -f` read in the terminal. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { ask, notify, order, propose, showPane } from '../page/connection.ts'
import { refuseLargePastes } from '../page/large-paste.ts'
import type { Strings } from '../page/strings.ts'
import { useShown } from '../page/use-shown.ts'
import type { YamlEditor } from '../page/yaml-editor.ts'
import type { FileProblem } from '../worker/problems.ts'

interface EditingProps {
  readonly path: string
  readonly words: Strings
  /** A terminal command, such as `kubectl edit`, is waiting for the editor to close. */
  readonly waits: boolean
  readonly close: () => void
}

function Problems({ problems, words }: { readonly problems: readonly FileProblem[]; readonly words: Strings }) {
  if (problems.length === 0) return <p class="quiet">{words.noProblems}</p>
  return (
    <ul class="problems">
      {problems.map(({ line, says }) => (
        <li key={`${line} ${says}`}>
          <b>{line}</b> {says}
        </li>
      ))}
    </ul>
  )
}

/** Matches the API server's request size limit. */
const LARGEST_FILE = 3 * 1024 * 1024

interface Opened {
  readonly element: { readonly current: HTMLDivElement | null }
  readonly problems: readonly FileProblem[]
  readonly isDirty: boolean
  /** Returns false if the text is too large to save. */
  readonly save: () => boolean
}

/** Opens an editor for the file while the component is mounted. */
function useEditor({ path, words, waits }: EditingProps): Opened {
  const element = useRef<HTMLDivElement>(null)
  const editor = useRef<YamlEditor | undefined>(undefined)
  const [problems, setProblems] = useState<readonly FileProblem[]>([])
  const [isDirty, setDirty] = useState(false)
  const check = async (text: string) => {
    const isManifest = /\.ya?ml$|^\/tmp\//.test(path) || waits
    const found = isManifest && text.length <= LARGEST_FILE ? await ask({ asks: 'problems', text }) : []
    setProblems(found)
    return found
  }
  const refuse = (letters: number) => notify(words.tooLarge.replace('{size}', megabytes(letters)))
  const save = () => {
    const text = editor.current?.text() ?? ''
    if (text.length > LARGEST_FILE) refuse(text.length)
    else if (editor.current) order({ order: 'save', path, text })
    setDirty(text.length > LARGEST_FILE)
    return text.length <= LARGEST_FILE
  }
  useEffect(() => {
    let isGone = false
    refuseLargePastes(element.current!, LARGEST_FILE, refuse)
    void Promise.all([import('../page/yaml-editor.ts'), ask({ asks: 'file', path })]).then(
      ([{ openYamlEditor }, text]) => {
        if (isGone) return
        const host = { label: path, save: () => void save(), changed: () => setDirty(true), problems: check }
        editor.current = openYamlEditor(element.current!, text ?? '', host)
        if (waits) editor.current.focus()
      },
    )
    return () => {
      isGone = true
      editor.current?.dispose()
    }
  }, [path])
  return { element, problems, isDirty, save }
}

const megabytes = (letters: number): string => (letters / 1024 / 1024).toFixed(1)

/** Save and apply buttons, or buttons that return to the waiting terminal command. */
function EditingButtons({ path, words, waits, close, save }: EditingProps & Pick<Opened, 'save'>) {
  const finish = (keeping: boolean) => {
    if (keeping && !save()) return
    order({ order: 'press', press: 'endOfInput' })
    close()
  }
  const buttons = waits
    ? [
        { says: words.closeEditor, act: () => finish(true) },
        { says: words.quitEditor, act: () => finish(false) },
      ]
    : [
        { says: words.applyIt, act: () => save() && propose(`kubectl apply -f ${path}`) },
        { says: words.save, act: save },
      ]
  return (
    <>
      {buttons.map(({ says, act }, at) => (
        <button key={says} type="button" class={at === 0 ? 'main' : ''} onClick={act}>
          {says}
        </button>
      ))}
    </>
  )
}

function Editing(props: EditingProps) {
  const { element, problems, isDirty, save } = useEditor(props)
  const { path, words } = props
  return (
    <div class="editing">
      <div class="editing-bar">
        <strong>{path}</strong>
        <span class="quiet" aria-live="polite">
          {isDirty ? words.unsaved : ''}
        </span>
        <EditingButtons {...props} save={save} />
      </div>
      <div class="editor" ref={element} />
      <Problems problems={problems} words={words} />
    </div>
  )
}

function useFiles(): readonly [files: readonly string[], refresh: () => void] {
  const happened = useShown((shown) =>
    shown.frame?.busy ? -1 : shown.frame?.prompt === undefined ? 0 : shown.frame.ends - (shown.frame.ends % 2000),
  )
  const [files, setFiles] = useState<readonly string[]>([])
  const refresh = () => void ask({ asks: 'files' }).then(setFiles)
  useEffect(refresh, [happened])
  return [files, refresh]
}

export function FilesPane({ words }: { readonly words: Strings }) {
  const [files, refresh] = useFiles()
  const [chosen, setChosen] = useState<string | undefined>(undefined)
  const waiting = useShown((shown) => shown.frame?.editing)
  const path = waiting ?? chosen ?? files[0]
  const add = (event: Event) => {
    event.preventDefault()
    const input = (event.currentTarget as HTMLFormElement).elements.namedItem('name') as HTMLInputElement
    const name = input.value.trim()
    if (name === '') return
    if (!files.includes(name)) order({ order: 'save', path: name, text: '' })
    input.value = ''
    setChosen(name)
    refresh()
  }
  return (
    <div class="files">
      <nav class="file-list" aria-label={words.files}>
        {files.length === 0 && <p class="quiet">{words.noFiles}</p>}
        <ul>
          {files.map((file) => (
            <li key={file}>
              <button
                type="button"
                aria-current={file === path ? 'true' : undefined}
                onClick={() => setChosen(file)}
                disabled={waiting !== undefined}
              >
                {file}
              </button>
            </li>
          ))}
        </ul>
        <form onSubmit={add}>
          <input
            name="name"
            aria-label={words.fileName}
            placeholder={words.newFile}
            autocomplete="off"
            spellcheck={false}
          />
        </form>
      </nav>
      {path !== undefined && (
        <Editing
          key={path}
          path={path}
          words={words}
          waits={waiting !== undefined}
          close={() => showPane('terminal')}
        />
      )}
    </div>
  )
}
