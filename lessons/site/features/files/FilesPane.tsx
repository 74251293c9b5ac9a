/**
 * The file editor, for the same files that `cat` and `kubectl apply -f` read in the terminal. It saves as the user types,
 * unless a command such as `vi` or `kubectl edit` has opened it.
 */

import { useContext, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { shellWord } from '#engine/std/shell-word.ts'
import { defineStore, type Store } from '../../platform/define-store.ts'
import { pageLanguage } from '../../platform/language.ts'
import { queriesOf, sendCommand, sessionQueries } from '../../session/cluster-worker.ts'
import { saveOpenFile, startAutosave, trackOpenFile } from '../../session/open-file.ts'
import type { PaneProps } from '../../session/pane-props.ts'
import { showPane } from '../../session/panes.ts'
import { savedNames } from '../../session/recording.ts'
import { getState, notify } from '../../session/state.ts'
import { suggestCommand } from '../../session/terminals.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { OffersWhy } from '../../session/why.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { NotLoaded } from '../../ui/NotLoaded.tsx'
import type { Strings } from '../../ui/strings.ts'
import type { FileProblem } from '../editor/problems.ts'
import type { VimHost } from '../editor/vim-mode.ts'
import type { YamlEditor } from '../editor/yaml-editor.ts'
import { rejectLargePastes } from '../terminal/large-paste.ts'
import { takeHeldInput } from '../terminal/type-ahead.ts'
import { FileList } from './FileList.tsx'
import { fileToOpen, groupFiles, pathOfNewFile, workFolderOf } from './file-choice.ts'
import styles from './import.css?inline'
import { type HeldText, NewFileForm } from './NewFileForm.tsx'
import { Problems } from './Problems.tsx'
import { fileStrings } from './strings.ts'

const editorQueries = queriesOf<typeof import('../editor/queries.ts')>('editor/queries')

interface FileEditorProps {
  readonly path: string
  readonly strings: Strings
  /** A terminal command, such as `kubectl edit`, is waiting for the editor to close. */
  readonly waits: boolean
  /** That command is `vi` or `vim`. */
  readonly isVi: boolean
  /** Set if the user has just created the file, so that the editor takes the focus. */
  readonly held: HeldText | undefined
  /** Called when a command or an undo has removed the file. */
  readonly onGone: () => void
}

/** Matches the API server's request size limit. */
const MAX_FILE_SIZE = 3 * 1024 * 1024

interface EditorState {
  readonly element: { readonly current: HTMLDivElement | null }
  readonly problems: readonly FileProblem[]
  readonly isDirty: boolean
  readonly phase: 'loading' | 'open' | 'binary' | 'notLoaded'
  /** Returns false if the text is too large, or the past is being viewed. */
  readonly save: () => boolean
}

/** Lets the waiting terminal command continue. */
const closeEditor = (): void =>
  sendCommand({ type: 'press', press: 'endOfInput', terminal: getState().frame?.editingIn ?? 'main' })

/** Changes when a command or a button may have written files, and when another moment is viewed. */
const useFileActivity = (): string =>
  useUiState(({ sessionChanges, frame }) =>
    [sessionChanges, frame?.catchUp, frame?.busy, frame?.second.busy, frame?.isViewingPast && frame.now].join(),
  )

const useIsPast = (): boolean => useUiState(({ frame }) => frame?.isViewingPast === true)

const isCheckedYaml = (path: string): boolean => /\.ya?ml$|^\/tmp\/kubectl-edit/.test(path) && !isComposeFile(path)

/** A name without an extension may be a manifest too. */
const isManifest = (path: string): boolean =>
  /\.(ya?ml|json)$|(^|\/)(?!Dockerfile|Containerfile)[^./]+$/.test(path) && !isComposeFile(path)

const isComposeFile = (path: string): boolean => /(^|\/)(docker-)?compose\.ya?ml$/.test(path)

async function problemsIn(path: string, text: string, withholdsHelp: boolean): Promise<readonly FileProblem[]> {
  if (!isCheckedYaml(path) || text.length > MAX_FILE_SIZE) return []
  return editorQueries.problems({ path, text, withholdsHelp }, pageLanguage())
}

function takeFocus(editor: YamlEditor, held: HeldText): void {
  const text = held()
  if (!getState().frame?.isViewingPast) editor.insert(text)
  editor.focus()
  saveOpenFile()
}

/** Opens an editor for the file while the component is mounted. */
function useEditor({ path, strings, waits, isVi, held, onGone }: FileEditorProps, usesVim: boolean): EditorState {
  const element = useRef<HTMLDivElement>(null)
  const editor = useRef<YamlEditor | undefined>(undefined)
  const savedText = useRef('')
  const [phase, setPhase] = useState<EditorState['phase']>('loading')
  const isOpen = phase === 'open'
  const [problems, setProblems] = useState<readonly FileProblem[]>([])
  const [isDirty, setDirty] = useState(false)
  const withholdsHelp = !useContext(OffersWhy)
  const isPast = useIsPast()
  const hasChanges = () => editor.current !== undefined && editor.current.text() !== savedText.current
  const check = async (text: string) => {
    const found = await problemsIn(path, text, withholdsHelp)
    setProblems(found)
    return found
  }
  const warnTooLarge = (characters: number) => notify(fileStrings().tooLarge.replace('{size}', megabytes(characters)))
  const save = () => {
    const text = editor.current?.text() ?? ''
    const isRefused = getState().frame?.isViewingPast
    if (isRefused) notify(strings.pastReadOnly)
    else if (text.length > MAX_FILE_SIZE) warnTooLarge(text.length)
    else if (editor.current) {
      sendCommand({ type: 'save', path, text: isVi && text !== '' ? `${text}\n` : text, isTyped: !waits })
      savedText.current = text
      setDirty(false)
    }
    return !isRefused && text.length <= MAX_FILE_SIZE
  }
  useEffect(() => {
    let isUnmounted = false
    const closeFile = trackOpenFile({ path, hasChanges, save: waits ? undefined : save })
    rejectLargePastes(element.current!, MAX_FILE_SIZE, warnTooLarge)
    const loading = Promise.all([loadEditor(), sessionQueries.file(path), usesVim && loadVim()]).catch(() => [])
    void loading.then(([code, text]) => {
      if (isUnmounted) return
      if (!code) return setPhase('notLoaded')
      if (!waits && text?.includes('\0')) return setPhase('binary')
      const host = { label: path, save: () => void save(), changed: () => setDirty(hasChanges()), problems: check }
      // For vi, the final newline ends the last line and does not start another.
      editor.current = code.openYamlEditor(element.current!, (isVi ? text?.replace(/\n$/, '') : text) ?? '', host)
      savedText.current = editor.current.text()
      setPhase('open')
    })
    return () => {
      isUnmounted = true
      closeFile()
      editor.current?.dispose()
    }
  }, [path])
  useLayoutEffect(() => {
    const host = { save, quit: closeEditor, isDirty: hasChanges, path }
    if (isOpen && waits) void switchKeys(editor.current!, usesVim ? host : undefined)
    else if (isOpen && held) takeFocus(editor.current!, held)
  }, [isOpen, usesVim, held])
  useLayoutEffect(() => editor.current?.setReadOnly(isPast), [isOpen, isPast])
  useEffect(() => {
    // The user's files come back at the end of a catch-up.
    if (!isOpen || waits || getState().frame?.catchUp === 'running') return
    const known = savedText.current
    void sessionQueries.file(path).then((text) => {
      if (hasChanges() || text === known || known !== savedText.current) return
      if (text === undefined) return onGone()
      editor.current!.setText(text)
      savedText.current = editor.current!.text()
      setDirty(false)
    })
  }, [useFileActivity()])
  return { element, problems, isDirty, phase, save }
}

const loadEditor = () => import('../editor/yaml-editor.ts').catch(() => undefined)

const loadVim = () => import('../editor/vim-mode.ts').catch(() => undefined)

/**
 * Focuses the editor only after its keys are in place, so that a Vim command is never inserted as text. Then it gets
 * what was typed while it loaded.
 */
async function switchKeys(editor: YamlEditor, host: Omit<VimHost, 'vimrc'> | undefined): Promise<void> {
  const vimrc = (host && (await sessionQueries.file('.vimrc'))) ?? ''
  let hasQuit = false
  const quit = () => {
    hasQuit = true
    host?.quit()
  }
  const keys = host && (await loadVim())?.vimMode({ ...host, vimrc, quit })
  if (host && !keys) notify(fileStrings().vimNotLoaded)
  editor.setKeys(keys)
  editor.focus()
  // Vim finishes starting in a microtask.
  await Promise.resolve()
  while (!hasQuit) {
    const data = takeHeldInput()
    if (data === undefined) break
    editor.type(data)
  }
}

export const editorStore: Store<boolean> = defineStore({
  key: 'editor.*',
  read: (stored) => (typeof stored === 'boolean' ? stored : undefined),
})

function usePreference(key: string, initial: boolean): readonly [isOn: boolean, setOn: (isOn: boolean) => void] {
  const [isOn, setOn] = useState(() => editorStore.at(key).load() ?? initial)
  const remember = (next: boolean) => {
    editorStore.at(key).save(next)
    setOn(next)
  }
  return [isOn, remember]
}

interface SwitchProps {
  readonly name: string
  readonly label: string
  readonly isOn: boolean
  readonly setOn: (isOn: boolean) => void
}

const Switch = ({ name, label, isOn, setOn }: SwitchProps) => (
  <label class={`editor-switch ${name}-switch`}>
    <input type="checkbox" checked={isOn} onChange={({ currentTarget }) => setOn(currentTarget.checked)} />
    {label}
  </label>
)

const megabytes = (characters: number): string => (characters / 1024 / 1024).toFixed(1)

/** The path starts at the home directory, because the terminal may be in another one. */
function applyFile(path: string): void {
  const home = path.startsWith('/') ? '' : '~/'
  suggestCommand(`kubectl apply -f ${home}${shellWord(path)}`, { shouldRun: true })
}

/** The button that applies a manifest, or buttons that return to the waiting terminal command. */
function FileEditorButtons({ path, waits, save }: FileEditorProps & Pick<EditorState, 'save'>) {
  const finish = (shouldSave: boolean) => {
    if (shouldSave && !save()) return
    closeEditor()
  }
  const apply = { label: fileStrings().applyIt, onClick: () => saveOpenFile() === undefined && applyFile(path) }
  const buttons = waits
    ? [
        { label: fileStrings().closeEditor, onClick: () => finish(true) },
        { label: fileStrings().quitEditor, onClick: () => finish(false) },
      ]
    : isManifest(path)
      ? [apply]
      : []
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

/** It is not announced, because it changes with every pause in typing. */
function AutosaveStatus({ isDirty, strings }: { readonly isDirty: boolean; readonly strings: Strings }) {
  const isPast = useIsPast()
  const { saving, saved, savesAsYouType } = fileStrings()
  if (isPast) return <span class="quiet">{strings.pastReadOnly}</span>
  return (
    <span class="quiet" title={savesAsYouType}>
      {isDirty ? saving : saved}
    </span>
  )
}

function FileEditor(props: FileEditorProps) {
  const { path, strings, waits, isVi } = props
  // The keyboards of touch devices have no Escape key.
  const [prefersVim, setPrefersVim] = usePreference('vim', !matchMedia('(pointer: coarse)').matches)
  const [isFullHeight, setFullHeight] = usePreference('fullHeight', false)
  const usesVim = isVi && prefersVim
  const { element, problems, isDirty, phase, save } = useEditor(props, usesVim)
  const resize = (next: boolean) => {
    setFullHeight(next)
    showPane('files')
    element.current?.querySelector<HTMLElement>('.cm-content')?.focus()
  }
  return (
    <div class={isFullHeight ? 'editing full-height' : 'editing'}>
      <div class="editing-bar">
        <strong>{path.replace(/^\/\/([^/]+)/, '$1:')}</strong>
        {waits ? (
          <span class="quiet" aria-live="polite">
            {isDirty ? strings.unsaved : ''}
          </span>
        ) : (
          <AutosaveStatus isDirty={isDirty} strings={strings} />
        )}
        <Switch name="height" label={fileStrings().fullHeight} isOn={isFullHeight} setOn={resize} />
        {isVi && <Switch name="vim" label={fileStrings().vimMode} isOn={usesVim} setOn={setPrefersVim} />}
        <FileEditorButtons {...props} save={save} />
        {usesVim && (
          <p class="vim-hint">
            <InlineCode text={fileStrings().vimHint} />
          </p>
        )}
      </div>
      <div class="editor" ref={element} />
      {phase === 'notLoaded' && <NotLoaded />}
      {phase === 'binary' && <p class="quiet">{fileStrings().binary}</p>}
      {phase !== 'binary' && isCheckedYaml(path) && <Problems problems={problems} />}
    </div>
  )
}

function useFiles(): readonly [files: readonly string[], defaults: readonly string[]] {
  const refreshKey = useUiState((state) =>
    state.frame?.busy ? -1 : state.frame?.prompt === undefined ? 0 : state.frame.end - (state.frame.end % 2000),
  )
  const [[files, defaults], setLists] = useState<[readonly string[], readonly string[]]>([[], []])
  const refresh = () => void Promise.all([sessionQueries.files(), sessionQueries.defaultFiles()]).then(setLists)
  useEffect(refresh, [refreshKey, useFileActivity()])
  return [files, defaults]
}

/** Creates the file unless it exists. Returns the reason if it cannot be created. */
async function createFile(path: string, strings: Strings): Promise<string | undefined> {
  const exists = async () => (await sessionQueries.file(path)) !== undefined
  if (await exists()) return undefined
  if (getState().frame?.isViewingPast) return strings.pastReadOnly
  sendCommand({ type: 'save', path, text: '', isTyped: true })
  return (await exists()) ? undefined : fileStrings().notAFile(path)
}

export function FilesPane({ strings, kind }: PaneProps) {
  const [files, defaults] = useFiles()
  const untouched = defaults.filter((file) => !savedNames().includes(file))
  const groups = groupFiles(files, kind === 'playground' ? [] : untouched)
  const [selected, setSelected] = useState<{ readonly path: string | undefined; readonly held?: HeldText }>()
  const select = (path: string | undefined) => setSelected({ path })
  const terminalEditPath = useUiState((state) => state.frame?.editing)
  const editorCommand = useUiState((state) => state.frame?.editor)
  const editingIn = useUiState((state) => state.frame?.editingIn)
  const folder = useUiState(({ preset }) => workFolderOf(preset))
  const mainFile = useUiState((state) => state.mainFile)
  const candidates = groups.own.filter((file) => file.startsWith(folder) && !untouched.includes(file))
  const firstFile = candidates.find((file) => file === mainFile)
  const path = terminalEditPath ?? selected?.path ?? firstFile ?? fileToOpen(candidates, savedNames())
  // Once the user works on a file, saving another one from the lesson does not take its place.
  const keepOpen = () => terminalEditPath === undefined && selected?.path !== path && select(path)
  const create = async (typed: string, held: HeldText) => {
    const name = files.includes(typed) ? typed : pathOfNewFile(typed, folder)
    const problem = name === undefined ? fileStrings().notAFile(typed) : await createFile(name, strings)
    if (problem) notify(problem)
    else setSelected({ path: name, held })
    return problem === undefined
  }
  useEffect(startAutosave, [])
  // The editor does not take the focus again when it returns from a terminal command.
  useEffect(() => setSelected((now) => now && { path: now.path }), [terminalEditPath])
  return (
    <div class={`files${terminalEditPath === undefined ? '' : ' single-file'}`} onFocusIn={keepOpen}>
      <style>{styles}</style>
      <nav class="file-list" aria-label={strings.files}>
        <NewFileForm strings={strings} create={create} />
        {groups.own.length === 0 && <p class="quiet">{fileStrings().noFiles}</p>}
        <FileList groups={groups} samplesLabel={fileStrings().sampleFiles} current={path} select={select} />
      </nav>
      {path !== undefined && (
        <FileEditor
          key={`${editingIn} ${editorCommand} ${path}`}
          path={path}
          strings={strings}
          waits={terminalEditPath !== undefined}
          held={selected?.held}
          onGone={() => select(undefined)}
          isVi={editorCommand === 'vi' || editorCommand === 'vim'}
        />
      )}
    </div>
  )
}
