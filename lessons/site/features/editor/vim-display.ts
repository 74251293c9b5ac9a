/** Vim's options that change how the text is displayed. */
import type { Extension } from '@codemirror/state'
import { Decoration, EditorView, GutterMarker, gutter, highlightActiveLine, WidgetType } from '@codemirror/view'
import type { VimOptions } from './vim-options.ts'

class LineNumber extends GutterMarker {
  readonly value: number
  constructor(value: number) {
    super()
    this.value = value
  }
  override eq(other: LineNumber): boolean {
    return other.value === this.value
  }
  override toDOM(): Node {
    return document.createTextNode(String(this.value))
  }
}

/** CodeMirror's own line numbers are not redrawn when the cursor moves. */
const numbers = ({ number, relativenumber }: VimOptions): Extension =>
  gutter({
    class: 'cm-lineNumbers',
    lineMarker: ({ state: { doc, selection } }, { from }) => {
      const line = doc.lineAt(from).number
      const distance = Math.abs(line - doc.lineAt(selection.main.head).number)
      return new LineNumber(relativenumber && (distance > 0 || !number) ? distance : line)
    },
    lineMarkerChange: ({ selectionSet }) => selectionSet,
  })

class ListCharacter extends WidgetType {
  readonly text: string
  constructor(text: string) {
    super()
    this.text = text
  }
  toDOM(): HTMLElement {
    return Object.assign(document.createElement('span'), { className: 'cm-vim-list', textContent: this.text })
  }
}

const TAB = Decoration.replace({ widget: new ListCharacter('^I') })
const LINE_END = Decoration.widget({ widget: new ListCharacter('$'), side: 1 })

const LIST = EditorView.decorations.compute(['doc'], ({ doc }) =>
  Decoration.set(
    [...doc.toString().matchAll(/\t|$/gm)].map(({ 0: tab, index }) =>
      tab ? TAB.range(index, index + 1) : LINE_END.range(index),
    ),
  ),
)

const NO_SEARCH_HIGHLIGHT = EditorView.theme({ '.cm-searchMatch': { backgroundColor: 'transparent !important' } })
const NO_SYNTAX = EditorView.theme({ '.cm-line span': { color: 'inherit', fontStyle: 'normal' } })

export const display = (options: VimOptions): Extension => [
  options.number || options.relativenumber ? numbers(options) : [],
  options.cursorline ? highlightActiveLine() : [],
  options.wrap ? EditorView.lineWrapping : [],
  options.list ? LIST : [],
  options.hlsearch ? [] : NO_SEARCH_HIGHLIGHT,
  options.syntax ? [] : NO_SYNTAX,
]
