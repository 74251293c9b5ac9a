/** Makes Tab, Backspace, new lines, `>` and `<` in the CodeMirror editor indent as Vim's options specify. */
import { indentService, indentUnit } from '@codemirror/language'
import { countColumn, EditorState, type Extension } from '@codemirror/state'
import { type EditorView, keymap } from '@codemirror/view'
import { getCM } from '@replit/codemirror-vim'
import type { VimOptions } from './vim-options.ts'

/** The white space that leads from one column to another. */
function whiteSpace(from: number, to: number, { expandtab, tabstop }: VimOptions): string {
  const tabs = expandtab ? 0 : Math.floor(to / tabstop) - Math.floor(from / tabstop)
  return '\t'.repeat(tabs) + ' '.repeat(tabs > 0 ? to % tabstop : to - from)
}

/** Moves the cursor to the next or the previous tab stop, by rewriting the white space before it. */
function moveToTabStop(view: EditorView, options: VimOptions, isForward: boolean): boolean {
  const { head, empty } = view.state.selection.main
  if (!empty || !getCM(view)?.state.vim?.insertMode) return false
  const line = view.state.doc.lineAt(head)
  const before = line.text.slice(0, head - line.from)
  const isSoft = options.softtabstop > 0
  const kept = isSoft && !(isForward && options.expandtab) ? before.trimEnd() : before
  const start = countColumn(kept, options.tabstop)
  const column = countColumn(before, options.tabstop)
  const stop = options.softtabstop || options.tabstop
  const replace = (from: number, insert: string) => {
    const selection = { anchor: from + insert.length }
    const userEvent = isForward ? 'input.type' : 'delete.backward'
    view.dispatch({ changes: { from, to: head, insert }, selection, userEvent, scrollIntoView: true })
    return true
  }
  if (!isForward && !/[ \t]$/.test(before)) return false
  if (!isForward && !isSoft) return replace(head - 1, '')
  const target = stop * (isForward ? Math.floor(column / stop) + 1 : Math.ceil(column / stop) - 1)
  const indented = kept + whiteSpace(start, Math.max(start, target), options)
  // The smallest change, because `.` repeats it elsewhere.
  let same = kept.length
  while (same < before.length && before[same] === indented[same]) same++
  return replace(line.from + same, indented.slice(same))
}

/** Shifts the selected lines by `shiftwidth`. Empty lines stay empty. */
export function shiftLines(view: EditorView, options: VimOptions, direction: 1 | -1): void {
  const { doc, selection } = view.state
  const { from, to, empty } = selection.main
  const first = doc.lineAt(from).number
  const count = doc.lineAt(empty ? to : to - 1).number - first + 1
  const lines = Array.from({ length: count }, (_none, at) => doc.line(first + at)).filter(({ length }) => length > 0)
  const changes = view.state.changes(
    lines.map((line) => {
      const indent = /^\s*/.exec(line.text)![0]
      const width = Math.max(0, countColumn(indent, options.tabstop) + direction * options.shiftwidth)
      return { from: line.from, to: line.from + indent.length, insert: whiteSpace(0, width, options) }
    }),
  )
  view.dispatch({ changes, selection: selection.map(changes, 1), userEvent: 'input.indent' })
}

/** A new line follows the one before it. `=` is left to the YAML grammar. */
const newLineIndent = ({ autoindent, smartindent, filetypeIndent, shiftwidth }: VimOptions): Extension =>
  indentService.of((context, position) => {
    if (context.simulatedBreak === null) return undefined
    if (!autoindent && !smartindent) return 0
    const text = context.lineAt(position, -1).text.trimEnd()
    const dashes = filetypeIndent ? (/^\s*((?:- +)+)\S+:( |$)/.exec(text)?.[1]?.length ?? 0) : 0
    const opensBlock = (filetypeIndent && /^[^#]*:( [|>][-+]?)?$/.test(text)) || (smartindent && text.endsWith('{'))
    return context.lineIndent(position, -1) + dashes + (opensBlock ? shiftwidth : 0)
  })

export function indentation(options: VimOptions): Extension {
  const { expandtab, shiftwidth, tabstop } = options
  const usesTabs = !expandtab && shiftwidth % tabstop === 0
  return [
    EditorState.tabSize.of(tabstop),
    indentUnit.of(usesTabs ? '\t'.repeat(shiftwidth / tabstop) : ' '.repeat(shiftwidth)),
    newLineIndent(options),
    keymap.of([
      { key: 'Tab', run: (view) => moveToTabStop(view, options, true) },
      { key: 'Backspace', run: (view) => moveToTabStop(view, options, false) },
    ]),
  ]
}
