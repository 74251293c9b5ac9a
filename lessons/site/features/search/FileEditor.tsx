/** An editor for a Check or its manifests, which shows mistakes on their lines. Give it a `key` for each file. */
import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import { pageLanguage } from '../../platform/language.ts'
import type { FileProblem } from '../editor/problems.ts'
import { openYamlEditor, type YamlEditor } from '../editor/yaml-editor.ts'
import { problemsIn } from './problems.ts'

interface FileEditorProps {
  readonly path: string
  readonly text: string
  /** Gets only the user's edits. */
  readonly onChange: (text: string) => void
  /** Ctrl-S */
  readonly onSave: () => void
  readonly isReadOnly?: boolean
  /** The editor scrolls to this line, and puts the cursor there. */
  readonly citedLine?: number | undefined
  readonly onProblems?: (problems: readonly FileProblem[]) => void
}

/** The other files of a chart or a kustomization hold no objects. */
const isManifestPath = (path: string): boolean =>
  /\.ya?ml$/.test(path) && !/(^|\/)(templates\/|(Chart|kustomization|values[^/]*)\.ya?ml$)/.test(path)

/** The editor has only one kind of line break. */
const asInEditor = (text: string): string => text.replace(/\r\n?/g, '\n')

export function FileEditor(props: FileEditorProps): JSX.Element {
  const { path, text, citedLine } = props
  const element = useRef<HTMLDivElement>(null)
  const editor = useRef<YamlEditor>()
  const latest = useRef(props)
  latest.current = props
  useEffect(() => {
    editor.current = openYamlEditor(element.current!, latest.current.text, {
      label: path,
      save: () => latest.current.onSave(),
      changed: (edited) => edited !== asInEditor(latest.current.text) && latest.current.onChange(edited),
      problems: async (edited) => {
        const found = isManifestPath(path) ? await problemsIn(edited, pageLanguage()) : []
        latest.current.onProblems?.(found)
        return found
      },
    })
    editor.current.setReadOnly(props.isReadOnly ?? false)
    return editor.current.dispose
  }, [])
  useEffect(() => void (citedLine && editor.current!.showLine(citedLine)), [citedLine])
  useLayoutEffect(() => {
    if (editor.current?.text() !== asInEditor(text)) editor.current?.setText(text)
  }, [text])
  return <div class="editor" ref={element} />
}
