/** The manifest editor: CodeMirror with YAML highlighting, and the explanation of each mistake on its line. */
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import {
  bracketMatching,
  defaultHighlightStyle,
  HighlightStyle,
  indentUnit,
  syntaxHighlighting,
} from '@codemirror/language'
import { type Diagnostic, linter, lintGutter, lintKeymap } from '@codemirror/lint'
import { Compartment, EditorState, type Extension, type Line } from '@codemirror/state'
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { watchTheme } from '../../platform/theme.ts'
import type { FileProblem } from './problems.ts'
import { replayInput } from './replay-input.ts'

export interface YamlEditorHost {
  readonly problems: (text: string) => Promise<readonly FileProblem[]>
  readonly changed: (text: string) => void
  readonly save: () => void
  readonly label: string
}

export interface YamlEditor {
  readonly text: () => string
  readonly setText: (text: string) => void
  /** Stops the user's edits. `setText` and `insert` still work. */
  readonly setReadOnly: (isReadOnly: boolean) => void
  /** Inserts text at the cursor. */
  readonly insert: (text: string) => void
  /** Sets a mode, whose keys take precedence and which draws its own line numbers, or returns to the standard one. */
  readonly setKeys: (keys: Extension | undefined) => void
  /** Types raw terminal input. */
  readonly type: (data: string) => void
  /** Puts the cursor on a line, and scrolls it into view. */
  readonly showLine: (line: number) => void
  readonly focus: () => void
  readonly dispose: () => void
}

const DARK_STYLE = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: '#8ac6ea' },
  { tag: [tags.string, tags.content], color: '#d5dde6' },
  { tag: tags.comment, color: '#8a97a5', fontStyle: 'italic' },
  { tag: [tags.number, tags.bool, tags.keyword], color: '#e8c574' },
  { tag: [tags.punctuation, tags.separator, tags.meta], color: '#8a97a5' },
])

const EDITOR_THEME = EditorView.theme({
  '&': { height: '100%', fontSize: '13px', backgroundColor: 'transparent' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  '.cm-gutters': { backgroundColor: 'transparent', color: 'var(--faint)', border: 'none' },
  '.cm-activeLine': { backgroundColor: 'var(--shade)' },
  '.cm-content': { caretColor: 'var(--accent)' },
  '.cm-cursor': { borderLeftColor: 'var(--accent)' },
  '&.cm-focused .cm-selectionBackground, .cm-selectionBackground': { backgroundColor: 'var(--selected) !important' },
  '.cm-diagnostic': { maxWidth: 'min(36em, 80vw)' },
  '.cm-tooltip': { backgroundColor: 'var(--panel)', color: 'var(--ink)', border: '1px solid var(--line)' },
})

const STANDARD_MODE: Extension = [lineNumbers(), highlightActiveLine(), EditorView.lineWrapping]

const styleFor = (dark: boolean) => [
  syntaxHighlighting(dark ? DARK_STYLE : defaultHighlightStyle),
  EditorView.darkTheme.of(dark),
]

/** Shows the spans between backticks as code. */
function withCode(message: string): HTMLElement {
  const asCode = (textContent: string) => Object.assign(document.createElement('code'), { textContent })
  const element = document.createElement('span')
  element.append(...message.split(/`([^`]+)`/).map((part, index) => (index % 2 === 1 ? asCode(part) : part)))
  return element
}

const nearestLine = ({ doc }: EditorState, line: number): Line => doc.line(Math.min(Math.max(1, line), doc.lines))

function diagnosticsOf(state: EditorState, problems: readonly FileProblem[]): Diagnostic[] {
  return problems.map(({ line, message }) => {
    const { from, to, text } = nearestLine(state, line)
    const indent = text.length - text.trimStart().length
    return { from: Math.min(from + indent, to), to, severity: 'error', message, renderMessage: () => withCode(message) }
  })
}

export function openYamlEditor(parent: HTMLElement, text: string, host: YamlEditorHost): YamlEditor {
  const style = new Compartment()
  const keys = new Compartment()
  const readOnly = new Compartment()
  const save = {
    key: 'Mod-s',
    preventDefault: true,
    run: () => {
      host.save()
      return true
    },
  }
  const lint = linter(async ({ state }) => diagnosticsOf(state, await host.problems(state.doc.toString())), {
    delay: 250,
  })
  const view = new EditorView({
    parent,
    state: EditorState.create({
      doc: text,
      extensions: [
        keys.of(STANDARD_MODE),
        lintGutter(),
        history(),
        drawSelection(),
        bracketMatching(),
        indentUnit.of('  '),
        yaml(),
        lint,
        style.of([]),
        readOnly.of([]),
        EDITOR_THEME,
        keymap.of([save, indentWithTab, ...defaultKeymap, ...historyKeymap, ...lintKeymap]),
        EditorView.contentAttributes.of({ 'aria-label': host.label, tabindex: '0' }),
        EditorView.updateListener.of((update) => update.docChanged && host.changed(update.state.doc.toString())),
      ],
    }),
  })
  const stop = watchTheme((dark) => view.dispatch({ effects: style.reconfigure(styleFor(dark)) }))
  return {
    text: () => view.state.doc.toString(),
    setText: (next) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: next } }),
    setReadOnly: (isOn) => view.dispatch({ effects: readOnly.reconfigure(EditorState.readOnly.of(isOn)) }),
    insert: (typed) => view.dispatch(view.state.replaceSelection(typed)),
    setKeys: (next) => view.dispatch({ effects: keys.reconfigure(next ?? STANDARD_MODE) }),
    type: (data) => replayInput(view, data),
    showLine: (line) => {
      const { from } = nearestLine(view.state, line)
      view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) })
    },
    focus: () => view.focus(),
    dispose: () => {
      stop()
      view.destroy()
    },
  }
}
