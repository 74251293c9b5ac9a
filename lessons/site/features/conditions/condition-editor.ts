/** The editor of a condition: one line of CodeMirror, with completion and a mark at the place of an error. */
import {
  acceptCompletion,
  autocompletion,
  type Completion,
  type CompletionSource,
  closeCompletion,
  pickedCompletion,
  startCompletion,
} from '@codemirror/autocomplete'
import { history, historyKeymap, standardKeymap } from '@codemirror/commands'
import { Compartment, EditorState, type Extension } from '@codemirror/state'
import { Decoration, EditorView, keymap, placeholder } from '@codemirror/view'
import type { Language } from '../../platform/language.ts'
import { type ConditionNames, type Suggestion, suggestionsAfter } from './completion.ts'
import type { ConditionError } from './errors.ts'
import type { Term } from './terms.ts'

interface ConditionEditorHost {
  readonly language: Language
  readonly label: string
  readonly placeholder: string
  /** The id of the element that shows errors. */
  readonly errorId: string
  readonly names: () => ConditionNames | undefined
  readonly changed: (text: string) => void
  readonly submit: (text: string) => void
}

export interface ConditionEditor {
  readonly setText: (text: string) => void
  readonly setError: (error: ConditionError | undefined) => void
  readonly focus: () => void
  readonly dispose: () => void
}

function infoOf({ description, example }: Term): HTMLElement {
  const element = (tag: string, textContent = '') => Object.assign(document.createElement(tag), { textContent })
  const info = element('div')
  const parts = description.split('`').map((part, index) => (index % 2 === 1 ? element('code', part) : part))
  info.append(...parts, element('samp', example))
  return info
}

function completionOf({ label, term, insertion = [label, ''] }: Suggestion, index: number): Completion {
  const [before, after] = insertion
  return {
    label,
    boost: -Math.min(index, 99),
    ...(term && { detail: term.parameters, info: () => infoOf(term) }),
    apply: (view, completion, from, to) => {
      view.dispatch({
        changes: { from, to, insert: before + after },
        selection: { anchor: from + before.length },
        annotations: pickedCompletion.of(completion),
      })
      if (after !== '') startCompletion(view)
    },
  }
}

const completionSource =
  (host: ConditionEditorHost): CompletionSource =>
  ({ state, pos, explicit }) => {
    const text = state.sliceDoc(0, pos)
    const { from, suggestions } = suggestionsAfter(text, host.language, host.names())
    const typed = text.slice(from)
    const isWanted = typed === '' ? /[.?'"]$/.test(text) : !/^\d/.test(typed)
    // After a finished word, Enter submits the condition.
    const isFinished = suggestions.some(({ label, insertion }) => (insertion?.[0] ?? label) === typed)
    const isAfterString = typed === '' && /['"]$/.test(text) && suggestions.some(({ term }) => term)
    if (!explicit && (!isWanted || isFinished || isAfterString)) return null
    return { from, options: suggestions.map(completionOf) }
  }

/** Steps over a quote or a parenthesis that completion has already closed. */
const skipClosers = EditorView.inputHandler.of((view, from, to, typed) => {
  const count = (character: string) => view.state.doc.toString().split(character).length - 1
  const isClosed = typed === "'" ? count("'") % 2 === 0 : typed === ')' && count('(') === count(')')
  if (from !== to || !isClosed || view.state.sliceDoc(from, from + 1) !== typed) return false
  view.dispatch({ selection: { anchor: from + 1 } })
  return true
})

const singleLine = EditorState.transactionFilter.of((transaction) => {
  if (transaction.newDoc.lines === 1) return transaction
  const insert = transaction.newDoc.toString().replaceAll('\n', ' ')
  return { changes: { from: 0, to: transaction.startState.doc.length, insert }, selection: transaction.newSelection }
})

const errorMark = ({ column }: ConditionError): Extension => [
  EditorView.contentAttributes.of({ 'aria-invalid': 'true' }),
  EditorView.decorations.compute(['doc'], ({ doc }) => {
    if (column === undefined || doc.length === 0) return Decoration.none
    const from = Math.max(0, Math.min(column, doc.length) - 1)
    const length = /^\.?\w+/.exec(doc.sliceString(from))?.[0].length ?? 1
    return Decoration.set(Decoration.mark({ class: 'condition-mistake' }).range(from, from + length))
  }),
]

export function openConditionEditor(parent: HTMLElement, text: string, host: ConditionEditorHost): ConditionEditor {
  const error = new Compartment()
  const submit = (target: EditorView): boolean => {
    closeCompletion(target)
    host.submit(target.state.doc.toString())
    return true
  }
  const view = new EditorView({
    parent,
    doc: text,
    selection: { anchor: text.length },
    extensions: [
      history(),
      singleLine,
      skipClosers,
      error.of([]),
      placeholder(host.placeholder),
      autocompletion({ override: [completionSource(host)], icons: false }),
      keymap.of([
        { key: 'Enter', run: submit },
        { key: 'Tab', run: acceptCompletion },
        { key: 'ArrowDown', run: startCompletion },
        ...standardKeymap,
        ...historyKeymap,
      ]),
      EditorState.phrases.of({ Completions: { en: 'Completions', 'zh-cn': '补全建议' }[host.language] }),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({
        'aria-label': host.label,
        'aria-describedby': host.errorId,
        'aria-multiline': 'false',
        tabindex: '0',
      }),
      EditorView.updateListener.of((update) => update.docChanged && host.changed(update.state.doc.toString())),
    ],
  })
  return {
    setText: (insert) => {
      if (insert === view.state.doc.toString()) return
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } })
      view.dispatch({ selection: { anchor: view.state.doc.length } })
    },
    setError: (shown) => view.dispatch({ effects: error.reconfigure(shown ? errorMark(shown) : []) }),
    focus: () => view.focus(),
    dispose: () => view.destroy(),
  }
}
