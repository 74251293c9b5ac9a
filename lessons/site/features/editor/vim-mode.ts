/**
 * Adds Vim keys to the CodeMirror editor, with the commands that write, quit and set options. "The library" below is
 * the third-party Vim emulation. This module is loaded only when the user runs `vi`.
 */

import type { Extension } from '@codemirror/state'
import { Compartment, Facet } from '@codemirror/state'
import { EditorView, ViewPlugin } from '@codemirror/view'
import { type CodeMirror, getCM, Vim, vim } from '@replit/codemirror-vim'
import { pageLanguage } from '../../platform/language.ts'
import { display } from './vim-display.ts'
import { indentation, shiftLines } from './vim-indent.ts'
import { effectiveOptions, type Message, readVimrc, runOptionCommands, type VimOptions } from './vim-options.ts'
import { VIM_STRINGS } from './vim-strings.ts'

export interface VimHost {
  /** Returns false if the file could not be saved. */
  readonly save: () => boolean
  readonly quit: () => void
  readonly isDirty: () => boolean
  readonly path: string
  /** The text of `~/.vimrc`. */
  readonly vimrc: string
}

const strings = VIM_STRINGS[pageLanguage()]
const hostFacet = Facet.define<VimHost>()
const optionsFacet = Facet.define<VimOptions>()
const optionsCompartment = new Compartment()

const optionsOf = (view: EditorView): VimOptions => view.state.facet(optionsFacet)[0]!

const withOptions = (options: VimOptions): Extension => [
  optionsFacet.of(options),
  indentation(effectiveOptions(options)),
  display(options),
]

function showMessages(editor: CodeMirror, messages: readonly Message[]): void {
  if (messages.length === 0) return
  const element = Object.assign(document.createElement('div'), { className: 'cm-vim-messages', role: 'alert' })
  for (const { text, isError } of messages)
    element.append(
      Object.assign(document.createElement('div'), { className: isError ? 'cm-vim-message' : '', textContent: text }),
    )
  editor.openNotification(element, { bottom: true, duration: 10_000 })
}

/** Returns an error message if the command is refused. */
type ExCommand = (host: VimHost, isForced: boolean) => string | undefined

const write: ExCommand = (host) => void host.save()
const writeAndQuit: ExCommand = (host) => void (host.save() && host.quit())
const quit: ExCommand = (host, isForced) => (host.isDirty() && !isForced ? strings.unsaved : void host.quit())
const exit: ExCommand = (host) => (host.isDirty() ? writeAndQuit : quit)(host, false)

const COMMANDS: readonly (readonly [name: string, abbreviation: string, command: ExCommand])[] = [
  ['write', 'w', write],
  ['wall', 'wa', write],
  ['wq', 'wq', writeAndQuit],
  ['wqall', 'wqa', writeAndQuit],
  ['xit', 'x', exit],
  ['xall', 'xa', exit],
  ['quit', 'q', quit],
  ['qall', 'qa', quit],
]

for (const [name, abbreviation, command] of COMMANDS)
  Vim.defineEx(name, abbreviation, (editor, { argString = '' }) => {
    const host = (editor.cm6 as EditorView).state.facet(hostFacet)[0]!
    const argument = argString.trim()
    const error = argument === '' || argument === '!' ? command(host, argument === '!') : strings.noArguments
    if (error !== undefined) showMessages(editor, [{ text: error, isError: true }])
  })

/** Passes on the options that the library implements itself. */
function setLibraryOptions(editor: CodeMirror): void {
  const { pcre, textwidth } = effectiveOptions(optionsOf(editor.cm6))
  Vim.setOption('pcre', pcre)
  editor.setOption('textwidth', textwidth)
}

const OPTION_COMMANDS = { set: 'se', setlocal: 'setl', setglobal: 'setg', syntax: 'sy', filetype: 'filet' }

for (const [name, abbreviation] of Object.entries(OPTION_COMMANDS))
  Vim.defineEx(name, abbreviation, (editor, { argString = '' }) => {
    const view = editor.cm6 as EditorView
    const { options, messages } = runOptionCommands(optionsOf(view), `${name} ${argString}`, strings)
    view.dispatch({ effects: optionsCompartment.reconfigure(withOptions(options)) })
    setLibraryOptions(editor)
    showMessages(editor, messages)
  })

/** The library always searches as with `ignorecase smartcase`, so its pattern gets other flags when it is read. */
function followCaseOptions(editor: CodeMirror): void {
  const withCase = ({ source }: RegExp): RegExp => {
    const { ignorecase, smartcase } = optionsOf(editor.cm6)
    const flags = /(?<!\\)\/(\w*)$/.exec(Vim.getRegisterController().getRegister('/').toString())?.[1] ?? ''
    const byOptions = ignorecase && !(smartcase && /(?<!\\)[A-Z]/.test(source))
    return new RegExp(source, flags.includes('i') || (byOptions && !flags.includes('I')) ? 'im' : 'm')
  }
  // This command creates the search state.
  Vim.handleEx(editor as Parameters<typeof Vim.handleEx>[0], 'nohlsearch')
  const search = editor.state.vim!.searchState_!
  const getQuery = search.getQuery.bind(search)
  const addOverlay = editor.addOverlay.bind(editor)
  search.getQuery = () => getQuery() && withCase(getQuery())
  editor.addOverlay = ({ query }) => addOverlay({ query: withCase(query) })
}

/** The library shifts lines by CodeMirror's indent unit, and blocks by its tab size. Vim uses `shiftwidth` for both. */
function followShiftWidth(editor: CodeMirror): void {
  const options = () => effectiveOptions(optionsOf(editor.cm6))
  const getOption = editor.getOption.bind(editor) as (name: string) => unknown
  Object.assign(editor, {
    indentMore: () => shiftLines(editor.cm6, options(), 1),
    indentLess: () => shiftLines(editor.cm6, options(), -1),
    getOption: (name: string) => (name === 'tabSize' ? options().shiftwidth : getOption(name)),
  })
}

/** Waits for a microtask, because an editor cannot be changed while its plugins start. */
const startUp = (messages: readonly Message[]): Extension =>
  ViewPlugin.define((view) => {
    queueMicrotask(() => {
      const editor = getCM(view)
      if (!editor) return
      followCaseOptions(editor)
      followShiftWidth(editor)
      setLibraryOptions(editor)
      showMessages(editor, messages)
    })
    return {}
  })

Vim.map('ZZ', ':x<CR>', 'normal')
Vim.map('ZQ', ':q!<CR>', 'normal')

const THEME = EditorView.theme({
  '.cm-panels': { backgroundColor: 'var(--shade)', color: 'var(--ink)', borderColor: 'var(--line)' },
  '.cm-vim-panel': { fontFamily: 'var(--mono)' },
  '.cm-vim-messages': { maxHeight: '6rem', overflow: 'auto' },
  '.cm-line .cm-vim-list': { color: 'var(--accent) !important' },
  '.cm-vim-message': { color: 'var(--failing) !important' },
  '&.cm-focused .cm-fat-cursor': { background: 'var(--accent) !important', color: 'var(--accent-ink) !important' },
  '&:not(.cm-focused) .cm-fat-cursor': { outlineColor: 'var(--accent) !important' },
})

export function vimMode(host: VimHost): Extension {
  const { options, messages } = readVimrc(host.vimrc, host.path, strings)
  return [
    vim({ status: true }),
    hostFacet.of(host),
    optionsCompartment.of(withOptions(options)),
    startUp(messages),
    THEME,
  ]
}
